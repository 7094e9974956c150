/** Defines the line above a recording, which names the release that recorded it. */

/** The major and minor number of this version. */
export const RELEASE = '2.0'

export const SEPARATOR = /^----(?:[ \t]+\d+\.\d+)?[^\S\n]*$/m

export function releaseOf(separator: string): string | undefined {
  return /\d+\.\d+/.exec(separator)?.[0]
}

/** Our own files are recorded again in every release, so they name none. */
export function separatorLine(isBuiltIn = false): string {
  return isBuiltIn ? '----' : `---- ${RELEASE}`
}
