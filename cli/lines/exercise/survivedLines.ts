/** Renders how much a passing answer survived, with a picture of one of those runs. */

import { say, sayLabel, t } from '../../../src/core/base/text/language.ts'
import { grouped } from '../../../src/core/base/text/localizableText.ts'
import { englishList } from '../../../src/core/base/text/text.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, type Tone, toned } from '../../../src/core/base/views/view.ts'
import { Canvas } from '../../../src/core/draw/paint/canvas.ts'
import { cutLine, textWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { CheckReport } from '../../../src/exercises/format/exercise.ts'
import type { RunSpan, SurvivedRun } from '../../../src/library/kit/survivedRun.ts'

const MAX_NODES = 7

const STYLES: { readonly [kind in RunSpan['kind']]: readonly [sign: string, fill: string, tone: Tone] } = {
  leads: ['★', '━', 'lead'],
  down: ['✗', '·', 'fault'],
  paused: ['‖', '╌', 'warn'],
  partition: ['╌', '╌', 'fault'],
  owned: ['▸', '═', 'code'],
}

/** Returns no lines if the report has no run, as in grading, or only runs whose lanes would say nothing. */
export function survivedLines({ checks }: CheckReport, width: number, aloud: boolean): Line[] {
  const runs = checks.flatMap(({ survived }) => survived ?? []).filter(isTelling)
  const run = runs.toSorted((a, b) => rankOf(b) - rankOf(a))[0]
  if (run === undefined) return []
  const total = (field: 'runs' | 'states' | 'moved'): number =>
    checks.reduce((sum, { effort }) => sum + (effort?.[field] ?? 0), 0)
  const tried = [
    ...(total('runs') > 0 ? [count(total('runs'), 'random run')] : []),
    ...(total('states') > 0 ? [count(total('states'), 'state')] : []),
  ]
  const which = run.isRandom ? 'one run' : 'a scripted run'
  const survived =
    total('moved') === 0
      ? `It survived ${englishList(tried)}. Here is ${which}:`
      : `It survived ${englishList(tried)}, of which ${grouped(total('moved'))} moved shards. Here is ${which}:`
  const intro = tried.length === 0 ? 'Here is a run that it survived:' : survived
  return [
    ...wrapSpans(plain(say(intro)), width),
    ...(aloud
      ? run.spans.flatMap((span) => wrapSpans(plain(say(sentenceOf(span))), width))
      : picture(run, width)),
    ...wrapSpans(toned('dim', factsOf(run, aloud)), width),
  ]
}

/** A scripted fault says nothing without the work that it has interrupted. */
function isTelling({ isRandom, spans, outputs }: SurvivedRun): boolean {
  return outputs.length > 0 || spans.some(({ kind }) => isRandom || kind === 'leads' || kind === 'owned')
}

/** Prefers an eventful random run whose nodes all fit, and in stage 8 one with shards. */
function rankOf({ interest, isRandom, nodes, spans }: SurvivedRun): number {
  const hasShards = spans.some(({ kind }) => kind === 'owned')
  return interest + 10 * Number(hasShards) + 3 * Number(isRandom) - 4 * Number(nodes.length > MAX_NODES)
}

function picture(run: SurvivedRun, width: number): Line[] {
  const isBusy = (name: string): boolean => [...run.spans, ...run.outputs].some(({ node }) => node === name)
  const busiest = run.nodes.toSorted((a, b) => Number(isBusy(b)) - Number(isBusy(a))).slice(0, MAX_NODES)
  const nodes = run.nodes.filter((name) => busiest.includes(name))
  const shards = new Set(run.spans.flatMap(({ kind, node }) => (kind === 'owned' ? node : [])))
  const lanes = [...nodes, ...shards, ...(run.spans.some(({ node }) => node === '') ? [''] : [])]
  const left = Math.min(12, Math.max(...lanes.map(textWidth))) + 2
  const column = (percent: number): number => left + Math.round((percent * (width - left - 1)) / 100)
  const canvas = new Canvas(width, lanes.length)
  for (const [y, lane] of lanes.entries()) {
    canvas.put(0, y, cutLine(plain(lane), left - 2))
    if (lane !== '') canvas.put(left, y, toned('dim', '─'.repeat(width - left)))
    const spans = run.spans.filter(({ node }) => node === lane)
    const outputs = run.outputs.filter(({ node }) => node === lane)
    for (const { kind, from, to } of spans) {
      const [, fill, tone] = STYLES[kind]
      canvas.put(column(from), y, toned(tone, fill.repeat(column(to) - column(from) + 1)))
    }
    const starts = [...outputs.map(({ at }) => at), ...spans.map(({ from }) => from)].map(column)
    for (const { at, text } of outputs) {
      const x = column(at)
      const room = Math.min(width, ...starts.filter((other) => other > x)) - x
      const isFree = spans.every(({ from, to }) => column(to) < x || column(from) > x)
      const isNamed = spans.every(({ kind }) => kind !== 'leads') && isFree && textWidth(text) + 4 <= room
      canvas.put(x, y, plain(isNamed && outputs.length <= 4 ? `• ${text} ` : '•'))
    }
    for (const { kind, text: english, from, to } of spans) {
      const text = sayLabel(english)
      const [sign, , tone] = STYLES[kind]
      const [x, end] = [column(from), column(to) + 1]
      const free = Math.min(width, ...starts.filter((other) => other > x)) - end
      canvas.put(x, y, toned(tone, textWidth(text) + 3 <= end - x ? `${sign} ${text} ` : sign))
      // A partition has a row of its own, so the name of a short one can follow it.
      if (kind === 'partition' && textWidth(text) + 3 > end - x && textWidth(text) + 3 <= free)
        canvas.put(end + 1, y, toned(tone, text))
    }
  }
  return canvas.lines()
}

function sentenceOf({ kind, node, text }: RunSpan): string {
  if (kind === 'owned') return t('{shard} belongs to {group}.', { shard: node, group: text })
  if (kind === 'partition')
    return text === 'partition' ? 'The network is partitioned.' : `A partition leaves ${text}.`
  return `${node} ${{ leads: 'is elected', down: 'crashes', paused: 'is paused' }[kind]}.`
}

function factsOf({ spans, outputs, lost, duplicated, steps }: SurvivedRun, aloud: boolean): string {
  const of = (kind: RunSpan['kind']): number => spans.filter((span) => span.kind === kind).length
  const facts: readonly (readonly [number, string, string?])[] = [
    [of('down'), 'crash', 'crashes'],
    [of('partition'), 'partition'],
    [of('paused'), 'pause'],
    [lost, 'loss', 'losses'],
    [duplicated, 'duplicate'],
    [of('leads'), 'election'],
  ]
  const counted = facts.filter(([n]) => n > 0).map(([n, one, many]) => count(n, one, many))
  const legend = outputs.length > 0 && !aloud ? t(' • is an output.') : ''
  const values = { faults: say(englishList(counted)), steps: say(count(steps, 'step')) }
  return (counted.length === 0 ? t('{steps}.', values) : t('{faults} in {steps}.', values)) + legend
}
