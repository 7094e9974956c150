/** Runs generated code that resembles what SES rejects in the real sandbox, so that a change in its rules fails here. */
// isolated: it locks down the process
import { runInNewContext } from 'node:vm'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { attempt } from '../../../src/core/base/errors.ts'
import { compileCell } from '../../../src/host/compiler/compileCell.ts'
import { AnswerLog } from '../../../src/host/sandbox/answerLog.ts'
import { RefusedCode } from '../../../src/host/sandbox/guestError.ts'
import { GuestModule } from '../../../src/host/sandbox/guestModule.ts'
import { DEFAULT_LIMITS } from '../../../src/host/sandbox/limits.ts'
import { Prompt } from '../../../src/host/sandbox/prompt.ts'
import { Realm } from '../../../src/host/sandbox/realm.ts'
import { answer } from '../../../src/library/kit/answer.ts'
import { DEFAULT_REQUEST } from '../../../src/library/kit/checkMessages.ts'
import { CheckRun, setCurrentRun } from '../../../src/library/kit/checkRun.ts'
import { instrumentText } from '../compiler/instrumentText.ts'

const WORDS = ['import', 'eval', 'require', 'export', 'await', 'meta', '<!--', '-->', '//', '/*', '...']
const ASCII = Array.from({ length: 95 }, (_, i) => String.fromCharCode(32 + i))
const TEXT = fc
  .array(
    fc.oneof(
      fc.constantFrom(...WORDS),
      fc.constantFrom(...' \n\t.(/<!->', ...WORDS),
      fc.constantFrom(...ASCII),
    ),
    {
      maxLength: 6,
    },
  )
  .map((pieces) => pieces.join(''))

/** Each puts the text somewhere in a program that stores a value in `out.value`. */
const PLACES: { readonly [place: string]: (text: string) => string } = {
  'a string': (text) => `out.value = ${JSON.stringify(text)}`,
  'a key': (text) => `out.value = Object.keys({ ${JSON.stringify(text)}: 1 })`,
  'a template': (text) => `out.value = \`${text}\${1}${text}\``,
  'a tagged template': (text) => `out.value = String.raw\`${text}\${1}${text}\``,
  'a block comment': (text) => `out.value = /* ${text} */ (1)`,
  'a line comment': (text) => `out.value = 'a' // ${text.replaceAll('\n', '\n// ')}\n.length`,
  'a regular expression': (text) =>
    `out.value = ${JSON.stringify(ASCII.join('') + text)}.match(/x?${text}/g)`,
  'a character class': (text) => `out.value = ${JSON.stringify(ASCII.join(''))}.match(/[${text}]/g)`,
}

function runInSandbox(code: string): unknown {
  const out: { value?: unknown } = {}
  const realm = new Realm(DEFAULT_LIMITS, new AnswerLog(DEFAULT_LIMITS))
  const engine = realm.add(instrumentText(code, ['out', 'Object', 'String']).code, 'a.js', { out })
  realm.enter(0, () => engine.run())
  return out.value
}

function runPlainly(code: string): unknown {
  const out: { value?: unknown } = {}
  runInNewContext(`'use strict';\n${code}`, { out })
  return out.value
}

function expectSameValue(code: string): void {
  expect(JSON.stringify(runInSandbox(code)), code).toBe(JSON.stringify(runPlainly(code)))
}

test.each(Object.keys(PLACES))(
  'any text in %s means what it does outside the sandbox',
  { tags: 'full' },
  (place) => {
    const programs = TEXT.map(PLACES[place]).filter((code) =>
      attempt(() => runPlainly(code) !== undefined, false),
    )
    fc.assert(fc.property(programs, expectSameValue), { numRuns: 300 })
  },
)

test.each([
  "out.value = 'import.started' // The ledger needs no import. It is on the disk.",
  'out.value = [1] // needs no import\n// nor any eval\n  .length',
  'const $import = { a: 1 }, $eval = () => 2; out.value = $import.a + $eval()',
  'class A { #import = [1]; #eval() { return 2 } sum() { return this.#import.length + this.#eval() } } out.value = new A().sum()',
  "out.value = [/(?<!--)a/.test('--a'), /(?<import>a)/.exec('a').groups.import.length]",
])('%j runs', expectSameValue)

test('a name that resembles a keyword is still available to the next line', async () => {
  const prompt = new Prompt(DEFAULT_LIMITS, new AnswerLog(DEFAULT_LIMITS))
  const outcomes = []
  for (const source of ["const $import = ['import.csv'], $eval = () => 2", '$import.length + $eval()']) {
    const line = await compileCell(source, prompt.names)
    outcomes.push(line.kind === 'compiled' && prompt.run(line.program))
  }
  expect(outcomes[1]).toMatchObject({ kind: 'value', value: 3 })
})

test('code that the sandbox refuses is an error of the check, which leaves it ungraded, and not a failure', () => {
  const log = new AnswerLog(DEFAULT_LIMITS)
  const run = new CheckRun()
  setCurrentRun(run)
  run.assign({
    request: DEFAULT_REQUEST,
    log,
    open: () => new GuestModule("() => 'import.csv'", DEFAULT_LIMITS, log),
  })
  expect(() => answer('bank')).toThrow(RefusedCode)
  expect(run.failure).toBeNull()
})
