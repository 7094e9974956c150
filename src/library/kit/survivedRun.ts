/** Summarizes a run of a passed check from its faults and outputs, since learners name their own state. */
import { labelOf } from '../../core/draw/labels.ts'
import { filterEvents, listStepEvents } from '../../core/draw/stepEvents.ts'
import type { Choice } from '../../core/world/choice.ts'
import type { StepRecord } from '../../core/world/draft.ts'
import type { Model } from '../../core/world/model.ts'
import { groupOf, layoutOf } from '../../core/world/shards.ts'

export interface SurvivedRun {
  readonly isRandom: boolean
  /** See `interestOf`. */
  readonly interest: number
  readonly steps: number
  readonly nodes: readonly string[]
  /** Positions are percentages of the run's time or, in a scripted run, of its steps. */
  readonly spans: readonly RunSpan[]
  readonly outputs: readonly { readonly node: string; readonly at: number; readonly text: string }[]
  /** The messages that the nodes sent, if the run is short and has no outputs to show. */
  readonly sent?: SurvivedRun['outputs'] | undefined
  readonly lost: number
  readonly duplicated: number
}

export interface RunSpan {
  readonly kind: 'leads' | 'down' | 'paused' | 'partition' | 'owned'
  /** Empty for a partition. A span in which one group has `owned` a shard names that shard. */
  readonly node: string
  readonly text: string
  readonly from: number
  readonly to: number
}

/** The output with which a node announces that it leads. */
const ELECTED = 'elected'
/** With more faults than this, a run no longer fits in a small picture. */
const MAX_FAULTS = 5
const MAX_SENT = 12
/** Activity after the last fault or output is routine, so only this share of it is drawn. */
const TAIL = 0.15

/** Rates how much a run has to show: a few faults of different kinds, elections, and work that got done. */
export function interestOf(steps: readonly StepRecord[]): number {
  let [crashes, others, elections, outputs] = [0, 0, 0, 0]
  for (const step of steps) {
    crashes += step.crashed.length
    if (step.choice.kind === 'cut' || step.choice.kind === 'pause') others++
    for (const { body } of step.outputs)
      if (body.type === ELECTED) elections++
      else outputs++
  }
  const excess = Math.max(0, crashes + others - MAX_FAULTS)
  const variety = 3 * Math.sign(crashes) + 2 * Math.sign(others) + 3 * Math.sign(outputs)
  return (
    variety +
    Math.min(crashes, 2) +
    Math.min(elections, 3) +
    Math.min(outputs, 20) / 20 -
    Math.min(excess, 8) / 2
  )
}

export function survivedRun(
  {
    model,
    trace,
    moments,
  }: { readonly model: Model; readonly trace: readonly Choice[]; readonly moments: readonly StepRecord[] },
  isRandom: boolean,
): SurvivedRun {
  const endUs = moments.at(-1)?.timeUs ?? 0
  const isTimed = isRandom && endUs > 0
  const spans: { -readonly [Field in keyof RunSpan]: RunSpan[Field] }[] = []
  const outputs: SurvivedRun['outputs'][number][] = []
  const { owners } = layoutOf(model)
  for (const [shard, owner] of owners.entries())
    spans.push({ kind: 'owned', node: `shard ${shard}`, text: `group ${owner}`, from: 0, to: Infinity })
  let latest = 0
  for (const [i, moment] of moments.entries()) {
    const at = isTimed ? moment.timeUs : i
    const close = (is: (span: RunSpan) => boolean): void => {
      for (const span of spans) if (span.to === Infinity && is(span)) span.to = latest = at
    }
    const open = (kind: RunSpan['kind'], node: string, text: string): void => {
      spans.push({ kind, node, text, from: at, to: Infinity })
      latest = at
    }
    const { choice } = moment
    if (choice.kind === 'repair') close(({ kind }) => kind !== 'leads' && kind !== 'owned')
    if (choice.kind === 'restart' || choice.kind === 'resume')
      close(({ kind, node }) => node === choice.node && kind !== 'leads')
    if (choice.kind === 'heal' || choice.kind === 'cut') close(({ kind }) => kind === 'partition')
    if (choice.kind === 'cut') open('partition', '', partitionText(model, choice.links))
    if (choice.kind === 'pause') open('paused', choice.node, 'paused')
    for (const { node, body } of moment.outputs.filter((one) => one.body.type === ELECTED)) {
      close((span) => span.kind === 'leads' && groupOf(model, node).includes(span.node))
      open('leads', node, typeof body['term'] === 'number' ? `term ${body['term']}` : 'leader')
    }
    for (const { body } of moment.outputs.filter((one) => one.body.type === 'move' && owners.length > 0)) {
      close(({ node }) => node === `shard ${body['shard']}`)
      open('owned', `shard ${body['shard']}`, `group ${body['to']}`)
    }
    for (const { node, body, label } of filterEvents(listStepEvents(model, moment), 'reported')) {
      if (body.type === ELECTED) continue
      // Without their names, the decisions of two transactions would look like a contradiction.
      const [{ tx }, { text }] = [body, label]
      const isUnnamed = typeof tx === 'string' && !text.includes(tx)
      if (text !== '') outputs.push({ node, at, text: isUnnamed ? `${text} ${tx}` : text })
      latest = at
    }
    for (const crashed of moment.crashed) {
      close(({ node }) => node === crashed)
      open('down', crashed, 'down')
    }
  }
  const sent = moments.flatMap((moment, at) =>
    moment.sent
      .filter(({ from }) => model.cluster.names.includes(from))
      .map(({ from, body }) => ({ node: from, at, body })),
  )
  const showsSent = !isRandom && sent.length <= MAX_SENT && moments.every((one) => one.outputs.length === 0)
  const whole = isTimed ? endUs : moments.length + Number(showsSent)
  const end = Math.max(1, latest === 0 || showsSent ? whole : Math.min(whole, latest * (1 + TAIL)))
  const percent = (at: number): number => Math.round(100 * Math.min(1, at / end))
  const placed = outputs.map((one) => ({ ...one, at: percent(one.at) }))
  const countOf = (kind: Choice['kind']): number => trace.filter((choice) => choice.kind === kind).length
  return {
    isRandom,
    interest: interestOf(moments),
    steps: trace.length,
    nodes: model.cluster.names,
    spans: spans.map((span) => ({ ...span, from: percent(span.from), to: percent(span.to) })),
    outputs: [...new Map(placed.map((one) => [`${one.node} ${one.at}`, one])).values()],
    ...(showsSent && {
      sent: sent.map(({ node, at, body }) => ({ node, at: percent(at), text: labelOf(model, body) })),
    }),
    lost: countOf('drop'),
    duplicated: countOf('duplicate'),
  }
}

/** Names the smallest side of a partition, such as `n2 cut off`. */
function partitionText({ cluster: { names } }: Model, links: readonly string[]): string {
  const sides = names.map((name) => names.filter((other) => !links.includes(`${name}>${other}`)))
  const smallest = sides.reduce((a, b) => (b.length < a.length ? b : a))
  const isCutOff = smallest.every((a) =>
    names.every((b) => smallest.includes(b) || links.includes(`${b}>${a}`)),
  )
  return isCutOff && smallest.length < names.length ? `${smallest.join(' ')} cut off` : 'partition'
}
