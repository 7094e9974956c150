/** The hidden checks of the ID generator, ordered by level. */
import { conforming, explored, inTwoSeries, scenariosOn } from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { Driver, protocol } from './cluster.ts'
import { specification, TODAY_MS, underLoad } from './specification.ts'

scenariosOn(() => [protocol()])

const HOUR_MS = 3_600_000

describe('one request', () => {
  test('builds an ID from the clock and the worker ID', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Snowflake IDs',
      expected: "each ID contains the worker ID and a whole timestamp that isn't behind the clock",
      why: 'the worker ID separates generators, and the timestamp keeps their IDs roughly in order',
      hints: [
        'Which part of the ID differs from the layout in the task?',
        'Use Math.floor(ctx.now()), and multiply instead of shifting: a real timestamp needs more than 32 bits.',
      ],
    },
  }, () => {
    for (const worker of [6, 0, 255]) new Driver(worker).wait(5).ask().wait(2500.5).ask().jump(TODAY_MS).ask()
  })

  test('serves a burst within one millisecond', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Clock rollback',
      expected:
        'forty requests arrive at once, and more follow a millisecond later: every ID is higher than the last',
      why: 'a millisecond has only 16 sequence numbers',
      hints: [
        'What follows sequence number 15?',
        'Move on to the next timestamp, and remember that you have used it when the clock gets there.',
      ],
    },
  }, () => {
    new Driver().jump(10_000).ask(40).wait(1).ask(2).wait(1).ask(2).wait(1).ask(2)
    new Driver().askSteadily(1)
  })
})

describe('one fault', () => {
  test('keeps counting when the clock goes back', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Clock rollback',
      expected:
        'the clock is set back by a millisecond or by an hour, and requests still get higher IDs at once',
      why: 'the milliseconds that the clock repeats have already been used',
      hints: [
        'Which timestamp is safe when the clock is behind your last ID?',
        'Keep the last timestamp and its sequence number until the clock has passed it.',
      ],
    },
  }, () => {
    for (const ms of [1, HOUR_MS]) new Driver().jump(TODAY_MS).ask(2).jump(-ms).ask(18).wait(1).ask(2)
  })

  test('resumes above its old IDs after a restart', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Reserving timestamps',
      expected:
        'the generator restarts several times, with and without a rollback, and its IDs keep increasing',
      why: 'a restarted generator knows only what it synced, and its clock may show any time',
      hints: [
        'What does the disk say about the last ID that you sent?',
        'Sync a limit that is ahead of the timestamp in use, and resume at that limit.',
      ],
    },
  }, () => {
    for (const ms of [0, 50, HOUR_MS]) {
      const driver = new Driver().jump(TODAY_MS).ask().wait(40).ask(2)
      driver.jump(-ms).restart().ask(2).restart().ask().restart().restart().ask()
    }
    new Driver().jump(TODAY_MS).ask().jump(-HOUR_MS).restart().askSteadily(16)
    new Driver().jump(95_000).ask().jump(5000).askThroughCrashes()
  })
})

describe('random runs', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Reserving timestamps',
      expected: 'the generator follows every rule through bursts, steady load, clock jumps and crashes',
      why: 'IDs must be unique, close to real time and cheap to issue, all at once',
      hints: ['Read the trace from the end, and compare the last ID with the clock and with your disk.'],
    },
  }, () => {
    inTwoSeries(() => {
      expect(conforming(specification)).toHold()
      expect(conforming(underLoad)).toHold()
    })
    expectRulesAfterSilence(specification)
  })
})

describe('every schedule', () => {
  test('repeats no ID wherever the power fails', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Reserving timestamps',
      expected: 'two clients ask after a long silence, and get different IDs wherever the generator crashes',
      why: 'an ID that has been sent is in use, even if the rest of its handler never runs',
      hints: [
        'Step through the trace. Which limit was on the disk at each reply?',
        'Write and sync the limit before you reply.',
      ],
      hintFor: { crash: 'What if the power fails right after the reply?' },
    },
  }, () => {
    const { run } = new Driver().jump(10_000).ask().jump(10_000)
    run.request('generator', { type: 'next' }, 'bob').request('generator', { type: 'next' }, 'carl')
    expect(explored(run, { budgets: { crashes: 1, timeouts: 1, ticks: 1, tickMs: 500 } })).toHold()
  })
})
