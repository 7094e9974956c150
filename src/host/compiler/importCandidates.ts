/** Lists the files that an import in an answer may refer to, in order of preference. */
export function importCandidates(path: string): readonly string[] {
  return [path, `${path}.ts`, path.replace(/\.js$/, '.ts')]
}
