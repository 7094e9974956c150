/** Answers three questions about a run: who leads, what each node has reported, and why something happened. */

import { byText } from '../../base/canonical.ts'
import { data, joined, label, sentence } from '../../base/text/localizableText.ts'
import { type Line, linesView, plain, toned, type View } from '../../base/views/view.ts'
import { leadersOf, pictureOf } from '../../draw/clusterView.ts'
import { fullLabel } from '../../draw/labels.ts'
import { bodyText } from '../../world/choice.ts'
import type { StepRecord } from '../../world/draft.ts'
import { findLeader } from '../nodeNames.ts'
import type { Run } from '../session.ts'
import { explainWait } from '../verbs/describeCall.ts'
import { listCauses } from './causes.ts'
import { drawRows, MAX_ROWS } from './eventRows.ts'
import { listEvents, sortByRarity } from './events.ts'
import { drawReply, findAnswered } from './outcomeRows.ts'

/** `word` is the learner's name for the role. Only a `leader` has terms. */
export function showLeader({ model, worlds }: Run, word: string): View {
  const state = worlds.at(-1)!
  const leader = findLeader(model, state)
  if (leader === undefined) return linesView(plain(sentence`No running node is the leader now.`))
  const { term, status } = pictureOf(model, state, leader)
  const stale = leadersOf(model, state).filter((name) => name !== leader && state.nodes[name]!.up)
  return linesView(
    plain(
      word === 'leader' && typeof term === 'number'
        ? sentence`${leader} is the leader, in term ${term}.`
        : joined([leader, status ? label(status) : word], ': '),
    ),
    ...(stale.length > 0 ? [toned('warn', sentence`${stale.join(', ')} also still acts as a leader.`)] : []),
  )
}

export function showOutputs({ moments }: Run): View {
  const latest = new Map(moments.flatMap(({ outputs }) => outputs.map(({ node, body }) => [node, body])))
  if (latest.size === 0) return linesView(plain(sentence`No node has reported anything yet.`))
  const rows = [...latest].toSorted(([a], [b]) => byText(a, b))
  return linesView(
    ...rows.map(([node, body]) => [...toned('dim', data(`${node}  `)), ...plain(data(bodyText(body)))]),
  )
}

/**
 * Shows the chain of messages behind a result. For a node, that is its latest change of status, or else its latest output.
 * Otherwise it is the main result of the steps from `from` on: a reply, a request that still waits, or the rarest output.
 */
export function showCause(run: Run, node: string | undefined, from: number): View {
  const { model, moments } = run
  const index = node === undefined ? findMainResult(run, from) : findLatestChange(run, node)
  const step = moments[index]
  if (step === undefined)
    return linesView(
      plain(
        node === undefined
          ? sentence`Nothing has happened yet.`
          : sentence`Nothing has happened to ${node} yet.`,
      ),
    )
  if (step.choice.kind === 'request') {
    const request = fullLabel(run.model, step.choice.body)
    const isInFlight = run.worlds.at(-1)!.wire.some(({ id }) => id === step.sent[0]?.id)
    const reason = isInFlight ? sentence`it is still in flight` : explainWait(run, index)
    return linesView(plain(sentence`${request} has no reply yet: ${reason}.`))
  }
  const operation = findAnswered(run, step)
  const ending = [
    ...(operation === undefined ? [] : [drawReply(run.model, step, operation, null)]),
    ...(node === undefined ? [] : drawPresent(run, node, index)),
  ]
  const causes = listCauses(moments, index)
  // A decision at a timeout rests on what the node had heard by then.
  const heard = moments.slice(0, index).filter((one) => isStepOf(one, node) && one.envelope !== null)
  const steps =
    causes.length === 1 && step.choice.kind === 'fire' ? [...heard.slice(2 - MAX_ROWS), step] : causes
  const chain = steps.flatMap((one) =>
    listEvents(model, [one]).filter(({ kind }) => kind !== 'output' || one === step),
  )
  return linesView(...drawRows(chain.slice(ending.length - MAX_ROWS)), ...ending)
}

/** Says what a node has been since the step at `index`, and whether its latest message was lost. */
function drawPresent({ model, moments, worlds }: Run, node: string, index: number): Line[] {
  const state = worlds.at(-1)!
  const { status } = pictureOf(model, state, node)
  if (!state.nodes[node]!.up || !status) return []
  const ms = Math.round(moments[index]!.timeUs / 1000)
  const since = toned('strong', sentence`Since ${ms} ms, ${node} has had the status "${label(status)}".`)
  const latest = moments
    .slice(index + 1)
    .findLast(({ envelope }) => [envelope?.from, envelope?.to].includes(node))
  if (latest?.choice.kind !== 'drop' || latest.envelope!.from !== node) return [since]
  const { to, body } = latest.envelope!
  const loss =
    state.nodes[to]?.up === false
      ? sentence`Its last ${body.type} got no answer, because ${to} is down.`
      : sentence`Its last ${body.type} never reached ${to}.`
  return [since, toned('warn', loss)]
}

function findMainResult(run: Run, from: number): number {
  const { model, moments, worlds } = run
  const isOpenRequest = ({ choice }: StepRecord): boolean =>
    choice.kind === 'request' && worlds.at(-1)!.clients[choice.client]!.at(-1)!.outcome === 'open'
  const findRarestOutput = (steps: readonly StepRecord[]): StepRecord | undefined => {
    const events = listEvents(
      model,
      steps.filter(({ outputs }) => outputs.length > 0),
    )
    return sortByRarity(
      run,
      events.filter(({ kind }) => kind === 'output'),
    )[0]?.step
  }
  const recent = moments.slice(from)
  const main =
    recent.findLast((step) => findAnswered(run, step) !== undefined) ??
    recent.findLast(isOpenRequest) ??
    findRarestOutput(recent) ??
    moments.findLast(isOpenRequest) ??
    moments.findLast(({ choice }) => choice.kind !== 'wait' && choice.kind !== 'cut')
  return main === undefined ? -1 : moments.indexOf(main)
}

/** Only this many of a node's steps are examined, because each needs a picture. */
const MAX_EXAMINED = 500

function findLatestChange({ model, moments, worlds }: Run, node: string): number {
  const own = moments.flatMap((step, i) => (isStepOf(step, node) ? [i] : [])).slice(-MAX_EXAMINED)
  const readStatus = (at: number): string =>
    `${worlds[at]!.nodes[node]!.up} ${pictureOf(model, worlds[at]!, node).status}`
  const changed = own.findLast((i) => readStatus(i) !== readStatus(i + 1))
  return changed ?? own.findLast((i) => moments[i]!.outputs.length > 0) ?? own.at(-1) ?? -1
}

function isStepOf({ choice, envelope }: StepRecord, node: string | undefined): boolean {
  return 'node' in choice ? choice.node === node : choice.kind === 'deliver' && envelope?.to === node
}
