/** Measures application checks beside a hand-written protocol, an exercise's checks and a notebook. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { sum } from '../../src/core/base/collections.ts'
import { besideRelease, releaseRoot } from './besideRelease.ts'
import { measureCheck, measurePass } from './check.ts'
import { type Figures, quantile } from './measure.ts'
import { programCost } from './programCost.ts'
import { measureCheckoutProtocol } from './workers.ts'

/** The bench runs as `.build/bench.mjs`. */
const ROOT = join(import.meta.dirname, '..')
const PAIRS = 7
/** These use transactions on checked-out clients, single queries, Redis and faults. */
const SEPARATE_PROCESSES = [
  'test/bench/app/checkout.ts',
  'test/bench/app/intentTable.ts',
  'test/core/app/corpus/doubleBooking.ts',
  'test/core/app/corpus/expiredLock.ts',
]

/** These have leases, TTLs, timers or workers. */
const WITH_A_CLOCK = [
  'test/bench/app/cron.ts',
  'test/bench/app/jobTable.ts',
  'test/core/app/corpus/earlyJob.ts',
  'test/core/app/corpus/stuckLimit.ts',
  'test/core/app/cases/timers.ts',
]

const measureRun = (name, exitCode = 0) => programCost(['run', join(ROOT, name)], '', ROOT, exitCode).seconds

/** Returns each application exercise's ratio to the baseline. */
function compareExercises(target, baseline, measure): Figures {
  const exercises = readdirSync(join(ROOT, 'exercises')).filter((name) => /^4[345]-/.test(name))
  return Object.fromEntries(exercises.map((name) => [`${name} [<= ${target}]`, measure(name) / baseline]))
}

export const appRows = {
  /** The protocol's figure is for its search alone, so the command's start is subtracted from ours. */
  'application checks: three requests of eight awaits'(): Figures {
    const byHand = measureCheckoutProtocol()
    const measureMedian = (run) => quantile([run(), run(), run()], 0.5)
    const whole = measureMedian(() => measureRun('test/bench/app/checkout.ts'))
    const start = measureMedian(() => programCost(['--version']).seconds)
    return {
      'the command, CPU s': whole,
      'the hand-written protocol, CPU s': byHand,
      'times the protocol, without starting Node [<= 2]': (whole - start) / byHand,
    }
  },

  'application checks: a table of intents'(): Figures {
    const seconds = measureRun('test/bench/app/intentTable.ts')
    return { 'CPU s': seconds, 'times the hand-written checkout': seconds / measureCheckoutProtocol() }
  },

  'application checks: a process for each request, beside the release': () =>
    besideRelease({ target: 1.1 }, (root) =>
      sum(SEPARATE_PROCESSES.map((name) => programCost(['run', join(ROOT, name)], '', root).seconds)),
    ),

  'application checks: programs with a clock, beside the release': () =>
    besideRelease({ target: 1.2 }, (root) =>
      sum(WITH_A_CLOCK.map((name) => programCost(['run', join(ROOT, name)], '', root).seconds)),
    ),

  'application checks: the seat race, beside a notebook'(): Figures {
    const pairs = Array.from({ length: PAIRS }, () => [
      measureRun('test/bench/app/seats.ts'),
      measureRun('test/bench/app/seats.md', 1),
    ])
    const findMedian = (select) => quantile(pairs.map(select), 0.5)
    return {
      'seats.ts, CPU s': findMedian(([app]) => app),
      'seats.md, CPU s': findMedian(([, design]) => design),
      'times the notebook [<= 1.5]': findMedian(([app, design]) => app / design),
    }
  },

  "application exercises: each starter's failure, beside book-once's"(): Figures {
    const measureFailure = (exercise) => measureCheck(ROOT, exercise, 'start.ts', 1)
    const baseline = quantile(
      [1, 2, 3].map(() => measureFailure('01-book-once')),
      0.5,
    )
    return compareExercises(1.5, baseline, measureFailure)
  },

  "application exercises: each solution's pass, beside raft-log's"(): Figures {
    const baseline = measurePass(ROOT, '24-raft-log')
    return {
      'raft-log, CPU s': baseline,
      ...compareExercises(1, baseline, (exercise) => measurePass(ROOT, exercise)),
    }
  },

  "application exercises: each solution's pass, beside its own in the release"(): Figures {
    const release = releaseRoot()
    const measureRatio = (exercise) => measurePass(ROOT, exercise) / measurePass(release, exercise)
    return compareExercises(1.15, 1, (exercise) =>
      quantile(
        [1, 2, 3].map(() => measureRatio(exercise)),
        0.5,
      ),
    )
  },

  'beside the release: the start of other commands': () =>
    besideRelease(
      { pairs: PAIRS, target: 1.05 },
      (root) => programCost(['run', '-'], 'cluster deposit shop bank\n', root).seconds,
    ),
}
