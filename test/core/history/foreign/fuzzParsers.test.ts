/** Fuzzes the EDN, JSON and CSV readers: any input must give a verdict or an error with a location. */
// @module-tag full
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { FORMATS, type Format, readForeign } from '../../../../src/core/history/foreign/foreign.ts'
import {
  FOREIGN_MODELS,
  judgeForeign,
  judgeTransactions,
} from '../../../../src/core/history/foreign/judgeForeign.ts'
import { likelyModel } from '../../../../src/core/history/foreign/likelyModel.ts'
import { levelsOf } from '../../../../src/core/history/foreign/objectLevels.ts'
import { ForeignProblem } from '../../../../src/core/history/foreign/problem.ts'
import { TRANSACTION_MODELS } from '../../../../src/core/history/transactions/transaction.ts'

type Fields = { readonly [name: string]: unknown }

const RUNS = { seed: 1, numRuns: Number(process.env['SEEDS'] ?? 100) }

const MODELS = [...Object.keys(FOREIGN_MODELS), 'bank', ...TRANSACTION_MODELS]

function judged(text: string, model: string): void {
  if (model === 'list-append' || model === 'rw-register')
    judgeTransactions(text, model, { level: 'strict-serializable' })
  else if (model === 'bank') judgeForeign(text, model)
  else
    for (const level of levelsOf(model))
      if (!level.includes('-')) judgeForeign(text, model, { level, order: true })
}

/** Checks the text with the model that fits it, and with an arbitrary one that usually doesn't. */
function expectResultOrLocation(text: string, format: Format): void {
  for (const check of [
    () => judged(text, likelyModel(readForeign(text, format)) ?? 'kv'),
    () => judged(text, MODELS[text.length % MODELS.length]!),
  ])
    try {
      check()
    } catch (error) {
      if (!(error instanceof ForeignProblem)) throw error
      expect(error.message).toMatch(/^(?:line|operation) [1-9]\d*: \S/)
    }
}

const small = fc.integer({ min: 0, max: 2 })
const odd = fc.oneof(
  fc.constantFrom<unknown>(
    null,
    true,
    false,
    '',
    'constructor',
    '__proto__',
    'ok',
    'fail',
    'invoke',
    'nemesis',
    'drain',
    1e21,
    -0.5,
    '1e99',
    '2ms',
    '2026-13-01T00:00:00Z',
    '2026-01-01T00:00:00Z',
    [],
    [[]],
    [0, null],
    { toString: 0 },
    [[{ toString: 0 }, 1]],
    { Op: 'cas', Ok: false },
  ),
  fc.jsonValue({ maxDepth: 2 }),
)
const name = fc.constantFrom(
  ...'type process f key value index time start end duration_ms result status ok error http_status found final Input Output history __proto__'.split(
    ' ',
  ),
)

const calls = (...kinds: readonly (readonly [string, fc.Arbitrary<unknown>])[]) =>
  fc.array(fc.oneof(...kinds.map(([f, value]) => fc.record({ f: fc.constant(f), value }))), {
    minLength: 1,
    maxLength: 5,
  })
const steps = (verb: string, found: fc.Arbitrary<unknown>) =>
  fc.array(fc.oneof(fc.tuple(fc.constant(verb), small, small), fc.tuple(fc.constant('r'), small, found)), {
    maxLength: 3,
  })
const workload = fc.oneof(
  calls(['read', small], ['write', small], ['cas', fc.tuple(small, small)], ['delete', fc.constant(null)]),
  calls(['get', fc.tuple(small, small)], ['append', fc.tuple(small, small)]),
  calls(['add', small], ['read', fc.oneof(small, fc.array(small))]),
  calls(['enqueue', small], ['dequeue', small], ['drain', fc.array(small, { maxLength: 3 })]),
  calls(['transfer', small], ['read', fc.record({ a: small, b: small })]),
  calls(['txn', steps('w', small)]),
  calls(['txn', steps('append', fc.array(small, { maxLength: 2 }))]),
)

/** Valid records, whole or paired, in which a few fields have been replaced. */
const records = fc
  .tuple(workload, fc.boolean(), fc.array(fc.tuple(fc.nat(), name, odd), { maxLength: 2 }))
  .map(([operations, isWhole, changes]) => {
    const all = operations.flatMap((call, i): Fields[] =>
      isWhole
        ? [{ ...call, process: i % 2, start: i >> 1, end: (i >> 1) + 1 }]
        : ['invoke', 'ok'].map((type) => ({ ...call, process: i % 2, type, time: i })),
    )
    for (const [at, field, value] of changes)
      all[at % all.length] = { ...all[at % all.length], [field]: value }
    return all
  })

function edn(value: unknown): string {
  if (value === null) return 'nil'
  if (Array.isArray(value)) return `[${value.map(edn).join(' ')}]`
  return typeof value === 'object'
    ? `{${Object.entries(value).flat().map(edn).join(' ')}}`
    : JSON.stringify(value)
}

function csv(all: readonly Fields[]): string {
  const names = [...new Set(all.flatMap(Object.keys))]
  const cell = (value: unknown) =>
    `"${(typeof value === 'string' ? value : JSON.stringify(value)).replaceAll('"', '""')}"`
  const rows = all.map((record) => names.map((one) => (Object.hasOwn(record, one) ? cell(record[one]) : '')))
  return [names, ...rows].join('\n')
}

const WRITERS: { readonly [format in Format]: readonly ((all: readonly Fields[]) => string)[] } = {
  jepsen: [
    (all) => all.map(edn).join('\n'),
    (all) => `{:history ${edn(all)}}`,
    (all) =>
      all
        .map(
          ({ process, type, f, value }) =>
            `jepsen.util - ${edn(process)} :${edn(type ?? null).replaceAll('"', '')} ${edn(f)} ${edn(value)}`,
        )
        .join('\n'),
  ],
  jsonl: [
    (all) => all.map((record) => JSON.stringify(record)).join('\n'),
    (all) => JSON.stringify(all),
    (history) => JSON.stringify({ history }, null, 1),
  ],
  csv: [csv],
}

const scrap = fc.oneof(
  fc.constantFrom(
    ...'{}[]()",;:#^\\\n\r\t',
    '',
    '#_',
    '#{',
    '##',
    '\\u',
    '//',
    '/*',
    '1e999',
    '"history":[',
    '\u2028',
  ),
  fc.string({ unit: 'binary', maxLength: 3 }),
)

describe.each(FORMATS)('%s', (format) => {
  const file = fc.tuple(records, fc.constantFrom(...WRITERS[format])).map(([all, write]) => write(all))

  test('with unexpected fields and values', () => {
    fc.assert(
      fc.property(file, (text) => expectResultOrLocation(text, format)),
      RUNS,
    )
  })

  test('with damaged syntax', () => {
    const edits = fc.array(fc.tuple(fc.nat(), fc.constantFrom(0, 1, 5, 10_000), scrap), {
      minLength: 1,
      maxLength: 3,
    })
    const damaged = fc.tuple(file, edits).map(([text, all]) =>
      all.reduce((now, [where, length, inserted]) => {
        const at = where % (now.length + 1)
        return now.slice(0, at) + inserted + now.slice(at + length)
      }, text),
    )
    const noise = fc.array(scrap).map((parts) => parts.join(''))
    fc.assert(
      fc.property(fc.oneof(damaged, noise), (text) => expectResultOrLocation(text, format)),
      RUNS,
    )
  })
})
