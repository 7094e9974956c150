/** Renders the listed steps of a failure for a printed report: the state that changed, and the code that ran. */

import { say, t } from '../../../src/core/base/language.ts'
import { commaList } from '../../../src/core/base/phrasing.ts'
import { type Line, plain, toned } from '../../../src/core/base/view.ts'
import { prose, sentence, type Worded } from '../../../src/core/base/worded.ts'
import { indentBy, wrapSpans } from '../../../src/core/draw/wrap.ts'
import {
  callPath,
  functionsOf,
  leadingFunctions,
  outermost,
  type ShownHandler,
} from '../../../src/exercises/check/shownHandler.ts'
import { codeLegend, handlerSummary } from '../../../src/exercises/excerpt/handlerLines.ts'
import { type ListedStep, listedSteps, listHeading } from '../../../src/exercises/excerpt/listedSteps.ts'
import type { CheckResult } from '../../../src/exercises/format/exercise.ts'
import type { ReportOptions } from './reportOptions.ts'
import { listRows } from './stepList.ts'
import { changeSentences, stepState } from './stepState.ts'

const STATE_ROWS = 5
const CODE_ROWS = { first: 40, other: 20 }
const INDENT = 2

export function wrongStepLines(check: CheckResult, options: ReportOptions): Line[] {
  const step = check.trace?.wrongStep
  if (step === undefined) return []
  const render = options.aloud ? spokenBlocks : drawnBlocks
  const blocks = render(check, step, { ...options, width: options.width - INDENT })
  return blocks.filter((lines) => lines.length > 0).flatMap((lines) => [[], ...indentBy(INDENT, lines)])
}

function drawnBlocks(check: CheckResult, step: number, { width, hidesCode }: ReportOptions): Line[][] {
  if (hidesCode) return []
  const listed = listedSteps(check)
  const stateAt = (at: number): Line[] => stepState(check, at, width, STATE_ROWS)
  if (listed.length === 0) return [stateAt(step)]
  return [
    [...wrapSpans(toned('strong', listHeading(check, listed)), width), ...listRows(listed, width)],
    ...listed.flatMap(({ at, handler }, i) => [stateAt(at), codeLines(handler, listed.slice(0, i), width)]),
  ]
}

/** A screen reader gets a block of sentences for each step. */
function spokenBlocks(check: CheckResult, step: number, { width, hidesCode }: ReportOptions): Line[][] {
  const listed = hidesCode ? [] : listedSteps(check)
  const blocks = [
    [
      say(sentence`Step ${step} is marked.`),
      ...(listed.length === 0 ? changeSentences(check, step) : [listHeading(check, listed)]),
    ],
    ...listed.map(({ step, at, node, name, handler }) => [
      t('Step {step}: {node} runs {name}.', { step, node, name }),
      ...changeSentences(check, at),
      ...codeSentences(handler).map(say),
    ]),
  ]
  return blocks.map((sentences) => sentences.flatMap((text) => wrapSpans(plain(text), width)))
}

/** Names every function that ran, but prints one again only if it ran lines that no step `above` did. */
function codeLines(handler: ShownHandler, above: readonly ListedStep[], width: number): Line[] {
  const placesIn = ({ code }: ShownHandler): string[] =>
    code.ran.map(
      (one) => `${one.owner.file}:${one.owner.first}:${one.owner.statements.indexOf(one)}:${one.first}`,
    )
  const seen = new Set(above.flatMap((one) => placesIn(one.handler)))
  const owners = placesIn(handler).flatMap((place, i) =>
    seen.has(place) ? [] : outermost(handler.code.ran[i]!.owner),
  )
  const all = functionsOf(handler)
  const fresh = all.filter((one) => owners.includes(one))
  const others = all.slice(leadingFunctions(handler).length).map(({ name }) => name)
  const title = toned('strong', t('Your code at step {n}', { n: handler.step }))
  const heading = wrapSpans(
    [...title, ...toned('dim', `  ${commaList([callPath(handler), ...others])}`)],
    width,
  )
  if (fresh.length === 0)
    return [
      ...heading,
      ...wrapSpans(toned('dim', t('It ran only lines that the steps above ran too.')), width),
    ]
  if (above.length > 0) return [...heading, ...handlerSummary(handler, width, CODE_ROWS.other, fresh)]
  return [
    ...heading,
    ...handlerSummary(handler, width, CODE_ROWS.first),
    ...wrapSpans(toned('dim', codeLegend(handler, width)), width),
  ]
}

/** Says which lines of each function ran, and then what the line that is to blame did. */
function codeSentences(handler: ShownHandler): Worded[] {
  const ran = handler.code.functions.map((shown) => ranSentence(handler, shown))
  if (handler.culprit === null) return ran
  const { statement, did } = handler.culprit
  return [...ran, sentence`Line ${statement.first} of ${statement.owner.file} ${prose(did)}.`]
}

type ShownFunction = ShownHandler['code']['functions'][number]

function ranSentence({ code, step }: ShownHandler, { name, file, first, last }: ShownFunction): Worded {
  const ranInFile = code.ran.filter(({ owner }) => owner.file === file).map((statement) => statement.first)
  const lines = [...new Set(ranInFile)].filter((line) => first <= line && line <= last).sort((a, b) => a - b)
  const list = lines.join(', ')
  return lines.length === 1
    ? sentence`In step ${step}, ${name} in ${file} ran line ${list}.`
    : sentence`In step ${step}, ${name} in ${file} ran lines ${list}.`
}
