/** The rules of the task, and an environment that sends bursts, moves the clock and aims at stored limits. */
import { move, type Specification } from 'splitbrain/checks'

export const rules = {
  reply: {
    says: 'Reply to every `next` exactly once, from its handler.',
    hint: "Don't wait for the clock or reject the request. Continue from the last timestamp instead.",
    section: 'Clock rollback',
  },
  layout: {
    says: 'An ID is a non-negative integer with a whole timestamp, the configured worker ID and a sequence number from 0 to 15.',
    hint: 'Round the clock down, keep the sequence number below 16, and multiply, because << and | truncate to 32 bits.',
    section: 'Snowflake IDs',
  },
  increasing: {
    says: 'Each ID is higher than every ID that you sent before, even after a crash or a clock rollback.',
    hint: 'Never lower the timestamp, however far the clock goes back, and raise it when the sequence number wraps. Reset the sequence number only when the timestamp rises.',
    section: 'Clock rollback',
    card: 'increment `sequence`',
  },
  increasingAfterRestart: {
    says: 'Each ID is higher than every ID that you sent before, even after a crash or a clock rollback.',
    hint: 'Before each reply, the disk must hold a limit above the timestamp in use, which may be ahead of the clock. Replace that limit in one sync, and resume from it in start.',
    section: 'Reserving timestamps',
    card: 'if `timestamp ≥ limit`',
  },
  floor: {
    says: "An ID's timestamp is never lower than the clock, rounded down to a whole millisecond.",
    hint: 'Read ctx.now() for every request, and catch up whenever it is ahead of your timestamp.',
    section: 'Snowflake IDs',
    card: 'if the clock is past `timestamp`',
  },
  ceiling: {
    says: "An ID's timestamp never exceeds the ceiling defined below.",
    hint: 'Move past the clock only after sequence number 15, and reserve at most 2,000 ms ahead of the timestamp in use.',
    section: 'Reserving timestamps',
    card: 'if `timestamp ≥ limit`',
  },
  syncs: {
    says: 'Call `ctx.disk.sync()` at most 20 times in any second without a restart or a clock jump.',
    hint: 'Reserve at least 100 ms beyond the timestamp in use, and sync again only when you reach that limit.',
    section: 'Reserving timestamps',
    card: 'if `timestamp ≥ limit`',
  },
}

export const PER_BOOT_MS = 2000
export const TODAY_MS = 1_800_000_000_000
const [HOUR_MS, YEAR_MS, MAX_CLOCK_MS] = [3_600_000, 31_536_000_000, 1_990_000_000_000]
const JUMPS_MS = [-1, -5, -300, -2500, -HOUR_MS, -YEAR_MS, 1, 300, 2500, HOUR_MS, YEAR_MS, TODAY_MS]

export const timestampOf = (id: number): number => Math.floor(id / 4096)
export const isWellFormed = (id: number, worker: number): boolean =>
  Number.isSafeInteger(id) && id >= 0 && Math.floor(id / 16) % 256 === worker
export const idText = (id: number): string =>
  Number.isSafeInteger(id) && id >= 0
    ? `${id} (timestamp ${timestampOf(id)}, worker ${Math.floor(id / 16) % 256}, sequence ${id % 16})`
    : String(id)

/** Returns the timestamps that the numbers on a disk may stand for, as milliseconds, counters or whole IDs. */
const storedTimes = (disk: unknown): number[] =>
  (JSON.stringify(disk).match(/\d+/g) ?? [])
    .slice(-4)
    .flatMap((digits) => [1, 16, 4096].map((unit) => Math.floor(Number(digits) / unit)))

export const specification: Specification<{ type: 'next' }, { type: 'next_ok'; id: number }, never> = {
  node: 'generator',
  rules,
  sends: { next_ok: { id: 'number' } },
  outputs: {},
  crashes: true,
  duplicates: false,
  waitsMs: [0.6, 1, 10, 400, 3000],
  downMs: [0, 1, 3000],
  restMs: 1,
  steadyLoad: { move: 'next', gapsMs: [2, 20, 50, 200, 700], times: 250 },
  calls: 4000,
  setup(trial, random) {
    const worker = random.choose([1, 0, 255, 6])
    let pending: { readonly client: string; readonly n: number } | null = null
    let previous: number | null = null
    let [highestClock, boots] = [0, 0]
    let syncedAt: number[] = []
    let requestedAt: number[] = []
    let stored: number[] = []

    const ask = (count: number): void => {
      requestedAt = requestedAt.filter((at) => at >= trial.now - 1000)
      for (let n = 0; n < count && requestedAt.length < 999; n++) {
        requestedAt.push(trial.now)
        trial.deliver(n % 2 === 0 ? 'ann' : 'bob', { type: 'next' })
      }
    }
    const jump = (ms: number): void => {
      highestClock = Math.max(highestClock, trial.clock)
      syncedAt = []
      trial.setClock(ms)
    }
    const jumps = (): number[] =>
      JUMPS_MS.filter((ms) => trial.clock + ms >= 0 && trial.clock + ms < MAX_CLOCK_MS)

    return {
      identity: { self: 'generator', peers: [], config: { worker } },
      moves: {
        next: move(6, () => ask(1)),
        burst: move(1, (random) => ask(random.choose([2, 16, 17, 35]))),
        jump: move(3, jumps, jump),
        // The clock is far ahead for one request and is then corrected, so the timestamps stay ahead of it.
        excursion: move(
          0.5,
          () => jumps().filter((ms) => ms >= YEAR_MS),
          (ms) => {
            jump(ms)
            ask(1)
            jump(-ms)
          },
        ),
        restartAfterJump: move(1, jumps, (ms) => {
          ask(1)
          jump(ms)
          trial.crash()
          ask(1)
        }),
        steadyLoad: move(0.3, (random) => {
          const gapMs = random.choose([1, 30, 40])
          for (let n = 0; n < 25; n++) {
            ask(1)
            trial.wait(gapMs)
          }
        }),
        // The timestamps run ahead of the clock for a long time, or the clock passes many reservations in a row.
        loadThenRestart: move(0.15, jumps, (ms, random) => {
          const gapMs = random.choose([60, 300, 1100])
          ask(1)
          jump(ms)
          for (let n = 0; n < 40; n++) {
            trial.wait(gapMs)
            ask(1)
          }
          trial.crash()
          ask(1)
        }),
        // Off-by-one errors appear only when a crash follows an ID at the very end of a reservation.
        crashAtLimit: move(
          2,
          () => stored.filter((ms) => ms > trial.clock + 1 && ms < trial.clock + 3 * PER_BOOT_MS),
          (ms, random) => {
            trial.wait(ms - trial.clock - random.choose([0, 1]))
            ask(1)
            if (random.chance(0.5))
              jump(-Math.min(Math.floor(trial.clock), random.choose([5, 2500, HOUR_MS])))
            ask(random.choose([0, 16]))
            trial.crash()
            ask(1)
          },
        ),
        // Several boots in a row may issue no ID, and the clock may jump between any two of them.
        crashLoop: move(0.4, (random) => {
          const asks = random.chance(0.3)
          for (let n = random.choose([2, 3, 8]); n > 0; n--) {
            if (random.chance(0.3)) jump(random.choose(jumps()))
            trial.crash()
            if (asks || n === 1) ask(1)
          }
        }),
      },
      // After a rollback, only the disk can keep the next ID above the earlier ones.
      probe(random) {
        jump(-Math.min(Math.floor(trial.clock), random.choose([0, HOUR_MS, HOUR_MS])))
        ask(1)
      },
      mayInterrupt: () => true,
      started() {
        boots++
        syncedAt = []
      },
      received({ op }) {
        pending = op
      },
      crashed() {
        pending = null
      },
      synced(disk) {
        stored = storedTimes(disk)
        syncedAt = [...syncedAt.filter((at) => at > trial.now - 1000), trial.now]
        trial.must(syncedAt.length <= 20, rules.syncs, 'generator synced 21 times within a second')
      },
      sent({ to, op, body: { id } }) {
        const isAwaited = pending?.client === to && pending.n === op?.n
        trial.must(isAwaited, rules.reply, `generator sent an ID to ${to}, who wasn't waiting for a reply`)
        pending = null
        const sent = `generator sent ID ${idText(id)}`
        trial.must(isWellFormed(id, worker), rules.layout, `${sent}, and its worker ID is ${worker}`)
        const increasing = boots > 0 ? rules.increasingAfterRestart : rules.increasing
        trial.must(id > (previous ?? -1), increasing, () => `${sent} after ID ${idText(previous!)}`)
        const clock = Math.floor(trial.clock)
        trial.must(timestampOf(id) >= clock, rules.floor, `${sent} when its clock read ${clock}`)
        highestClock = Math.max(highestClock, clock)
        const continued = previous === null ? 0 : timestampOf(previous) + (previous % 16 === 15 ? 1 : 0)
        const ceiling = Math.floor(Math.max(continued, highestClock)) + boots * PER_BOOT_MS
        trial.must(timestampOf(id) <= ceiling, rules.ceiling, `${sent}, but the ceiling was ${ceiling}`)
        previous = id
        boots = 0
      },
      handled() {
        trial.must(pending === null, rules.reply, () => `generator did not reply to ${pending!.client}`)
      },
    }
  },
}

/** Nearly the highest load allowed, during a rollback. It exposes answers that sync once every few IDs. */
export const underLoad: typeof specification = {
  ...specification,
  crashes: false,
  steadyLoad: { move: 'flood', gapsMs: [], times: 0 },
  calls: 500,
  setup(trial, random) {
    let counts = [990]
    const flood = (count: number): void => {
      counts = []
      trial.setClock(HOUR_MS)
      trial.deliver('ann', { type: 'next' })
      trial.setClock(-HOUR_MS)
      // A restart uses up the reservation, so that the flood needs a new one.
      trial.crash()
      // Syncs from before the jump must not count against the limit.
      trial.wait(1001)
      for (let n = 0; n < count; n++) trial.deliver('ann', { type: 'next' })
    }
    const { probe: _probe, mayInterrupt: _mayInterrupt, ...environment } = specification.setup(trial, random)
    return { ...environment, moves: { flood: move(1, () => counts, flood) } }
  },
}
