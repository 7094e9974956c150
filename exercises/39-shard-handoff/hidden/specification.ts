/** Plays the clients, the controller and the other servers, and tracks every state that could explain s1's messages. */
import { move, type Specification } from 'splitbrain/checks'
import { type Rule, rules } from './rules.ts'
import {
  type Add,
  type Data,
  describe,
  type In,
  isCorrectReply,
  type Out,
  replyTo,
  type Shard,
  shardAfter,
  shardsAfter,
  shardsAfterCrash,
} from './shardModel.ts'

const CLIENTS = ['ann', 'bob', 'ann2']
const SERVERS = ['s2', 's3']

type Input = { readonly from: string; readonly body: In }

/** A move away from s1. */
interface Departure {
  readonly to: string
  /** The shard as s1 sent it, or null until it has. */
  copy: Shard | null
  isInstalled: boolean
  /** The progress since s1 last restarted or sent `moved`: it sends `install`, and then gets `installed`. */
  progress: 'none' | 'sent' | 'installed'
}

/** A shard, as the rest of the cluster sees it. */
interface Track {
  readonly name: string
  phase: 'here' | 'leaving' | 'away' | 'arriving'
  epoch: number
  /** The shard on another server, while it is away. */
  elsewhere: Shard
  /** The states that s1 may be in. A crash inside a handler leaves more than one. */
  possible: Shard[]
  readonly departures: Map<number, Departure>
  /** The keys of the counters that have left s1 with a value, and that an `install` has since omitted. */
  readonly omitted: Set<string>
  /** Every `move`, `install` and `installed` that s1 was sent. */
  readonly control: Input[]
  readonly adds: Input[]
}

const distinct = (states: readonly Shard[]): Shard[] => [
  ...new Map(states.map((state) => [`${state.isServing} ${state.epoch} ${describe(state)}`, state])).values(),
]

export const specification: Specification<In, Out, never> = {
  node: 'server',
  rules,
  causes: { install: rules.duplicate, start: rules.durable },
  sends: {
    ok: { shard: 'string', seq: 'number', value: 'number' },
    wrong_owner: { shard: 'string', seq: 'number' },
    install: {
      shard: 'string',
      epoch: 'number',
      rows: [{ key: 'string', value: 'number' }],
      sessions: [{ client: 'string', seq: 'number', value: 'number' }],
    },
    installed: { shard: 'string', epoch: 'number' },
    moved: { shard: 'string', epoch: 'number' },
  },
  outputs: {},
  crashes: true,
  duplicates: true,
  waitsMs: [10, 1000, 20_000],
  restMs: 1,
  calls: 4000,
  setup(trial, random) {
    const names = random.sample(['x', 'xy', 'constructor', ''], random.choose([1, 2, 2, 3]))
    const keys = random.sample(['k', 'k2', 'constructor', ''], random.choose([1, 2, 3]))
    const owned = names.filter(() => random.choose([true, true, false]))
    const empty: Shard = { rows: [], sessions: [], isServing: true, epoch: 0 }
    const tracks = names.map(
      (name): Track => ({
        name,
        phase: owned.includes(name) ? 'here' : 'away',
        epoch: 0,
        elsewhere: empty,
        possible: [{ ...empty, isServing: owned.includes(name) }],
        departures: new Map(),
        omitted: new Set(),
        control: [],
        adds: [],
      }),
    )
    const trackOf = (name: string): Track | undefined => tracks.find((track) => track.name === name)
    const seqs = new Map(CLIENTS.map((client) => [client, random.choose([0, 0, 8])]))
    let pending: (Input & { isAnswered: boolean }) | null = null
    let hasCrashed = false

    type Random = typeof random
    const deliver = ({ from, body }: Input): void => void trial.deliver(from, body)
    function newAdd(track: Track, random: Random, from = random.choose(CLIENTS)): Input {
      const seq = seqs.get(from)! + 1
      seqs.set(from, seq)
      const amount = random.choose([1, 1, 0, -1, 2 ** 32])
      track.adds.push({
        from,
        body: { type: 'add', shard: track.name, key: random.choose(keys), amount, seq },
      })
      return track.adds.at(-1)!
    }
    function control(track: Track, from: string, body: In): void {
      track.control.push({ from, body })
      deliver({ from, body })
    }
    /** Takes the next step of the shard's current move, or starts another move. */
    function advance(track: Track, random: Random): void {
      const { name: shard, phase } = track
      const departure = track.departures.get(track.epoch)
      if (phase === 'here') {
        const to = random.choose(SERVERS)
        track.phase = 'leaving'
        track.departures.set(++track.epoch, { to, copy: null, isInstalled: false, progress: 'none' })
        control(track, 'ctl', { type: 'move', shard, epoch: track.epoch, to })
      } else if (phase === 'away') {
        for (let n = random.integer(0, 3); n > 0; n--) {
          const { from, body } = newAdd(track, random)
          track.elsewhere = shardAfter(track.elsewhere, from, body)
        }
        const step = random.choose([1, 1, 2, 8])
        const from = (step === 1 && departure?.to) || random.choose(SERVERS)
        const omitsZeros = random.choose([true, false])
        const rows = track.elsewhere.rows.filter(({ value }) => value !== 0 || !omitsZeros)
        for (const { key, value } of track.possible[0]!.rows)
          if (value !== 0 && !rows.some((row) => row.key === key)) track.omitted.add(key)
        track.phase = 'arriving'
        track.epoch += step
        control(track, from, {
          type: 'install',
          shard,
          epoch: track.epoch,
          rows,
          sessions: track.elsewhere.sessions,
        })
      } else if (phase === 'leaving' && departure!.progress === 'sent') {
        control(track, departure!.to, { type: 'installed', shard, epoch: track.epoch })
      } else deliver(track.control.findLast(({ body }) => body.type !== 'installed')!)
    }
    /** Keeps the states for which `fits` holds, and applies the current input to them. */
    function narrow(track: Track, fits: (state: Shard) => boolean, rule: Rule, happened: () => string): void {
      trial.must(track.possible.some(fits), rule, happened)
      track.possible = afterPending(track, track.possible.filter(fits))
    }
    function afterPending(track: Track, states: Shard[]): Shard[] {
      if (pending?.body.shard !== track.name) return states
      const { from, body } = pending
      return distinct(states.flatMap((state) => shardsAfter(state, from, body)))
    }
    /** Wrong data in an `install` usually has an earlier cause: a crash, or the `install` that brought the shard back. */
    function causeOfContents(track: Track, { rows }: Data): Rule {
      if (rows.some(({ key, value }) => value !== 0 && track.omitted.has(key))) return rules.replace
      if (hasCrashed) return rules.durable
      return track.departures.size > 1 ? rules.install : rules.contents
    }
    /** Returns the likeliest reason for a wrong reply to an `add`, which `rule` governs. */
    function causeOfReply(track: Track, add: Add, got: string, rule: Rule): Rule {
      if (got === 'no reply') return rules.reply
      if (rule !== rules.apply) return rule
      if (got !== 'wrong_owner' && track.omitted.has(add.key)) return rules.replace
      if (hasCrashed) return rules.durable
      const hasJustArrived = got === 'wrong_owner' && track.control.at(-1)?.body.type === 'install'
      return hasJustArrived ? rules.accept : rule
    }
    function checkReply(track: Track, from: string, add: Add, got: string): void {
      const [rule, correct] = replyTo(track.possible[0]!, from, add)
      narrow(
        track,
        (state) => isCorrectReply(state, from, add, got),
        causeOfReply(track, add, got, rule),
        () => `${from}'s add #${add.seq} to shard "${add.shard}" got ${got} instead of ${correct}`,
      )
    }
    const indexes = (has: (track: Track) => boolean) => (): number[] =>
      tracks.flatMap((track, i) => (has(track) ? [i] : []))

    return {
      identity: { self: 's1', peers: [...SERVERS, 'ctl', ...CLIENTS], config: { shards: owned } },
      moves: {
        add: move(4, (random) => deliver(newAdd(random.choose(tracks), random))),
        advance: move(4, (random) => advance(random.choose(tracks), random)),
        retry: move(
          2,
          indexes(({ adds }) => adds.length > 0),
          (i, random) => deliver(random.choose(tracks[i]!.adds.slice(-4))),
        ),
        lateMessage: move(
          2,
          indexes(({ control }) => control.length > 0),
          (i, random) => {
            const track = tracks[i]!
            deliver(random.choose(track.control))
            if (track.phase === 'leaving')
              deliver(track.control.findLast(({ body }) => body.type === 'move')!)
            deliver(newAdd(track, random))
          },
        ),
        // The controller has missed `moved`, so the last move is finished once more.
        lostMoved: move(
          1.5,
          indexes(({ phase, departures, epoch }) => phase === 'away' && departures.has(epoch)),
          (i, random) => {
            const { name: shard, epoch, departures } = tracks[i]!
            const departure = departures.get(epoch)!
            const repeatMove = (): void =>
              deliver({ from: 'ctl', body: { type: 'move', shard, epoch, to: departure.to } })
            if (random.chance(0.3)) trial.crash()
            repeatMove()
            if (departure.progress !== 'sent') return
            deliver({ from: departure.to, body: { type: 'installed', shard, epoch } })
            repeatMove()
          },
        ),
        // A client's request to one shard is overtaken by its next one, which may be for another shard.
        overtake: move(1, (random) => {
          const first = newAdd(random.choose(tracks), random)
          deliver(newAdd(random.choose(tracks), random, first.from))
          deliver(first)
        }),
        roundTrip: move(1, (random) => {
          const track = random.choose(tracks)
          for (let i = 0; i < 3; i++) advance(track, random)
        }),
      },
      mayInterrupt: () => true,
      // Retries show whether the sessions still match the counters.
      probe(random) {
        for (const track of tracks)
          for (const add of [...track.adds.slice(-1), newAdd(track, random)]) deliver(add)
      },
      received({ from, body }) {
        pending = { from, body, isAnswered: false }
        if (body.type !== 'installed') return
        const departure = trackOf(body.shard)!.departures.get(body.epoch)!
        departure.isInstalled = true
        if (departure.progress === 'sent') departure.progress = 'installed'
      },
      sent({ to, body }) {
        const track = trackOf(body.shard)
        const request = pending?.body.shard === body.shard ? pending.body : null
        const isReply = pending?.from === to && !pending.isAnswered
        const what = `${body.type} for shard "${body.shard}"`
        if (body.type === 'ok' || body.type === 'wrong_owner') {
          const isAwaited = isReply && request?.type === 'add' && request.seq === body.seq
          trial.must(isAwaited, rules.reply, `s1 sent ${what} to ${to}, who wasn't waiting for it`)
          checkReply(track!, to, request as Add, body.type === 'ok' ? `ok ${body.value}` : body.type)
          pending!.isAnswered = true
          return
        }
        if (body.type === 'installed') {
          const isAwaited = isReply && request?.type === 'install' && request.epoch === body.epoch
          trial.must(isAwaited, rules.acknowledge, `s1 sent ${what} to ${to}, who wasn't waiting for it`)
          track!.possible = afterPending(track!, track!.possible)
          if (body.epoch === track!.epoch) track!.phase = 'here'
          pending!.isAnswered = true
          return
        }
        const departure = track?.departures.get(body.epoch)
        if (body.type === 'moved') {
          trial.must(to === 'ctl', rules.finish, `s1 sent ${what} to ${to}`)
          trial.must(
            departure?.isInstalled === true,
            departure?.copy === null && body.epoch > 1 ? rules.accept : rules.early,
            `s1 sent ${what} and epoch ${body.epoch}, although no installed for that epoch had arrived`,
          )
          departure!.progress = 'none'
          if (body.epoch === track!.epoch)
            Object.assign(track!, { phase: 'away', elsewhere: departure!.copy })
        } else {
          trial.must(
            departure?.to === to,
            rules.send,
            `s1 sent ${what} and epoch ${body.epoch} to ${to}, which no move asked for`,
          )
          // The new owner ignores the contents once it has installed this epoch.
          if (!departure!.isInstalled) {
            const got = describe(body)
            const correct = describe(track!.possible[0]!)
            narrow(
              track!,
              (state) => describe(state) === got,
              causeOfContents(track!, body),
              () => `the ${what} has ${got} instead of ${correct}`,
            )
            const isUnique = new Set(body.rows.map(({ key }) => key)).size === body.rows.length
            trial.must(isUnique, rules.contents, `the ${what} lists a counter twice`)
            track!.possible = track!.possible.map((state) => ({
              ...state,
              isServing: false,
              epoch: body.epoch,
            }))
            departure!.copy = { ...track!.possible[0]!, isServing: true }
          }
          if (departure!.progress === 'none') departure!.progress = 'sent'
        }
        if (request?.type === 'move' && request.epoch === body.epoch) pending!.isAnswered = true
      },
      handled() {
        if (pending === null) return
        const { from, body, isAnswered } = pending
        const track = trackOf(body.shard)!
        const silence = `s1 did not answer the ${body.type} for shard "${body.shard}"`
        if (body.type === 'add') {
          if (!isAnswered) checkReply(track, from, body, 'no reply')
        } else if (body.type === 'install') trial.must(isAnswered, rules.acknowledge, silence)
        else if (body.type === 'move' && body.epoch === track.epoch) {
          trial.must(
            track.departures.get(body.epoch)!.progress !== 'installed',
            rules.finish,
            `s1 has received installed for shard "${body.shard}", but did not send moved`,
          )
          trial.must(isAnswered, rules.send, silence)
        }
        pending = null
      },
      crashed() {
        hasCrashed = true
        for (const track of tracks) {
          track.possible = distinct([...track.possible, ...afterPending(track, track.possible)])
          for (const client of CLIENTS)
            track.possible = distinct(track.possible.flatMap((state) => shardsAfterCrash(state, client)))
          for (const departure of track.departures.values()) departure.progress = 'none'
        }
        pending = null
      },
    }
  },
}
