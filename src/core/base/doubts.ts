/**
 * Sorts everything that can cast doubt on a pass. A **gap** is something that the checker has left out or replaced, and
 * that could change the verdict, so there is no pass unless the user accepts it by name. A **warning** leaves the verdict
 * true, and says that the test is weak. The manual's `reference/gaps.md` explains each.
 */
import { data, type LocalizableText } from './text/localizableText.ts'

export const APP_GAPS = [
  'unsimulated',
  'addresses',
  'sharing',
  'random',
  'early-call',
  'exit',
  'query-values',
  'deadlines',
  'slow-calls',
  'timing',
] as const

export const APP_WARNINGS = [
  'misspelling',
  'comparison',
  'weak-invariant',
  'dead-code',
  'idle-actor',
  'idle-option',
  'uncaught',
  'unawaited',
  'leftover',
  'unconsumed',
  'own-memory',
] as const

export const DESIGN_GAPS = ['variable', 'key-order', 'shared-object', 'plain-data', 'start-picks'] as const

export const DESIGN_WARNINGS = [
  'unused-word',
  'repeated-key',
  'dead-code',
  'weak-invariant',
  'idle-option',
  'thrown',
  'no-recovery',
] as const

export type AppGap = (typeof APP_GAPS)[number]
export type AppDoubt = AppGap | (typeof APP_WARNINGS)[number]
export type DesignGap = (typeof DESIGN_GAPS)[number]
export type DesignDoubt = DesignGap | (typeof DESIGN_WARNINGS)[number]

export function isGap(kind: AppDoubt | DesignDoubt): boolean {
  return [...APP_GAPS, ...DESIGN_GAPS].some((gap) => gap === kind)
}

/** Returns the option that accepts these gaps, as the user would write it. */
export function quoteAccept(gaps: readonly string[]): LocalizableText {
  return data(`accept: [${Array.from(new Set(gaps), (gap) => `'${gap}'`).join(', ')}]`)
}
