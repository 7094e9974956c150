/** Tests that handlers and timers behave on the runtime as they do in the simulator. */
import fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { canonical } from '../../../src/core/base/canonical.ts'
import { DiskContents } from '../../../src/systems/runtime/standalone/disk/diskContents.ts'
import { EventQueue, type OutsideEffect } from '../../../src/systems/runtime/standalone/node/eventQueue.ts'
import {
  type Definition,
  handlerProgram,
} from '../../../src/systems/runtime/standalone/node/handlerProgram.ts'
import { jsonText } from '../../../src/systems/runtime/standalone/node/jsonText.ts'
import type { Effect, Event, Program } from '../../../src/systems/runtime/standalone/node/program.ts'
import type { Context } from '../../../src/systems/runtime/standalone/splitbrain.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function start(program: Program) {
  const effects: OutsideEffect[] = []
  const queue: EventQueue = new EventQueue(program, {
    now: () => Date.now(),
    perform: (effect) => effects.push(effect),
    wake: () => void setImmediate(() => queue.fireTimers()),
  })
  queue.start({ self: 'n1', peers: ['n2'], config: {}, boot: 'first', disk: new DiskContents() })
  return { effects, deliver: (type: string) => queue.deliver({ from: 'n2', op: null, body: { type } }) }
}

/** Returns a node whose message `go` runs `handle`. */
function node(handle: (ctx: Context) => unknown, timers: Definition['timers'] = {}) {
  const on = { go: (_state: unknown, _message: unknown, ctx: unknown) => handle(ctx as Context) }
  return start(handlerProgram({ start: () => ({}), on, timers }, import.meta.dirname))
}

describe('values', () => {
  test("are serialized in the simulator's order of keys", () => {
    const value = fc.jsonValue().filter((json) => !JSON.stringify(json).includes('__proto__'))
    fc.assert(fc.property(value, (json) => jsonText(json, 'x') === JSON.stringify(canonical(json))))
  })

  test('may have a key named __proto__', () => {
    expect(jsonText(JSON.parse('{"b":1,"__proto__":{"a":2}}'), 'x')).toBe('{"__proto__":{"a":2},"b":1}')
  })

  test('are copied when they are written, sent and read', () => {
    const { effects, deliver } = node((ctx) => {
      const body = { type: 'note', list: [1] }
      ctx.disk.write('key', body)
      ctx.disk.append('log', body)
      ctx.send('n1', body)
      body.list.push(2)
      ctx.disk.read<typeof body>('key')!.list.push(3)
      ctx.disk.records<typeof body>('log')[0]!.list.push(4)
      ctx.log(JSON.stringify([ctx.disk.read('key'), ...ctx.disk.records('log')]))
    })
    deliver('go')
    const text = '{"list":[1],"type":"note"}'
    expect(effects).toMatchObject([
      { value: text },
      { record: text },
      { body: text },
      { text: `[${text},${text}]` },
    ])
  })
})

test('the disk lists only the keys and logs that exist', () => {
  const { effects, deliver } = node(({ disk, log }) => {
    for (const name of ['c', 'b', '__proto__']) {
      disk.write(name, 1)
      disk.append(name, 1)
    }
    disk.delete('b')
    disk.dropPrefix('c', 5)
    log(JSON.stringify([disk.keys(), disk.logs(), disk.read('constructor')]))
  })
  deliver('go')
  expect(effects.at(-1)).toEqual({ kind: 'log', text: '[["__proto__","c"],["__proto__","b"],null]' })
})

test('a message without a handler is ignored', () => {
  const { effects, deliver } = node((ctx) => ctx.log('ran'))
  for (const type of ['other', 'constructor', '__proto__']) deliver(type)
  expect(effects).toEqual([])
})

test.each<[string, (ctx: Context) => unknown]>([
  ['ctx.refuse()', (ctx) => (ctx as Context & { refuse(): never }).refuse()],
  ['"n9" is not a server', (ctx) => ctx.send('n9', { type: 'note' })],
  ['contains a Map', (ctx) => ctx.disk.write('key', { map: new Map() })],
  ['contains undefined', (ctx) => ctx.broadcast({ type: 'note', field: undefined })],
  ['needs milliseconds', (ctx) => ctx.arm('timer', Number.NaN)],
  ['only in start', (ctx) => ctx.boot],
  ['synchronous', async () => {}],
])('a handler fails without any effect: %s', (message, mistake) => {
  const { effects, deliver } = node((ctx) => {
    ctx.send('n2', { type: 'early' })
    return mistake(ctx)
  })
  expect(() => deliver('go')).toThrow(message)
  expect(effects).toEqual([])
})

describe('timers', () => {
  test('are identified by name and argument, and fire in order', () => {
    const fired: unknown[] = []
    const { deliver } = node(
      (ctx) => {
        ctx.arm('tick', 10, { a: 1, b: 2 })
        ctx.arm('tick', 30, { b: 2, a: 1 })
        ctx.arm('tick', 20)
        ctx.arm('tick', 5, 'cancelled')
        ctx.disarm('tick', 'cancelled')
        ctx.arm('tick', 2 ** 40, 'distant')
      },
      { tick: (_state, _ctx, arg) => void fired.push(arg) },
    )
    deliver('go')
    vi.advanceTimersByTime(19)
    expect(fired).toEqual([])
    vi.advanceTimersByTime(1000)
    expect(fired).toEqual([null, { a: 1, b: 2 }])
  })

  test('of 0 ms fire after the messages that have arrived', () => {
    const order: string[] = []
    const { deliver } = node(
      (ctx) => {
        if (order.push('message') === 1) ctx.arm('tick', 0)
      },
      { tick: () => void order.push('timer') },
    )
    deliver('go')
    deliver('go')
    vi.advanceTimersByTime(1)
    expect(order).toEqual(['message', 'message', 'timer'])
  })

  test.each([
    ['fires after them', [], ['start', 'receive', 'receive', 'timer', 'receive']],
    [
      'can be cancelled by them',
      [{ kind: 'disarm', timer: 'tick', arg: 'null' }],
      ['start', 'receive', 'receive', 'receive'],
    ],
  ] as const)('a program may answer messages later, and a due timer %s', (_, effects, expected) => {
    const given: Event['kind'][] = []
    let answer: (effects: readonly Effect[]) => void = () => {}
    const { deliver } = start((callback) => {
      answer = callback
      return ({ kind }) => void given.push(kind)
    })
    answer([{ kind: 'arm', timer: 'tick', arg: 'null', delayMs: [5, 5] }])
    deliver('first')
    deliver('second')
    vi.advanceTimersByTime(10)
    deliver('third')
    answer([])
    expect(given).toEqual(['start', 'receive', 'receive'])
    answer(effects)
    expect(given).toEqual(expected)
  })
})
