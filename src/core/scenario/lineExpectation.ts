/** Reads and judges the `expect=violated` with which a check or a search states its own verdict. */
import { sentence } from '../base/text/localizableText.ts'
import type { Verdict } from '../base/verdict.ts'
import { linesView, toned, type View } from '../base/views/view.ts'
import { NO_THROW } from '../run/judgeRun.ts'
import type { Word } from './problem.ts'
import { type Grammar, positional } from './warnings.ts'
import { oneOf, setting } from './words.ts'

export interface LineVerdict {
  readonly property: string
  readonly kind: Verdict['kind']
  readonly isExpected?: boolean | undefined
}

export interface Expectation {
  readonly verdict: 'held' | 'violated'
  /** Whether the line names its properties. Each of them must then be violated, and otherwise at least one. */
  readonly isOfEach: boolean
}

/** Separates the expectation from the command's own arguments. */
export function readExpectation(
  { takesExpectation }: Grammar,
  args: readonly Word[],
): { readonly words: readonly Word[]; readonly expectation: Expectation | null } {
  const stated = takesExpectation ? args.findLast((word) => setting(word)?.name === 'expect') : undefined
  if (stated === undefined) return { words: args, expectation: null }
  const verdict = oneOf(setting(stated)!.value, ['held', 'violated'], 'verdict')
  const isOfEach = positional(args).some(({ text }) => text !== 'quick')
  return { words: args.filter((word) => word !== stated), expectation: { verdict, isOfEach } }
}

/** Marks each verdict as expected or not, and says so below the output if one isn't. An exception is never expected. */
export function judgeExpectation<T extends { view: View | null; verdicts: readonly LineVerdict[] }>(
  result: T,
  expectation: Expectation | null,
): T {
  if (expectation === null) return result
  const { verdict, isOfEach } = expectation
  const own =
    result.verdicts.length > 0 ? result.verdicts : [{ property: 'expect', kind: 'gaveUp', steps: null }]
  const isOpen = own.some(({ kind }) => kind !== 'held')
  const isExpected = ({ property, kind }: { property: string; kind: string }): boolean | undefined => {
    if (kind === 'gaveUp') return undefined
    if (kind === 'broken') return verdict === 'violated' && property !== NO_THROW
    return verdict === 'held' || (!isOfEach && isOpen)
  }
  const verdicts = own.map((one) => ({ ...one, isExpected: isExpected(one) }))
  const missed = verdicts.flatMap((one) => (one.isExpected === false ? one.property : [])).join(', ')
  if (missed === '') return { ...result, verdicts }
  const complaint = toned('bad', sentence`not so: ${`expect=${verdict}`}, for ${missed}`)
  const views = [...(result.view === null ? [] : [result.view]), linesView(complaint)]
  return { ...result, verdicts, view: { kind: 'stack', views } }
}

/** Returns what a verdict counts as in a test, where an expected violation passes and a missing one fails. */
export function outcomeOf({ kind, isExpected }: LineVerdict): Verdict['kind'] {
  return isExpected === undefined ? kind : isExpected ? 'held' : 'broken'
}

/** Returns whether a line says itself what it expects, so that it fails wherever it runs if that isn't so. */
export function isAsserting(result: {
  readonly command?: { readonly effect: string }
  readonly verdicts: readonly LineVerdict[]
}): boolean {
  return result.command?.effect === 'asserts' || result.verdicts.some((verdict) => 'isExpected' in verdict)
}
