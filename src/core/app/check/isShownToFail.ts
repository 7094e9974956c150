/** Tells whether a file shows that one of its invariants can fail, which no search of correct code can. */
import { t } from '../../base/text/language.ts'
import { BUILT_IN_INVARIANTS, type Check } from './readCheck.ts'

/** Whether a check names this invariant in `expect`, or has it and expects any violation. No check is run. */
export function isShownToFail(invariant: string, checks: readonly Check[]): boolean {
  return checks.some(
    ({ expect, always, atEnd }) =>
      expect === invariant || (expect === 'violated' && [...always, ...atEnd].includes(invariant)),
  )
}

/**
 * Returns the check's first invariant, unless a check in the file expects one of them to fail. One is enough, because
 * the others often only demand progress.
 */
export function listUntested({ always, atEnd, expect }: Check, siblings: readonly Check[]): string[] {
  const invariants = [...always, ...atEnd]
  const isTested =
    expect !== 'held' || [...invariants, ...BUILT_IN_INVARIANTS].some((name) => isShownToFail(name, siblings))
  return isTested ? [] : invariants.slice(0, 1)
}

export function describeUntested(invariants: readonly string[]): string {
  return t('no check shows that {names} can fail; add one with "expect"', { names: invariants.join(', ') })
}
