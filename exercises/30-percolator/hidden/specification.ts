/**
 * A monitor that holds one program to the rules, against models of the oracle and the rows. The rows' format
 * is the answer's own, so the other programs here are a copy of it and its own earlier lives.
 */
import { type Json, move, type OperationId, type Random, type Specification } from 'splitbrain/checks'
import { label } from './cluster.ts'
import { ItemMonitor } from './itemMonitor.ts'
import type { Call, Received, Reply, Request, Response, Sent } from './messages.ts'
import { MAX_CALLS, type Program, Races, Rival, STEP_MS } from './races.ts'
import { rules } from './rules.ts'

const REPLY_MS = 5000
const AWKWARD_ITEMS = ['o1', 'o10', '', 'constructor', '0', 'null', 'a,b']

export const specification: Specification<Request | Response, Call | Reply, never> = {
  node: 'program',
  rules,
  sends: {
    time: { id: 'string' },
    read: { id: 'string' },
    write: { id: 'string', version: 'number' },
    show_ok: { values: {} },
    add_ok: {},
    refused: {},
  },
  outputs: {},
  crashes: true,
  duplicates: true,
  waitsMs: [10, 350, 1050],
  restMs: 1,
  calls: 9000,
label,
  setup(trial, random) {
    const names = ['x', 'y', 'x1'].slice(0, random.choose([2, 3, 3, 1]))
    const peers = ['oracle', ...names]
    const rows = new Map(names.map((name) => [name, { version: 0, content: null as Json }]))
    let time = random.choose([0, 6, 95, 2 ** 40])
    const timeStep = random.choose([1, 1, 7])
    const unusedItems = random.sample(AWKWARD_ITEMS, 3)
    const items = new ItemMonitor(trial)
    const config = { oracle: 'oracle', patienceMs: random.choose([1000, 300]) }
    const identity = { self: 'ann', peers, config }
    const calls: Sent[] = []
    const responses: Received[] = []
    /** The calls before this position have been served or lost, although they can still arrive late. */
    let next = 0
    let requests = 0
    let pending: { readonly body: Request; readonly op: OperationId | null } | null = null
    /** Whether ann has crashed or bob has run. */
    let hasOthers = false
    /** The numbers of the operations that a crash left unanswered. */
    const interrupted = new Set<number>()
    /** The rows of the last add, if it was refused and nothing has interfered since. */
    let refusedRows: readonly string[] | null = null
    /** The rows of the last request, if it was an accepted add. */
    let acceptedRows: readonly string[] = []
    let mustBeQuiet = false
    let crashes = 0

    function execute({ to, body, request }: Sent): Received {
      const row = rows.get(to)
      if (body.type === 'write' && body.version === row?.version) {
        Object.assign(row, { version: row.version + 1, content: body.content ?? null })
        if (request < requests) refusedRows = null
      }
      if (row === undefined) time += timeStep
      responses.push({
        from: to,
        body: row ? { type: 'row', id: body.id, ...row } : { type: 'time_ok', id: body.id, time },
      })
      return responses.at(-1)!
    }
    const respond = ({ from, body }: Received) => trial.deliver(from, body)

    /** Serves up to `count` new calls, and loses those to unreachable nodes. */
    function serve(count: number, reachable: readonly string[] = peers): void {
      for (let n = 0; n < count && next < calls.length; n++) {
        const call = calls[next++]!
        if (reachable.includes(call.to)) respond(execute(call))
      }
    }

    /** Lets the network work for 5 seconds, or until `isDone` holds. */
    function operate(isDone: () => boolean, reachable: readonly string[] = peers): void {
      serve(MAX_CALLS, reachable)
      for (let ms = 0; ms < REPLY_MS && !isDone(); ms += STEP_MS) {
        trial.wait(STEP_MS)
        serve(MAX_CALLS, reachable)
      }
    }

    function awaitReply(): void {
      operate(() => pending === null)
      trial.must(
        pending === null,
        rules.reply,
        `ann did not reply to the ${pending?.body.type} within 5 seconds`,
      )
    }

    const newItem = (): string => unusedItems.shift() ?? `i${items.count}`
    const ann: Program = {
      ask: (request) => trial.deliver('app', request),
      isBusy: () => pending !== null,
      nextCall: () => (next < calls.length ? calls[next++] : undefined),
      respond,
    }

    /** Adds an item to all rows, and loses the second write to `row`, which is normally its commit. */
    function addAndLoseCommit(row: string): void {
      serve(MAX_CALLS)
      ann.ask({ type: 'add', item: newItem(), rows: names })
      for (let n = 0, writes = 0; n < MAX_CALLS && writes < 2 && next < calls.length; n++) {
        const call = calls[next++]!
        if (call.to === row && call.body.type === 'write') writes++
        if (writes < 2) respond(execute(call))
      }
    }

    const bob = random.chance(0.5) ? new Rival(trial, { ...identity, self: 'bob' }, items) : null
    const races = bob && new Races(trial, { rows: names, execute, newItem }, ann, bob)

    /** Returns whether ann can show a row while the other rows are unreachable. */
    function showsAlone(row: string): boolean {
      ann.ask({ type: 'show', rows: [row] })
      operate(() => pending === null, ['oracle', row])
      return pending === null
    }

    function requireFinished(row: string): void {
      trial.must(
        showsAlone(row),
        rules.finish,
        `ann can't show ${row} without the other rows, long after its add_ok`,
      )
    }

    /** Disturbs an add. Returns false if bob may have rolled it back, after which ann may leave her locks. */
    function disturbAdd(random: Random): boolean {
      if (races === null) {
        addAndLoseCommit(random.choose(names))
        awaitReply()
        return true
      }
      const item = newItem()
      hasOthers = true
      refusedRows = null
      races.help(item, random)
      const hasCommitted = items.isVisible(item)
      awaitReply()
      refusedRows = null
      return hasCommitted
    }

    /** Plays a race, lets ann finish, and often looks at the result. */
    const race = (weight: number, play: (random: Random) => void) =>
      move(
        weight,
        () => (races === null ? [] : whenIdle()),
        (_, random) => {
          hasOthers = true
          refusedRows = null
          play(random)
          awaitReply()
          refusedRows = null
          if (random.chance(0.3)) return
          ann.ask({ type: 'show', rows: names })
          awaitReply()
        },
      )

    const whenIdle = (): null[] => (pending === null ? [null] : [])
    const whenCalling = (): null[] => (next < calls.length ? [null] : [])
    const ask = (type: Request['type'], weight: number) =>
      move(weight, whenIdle, (_, random) => {
        const chosen = random.sample(names, random.choose([3, 3, 2, 1]))
        if (type === 'show') trial.deliver('app', { type, rows: chosen })
        else trial.deliver('app', { type, item: newItem(), rows: chosen })
        serve(random.choose([MAX_CALLS, random.integer(0, 12), random.integer(4, 9)]))
      })

    return {
      identity,
      moves: {
        add: ask('add', 6),
        show: ask('show', 4),
        overlap: race(5, (random) => races!.overlap(random)),
        staleConflict: race(2, (random) => races!.staleConflict(random)),
        abandon: race(5, (random) => races!.abandon(random)),
        serve: move(3, whenCalling, (_, random) => serve(random.integer(1, 3))),
        loseCall: move(1, whenCalling, () => next++),
        loseResponse: move(1.5, whenCalling, () => execute(calls[next++]!)),
        lateCall: move(
          1.5,
          () => calls,
          (call) => respond(execute(call)),
        ),
        // A write from an earlier request that would still succeed.
        lateWrite: move(
          4,
          () =>
            calls.filter(
              ({ to, body, request }) =>
                request < requests && body.type === 'write' && body.version === rows.get(to)!.version,
            ),
          (call) => respond(execute(call)),
        ),
        lateResponse: move(1.5, () => responses, respond),
        die: move(
          1.5,
          () => (pending?.body.type === 'add' ? [null] : []),
          () => trial.crash(),
        ),
        work: move(3, () => (pending === null ? [] : [null]), awaitReply),
        rest: move(1, whenIdle, () => {
          operate(() => false)
          mustBeQuiet = true
          trial.wait(REPLY_MS)
          mustBeQuiet = false
          // A row's format may let a dead program's lock remain beside a later commit.
          if (!hasOthers) for (const row of acceptedRows) requireFinished(row)
        }),
        // Whatever happened earlier, a row that didn't depend on another before an add must not do so afterward.
        finish: move(2.5, whenIdle, (_, random) => {
          const crashesBefore = crashes
          serve(MAX_CALLS)
          if (!names.every(showsAlone) || !disturbAdd(random)) return
          operate(() => false)
          for (const row of acceptedRows) if (crashes === crashesBefore) requireFinished(row)
        }),
      },
      mayRepeat: ({ from }) => from !== 'app',
      received({ body, op }) {
        if (body.type !== 'add' && body.type !== 'show') return
        requests++
        pending = { body, op }
        acceptedRows = []
        items.requested('ann', body)
      },
      sent({ to, body, op }) {
        trial.must(
          !mustBeQuiet,
          rules.quiet,
          `ann sent ${body.type} to ${to} more than 5 seconds after its reply`,
        )
        if ('id' in body) {
          if (body.type === 'time' ? to === 'oracle' : rows.has(to))
            calls.push({ to, body, request: requests })
          return
        }
        const request = pending?.body
        const isAwaited =
          to === 'app' && op?.n === pending?.op?.n && (request?.type === 'show') === (body.type === 'show_ok')
        // A program that has stored its request may still answer it after a restart.
        if (!isAwaited && op !== null && interrupted.delete(op.n)) return
        trial.must(
          isAwaited && request !== undefined,
          rules.reply,
          `ann sent ${body.type}, which no request was waiting for`,
        )
        pending = null
        items.replied('ann', request!, body)
        if (request?.type !== 'add') return
        const isAccepted = body.type === 'add_ok'
        const refused = `ann refused "${request.item}"`
        trial.must(isAccepted || hasOthers, rules.refuse, `${refused}, but no other program has ever run`)
        const isRepeat = !isAccepted && request.rows.every((row) => refusedRows?.includes(row))
        trial.must(!isRepeat, rules.refuseOnce, `${refused} too, although no other program is running`)
        if (isAccepted) acceptedRows = request.rows
        refusedRows = body.type === 'refused' ? request.rows : null
      },
      crashed() {
        crashes++
        hasOthers = true
        if (pending?.op) interrupted.add(pending.op.n)
        pending = refusedRows = null
        mustBeQuiet = false
      },
    }
  },
}
