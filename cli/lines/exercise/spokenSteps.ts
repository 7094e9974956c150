/** Describes the listed steps of a failure for a screen reader: the state that changed, and the lines that ran. */

import { say, t } from '../../../src/core/base/text/language.ts'
import { type LocalizableText, prose, sentence } from '../../../src/core/base/text/localizableText.ts'
import { plain } from '../../../src/core/base/views/view.ts'
import type { ShownHandler } from '../../../src/exercises/check/report/shownHandler.ts'
import { listedSteps } from '../../../src/exercises/excerpt/listedSteps.ts'
import type { CheckResult } from '../../../src/exercises/format/exercise.ts'
import { wrapAfter } from '../wrapAfter.ts'
import type { Block } from './column.ts'
import type { ReportOptions } from './reportOptions.ts'

export function spokenSteps(check: CheckResult, { width, hidesCode }: ReportOptions): Block[] {
  const marked = check.trace?.wrongStep
  if (marked === undefined) return []
  const listed = hidesCode ? [] : listedSteps(check)
  const paragraphs = [
    [
      say(sentence`Step ${marked} is marked.`),
      ...(listed.length === 0 ? changeSentences(check, marked) : [listHeading(check, listed.length)]),
    ],
    ...listed.map((handler) => {
      const { step, node, code } = handler
      return [
        t('Step {step}: {node} runs {name}.', { step, node, name: code.functions[0]!.name }),
        ...changeSentences(check, step),
        ...codeSentences(handler).map(say),
      ]
    }),
  ]
  return paragraphs.map((texts) => ({ lines: texts.flatMap((text) => wrapAfter('  ', plain(text), width)) }))
}

/** Says how much of the code that ran is in the list. A node's first boot is not a step. */
function listHeading({ trace }: CheckResult, n: number): string {
  const all = trace?.listed?.paths ?? n
  return n < all
    ? t('Your code in this run: {n} of its {all} different steps.', { n, all })
    : t('Your code in this run. After startup, no other lines ran.')
}

function changeSentences({ scene }: CheckResult, at: number): string[] {
  const step = scene?.steps[at - scene.first]
  return (step?.changes ?? []).map(({ name, before, after }) => {
    const values = { node: step?.node ?? '', name, before: before ?? '', after: after ?? '' }
    if (before === null) return t('At {node}, {name} was added: {after}.', values)
    return after === null
      ? t('At {node}, {name} was removed.', values)
      : t('At {node}, {name} changed from {before} to {after}.', values)
  })
}

/** Says which lines of each function ran, and then what the line that is to blame did. */
function codeSentences(handler: ShownHandler): LocalizableText[] {
  const ran = handler.code.functions.map((shown) => ranSentence(handler, shown))
  if (handler.culprit === null) return ran
  const { statement, did } = handler.culprit
  return [...ran, sentence`Line ${statement.first} of ${statement.owner.file} ${prose(did)}.`]
}

type ShownFunction = ShownHandler['code']['functions'][number]

function ranSentence(
  { code, step }: ShownHandler,
  { name, file, first, last }: ShownFunction,
): LocalizableText {
  const ranInFile = code.ran.filter(({ owner }) => owner.file === file).map((statement) => statement.first)
  const lines = [...new Set(ranInFile)].filter((line) => first <= line && line <= last).sort((a, b) => a - b)
  const list = lines.join(', ')
  return lines.length === 1
    ? sentence`In step ${step}, ${name} in ${file} ran line ${list}.`
    : sentence`In step ${step}, ${name} in ${file} ran lines ${list}.`
}
