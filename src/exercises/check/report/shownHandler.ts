/** Finds the learner's code behind one step of a failed trace, and the line that produced the wrong effect. */

import { type AnswerCode, answerCode } from '../../../lessons/code/answerCode.ts'
import { type ListedFunction, type ListedStatement, lineMark } from '../../../lessons/code/stepCode.ts'
import type { Effect } from '../../../library/kit/failure/wrongStep.ts'
import type { CheckResult } from '../../format/exercise.ts'

export interface ShownHandler {
  /** The step in which the handler ran. */
  readonly step: number
  readonly node: string
  readonly code: AnswerCode
  /**
   * The statement that threw or produced the wrong effect, with what it did. Null if there is none. A statement
   * that sends a wrong value is often correct, so it is `isAtFault` only if it threw or lacks a sync.
   */
  readonly culprit: {
    readonly statement: ListedStatement
    readonly did: string
    readonly isAtFault: boolean
  } | null
  /** The calls from the handler to the culprit, which comes last. */
  readonly calls: readonly ListedStatement[]
}

/** Returns the handler behind a step, or null if none of the learner's code is. */
export function handlerAt({ scene, trace, place }: CheckResult, at: number): ShownHandler | null {
  const call = scene?.steps[at - scene.first]?.handler ?? null
  if (scene === undefined || call === null) return null
  const code = answerCode(scene.source, call)
  if (code.functions.length === 0) return null
  const isWrong = scene.steps[(trace?.wrongStep ?? 0) - scene.first]?.handler?.step === call.step
  const culprit = isWrong ? (thrower(code, place) ?? producer(code, scene.effect)) : null
  const isThrown = place !== null
  const calls: ListedStatement[] = []
  for (let one = culprit?.statement ?? null; one !== null && !calls.includes(one); one = code.callerOf(one))
    calls.unshift(one)
  // A local function, such as one that sends every reply, says less than the line that called it.
  while (calls.length > 1 && calls.at(-1)!.owner.parent !== null && !isThrown) calls.pop()
  return {
    step: call.step,
    node: scene.steps[at - scene.first]!.node ?? '',
    code,
    culprit: culprit && { ...culprit, statement: calls.at(-1)! },
    calls,
  }
}

function thrower({ ran }: AnswerCode, place: string | null): ShownHandler['culprit'] {
  const [, file, line] = /^(.*?):(\d+)/.exec(place ?? '') ?? []
  const statement = ran.findLast(
    ({ owner, first, last }) => owner.file === file && first <= Number(line) && Number(line) <= last,
  )
  return statement === undefined ? null : { statement, did: 'failed', isAtFault: true }
}

/** Finds the statement that spells out the effect's type, or else the only one that has such an effect. */
function producer({ ran }: AnswerCode, effect: Effect | null): ShownHandler['culprit'] {
  if (effect === null) return null
  const textOf = ({ owner, first, last }: ListedStatement): string =>
    owner.text.slice(first - owner.first, last - owner.first + 1).join('\n')
  const isSimple = (outer: ListedStatement): boolean =>
    !outer.owner.statements.some(({ first, last }) => outer.first < first && last <= outer.last)
  // A condition shares its line with the statement that it guards, which may not have run.
  const simple = ran.filter((one) => isSimple(one) && lineMark(one.owner, ran, one.first) === 'ran')
  if (effect.kind === 'write') {
    const statement = simple.findLast((one) => /\bdisk\.(?:write|append|delete|truncate)\(/.test(textOf(one)))
    return statement === undefined ? null : { statement, did: 'wrote without a sync', isAtFault: true }
  }
  const call = effect.kind === 'output' ? /\b[oO]utput\(/ : /\b(?:[sS]end|[rR]eply|[bB]roadcast)\(/
  const calling = simple.filter((one) => call.test(textOf(one)))
  const isTyped = (one: ListedStatement): boolean =>
    [...textOf(one).matchAll(/\btype"?: *['"`]([^'"`]*)/g)].some(([, type]) => type === effect.type)
  const statement = calling.findLast(isTyped) ?? onlyOf(simple.filter(isTyped)) ?? onlyOf(calling)
  if (statement === undefined) return null
  const did = `${effect.kind === 'output' ? 'output' : 'sent'} ${effect.type}`
  if (!effect.isUnsynced) return { statement, did, isAtFault: false }
  return { statement, did: `sent ${effect.type} before a sync`, isAtFault: true }
}

/** Returns a statement if the others are all on its line. */
function onlyOf(statements: readonly ListedStatement[]): ListedStatement | undefined {
  const lines = new Set(statements.map(({ owner, first }) => `${owner.file}:${first}`))
  return lines.size === 1 ? statements[0] : undefined
}

/** Returns every function that ran, beginning with those on the way to the culprit. */
export function functionsOf({ code, calls }: ShownHandler): readonly ListedFunction[] {
  return [...new Set([...calls.map(({ owner }) => outermost(owner)), ...code.functions])]
}

export function outermost(one: ListedFunction): ListedFunction {
  return one.parent === null ? one : outermost(one.parent)
}
