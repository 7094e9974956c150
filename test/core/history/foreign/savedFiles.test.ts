/** Tests history files as people and tools really save them, including the advice given for invalid ones. */
import { describe, expect, test } from 'vitest'
import { judgeForeign, judgeTransactions } from '../../../../src/core/history/foreign/judgeForeign.ts'
import { isolated } from '../../../../src/core/history/transactions/isolated.ts'
import type { TransactionModel } from '../../../../src/core/history/transactions/transaction.ts'
import { randomTransactions } from '../transactions/randomTransactions.ts'
import { strangeTransactions } from '../transactions/strangeTransactions.ts'

interface Saved {
  readonly type: string
  readonly process: number
  readonly f: string
  readonly value: unknown
  readonly time?: number | string
  readonly index?: number
}

/** Returns the invocation and response of an operation with the given start and end times. */
const op = (process: number, f: string, value: unknown, from: number, to: number): readonly Saved[] => [
  { type: 'invoke', process, f, value: f === 'read' ? null : value, time: from },
  { type: 'ok', process, f, value, time: to },
]
const lines = (events: readonly object[]) => events.map((event) => `${JSON.stringify(event)}\n`).join('')
const kindOf = (text: string, model = 'register') => judgeForeign(text, model).verdict.kind

/** Returns a write of 1 followed by a read that returns `found`. */
const events = (found: unknown) => [...op(0, 'write', 1, 1, 2), ...op(1, 'read', found, 3, 4)]
const forms = ({ process, type, f, value }: Saved) => `${process}\t:${type}\t:${f}\t${value ?? 'nil'}`
const edn = ({ process, type, f, value }: Saved) =>
  `{:type :${type}, :process ${process}, :f :${f}, :value ${value ?? 'nil'}}`
const pretty = (found: unknown) => JSON.stringify(events(found), null, 2)

const SAVED: { readonly [name: string]: (found: unknown) => string } = {
  "Jepsen's console": (found) =>
    events(found)
      .map(
        (event) =>
          `INFO [2019-04-01 11:25:23,719] jepsen worker 8 - jepsen.util ${forms(event)}\nWARN [x] jepsen.core noise\n`,
      )
      .join(''),
  'history.txt': (found) =>
    `:nemesis\t:info\t:start\tnil\n${events(found)
      .map((event) => `${forms(event)}\n`)
      .join('')}`,
  'keywords as strings': (found) =>
    lines(events(found).map((event) => ({ ...event, type: `:${event.type}`, f: `:${event.f}` }))),
  'wrapped in a JSON object': (found) => JSON.stringify({ name: 'x', history: events(found) }),
  'wrapped in a multiline JSON object': (found) =>
    JSON.stringify({ name: 'x', history: events(found) }, null, 2),
  'wrapped in an EDN map': (found) =>
    `{:name "x" :history [${events(found).map(edn).join('\n')}] :valid? {:a [1]}}`,
  'pretty-printed JSON': pretty,
  'multiline objects without an array': (found) =>
    events(found)
      .map((event) => JSON.stringify(event, null, 2))
      .join('\n'),
  'a comma after each line': (found) => lines(events(found)).replaceAll('\n', ',\n'),
  'a comma in the last line only': (found) => lines(events(found)).replace(/\}\n$/, ', } // done\n'),
  'trailing commas': (found) => pretty(found).replaceAll('\n  }', ',\n  }').replace(/\n\]$/, ',\n]'),
  comments: (found) =>
    `// my run\n# of today\n${lines(events(found)).replaceAll('}\n', '} // "so"\n')}`.replace(
      / \/\/ "so"\n$/,
      '',
    ),
  'comments in a list': (found) => `/* my run */\n${pretty(found).replaceAll('{', '{ /* [ */ // }')}`,
}

describe.each(Object.entries(SAVED))('%s', (_name, save) => {
  test('gets the expected verdict', () => {
    expect([kindOf(save(1)), kindOf(save(2))]).toEqual(['held', 'broken'])
  })
})

describe('invalid JSON is reported with its line and cause', () => {
  test.each([
    [
      "Python's None",
      pretty(1).replace('"value": 1', '"value": None'),
      'line 6: this is not valid JSON: None is not allowed here',
    ],
    [
      'single quotes',
      pretty(1).replace('"process"', "'process'"),
      "line 4: this is not valid JSON: ' is not allowed here, since strings take double quotes",
    ],
    [
      'a missing comma',
      lines(events(1)).replace(',"f":"read"', '"f":"read"'),
      'line 3: this is not valid JSON: " is not allowed',
    ],
    [
      'a truncated array',
      pretty(1).slice(0, -20),
      'line 23: this is not valid JSON; was the file truncated?',
    ],
    [
      'history.txt with prose',
      `0\t:invoke\t:read\tnil\nand then\n`,
      'line 2: a line of history.txt is process, type',
    ],
  ])('%s', (_what, text, message) => {
    expect(() => kindOf(text)).toThrow(message)
  })
})

describe('a log that writes each invocation together with its completion', () => {
  /** The read overlaps the second write, which is listed after it. */
  const overlapping = (found: number) => [
    ...op(0, 'write', 1, 10, 20),
    ...op(1, 'read', found, 30, 60),
    ...op(0, 'write', 2, 40, 70),
  ]
  /** In a long log, the time goes back by only a small part of the whole. */
  const later = op(0, 'read', 2, 10_000, 10_010)

  test.each([
    ['short', []],
    ['long', later],
  ])('is sorted by time if it is %s', (_, more) => {
    const kinds = [1, 2, 3].map((found) => kindOf(lines([...overlapping(found), ...more])))
    expect(kinds).toEqual(['held', 'held', 'broken'])
  })

  test('may be in the order of the completions', () => {
    const all = [...op(1, 'read', 2, 40, 60), ...op(0, 'write', 2, 30, 70), ...later]
    expect(kindOf(lines(all))).toBe('held')
  })

  test('still shows a stale read', () => {
    expect(kindOf(lines([...overlapping(1), ...op(1, 'read', 1, 80, 90)]))).toBe('broken')
  })

  test('may be in no order, if the times of each process increase', () => {
    const all = [...op(0, 'write', 1, 10, 20), ...op(1, 'read', 2, 50, 60), ...op(0, 'write', 2, 30, 40)]
    expect(kindOf(lines(all))).toBe('held')
  })

  test('keeps the order of its indexes', () => {
    expect(kindOf(lines(overlapping(2).map((event, index) => ({ ...event, index }))))).toBe('broken')
  })
})

describe('concatenated per-client files', () => {
  const writes = [...op(0, 'write', 1, 1, 2), ...op(0, 'write', 2, 10, 11)]

  test('are merged by time', () => {
    expect(kindOf(lines([...writes, ...op(1, 'read', 1, 5, 6)]))).toBe('held')
    expect(kindOf(lines([...writes, ...op(1, 'read', 2, 5, 6)]))).toBe('broken')
    expect(kindOf(lines([...writes, ...op(1, 'read', 1, 12, 13)]))).toBe('broken')
  })

  test('are merged even with per-file indexes or times as strings', () => {
    const numbered = (all: readonly Saved[]) => all.map((event, index) => ({ ...event, index }))
    const dated = (all: readonly Saved[]) =>
      all.map((event) => ({ ...event, time: new Date(Number(event.time) * 1000).toISOString() }))
    const since1970 = (all: readonly Saved[]) =>
      lines(all).replace(
        /"time":(\d+)/g,
        (_, time) => `"time":${1_700_000_000n * 10n ** 9n + BigInt(time) * 10n ** 6n}`,
      )
    const read = op(1, 'read', 1, 5, 6)
    expect(kindOf(lines([...numbered(writes), ...numbered(read)]))).toBe('held')
    expect(kindOf(lines(dated([...writes, ...read])))).toBe('held')
    expect(kindOf(since1970([...writes, ...read]))).toBe('held')
  })

  test('treat events with equal times as concurrent', () => {
    const slow = [...op(0, 'write', 1, 1, 2), ...op(0, 'write', 2, 10, 20)]
    expect(kindOf(lines([...slow, ...op(1, 'read', 1, 10, 10)]))).toBe('held')
    expect(kindOf(lines([...slow, ...op(1, 'read', 2, 10, 10)]))).toBe('held')
    expect(kindOf(lines([...slow, ...op(1, 'read', null, 2, 2)]))).toBe('held')
    expect(kindOf(lines([...slow, ...op(1, 'read', null, 3, 3)]))).toBe('broken')
  })

  test('are rejected if a client appears in two of them', () => {
    expect(() => kindOf(lines([...writes, ...op(0, 'read', null, 1, 2)]))).toThrow(
      'line 5: the time goes back from 11 to 1, as where files are joined, and process 0 is on both sides (line 5); judge each run alone, or sort by time',
    )
  })

  test('are flagged by mayBeJoined if they have no times', () => {
    const untimed = ({ time: _, ...event }: Saved) => event
    const joined = (all: readonly object[]) => judgeForeign(lines(all), 'register').mayBeJoined
    const all = [...writes, ...op(1, 'read', 1, 5, 6)]
    expect(joined(all.map(untimed))).toBe(true)
    expect(joined(all)).toBe(false)
    expect(joined(all.map((event, index) => ({ ...untimed(event), index })))).toBe(false)
    expect(joined([...all, ...op(0, 'read', 2, 12, 13)].map(untimed))).toBe(false)
    expect(joined(events(1).map(untimed))).toBe(false)
  })

  test('are not inferred from a small backward jump in time', () => {
    const late = [...op(0, 'write', 1, 0, 1000), ...op(1, 'read', null, 995, 2000)]
    expect(kindOf(lines(late))).toBe('broken')
  })
})

describe('keys', () => {
  const keyed = (found: number) =>
    [
      [3, 'write', [0, 4]],
      [4, 'write', [1, 2]],
      [5, 'read', [0, found]],
    ].flatMap(([process, f, value]) => [
      { type: 'invoke', process, f, value: f === 'read' ? [0, null] : value },
      { type: 'ok', process, f, value },
    ])

  test('are accepted by kv, and other models suggest kv', () => {
    expect([kindOf(lines(keyed(4)), 'kv'), kindOf(lines(keyed(2)), 'kv')]).toEqual(['held', 'broken'])
    for (const model of ['register', 'cas-register'])
      expect(() => kindOf(lines(keyed(4)), model)).toThrow(
        `line 5: values are [key value], and a ${model} has no keys: --model kv judges each key`,
      )
    expect(() => kindOf(lines(events(1)), 'kv')).toThrow(
      'line 1: expected [key, value], found 1; --model cas-register judges a single register',
    )
  })

  const store = (found: string | null, first = 'put') =>
    [
      ['Put', 'a'],
      ['append', 'b'],
      ['get', found],
    ]
      .filter(([f]) => f !== 'Put' || first === 'put')
      .map(([f, value]) => {
        const event = (type: string, told: string | null | undefined) =>
          `{:process 0, :type :${type}, :f :${f}, :key "x", :value ${told == null ? 'nil' : `"${told}"`}}\n`
        return event('invoke', f === 'get' ? null : value) + event('ok', value)
      })
      .join('')

  test('may be in a separate field, with put, get and append', () => {
    expect([kindOf(store('ab'), 'kv'), kindOf(store('a'), 'kv')]).toEqual(['held', 'broken'])
    expect([kindOf(store('b', 'append'), 'kv'), kindOf(store(null, 'append'), 'kv')]).toEqual([
      'held',
      'broken',
    ])
    expect(() => kindOf(store('a').replace('"x"', '"y"'), 'register')).toThrow(
      'line 2: the key "x" after "y", and a register has no keys: --model kv judges each key',
    )
  })

  test('initially hold the empty string in a string store', () => {
    const get = (value: string, more = '') =>
      `${more}{:process 0, :type :invoke, :f :get, :key 1}\n{:process 0, :type :ok, :f :get, :key 1, :value ${value}}`
    expect([kindOf(get('""'), 'kv'), kindOf(get('nil'), 'kv'), kindOf(get('"a"'), 'kv')]).toEqual([
      'held',
      'held',
      'broken',
    ])
    const put = `{:process 1, :type :invoke, :f :put, :key 1, :value ""}\n{:process 1, :type :ok, :f :put, :key 1, :value ""}\n`
    expect([kindOf(get('""', put), 'kv'), kindOf(get('nil', put), 'kv')]).toEqual(['held', 'broken'])
  })
})

describe('transactions', () => {
  const judge = (text: string, level: 'serializable' | 'strict-serializable' = 'strict-serializable') =>
    judgeTransactions(text, 'list-append', { level }).verdict.kind

  test('need no :f', () => {
    const txn = (type: string, read: string) =>
      `{:type :${type}, :process 0, :value [[:append :x 1] [:r :x ${read}]]}`
    expect(judge(txn('invoke', 'nil') + txn('ok', '[1]'))).toBe('held')
    expect(judge(txn('invoke', 'nil') + txn('ok', '[2 1]'))).toBe('broken')
  })

  test('without a process get separate clients and are matched by their steps', () => {
    const text = (read: string) => `{:type :invoke, :value [[:append :x 1]]}
{:type :invoke, :value [[:r :x nil]]}
{:type :ok, :value [[:r :x ${read}]]}
{:type :ok, :value [[:append :x 1]]}`
    const { history } = judgeTransactions(text('nil'), 'list-append')
    expect(history.map(({ process, outcome }) => [process, outcome])).toEqual([
      ['t1', 'ok'],
      ['t2', 'ok'],
    ])
    expect([judge(text('nil')), judge(text('[1]')), judge(text('[2]'))]).toEqual(['held', 'held', 'broken'])
  })

  test('with only responses imply no real-time order between clients', () => {
    const text = (process: string) => `{:type :ok${process}, :value [[:append :x 1]]}
{:type :ok${process}, :value [[:r :x nil]]}`
    expect(judge(text(''))).toBe('held')
    expect(judge(text(', :process 0'))).toBe('broken')
    expect(judge(text(', :process 0'), 'serializable')).toBe('held')
  })

  test('a register history must name its processes', () => {
    expect(() => kindOf('{:type :invoke, :f :write, :value []}')).toThrow(
      'line 1: "process" is missing, and a register needs it',
    )
  })
})

describe('read-uncommitted', () => {
  /**
   * Checks one transaction per string. A transaction that writes 9 aborts, and one that writes 8 has an
   * unknown outcome.
   */
  const judge = (model: TransactionModel, ...steps: readonly string[]) => {
    const text = steps.flatMap((all, process) => {
      const type = all.includes('9]') ? ':fail' : all.includes('8]') ? ':info' : ':ok'
      return [
        `{:type :invoke, :process ${process}, :f :txn, :value [${all.replace(/(:r \S+) (?:\w+|\[[^\]]*\])/g, '$1 nil')}]}`,
        `{:type ${type}, :process ${process}, :f :txn, :value [${all}]}`,
      ]
    })
    return judgeTransactions(text.join('\n'), model, { level: 'read-uncommitted' }).verdict
  }
  const registers = (...steps: readonly string[]) => judge('rw-register', ...steps)
  const lists = (...steps: readonly string[]) => judge('list-append', ...steps)

  test('allows aborted and intermediate reads, and reading another value after a write', () => {
    expect(registers('[:w :x 9]', '[:r :x 9]').kind).toBe('held')
    expect(registers('[:w :x 1] [:w :x 2]', '[:r :x 1]').kind).toBe('held')
    expect(registers('[:w :x 1] [:r :x 2]', '[:w :x 2]').kind).toBe('held')
    expect(registers('[:r :x 2] [:w :y 1]', '[:r :y 1] [:w :x 2]').kind).toBe('held')
  })

  test('forbids write cycles and reads of values that were never written', () => {
    expect(registers('[:w :x 1] [:r :y 2] [:w :y 1]', '[:r :x 1] [:w :x 2] [:w :y 2]')).toMatchObject({
      kind: 'broken',
      property: 'ReadUncommitted',
      anomaly: { code: 'G0' },
    })
    expect(registers('[:r :x 3]')).toMatchObject({ kind: 'broken', anomaly: { code: 'unwritten' } })
  })

  test('allows the same reads on lists', () => {
    expect(lists('[:append :x 9]', '[:append :x 1]', '[:r :x [9 1]]').kind).toBe('held')
    expect(lists('[:append :x 1] [:append :x 2]', '[:r :x [1]]').kind).toBe('held')
    expect(lists('[:append :x 1] [:r :x [2]]', '[:append :x 2]').kind).toBe('held')
    expect(lists('[:r :x [2]] [:append :y 1]', '[:r :y [1]] [:append :x 2]').kind).toBe('held')
  })

  test('forbids write cycles on lists, even if one append was never read', () => {
    const both = ['[:append :x 1] [:append :y 1]', '[:append :x 2] [:append :y 2]'] as const
    const broken = { kind: 'broken', property: 'ReadUncommitted', anomaly: { code: 'G0' } }
    expect(lists(...both, '[:r :x [1 2]] [:r :y [2 1]]')).toMatchObject(broken)
    expect(lists(...both, '[:r :x [1 2]] [:r :y [2]]')).toMatchObject(broken)
    expect(lists(...both, '[:r :x [1 2]] [:r :y [1 2]]').kind).toBe('held')
    expect(lists('[:r :x [3]]')).toMatchObject({ kind: 'broken', anomaly: { code: 'unwritten' } })
    expect(lists('[:append :x 1]', '[:r :x [1 1]]')).toMatchObject({
      anomaly: { code: 'duplicate-elements' },
    })
  })

  test('ignores list appends that may have been rolled back', () => {
    expect(
      lists('[:append :x 8] [:append :y 8]', '[:append :x 2] [:append :y 2]', '[:r :x [8 2]] [:r :y [2 8]]')
        .kind,
    ).toBe('held')
  })

  test('uses the longest of incompatible list reads', () => {
    const appends = ['[:append :x 1]', '[:append :x 2] [:append :y 2]', '[:append :x 3] [:append :y 3]']
    expect(lists(...appends, '[:r :x [1 2]]', '[:r :x [1 3]]').kind).toBe('held')
    expect(lists(...appends, '[:r :x [2]]', '[:r :x [1 3]] [:r :y [2 3]]').kind).toBe('held')
  })

  test('holds whenever read-committed holds', { tags: 'full' }, () => {
    const recipe = { transactions: [2, 5], keys: 2, steps: [1, 3], behind: 2, torn: 0.3 } as const
    let committed = 0
    for (const model of ['list-append', 'rw-register'] as const)
      for (let seed = 1; seed <= 300; seed++)
        for (const history of [
          randomTransactions({ ...recipe, unknown: 0.1, failed: 0.1, halfMs: 14, model }, seed),
          strangeTransactions(model, seed),
        ]) {
          if (isolated(history, { model, level: 'read-committed' }).kind !== 'held') continue
          committed++
          const { kind } = isolated(history, { model, level: 'read-uncommitted' })
          expect([model, seed, kind]).toEqual([model, seed, 'held'])
        }
    expect(committed).toBeGreaterThan(300)
  })
})
