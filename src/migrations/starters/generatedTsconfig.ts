/** Recognizes a workspace's tsconfig.json that some release wrote, and that nobody has edited. */

/** `generated` has today's text with each set of compiler options that a release has written. */
export function isGeneratedTsconfig(text: string, generated: readonly string[]): boolean {
  return generated.map(comparable).includes(comparable(text))
}

/** Removes the parts that differ between installations and releases. */
function comparable(text: string): string {
  return text
    .replace(/,\s*"splitbrain\/app": \[\s*"[^"]*appAnswer\.d\.ts"\s*\]/, '')
    .replace(/"[^"]*(?:index|answer)\.d\.ts"/, '')
    .replace(/"target": "es202[34]"/, '')
}
