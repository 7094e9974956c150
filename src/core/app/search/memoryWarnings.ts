/**
 * Warns about memory that `processes: 'many'` discards with each request, although an instance would keep it for the
 * next one. To tell a cache from a log or a lazily made client, it runs a second request in a used process.
 */
import { data, listed, sentence } from '../../base/text/localizableText.ts'
import { listHistory, type Snapshot } from '../model/snapshots.ts'
import { HANDSHAKE_DONE } from '../process/clients/handshake.ts'
import { LiveProcess } from '../process/liveProcess.ts'
import { type Call, EPOCH, isAwaitedCall, type ProcessEvent, type Remark } from '../process/program.ts'
import type { Settlement } from '../process/values.ts'
import type { AppSearch } from './searchApp.ts'

/** The number of different runs of each request to try. The search finds those without faults first. */
const MAX_RUNS = 3
const MAX_EVENTS = 200

interface AnsweredSite {
  readonly site: number
  readonly reply: Settlement
}

export function findUnseenMemory({ model, evidence }: AppSearch): Remark[] {
  const { app, check, requests } = model
  const ends = evidence
    .listRaceEdges()
    .flatMap(({ to, effects }) => (effects.finished.length > 0 && requests.includes(to.slot) ? to : []))
  const changing = ends.filter(({ changes }) => changes.length > 0)
  if (check.processes !== 'many' || changing.length === 0) return []

  const startProcess = (): LiveProcess => new LiveProcess(app.program, '', check.name)
  const seconds = sampleRuns(ends).map((end) => ({ end, whenFresh: replayRequest(startProcess(), end) }))
  const first = sampleRuns(changing).find((earlier) =>
    seconds.some(({ end, whenFresh }) => {
      const used = startProcess()
      replayRequest(used, earlier)
      return used.actors.size === 0 && replayRequest(used, end) !== whenFresh
    }),
  )
  if (first === undefined) return []
  const names = first.changes.flatMap(({ name }) => name || [])
  const memory = names.length > 0 ? listed(names.map((name) => `"${name}"`)) : sentence`a package's variable`
  const text = sentence`an instance's next request would depend on ${memory}, but here each serves only one; create two instances under ${data("processes: 'one'")}`
  return [{ site: check.site, text }]
}

/** Returns a few ends of each request, which have made different calls. */
function sampleRuns(ends: readonly Snapshot[]): Snapshot[] {
  const identify = (end: Snapshot): string =>
    listReplies(end)
      .map(({ site }) => site)
      .join()
  return [...Map.groupBy(ends, ({ slot }) => slot).values()].flatMap((own) =>
    [...Map.groupBy(own, identify).values()].slice(0, MAX_RUNS).map(([end]) => end!),
  )
}

function listReplies(end: Snapshot): AnsweredSite[] {
  return listHistory(end).flatMap(({ from, event }) =>
    event.kind === 'settle' && isAwaitedCall(from.operations[event.index]!)
      ? { site: from.operations[event.index]!.site, reply: event.reply }
      : [],
  )
}

/**
 * Runs a request alone, with the replies that led it to `end`, and returns its calls and its result as text. Digits
 * are left out, so that a counter makes no difference.
 */
function replayRequest(live: LiveProcess, end: Snapshot): string {
  const replies = listReplies(end)
  const trace: string[] = []
  let event: ProcessEvent = { kind: 'request', actor: end.slot }
  for (let count = 0; count < MAX_EVENTS; count++) {
    const { finished, problem } = live.handle(event, ({ kind }) => (kind === 'clock' ? EPOCH : 0))
    trace.push(...finished.map(({ result }) => result))
    const operations = live.loop.pending.map(({ operation }) => operation)
    const call = operations.find((one): one is Call => isAwaitedCall(one))
    if (problem !== null || (call === undefined && (live.actors.size === 0 || operations.length === 0))) break
    if (call === undefined) {
      // The newest operation is a handshake or a timer, which ignores its reply.
      event = { kind: 'settle', index: operations.length - 1, reply: HANDSHAKE_DONE }
      continue
    }
    trace.push(call.command)
    const known = replies.findIndex(({ site }) => site === call.site)
    if (known < 0) break
    event = { kind: 'settle', index: operations.indexOf(call), reply: replies.splice(known, 1)[0]!.reply }
  }
  return trace.sort().join().replace(/\d+/g, '')
}
