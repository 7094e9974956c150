/** A monitor that holds the orchestrator to the rules, against idempotent services. */
import { move, type OperationId, type Random, type Specification, type TaskRule } from 'splitbrain/checks'
import { DOWN_MS } from '../../shared/downtime.ts'
import { HandlerDuties } from '../../shared/handlerDuties.ts'
import { ruleForSilence, rules } from './rules.ts'

type ToOrchestrator = { type: 'begin' | 'done' | 'refused' | 'undone'; saga: string }
type Outcome = { saga: string; outcome: string }
type FromOrchestrator = { type: 'do' | 'undo'; saga: string } | ({ type: 'begin_ok' } & Outcome)
type Request = readonly [type: 'do' | 'undo', saga: string, step: number]

interface Saga {
  /** The client's request, or null once it has been answered or a crash has excused the reply. */
  waiting: OperationId | null
  readonly op: OperationId | null
  /** The step that refuses, or -1. */
  readonly refuses: number
  /** The steps whose services have received an undo. */
  readonly undone: Set<number>
  /** The replies that the orchestrator has received, such as `done 2`. */
  readonly heard: Set<string>
  /** The highest step that the orchestrator has called, or -1. */
  called: number
  mayCompensate: boolean
  direction: 'forward' | 'backward' | 'completed'
  isOutput: boolean
  /** The latest request, and the times at which it has been sent since the orchestrator started. */
  attempts: { readonly request: string; readonly timesMs: readonly number[] } | null
}

const AWKWARD_IDS = ['t', 't1', 't10', '', 'T', 't 1', 'a:b', '0', '1', 'null', 'saga t']
const BACKLOG_IDS = Array.from({ length: 24 }, (_, i) => `t${i + 1}`)
const MAX_REPEATED = 6
const [RETRY_MS, END_MS, CHATTER_MS] = [2000, 20_000, 200]

export const specification: Specification<ToOrchestrator, FromOrchestrator, { type: 'saga' } & Outcome> = {
  node: 'orchestrator',
  rules,
  sends: {
    do: { saga: 'string' },
    undo: { saga: 'string' },
    begin_ok: { saga: 'string', outcome: 'string' },
  },
  outputs: { saga: { saga: 'string', outcome: 'string' } },
  crashes: true,
  duplicates: true,
  waitsMs: [100, 600, 600, 1100, 2001, 15_000],
  restMs: RETRY_MS + 1,
  downMs: DOWN_MS,
  calls: 14_000,
  setup(trial, random) {
    const size = random.choose([2, 3, 3, 4, 1, 12])
    const names = Array.from({ length: size }, (_, i) => `s${i + 1}`)
    const peers = random.chance(0.3) ? random.sample(names, size) : names
    const pivot = random.chance(0.5) ? random.integer(0, size - 1) : 99
    const count = random.choose([1, 1, 2, 3, 11])
    const hasBacklog = random.chance(0.03)
    const ids = hasBacklog ? BACKLOG_IDS : random.sample(AWKWARD_IDS, count)
    const refusals = ids.map(() => (random.chance(0.5) ? random.integer(0, Math.min(size - 1, pivot)) : -1))
    const sagas = new Map<string, Saga>()
    /** Every request so far, most recently sent last. */
    const requests = new Map<string, Request>()
    /** The requests that have been sent since they were last served. */
    const fresh = new Map<string, Request>()
    const delayed = new Map<string, readonly [string, ToOrchestrator]>()
    const handler = new HandlerDuties(trial, 'o')
    let lastFaultMs = 0
    let hasCrashed = false

    const serve = (request: Request, isDelayed = false): void => {
      const [type, id, step] = request
      const saga = sagas.get(id)!
      fresh.delete(JSON.stringify(request))
      if (type === 'undo') saga.undone.add(step)
      const refuses = saga.refuses === step || saga.undone.has(step)
      const reply: ToOrchestrator = {
        type: type === 'undo' ? 'undone' : refuses ? 'refused' : 'done',
        saga: id,
      }
      if (isDelayed) delayed.set(JSON.stringify([step, reply]), [peers[step]!, reply])
      else trial.deliver(peers[step]!, reply)
    }
    /** Returns whether this reply answers the saga's only open request, and another request has to follow it. */
    const movesOn = (saga: Saga, { type, saga: id }: ToOrchestrator, step: number): boolean => {
      if (
        saga.isOutput ||
        saga.attempts?.request !== JSON.stringify([type === 'undone' ? 'undo' : 'do', id, step])
      )
        return false
      if (type === 'undone')
        return (
          step > 0 &&
          step <= saga.called &&
          ![...requests.values()].some(([sent, of, at]) => sent === 'undo' && of === id && at < step)
        )
      return (
        saga.direction === 'forward' && step === saga.called && (type === 'done' ? step < size - 1 : step > 0)
      )
    }
    const open = (): string[] =>
      [...sagas].flatMap(([id, one]) => (one.called >= 0 && !one.isOutput ? [id] : []))
    /** Repeats the replies that a saga has had, none of which may be taken for the one that it is waiting for. */
    const repeatReplies = (id: string, random: Random): void => {
      for (const reply of random.sample([...sagas.get(id)!.heard], MAX_REPEATED)) {
        const [type, step] = reply.split(' ') as [ToOrchestrator['type'], string]
        trial.deliver(peers[Number(step)]!, { type, saga: id })
      }
    }
    const expectRequest = (id: string, rule: TaskRule): void =>
      trial.owes(`retry or advance "${id}"`, rule, RETRY_MS)
    /** Returns a called step after `step` that may still be in effect, as far as the orchestrator knows. */
    const unsettledAfter = ({ called, heard }: Saga, step: number): string | undefined =>
      peers.findLast(
        (_, i) => i > step && i <= called && !heard.has(`undone ${i}`) && !heard.has(`refused ${i}`),
      )
    /** Adds the likely cause to `rule`, which is broken by passing over the step at `service`. */
    const ruleForUnsettled = (rule: TaskRule, id: string, service: string | undefined): TaskRule => {
      if (service === undefined || requests.has(JSON.stringify(['undo', id, peers.indexOf(service)])))
        return rule
      return { ...(hasCrashed ? rules.calledBeforeCrash : rules.unanswered), says: rule.says }
    }
    const hasEnded = (saga: Saga): boolean =>
      saga.direction === 'backward' ? !unsettledAfter(saga, -1) : saga.heard.has(`done ${size - 1}`)
    const compensate = (id: string, saga: Saga, action: string): void => {
      trial.must(
        saga.direction !== 'completed',
        rules.completed,
        `o ${action} after it had completed "${id}"`,
      )
      const isBeforePivot = saga.called < pivot || saga.heard.has(`refused ${pivot}`)
      trial.must(
        isBeforePivot,
        rules.pivot,
        `o ${action}, although the pivot ${peers[pivot]} may be in effect`,
      )
      trial.must(saga.mayCompensate, rules.cause, `o ${action}, although nothing had gone wrong with "${id}"`)
      saga.direction = 'backward'
    }
    const report = ({ saga: id, outcome }: Outcome): Saga => {
      const saga = sagas.get(id)
      trial.must(saga !== undefined, rules.completed, `o reported on "${id}", which nobody began`)
      const action = `reported "${id}" as ${outcome}`
      if (outcome === 'compensated') {
        compensate(id, saga!, action)
        const unsettled = unsettledAfter(saga!, -1)
        trial.must(
          !unsettled,
          ruleForUnsettled(rules.compensated, id, unsettled),
          `o ${action}, but its step at ${unsettled} may be in effect`,
        )
        return saga!
      }
      const isDone = outcome === 'completed' && saga!.heard.has(`done ${size - 1}`)
      trial.must(isDone, rules.completed, `o ${action} without done from ${peers.at(-1)}`)
      trial.must(
        saga!.direction !== 'backward',
        rules.completed,
        `o ${action} after it had begun to compensate`,
      )
      saga!.direction = 'completed'
      return saga!
    }

    return {
      identity: { self: 'o', peers, config: { pivot } },
      moves: {
        begin: move(
          2,
          () => ids.filter((id) => !sagas.has(id)).slice(0, 1),
          (saga, random) => trial.deliver(random.choose(['ann', 'bob']), { type: 'begin', saga }),
        ),
        // More open sagas than a batch would hold, all of which need a retry or have to be resumed.
        backlog: move(
          20,
          () => (hasBacklog && sagas.size < ids.length ? [null] : []),
          (_, random) => {
            for (const saga of ids.filter((id) => !sagas.has(id)))
              trial.deliver('ann', { type: 'begin', saga })
            if (random.chance(0.7)) trial.crash()
            trial.wait(RETRY_MS + 1)
          },
        ),
        serve: move(
          8,
          () => [...fresh.values()],
          (request) => serve(request),
        ),
        // Takes one saga several steps further, in whichever direction it is going.
        progress: move(2, open, (id, random) => {
          for (let steps = random.choose([2, 3, size]); steps > 0; steps--) {
            const request = [...fresh.values()].findLast(([, of]) => of === id)
            if (request !== undefined) serve(request)
          }
          if (random.chance(0.2)) trial.crash()
        }),
        // Duplicates of an old reply must not postpone the retry of the current request.
        echo: move(
          0.6,
          () =>
            [...requests].flatMap(([key, request]) => {
              const { isOutput, attempts } = sagas.get(request[1])!
              return isOutput || attempts?.request === key ? [] : [request]
            }),
          (request) => {
            for (let ms = 0; ms <= RETRY_MS; ms += CHATTER_MS) {
              serve(request)
              trial.wait(CHATTER_MS)
            }
          },
        ),
        repeatReplies: move(1, open, repeatReplies),
        serveOld: move(
          1,
          () => [...requests.values()],
          (request) => serve(request),
        ),
        delayReply: move(
          2,
          () => [...fresh.values()],
          (request) => serve(request, true),
        ),
        deliverLate: move(
          2,
          () => [...delayed.values()],
          ([from, reply]) => trial.deliver(from, reply),
        ),
        // Traffic that never lets a timer expire if each message resets it.
        stayBusy: move(0.4, (random) => {
          const spared = random.choose(ids)
          for (let i = 0; i < 12; i++) {
            const request = [...fresh.values()].find(([, id]) => id !== spared)
            const saga = ids.find((id) => !sagas.has(id))
            if (request !== undefined) serve(request)
            else if (saga !== undefined) trial.deliver('ann', { type: 'begin', saga })
            else if (requests.size > 0) serve(random.choose([...requests.values()]))
            trial.wait(CHATTER_MS)
          }
        }),
        // The requests in flight are lost, and after that nothing fails.
        recover: move(0.4, () => {
          fresh.clear()
          lastFaultMs = trial.now
          while (open().length > 0 && trial.now < lastFaultMs + END_MS) {
            trial.wait(500)
            for (let i = 0; i < 300 && fresh.size > 0; i++) serve(fresh.values().next().value!)
          }
          trial.must(
            open().length === 0,
            rules.ends,
            () => `"${open()[0]}" had not ended after 20 s without faults`,
          )
        }),
      },
      probe(random) {
        for (const id of random.sample(open(), 3)) repeatReplies(id, random)
      },
      mayRepeat: ({ body }) => body.type !== 'begin',
      mayInterrupt: () => true,
      received({ from, op, body: { type, saga: id } }) {
        if (type === 'begin') {
          const refuses = refusals[ids.indexOf(id)]!
          const blank = { called: -1, mayCompensate: false, direction: 'forward', isOutput: false } as const
          sagas.set(id, {
            op,
            waiting: op,
            refuses,
            undone: new Set(),
            heard: new Set(),
            attempts: null,
            ...blank,
          })
          handler.add(`retry or advance "${id}"`, rules.atOnce)
          return expectRequest(id, rules.retry)
        }
        const saga = sagas.get(id)!
        if (movesOn(saga, { type, saga: id }, peers.indexOf(from)))
          handler.add(`retry or advance "${id}"`, rules.atOnce)
        saga.heard.add(`${type} ${peers.indexOf(from)}`)
        saga.mayCompensate ||= type === 'refused'
      },
      fired() {
        for (const saga of sagas.values()) saga.mayCompensate = true
      },
      sent({ to, op, body }) {
        const id = body.saga
        if (body.type === 'begin_ok') {
          const saga = report(body)
          const isAwaited = saga.op?.client === to && saga.op.n === op?.n
          trial.must(isAwaited, rules.reply, `o sent the outcome of "${id}" in reply to another request`)
          saga.waiting = null
          return trial.done(`reply to the client of "${id}"`)
        }
        const [saga, step] = [sagas.get(id), peers.indexOf(to)]
        const action = `sent ${body.type} for "${id}" to ${to}`
        trial.must(
          saga !== undefined && step >= 0,
          rules.order,
          `o ${action}, which is not a step of any saga`,
        )
        if (body.type === 'do') {
          const isNext = step === 0 || saga!.heard.has(`done ${step - 1}`)
          trial.must(isNext, rules.order, `o ${action} without done from ${peers[step - 1]}`)
          const isForward = saga!.direction !== 'backward' || step <= saga!.called
          trial.must(isForward, rules.noReturn, `o ${action} after it had begun to compensate`)
          saga!.called = Math.max(saga!.called, step)
        } else {
          compensate(id, saga!, action)
          const unsettled = unsettledAfter(saga!, step)
          trial.must(
            !unsettled,
            ruleForUnsettled(rules.reverse, id, unsettled),
            `o ${action}, but the step at ${unsettled} may still be in effect`,
          )
        }
        const request: Request = [body.type, id, step]
        const key = JSON.stringify(request)
        requests.delete(key)
        requests.set(key, request)
        fresh.set(key, request)
        trial.done(`retry or advance "${id}"`)
        handler.done(`retry or advance "${id}"`)
        const timesMs = [...(saga!.attempts?.request === key ? saga!.attempts.timesMs : []), trial.now]
        saga!.attempts = { request: key, timesMs }
        if (!saga!.isOutput) expectRequest(id, ruleForSilence(timesMs))
      },
      emitted(output) {
        const saga = report(output)
        saga.isOutput = true
        trial.done(`retry or advance "${output.saga}"`)
        if (saga.waiting !== null)
          trial.owes(`reply to the client of "${output.saga}"`, rules.reply, RETRY_MS)
      },
      handled: () => handler.verify(),
      crashed() {
        handler.clear()
        hasCrashed = true
        for (const saga of sagas.values())
          Object.assign(saga, { waiting: null, mayCompensate: true, attempts: null })
      },
      started() {
        lastFaultMs = trial.now
        for (const id of open())
          expectRequest(id, hasEnded(sagas.get(id)!) ? rules.outputAgain : rules.resume)
      },
    }
  },
}
