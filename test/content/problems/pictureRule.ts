/** A rule that answers a problem from its printed picture alone, and shares no code with the protocol. */
export type PictureRule = (picture: string, candidate: string) => boolean

export type PictureRules = { readonly [familyId: string]: PictureRule }

export function rowsOf(picture: string, pattern: RegExp): string[] {
  return picture.split('\n').filter((line) => pattern.test(line))
}

export function subsets<T>(items: readonly T[], size: number): T[][] {
  if (size === 0) return [[]]
  return items.flatMap((item, i) => subsets(items.slice(i + 1), size - 1).map((rest) => [item, ...rest]))
}

export function orders<T>(items: readonly T[]): T[][] {
  if (items.length === 0) return [[]]
  return items.flatMap((item, i) => orders(items.toSpliced(i, 1)).map((rest) => [item, ...rest]))
}
