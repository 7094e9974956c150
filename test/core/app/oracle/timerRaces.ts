/**
 * Races three sequences of sleeps and calls in one process, and compares the orders that the checker finds with those of
 * trying every delay, in steps of `STEP_MS`. The other generated programs have too few timers to test a zone.
 */
import { randomStream } from '../../../../src/core/base/random.ts'
import { searchOutcomes } from './compareOutcomes.ts'

const STEP_MS = 25
const LATENESS_MS = 50
const LENGTHS_MS = [200, 400, 600]

type Sequence = readonly { readonly callsFirst: boolean; readonly ms: number }[]

/** The sleep number `step` of a sequence, or the call before it. */
interface Wait {
  readonly sequence: number
  readonly step: number
}

interface Timer extends Wait {
  readonly ms: number
  readonly leftMs: number
  readonly isChained: boolean
}

interface Run {
  /** The sequences of each request that has yet to start. */
  readonly waiting: readonly (readonly number[])[]
  readonly calls: readonly Wait[]
  /** Oldest first. */
  readonly timers: readonly Timer[]
}

export async function compareTimerOrders(seed: number) {
  const random = randomStream(seed, 'timers')
  const sequences = [0, 1, 2].map(() =>
    Array.from({ length: random.integer(1, 3) }, () => ({
      callsFirst: random.chance(0.25),
      ms: random.choose(LENGTHS_MS),
    })),
  )
  const requests = random.choose([[[0, 1, 2]], [[0, 1], [2]]])
  const text = writeCheck(sequences, requests)
  const [possible, found] = [listOrders(sequences, requests), await searchOutcomes(text)]
  const extra = [...found.difference(possible)]
  const invented = extra.filter((outcome) => !outcome.startsWith('{"kind":"limit"'))
  // A search that gives up claims no pass, so it may miss orders, but it still mustn't invent any.
  const gaveUp = invented.length < extra.length
  return { seed, text, gaveUp, missed: gaveUp ? [] : [...possible.difference(found)], invented }
}

function writeCheck(sequences: readonly Sequence[], requests: Run['waiting']): string {
  const writeSequence = (index: number) => {
    const steps = sequences[index]!.map(
      ({ callsFirst, ms }) => `${callsFirst ? 'await api.get(); ' : ''}await sleep(${ms}); order += ${index}`,
    )
    return `(async () => { ${steps.join('; ')} })()`
  }
  const lines = requests.map((own, i) => `r${i}: () => Promise.all([${own.map(writeSequence)}])`)
  return `const api = fakeApi({ get() { return 0 } })
let order = ''
checkApp('timers', {
  requests: { ${lines.join(',\n')} },
  atEnd: { Finally: () => order === '' || !console.log(order) },
  expect: 'Finally',
  processes: 'one',
})`
}

function listOrders(sequences: readonly Sequence[], requests: Run['waiting']): Set<string> {
  const sleep = (run: Run, wait: Wait, isChained: boolean): Run => {
    const { ms } = sequences[wait.sequence]![wait.step]!
    return { ...run, timers: [...run.timers, { ...wait, ms, leftMs: ms, isChained }] }
  }
  const begin = (run: Run, wait: Wait, isChained: boolean): Run => {
    const step = sequences[wait.sequence]![wait.step]
    if (step === undefined) return run
    return step.callsFirst ? { ...run, calls: [...run.calls, wait] } : sleep(run, wait, isChained)
  }
  const listSuccessors = (run: Run): Run[] => [
    ...run.waiting.map((own, i) =>
      own.reduce((next, sequence) => begin(next, { sequence, step: 0 }, false), {
        ...run,
        waiting: run.waiting.toSpliced(i, 1),
      }),
    ),
    ...run.calls.map((call, i) => sleep({ ...run, calls: run.calls.toSpliced(i, 1) }, call, false)),
    ...passTime(run),
  ]
  const known = new Map<string, Set<string>>()
  /** An order names the sequence of each sleep that has yet to end. */
  const listRest = (run: Run): Set<string> =>
    known.getOrInsertComputed(JSON.stringify(run), () => {
      if (run.waiting.length + run.calls.length + run.timers.length === 0) return new Set([''])
      const afterFirings = run.timers.flatMap(({ sequence, step, leftMs }, i) => {
        if (leftMs > 0 || !mayFire(run.timers, i)) return []
        const next = begin({ ...run, timers: run.timers.toSpliced(i, 1) }, { sequence, step: step + 1 }, true)
        return Array.from(listRest(next), (order) => sequence + order)
      })
      return new Set([...afterFirings, ...listSuccessors(run).flatMap((next) => [...listRest(next)])])
    })
  return listRest({ waiting: requests, calls: [], timers: [] })
}

/** Time stops when a timer is due, unless another one is about to overtake it. */
function passTime(run: Run): Run[] {
  const { timers } = run
  const waits = timers.flatMap(({ leftMs }, i) => (leftMs > 0 && mayFire(timers, i) ? [leftMs] : []))
  const isFree = timers.length > 0 && timers.every(({ leftMs }) => leftMs > 0)
  return [...(isFree ? [STEP_MS] : []), ...waits].map((ms) => ({
    ...run,
    timers: timers.map((timer) => ({ ...timer, leftMs: timer.leftMs - ms })),
  }))
}

/** The manual's rule: a chained timer may fire on either side of one that is due at about the same time. */
function mayFire(timers: readonly Timer[], index: number): boolean {
  const timer = timers[index]!
  return timers.every((other, i) => {
    const behindMs = timer.leftMs - other.leftMs
    const mayOvertake = (timer.isChained || other.isChained) && (index < i || timer.ms < other.ms)
    return mayOvertake ? behindMs <= LATENESS_MS : behindMs < 0 || (behindMs === 0 && index <= i)
  })
}
