/** Tests `conforming` on a small counter service, outside the sandbox. */
import { describe, expect, onTestFinished, test } from 'vitest'
import {
  byHand,
  type Context,
  conforming,
  defineNode,
  inTwoSeries,
  move,
  type Specification,
} from '../../../src/checks.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import type { Message } from '../../../src/core/node/node.ts'
import { sharedCalls, WORK } from '../../../src/host/sandbox/watchdog.ts'
import { CheckRun, currentRun, setCurrentRun } from '../../../src/library/kit/checkRun.ts'
import { storyOf } from '../../../src/library/kit/trace.ts'

type Take = { type: 'take'; id: number }
type State = { n: number }
type OnTake = (state: State, message: Message<Take>, ctx: Context) => void

const rules = {
  reply: { says: 'Reply within 50 ms.', hint: 'Reply.' },
  unique: { says: 'Never repeat a number.', hint: 'Sync first.' },
}

function specOf(take: OnTake, changes: Partial<Specification<Take, { type: 'ok'; n: number }, never>> = {}) {
  const node = defineNode<State, Take>({
    start: (ctx) => ({ n: ctx.disk.read<number>('n') ?? 0 }),
    on: { take },
    timers: { spin: (_state, ctx) => ctx.arm('spin', 0.1) },
  })
  const spec: Specification<Take, { type: 'ok'; n: number }, never> = {
    node: () => node,
    rules,
    sends: { ok: { n: 'number' } },
    outputs: {},
    crashes: true,
    duplicates: true,
    waitsMs: [1, 100],
    restMs: 51,
    calls: 3000,
    setup(trial, random) {
      const seen = new Set<number>()
      const peers = ['a', 'b', 'c'].slice(0, random.integer(1, 3))
      let id = 0
      return {
        identity: { self: 's', peers, config: {} },
        moves: { take: move(1, (random) => trial.deliver(random.choose(peers), { type: 'take', id: id++ })) },
        received: () => trial.owes('reply', rules.reply, 50),
        sent({ body: { n } }) {
          trial.must(!seen.has(n), rules.unique, `s repeated ${n}`)
          seen.add(n)
          trial.done('reply')
        },
      }
    },
    ...changes,
  }
  return spec
}

function save(state: State, ctx: Context): void {
  ctx.disk.write('n', ++state.n)
  ctx.disk.sync()
}

const correct: OnTake = (state, { from }, ctx) => {
  save(state, ctx)
  ctx.send(from, { type: 'ok', n: state.n })
}

const repliesFirst: OnTake = (state, { from }, ctx) => {
  ctx.send(from, { type: 'ok', n: state.n + 1 })
  save(state, ctx)
}

function failureOf(take: OnTake) {
  const failure = conforming(specOf(take)).failure ?? expect.unreachable('the node conformed')
  const { model, trace } = failure.story!
  const { picture, token } = storyOf(model, trace, 'test')
  const lines = viewText(picture).split('\n')
  return { ...failure, model, trace, token, lines }
}

test('a correct node conforms, even if it sends messages of its own', { tags: 'full' }, () => {
  const { verdicts } = conforming(
    specOf((state, message, ctx) => {
      correct(state, message, ctx)
      ctx.broadcast({ type: 'gossip' })
    }),
  )
  expect(verdicts.map(({ kind }) => kind)).toEqual(['held'])
  expect(verdicts[0]!.bound.runs).toBeGreaterThan(40)
})

test('a crash inside a handler is found, shrunk and explained by the rule', () => {
  const { happened, why, hint, trace, model, lines } = failureOf(repliesFirst)
  expect([happened, why, hint]).toEqual([
    's repeated 1',
    'the task says: "Never repeat a number."',
    'Sync first.',
  ])
  expect(trace.map(({ kind }) => kind)).toEqual(['deliver', 'restart', 'deliver'])
  expect(model.cluster.names).toEqual(['s', 'a'])
  expect(lines.slice(-2)).toEqual([
    expect.stringMatching(/to a: ok n=1/),
    expect.stringMatching(/this message breaks/),
  ])
})

test("explaining a failure doesn't use up the time limit of the search that found it", () => {
  const workClocks = new Set<number>()
  failureOf((state, message, ctx) => {
    workClocks.add(new Int32Array(sharedCalls.control)[WORK])
    repliesFirst(state, message, ctx)
  })
  expect(workClocks.size).toBeGreaterThan(3)
})

test('the token replays the violation on the engine', () => {
  const { model, token } = failureOf(repliesFirst)
  expect(byHand(model, token).sent.map(({ body }) => body['n'])).toEqual([1, 1])
})

test('counts pass 100', { tags: 'full' }, () => {
  const { trace } = failureOf((state, { from }, ctx) => {
    save(state, ctx)
    ctx.send(from, { type: 'ok', n: state.n % 100 })
  })
  expect(trace.length).toBe(101)
})

test('inputs are duplicated, and a missed deadline ends the trace at that time', () => {
  const { happened, trace } = failureOf((state, message, ctx) => {
    if (message.body.id >= state.n) correct(state, message, ctx)
  })
  expect(happened).toBe('s did not reply within 50 ms')
  expect(trace.map(({ kind }) => kind)).toEqual(['deliver', 'deliver', 'wait'])
  expect(trace.at(-1)).toEqual({ kind: 'wait', untilUs: 50_000 })
})

test.each<[string, OnTake, string]>([
  ['an invalid field', (_, { from }, ctx) => ctx.send(from, { type: 'ok', n: '1' }), 'its field n is "1"'],
  ['a missing field', (_, { from }, ctx) => ctx.send(from, { type: 'ok' }), 'its field n is missing'],
  ['an unknown receiver', (_, __, ctx) => ctx.send('z', { type: 'ok', n: 1 }), '"z", which is not a node'],
  ['a busy timer', (_, __, ctx) => ctx.arm('spin', 0.1), 'spin fired 200 times'],
])('%s is a failure of the node, not of the monitor', (_name, take, happened) => {
  expect(failureOf(take).happened).toContain(happened)
})

test('a hook that drives the node is an error in the specification', { tags: 'full' }, () => {
  const spec = specOf(correct, {
    setup: (trial) => ({
      identity: { self: 's', peers: [], config: {} },
      moves: {},
      handled: () => void trial.deliver('ann', { type: 'take', id: 0 }),
    }),
  })
  expect(() => conforming(spec)).toThrow('Only a move may deliver')
})

test('a crash between two syncs is tried even if the handler rarely syncs twice', { tags: 'full' }, () => {
  const spec = specOf(
    (state, message, ctx) => {
      if (state.n === 105) {
        ctx.disk.write('n', 0)
        ctx.disk.sync()
      }
      correct(state, message, ctx)
    },
    { duplicates: false },
  )
  const { trace } = conforming(spec).failure!.story!
  expect(trace.filter((choice) => 'crash' in choice)).toMatchObject([{ crash: { after: 2 } }])
})

test('a steady load ends in a restart', { tags: 'full' }, () => {
  // The node stops syncing after 200 requests that arrive 7 ms apart.
  const take: OnTake = (state, message, ctx) => {
    if (state.n < 200 || ctx.now() !== 7 * state.n) return correct(state, message, ctx)
    ctx.send(message.from, { type: 'ok', n: ++state.n })
  }
  expect(conforming(specOf(take)).failure).toBeUndefined()
  const steadyLoad = { move: 'take', gapsMs: [7], times: 210 }
  expect(conforming(specOf(take, { steadyLoad })).failure?.happened).toBe('s repeated 201')
  expect(() => conforming(specOf(take, { steadyLoad: { ...steadyLoad, move: 'give' } }))).toThrow(
    'no move "give"',
  )
})

test.each<[string, boolean, OnTake]>([
  ['a crash', true, correct],
  ['a truncation', false, (_state, _message, ctx) => ctx.disk.truncate('log', 0)],
])('the probe follows %s', { tags: 'full' }, (_name, crashes, take) => {
  const setup: Specification<Take, { type: 'ok'; n: number }, never>['setup'] = (trial) => ({
    identity: { self: 's', peers: ['a'], config: {} },
    moves: { take: move(1, () => trial.deliver('a', { type: 'take', id: 0 })) },
    probe: () => trial.must(false, rules.unique, 'probed'),
  })
  expect(conforming(specOf(take, { crashes, setup })).failure?.happened).toBe('probed')
  expect(conforming(specOf(correct, { crashes: false, setup })).failure).toBeUndefined()
})

test.each(['the driver', 'a move'])(
  'a crash by %s that plays no part is not blamed',
  { tags: 'full' },
  (cause) => {
    const durable = { says: 'Survive a crash.', hint: 'Sync.' }
    const { failure } = conforming(
      specOf(correct, {
        setup(trial) {
          let hasCrashed = false
          const take = (): void => {
            if (cause === 'a move') trial.crash()
            trial.deliver('a', { type: 'take', id: 0 })
          }
          return {
            identity: { self: 's', peers: ['a'], config: {} },
            moves: { take: move(1, take) },
            sent: ({ body: { n } }) => trial.must(n < 25, hasCrashed ? durable : rules.unique, `s sent ${n}`),
            crashed() {
              hasCrashed = true
            },
          }
        },
      }),
    )
    expect(failure!.hint).toBe(rules.unique.hint)
    expect(failure!.story!.trace.map(({ kind }) => kind)).not.toContain('restart')
  },
)

test('an error in the monitor is thrown as such, unless another run breaks a rule', () => {
  const withError = (take: OnTake) => {
    const spec = specOf(take)
    let runs = 0
    const setup: typeof spec.setup = (trial, random) => ({
      ...spec.setup(trial, random),
      ...(runs++ === 0 && { handled: () => void JSON.parse('{') }),
    })
    return conforming({ ...spec, setup })
  }
  expect(() => withError(correct)).toThrow(SyntaxError)
  expect(withError(repliesFirst).failure?.happened).toBe('s repeated 1')
})

test('a change that other runs need is not blamed for a later violation', () => {
  // Without the first increment, the second request would not reach the faulty branch.
  const { failure } = conforming(
    specOf((state, { from }, ctx) => {
      save(state, ctx)
      ctx.send(from, { type: 'ok', n: state.n === 2 ? 1 : state.n })
    }),
  )
  expect(failure?.happened).toBe('s repeated 1')
  expect(failure?.cause).toBeUndefined()
})

describe('in two series', { tags: 'full' }, () => {
  /** Returns what happened in each series, or undefined if the node conformed. */
  function failuresOf(spec: Specification<Take, { type: 'ok'; n: number }, never>) {
    const [outer, run] = [currentRun(), new CheckRun()]
    onTestFinished(() => setCurrentRun(outer))
    setCurrentRun(run)
    run.check = 'rules'
    const failures: (string | undefined)[] = []
    inTwoSeries(() => failures.push(conforming(spec).failure?.happened))
    run.secondSeries[0]!.play()
    return failures
  }

  test('a long outage ends in a restart', () => {
    // The node's retries use up the numbers that it has reserved.
    const node = defineNode<State, Take>({
      start(ctx) {
        const n = ctx.disk.read<number>('n') ?? 0
        ctx.disk.write('n', n + 100)
        ctx.disk.sync()
        return { n }
      },
      on: {
        take(state, { from }, ctx) {
          ctx.disk.write('n', state.n + 100)
          ctx.disk.sync()
          ctx.send(from, { type: 'ok', n: ++state.n })
          ctx.arm('retry', 1000)
        },
      },
      timers: {
        retry(state, ctx) {
          ctx.send('a', { type: 'ok', n: ++state.n })
          ctx.arm('retry', 1000)
        },
      },
    })
    expect(failuresOf(specOf(correct, { node: () => node }))).toEqual([
      undefined,
      expect.stringMatching(/^s repeated 1\d\d$/),
    ])
  })

  test.each([
    [true, true, 'overtaken'],
    [true, false, undefined],
    [false, true, undefined],
  ])('with mayInterrupt %s and mayRepeat %s, a message is %s', (mayInterrupt, mayRepeat, happened) => {
    const spec = specOf(correct, {
      setup(trial) {
        let [sent, newest] = [0, 0]
        return {
          identity: { self: 's', peers: ['a'], config: {} },
          moves: { take: move(1, () => trial.deliver('a', { type: 'take', id: ++sent })) },
          mayInterrupt: () => mayInterrupt,
          mayRepeat: () => mayRepeat,
          received({ body: { id } }, isDuplicate) {
            trial.must(isDuplicate || id > newest, rules.unique, 'overtaken')
            newest = Math.max(newest, id)
          },
        }
      },
    })
    expect(failuresOf(spec)).toEqual([undefined, happened])
  })
})
