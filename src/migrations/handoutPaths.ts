/** A stored handout from Windows has backslashes. In one that has slashes, a backslash is part of a name. */
export function withSlashes(files: { readonly [path: string]: string }): { readonly [path: string]: string } {
  if (Object.keys(files).some((path) => path.includes('/'))) return files
  return Object.fromEntries(Object.entries(files).map(([path, hash]) => [path.replaceAll('\\', '/'), hash]))
}
