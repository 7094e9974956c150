/** A monitor for one worker, and a network that is faulty in some moves and healthy in others. */
import { labels, move, type Random, type Specification } from 'splitbrain/checks'
import { rules } from './rules.ts'
import { type Reply, type Request, Servers } from './servers.ts'

type In = Reply | { type: 'put'; value: string }
type Out = Request | { type: 'put_ok' }

type Weather = 'faults' | 'one loss' | 'contention'

interface Write {
  readonly value: string
  /** `over` once the worker may have given up on it, or has used it to answer a client. */
  status: 'unanswered' | 'confirmed' | 'over'
}

export const RECOVERY_MS = 5000
const [ONE_LOSS_MS, RELEASE_MS] = [2000, 100]
/** The interval at which a healthy network picks up the worker's messages. */
const TICK_MS = 20
/**
 * After this many replies in a row, identical ones are merged and a round trip takes a whole tick, which keeps
 * the trace of a livelock short.
 */
const FAST_REPLIES = 30
/** The number of messages in each direction that survive an outage. */
const MAX_BACKLOG = 20
const MAX_WAITING_PUTS = 12

export const specification: Specification<In, Out, never> = {
  node: 'worker',
  rules,
  sends: {
    create: { session: 'string', id: 'string' },
    list: { session: 'string' },
    ping: { session: 'string' },
    watch: { session: 'string', number: 'number' },
    remove: { session: 'string', number: 'number' },
    write: { token: 'number', value: 'string' },
    put_ok: {},
  },
  outputs: {},
  crashes: true,
  duplicates: true,
  waitsMs: [10, 110, 700],
  restMs: 1,
  downMs: [1, 1, 700],
  calls: 15_000,
label: (body) => [labels.lockRecipe(body), body['session'] !== undefined && `session ${body['session']}`].flat(),
  setup(trial, random) {
    const sessionMs = random.choose([300, 300, 600])
    const [service, store] = random.choose([
      ['zk', 'store'],
      ['keeper', 'db'],
    ] as const)
    /** The messages in flight, and all that were ever sent, any of which can still arrive late. */
    const requests: { readonly body: Request; readonly sentMs: number }[] = []
    const replies: Reply[] = []
    const [oldRequests, oldReplies] = [new Map<string, Request>(), new Map<string, Reply>()]
    const servers = new Servers(random.choose([1, 7, 8, 97]), sessionMs, (reply) => {
      replies.push(reply)
      oldReplies.set(JSON.stringify(reply), reply)
    })
    /** The values of the waiting puts, by operation. */
    const puts = new Map<string, string>()
    const writes = new Map<number, Write>()
    /** The sessions that the worker knows to have expired, and the znodes that it has asked to remove. */
    const [expired, removed] = [new Set<string>(), new Set<number>()]
    let [putCount, progressMs] = [0, 0]
    /** The faults that the worker has faced since it was last idle. The stricter rules apply only without other faults. */
    let weather: Weather = 'faults'
    /** The sessions from before the latest setback, to which the stricter rules don't apply. */
    const doubtful = new Set<string>()
    let repliesInARow = 0
    /** The numbers in the list that the worker is handling, if any. */
    let listed: readonly number[] | null = null

    function put(random: Random): void {
      const value = random.choose([`v${++putCount}`, `v${putCount}`, `v${putCount}`, '', 'A'])
      if (puts.size < MAX_WAITING_PUTS) trial.deliver(random.choose(['ann', 'bob']), { type: 'put', value })
    }
    function advance(nowMs: number): void {
      const lost = servers
        .advance(nowMs)
        .find(({ number, owner }) => !removed.has(number) && !doubtful.has(owner!.session))
      trial.must(
        weather !== 'contention' || lost === undefined,
        rules.alive,
        () => `a1 let the session of its znode ${lost!.number} expire`,
      )
    }
    function serve(request: Request, atMs: number, random: Random): void {
      advance(atMs)
      servers.handle(request, atMs, random)
    }
    function deliver(reply: Reply): void {
      trial.wait(1)
      trial.deliver('token' in reply ? store : service, reply)
    }
    const others = (): number[] =>
      servers.znodes.filter(({ owner }) => owner === null).map(({ number }) => number)

    /** Moves all requests and one reply over a healthy network, or lets time pass if there is no reply. */
    function tick(random: Random, isLost: (message: Request | Reply) => boolean): void {
      for (const { body, sentMs } of requests.splice(0)) if (!isLost(body)) serve(body, sentMs, random)
      advance(trial.now)
      const reply = replies.shift()
      repliesInARow = reply === undefined ? 0 : repliesInARow + 1
      const isBusy = repliesInARow > FAST_REPLIES
      if (isBusy && replies.some((later) => JSON.stringify(later) === JSON.stringify(reply))) return
      if (reply === undefined || (isBusy && replies.length === 0)) trial.wait(TICK_MS)
      if (reply !== undefined && !isLost(reply)) deliver(reply)
    }

    /** Runs until all puts are answered and no znode is left. Other workers release the lock at once. */
    function finish(random: Random, isLost: (message: Request | Reply) => boolean): void {
      progressMs = trial.now
      while (puts.size > 0 || servers.znodes.length > 0) {
        if (servers.znodes[0]?.owner === null) servers.leave(servers.znodes[0].number)
        tick(random, isLost)
        const [rule, limitMs] =
          weather === 'one loss' ? [rules.oneLoss, ONE_LOSS_MS] : [rules.recover, RECOVERY_MS]
        const stalledMs = trial.now - progressMs
        const queue = (): string => servers.znodes.map(({ number }) => number).join(', ') || 'none'
        if (puts.size > 0)
          trial.must(
            stalledMs <= limitMs,
            rule,
            () => `a1 answered no put for ${limitMs} ms on a healthy network (znodes: ${queue()})`,
          )
        else
          trial.must(
            stalledMs <= RECOVERY_MS,
            rules.leave,
            () => `a1 has no work left, but still blocks the lock (znodes: ${queue()})`,
          )
      }
    }

    function heal(random: Random): void {
      replies.splice(MAX_BACKLOG)
      for (const { body } of requests.splice(0).slice(-MAX_BACKLOG)) serve(body, trial.now, random)
      finish(random, () => false)
    }

    /** Runs `play` after the messages of all earlier faults have drained. */
    const afresh =
      (kind: Weather, play: (random: Random) => void) =>
      (random: Random): void => {
        heal(random)
        for (const untilMs = trial.now + 50; trial.now < untilMs; ) tick(random, () => false)
        if (replies.length === 0 && servers.znodes.length === 0) weather = kind
        play(random)
        weather = 'faults'
      }

    /** Moves a few messages, each of which may be lost, overtaken or preceded by an old one. */
    function stumble(random: Random): void {
      for (let hops = random.integer(1, 8); hops > 0; hops--) {
        const fault = random.integer(0, 11)
        if (fault === 8 && oldReplies.size > 0) deliver(random.choose([...oldReplies.values()].slice(-12)))
        if (fault === 9 && oldRequests.size > 0)
          serve(random.choose([...oldRequests.values()].slice(-8)), trial.now, random)
        const request = fault === 10 ? requests.pop() : requests.shift()
        if (request !== undefined && fault !== 11) serve(request.body, trial.now, random)
        const reply = request === undefined ? replies.shift() : undefined
        if (reply !== undefined && fault !== 11) deliver(reply)
      }
    }

    /** Runs a healthy network for a few ticks, but delivers recent replies of all types again before each. */
    function haunt(ticks: number, random: Random): void {
      const byType = new Map<string, Reply[]>()
      for (const old of oldReplies.values())
        byType.set(old.type, [...(byType.get(old.type)?.slice(-1) ?? []), old])
      for (let i = 0; i < ticks; i++) {
        for (const old of random.sample([...byType.values()].flat(), 3)) deliver(old)
        tick(random, () => false)
        for (const old of replies) if (old.type === 'refused') byType.set(old.type, [old])
      }
    }

    /** The worker is paused or cut off until its session has expired and another worker has written. */
    function overtake(random: Random): void {
      if (random.chance(0.5)) trial.pause(sessionMs + 50)
      else trial.wait(sessionMs + 50)
      advance(trial.now)
      servers.join()
      for (const number of others()) servers.leave(number)
    }

    /** At some step of a put, the worker crashes or its session expires. Then the network is healthy again. */
    function setBack(random: Random): void {
      const before = weather
      weather = 'faults'
      if (random.chance(0.5)) servers.join()
      put(random)
      for (let steps = random.integer(1, 4); steps > 0; steps--) tick(random, () => false)
      if (random.chance(0.3)) trial.crash()
      else overtake(random)
      requests.length = 0
      replies.length = 0
      for (const old of oldRequests.values()) if (old.type !== 'write') doubtful.add(old.session)
      weather = before
    }

    /** The worker gets two puts, and the first is about to be confirmed. */
    function queueUp(random: Random): void {
      for (const number of others()) servers.leave(number)
      put(random)
      put(random)
      for (let i = 0; i < 40; i++) {
        const write = requests.findLast(({ body }) => body.type === 'write')
        if (write) return serve(write.body, trial.now, random)
        tick(random, () => false)
      }
    }

    /**
     * The worker waits behind others, who leave in any order, and then can't reach the store for a while. It may be
     * starting over, or serving a put that has waited in its queue.
     */
    function contend(random: Random): void {
      const setbacks = [...oldReplies.values()].filter(({ type }) => type === 'expired' || type === 'refused')
      if (random.chance(0.4)) setBack(random)
      if (random.chance(0.3)) queueUp(random)
      for (let count = random.integer(1, 3); count > 0; count--) servers.join()
      if (puts.size === 0) put(random)
      const hasTraffic = random.chance(0.2)
      const linger = (sessions: number): void => {
        for (const untilMs = trial.now + sessions * sessionMs; trial.now < untilMs; ) {
          tick(random, ({ type }) => type === 'write')
          if (hasTraffic && random.chance(0.2)) put(random)
        }
        for (const old of random.sample(setbacks, 3)) deliver(old)
      }
      for (let rounds = random.integer(1, 5); rounds > 0; rounds--) {
        linger(random.choose([0.1, 0.1, 1.5, 1.5, 8]))
        if (others().length === 0 || random.chance(0.2)) servers.join()
        else servers.leave(random.choose(others()))
      }
      if (random.chance(0.6)) {
        for (const number of others()) servers.leave(number)
        for (const sessions of [0.5, 1.5]) linger(sessions)
        for (let i = 0; i < 15 && puts.size > 0; i++) tick(random, () => false)
      }
      weather = 'faults'
      heal(random)
    }

    /** The worker gets a list that is older than both its own znode and its predecessor. */
    function showStaleList(random: Random): void {
      servers.join()
      const numbers = others()
      servers.join()
      put(random)
      for (let i = 0; i < 4 && !requests.some(({ body }) => body.type === 'list'); i++)
        tick(random, () => false)
      deliver({ type: 'nodes', numbers })
    }

    function checkWrite(token: number, value: string): void {
      const earlier = writes.get(token)
      const wrote = `a1 wrote "${value}" with token ${token}`
      const session = servers.sessionOf.get(token)
      trial.must(session !== undefined, rules.turn, `${wrote}, which is not the number of one of its znodes`)
      trial.must(
        servers.hadLock.has(token),
        rules.turn,
        `${wrote}, although that znode has never been the lowest`,
      )
      const isWanted = earlier === undefined ? [...puts.values()].includes(value) : earlier.value === value
      trial.must(
        isWanted,
        rules.value,
        `${wrote}, ${earlier ? `which it had already used for "${earlier.value}"` : 'but no waiting put has that value'}`,
      )
      if (earlier !== undefined) return
      trial.must(
        !expired.has(session!) && !removed.has(token),
        rules.lost,
        `${wrote}, although it knew that the znode was gone`,
      )
      writes.set(token, { value, status: 'unanswered' })
    }

    function checkWatch(number: number, session: string): void {
      const at = servers.znodes.findIndex((znode) => znode.number === number)
      if (weather !== 'contention' || doubtful.has(session)) return
      const isTooFar = servers.znodes[at]?.owner === null && !servers.znodes[at + 1]?.owner
      trial.must(
        !isTooFar && (listed?.includes(number) ?? true),
        rules.watch,
        `a1 watched znode ${number}, which is not the one just before its own`,
      )
    }

    function checkRemove(number: number, session: string): void {
      if (servers.sessionOf.get(number) !== session) return
      const isEarly = writes.get(number)?.status === 'unanswered' && !expired.has(session)
      trial.must(!isEarly, rules.hold, `a1 removed znode ${number} before the store had answered its write`)
      removed.add(number)
      trial.done(`remove znode ${number}`)
    }

    function checkReply(client: string, operation: string): void {
      const value = puts.get(operation)
      trial.must(puts.delete(operation), rules.reply, `a1 sent put_ok to ${client} for no waiting put`)
      const [token, write] =
        [...writes].findLast(([, one]) => one.status === 'confirmed' && one.value === value) ?? []
      trial.must(
        write !== undefined,
        rules.reply,
        `a1 sent put_ok to ${client} before the store had confirmed "${value}"`,
      )
      write!.status = 'over'
      trial.done(`reply to the put that token ${token} wrote`)
      progressMs = trial.now
    }

    return {
      identity: { self: 'a1', peers: [service, store], config: { service, store, sessionMs } },
      moves: {
        put: move(3, put),
        stumble: move(8, stumble),
        lateRequest: move(
          1,
          () => [...oldRequests.values()],
          (request, random) => serve(request, trial.now, random),
        ),
        lateReply: move(2, () => [...oldReplies.values()], deliver),
        loseAll: move(1, () => {
          requests.length = 0
          replies.length = 0
        }),
        pause: move(0.5, (random) => trial.pause(sessionMs * random.choose([2, 0.5]))),
        otherJoins: move(2, () => servers.join()),
        otherLeaves: move(1.5, others, (number) => {
          advance(trial.now)
          if (others().includes(number)) servers.leave(number)
        }),
        heal: move(1, heal),
        // The duplicate and its reply meet a worker that has finished with that znode.
        lateCreate: move(0.4, (random) => {
          put(random)
          heal(random)
          const create = [...oldRequests.values()].findLast(({ type }) => type === 'create')
          if (create !== undefined) serve(create, trial.now, random)
          if (random.chance(0.5)) replies.length = 0
          if (random.chance(0.5)) put(random)
          heal(random)
        }),
        // The duplicate arrives between two queued puts, so its znode may be ahead of the next one.
        createBetweenPuts: move(0.3, (random) => {
          heal(random)
          put(random)
          const create = requests.findLast(({ body }) => body.type === 'create')
          put(random)
          for (let i = 0; i < 8 && !requests.some(({ body }) => body.type === 'remove'); i++)
            tick(random, () => false)
          for (let steps = random.choose([1, 1, 2]); steps > 0; steps--) tick(random, () => false)
          if (create !== undefined) serve(create.body, trial.now, random)
          heal(random)
        }),
        // At some step of the recipe, the worker crashes, or is cut off while another worker takes the lock.
        interrupt: move(1, (random) => {
          const crashes = random.chance(0.4)
          if (crashes && random.chance(0.5)) trial.crash()
          put(random)
          for (let steps = random.integer(0, 4); steps > 0; steps--) tick(random, () => false)
          if (crashes) trial.crash()
          else overtake(random)
          if (crashes || random.chance(0.3)) put(random)
          if (random.chance(0.5)) haunt(12, random)
          heal(random)
        }),
        // Replies about the previous lock arrive at each step of the next one.
        staleReplies: move(0.5, (random) => {
          put(random)
          heal(random)
          for (const old of [...oldRequests.values()].slice(-5))
            if (old.type !== 'create') serve(old, trial.now, random)
          replies.length = 0
          if (random.chance(0.6)) servers.join()
          put(random)
          haunt(random.integer(1, 5), random)
        }),
        staleList: move(
          0.2,
          () => ([...oldRequests.values()].some(({ type }) => type === 'list') ? [null] : []),
          (_, random) => afresh('contention', showStaleList)(random),
        ),
        loseOne: move(
          0.4,
          afresh('one loss', (random) => {
            let before = random.integer(0, 14)
            if (random.chance(0.5)) servers.join()
            put(random)
            if (random.chance(0.5)) put(random)
            finish(random, () => before-- === 0)
          }),
        ),
        contend: move(0.7, (random) => {
          if (random.chance(0.4)) {
            put(random)
            for (let i = 0; i < 4 && !requests.some(({ body }) => body.type === 'write'); i++)
              tick(random, ({ type }) => type === 'write')
            overtake(random)
          }
          afresh('contention', contend)(random)
        }),
      },
      mayRepeat: ({ body }) => body.type !== 'put',
      // The stricter rules assume that a move runs to its end.
      mayInterrupt: () => weather === 'faults',
      received({ from, body, op }) {
        if (body.type === 'nodes') listed = body.numbers
        if (body.type === 'put') puts.set(`${from} ${op!.n}`, body.value)
        if (body.type === 'expired') expired.add(body.session)
        if (!('token' in body)) return
        const write = writes.get(body.token)
        if (write?.status !== 'unanswered') return
        write.status = body.type === 'written' ? 'confirmed' : 'over'
        const isHeld = servers.znodes[0]?.number === body.token
        const isDoubtful = doubtful.has(servers.sessionOf.get(body.token)!)
        if (weather === 'faults' || isDoubtful || !isHeld || body.type === 'refused') return
        trial.owes(`reply to the put that token ${body.token} wrote`, rules.release, RELEASE_MS)
        trial.owes(`remove znode ${body.token}`, rules.release, RELEASE_MS)
      },
      sent({ to, body, op }) {
        if (body.type === 'put_ok') return checkReply(to, `${to} ${op?.n}`)
        if (to !== (body.type === 'write' ? store : service)) return
        if (body.type === 'write') checkWrite(body.token, body.value)
        if (body.type === 'watch') checkWatch(body.number, body.session)
        if (body.type === 'remove') checkRemove(body.number, body.session)
        requests.push({ body, sentMs: trial.now })
        oldRequests.set(JSON.stringify(body), body)
      },
      handled() {
        listed = null
      },
      crashed() {
        listed = null
        puts.clear()
        expired.clear()
        for (const write of writes.values()) write.status = 'over'
        weather = 'faults'
      },
      started() {
        progressMs = trial.now
      },
    }
  },
}
