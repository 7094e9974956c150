/** Tests that searches, verdicts, puzzles and reproductions agree on the assumption of accurate timeouts. */
import { describe, expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { defineNode } from '../../../src/core/node/node.ts'
import { replay } from '../../../src/core/run/replay.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import type { ProtocolDefinition } from '../../../src/core/world/model.ts'
import { property } from '../../../src/core/world/property.ts'
import { defineProtocol, makeModel } from '../../../src/core/world/protocol.ts'
import { parseIncident } from '../../../src/lessons/format/incident/parseIncident.ts'
import { reproductionJudge, reproductionPuzzle } from '../../../src/lessons/incident/reproduction.ts'
import { boundWords } from '../../../src/lessons/run/figure/boundWords.ts'
import { openPuzzle } from '../../../src/lessons/run/puzzle/openPuzzle.ts'

const trusts = property<boolean>({
  name: 'Trusts',
  says: 'nobody is suspected',
  first: false,
  see: (fold, { kind }) => fold || kind === 'output',
  judge: { kind: 'always', broken: (isSuspected) => (isSuspected ? 'a node is suspected' : null) },
})

/** Pings its peer every 100 ms, and suspects it unless a pong comes in time, by a timer or by the clock. */
function pinging(timing: Pick<ProtocolDefinition, 'timing' | 'rounds'>) {
  type Config = { waitMs: number; readsClock: boolean }
  return defineProtocol({
    name: 'pinging',
    cluster: ['a', 'b'],
    ...timing,
    params: { waitMs: { default: 150, says: '' }, readsClock: { default: false, says: '' } },
    assign: (_, config) => ({
      a: { role: 'node', peers: ['b'], config },
      b: { role: 'node', peers: [], config },
    }),
    rules: { answers: (): boolean => true },
    roles: (rule) => ({
      node: defineNode<{ heardMs: number }, { type: 'ping' } | { type: 'pong' }, Config>({
        start(ctx) {
          if (ctx.self === 'a') {
            ctx.broadcast({ type: 'ping' })
            ctx.arm('again', 100)
            if (!ctx.config.readsClock) ctx.arm('silence', ctx.config.waitMs)
          }
          return { heardMs: 0 }
        },
        on: {
          ping(_state, { from }, ctx) {
            if (rule.answers()) ctx.send(from, { type: 'pong' })
          },
          pong(state, _message, ctx) {
            if (ctx.config.readsClock) state.heardMs = ctx.now()
            else ctx.arm('silence', ctx.config.waitMs)
          },
        },
        timers: {
          again(state, ctx) {
            const { readsClock, waitMs } = ctx.config
            if (readsClock && ctx.now() - state.heardMs >= waitMs) ctx.output({ type: 'suspect' })
            ctx.broadcast({ type: 'ping' })
            ctx.arm('again', 100)
          },
          silence: (_state, ctx) => ctx.output({ type: 'suspect' }),
        },
      }),
    }),
    properties: [trusts],
  })
}

function inputOf(timing: Parameters<typeof pinging>[0] = { timing: 'synchronous' }) {
  const never = { protocol: 'pinging', rule: 'answers', name: 'never', says: '', is: () => false }
  return { ...SESSION_INPUT, protocols: [pinging(timing)], alternatives: [never] }
}

function resultOf(lines: readonly string[], input = inputOf()) {
  const session = new Session(input)
  return { session, ...lines.map((line) => session.execute(line)).at(-1)! }
}

describe('a synchronous search', () => {
  test.each([
    ['', '', 'held'],
    ['timing=asynchronous', '', 'broken'],
    ['waitMs=101', '', 'held'],
    ['waitMs=100', '', 'broken'],
    ['rule.answers=never', '', 'broken'],
    ['', 'drops=1', 'broken'],
    ['', 'crashes=1 may-crash=b', 'broken'],
    ['readsClock=true waitMs=101', 'timeouts=9', 'held'],
    ['readsClock=true waitMs=100', 'timeouts=9', 'broken'],
    ['readsClock=true rule.answers=never', '', 'broken'],
    ['readsClock=true', 'states=50', 'gaveUp'],
  ])('of "%s" with "%s" is %s', (settings, budgets, kind) => {
    const { session, found } = resultOf([`cluster pinging ${settings}`, `explore Trusts ${budgets}`])
    const [verdict] = found!
    expect(verdict!.kind).toBe(kind)
    if (verdict?.kind !== 'broken') return
    expect(replay(session.current.model, session.world, verdict.trace).worlds.at(-1)!.folds).toEqual([true])
  })

  test('loses the messages to a node that is down, so that its states stay finite', () => {
    const { found } = resultOf(['cluster pinging waitMs=350', 'crash b', 'explore Trusts'])
    const steps = found![0]!.kind === 'broken' ? found![0]!.trace.map(({ kind }) => kind) : []
    expect(steps.join(' ')).toBe('drop fire drop fire drop fire drop fire')
  })

  test.each([
    [{ timing: 'sync' as 'synchronous' }, /is 'synchronous' or 'asynchronous', not "sync"/],
    [{ timing: 'synchronous', rounds: 'again' } as const, /remove one of the two/],
  ])('refuses %o', (timing, message) => {
    expect(() => makeModel(pinging(timing))).toThrow(message)
  })
})

describe.each([{ timing: 'synchronous' } as const, { rounds: 'silence' }])('with %o', (timing) => {
  const input = inputOf(timing)
  // The first search holds, and the second gives up.
  const lines = [
    'cluster pinging',
    'rounds' in timing ? 'explore Trusts timeouts=0 depth=2' : 'explore Trusts',
  ]

  test('a verdict states the assumption', () => {
    const { view, found } = resultOf(lines, input)
    const text = viewText(view!).replace(/\n +/g, ' ')
    expect(text).toContain('; assuming accurate timeouts')
    expect(boundWords(found![0]!.bound)).toContain('It assumed that timeouts are accurate')
  })

  test('so do random runs, unless they have pauses', () => {
    const boundOf = (limits: string) =>
      resultOf(['cluster pinging', `fuzz Trusts seeds=1 ${limits}`], input).found![0]!.bound
    expect(boundOf('')).toHaveProperty('accurate')
    expect(boundOf('pauses=1')).not.toHaveProperty('accurate')
  })

  test('check points out a timer that fired early', () => {
    const { note } = resultOf(['cluster pinging', 'fire a silence', 'check'], input)
    expect(note).toMatch(/^step 1 fires a timer early/)
    expect(resultOf(['cluster pinging waitMs=50', 'run 300ms', 'check'], input).note).toBeNull()
  })
})

describe('a reproduction', () => {
  const incident = parseIncident(
    'incidents/x.md',
    `---\ntitle: X\nlesson: x\n---\n\nA ticket.\n\n${[
      'system symptom=Trusts\ncluster pinging',
      'episode\nTime passes.\n----\nrun 300ms',
      'logs\ngot pong :: pong',
      'cause id=mute rule.answers=never\nMute.\n----\nA hint.',
      'cause id=hasty waitMs=50\nHasty.\n----\nA hint.',
      'fix id=both rule.answers= waitMs=\nBoth.\n----\nYes.',
      'fix id=one waitMs=\nOne.\n----\nNo.',
      'proof\nexplore Trusts',
    ]
      .map((cell) => `\`\`\`${cell}\n\`\`\`\n`)
      .join('\n')}\nA debrief.\n`,
  )
  const opened = (input = inputOf()) => {
    const puzzle = reproductionPuzzle(incident, ['rule.answers=never'], input)
    return { puzzle, play: openPuzzle(new Session(input), puzzle, reproductionJudge(incident, puzzle)) }
  }

  test('is solved at par, but offers neither an early timer nor a loss', () => {
    const { puzzle, play } = opened()
    expect(play(puzzle.solution)).toMatchObject({ done: true, steps: 4, par: 4 })
    const { offers, says } = play([])
    expect(offers.flatMap(({ move, drop }) => [move?.line ?? [], drop?.line ?? []].flat())).toEqual([
      'deliver ping to b from a',
    ])
    expect(says).toMatch(/^Timeouts are accurate/)
    expect(play(['deliver ping', 'fire a silence'])).toMatchObject({
      done: false,
      problem: expect.stringContaining('timeouts are accurate here'),
    })
  })

  test("doesn't count if its moves break the correct protocol too", () => {
    expect(opened().play(['drop ping', 'fire a again', 'drop ping', 'fire a silence'])).toMatchObject({
      done: false,
      says: expect.stringContaining('break the correct protocol too'),
    })
  })

  test('stays solvable if the cluster fails without any cause', () => {
    const { puzzle, play } = opened(inputOf({}))
    expect([puzzle.correct, play(puzzle.solution).done]).toEqual([null, true])
  })
})
