/** Tests loading and storing the learner's version of a protocol. */
// @module-tag full
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { argumentsFor } from '../../../cli/course/editor.ts'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { catchError } from '../../../src/core/base/errors.ts'
import { sourceLineOf } from '../../../src/core/base/sourceLine.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { ProtocolCopy } from '../../../src/learner/workspace/protocolCopy.ts'
import { compileEdits, withEdits } from '../../../src/lessons/code/editedProtocol.ts'
import { builtInSources } from '../../../src/lessons/code/protocolSource.ts'

const FILE = 'commit/twoPhaseCommit.ts'
const LINE = '    rule.forceDecision(ctx.disk)'
const lineNumber = builtInSources()[FILE]!.split('\n').indexOf(LINE) + 1

function edited(by: string, errors: string[] = [], more = {}): Session {
  const edits = { [FILE]: builtInSources()[FILE]!.replace(LINE, by), ...more }
  const session = new Session(
    withEdits(SESSION_INPUT, compileEdits('two-phase-commit', edits), (one) => errors.push(one)),
  )
  for (const line of ['cluster two-phase-commit tm rm1 rm2', 'request ann tm begin']) session.execute(line)
  return session
}

describe('an edited protocol', { timeout: 60_000 }, () => {
  const verdict = (session: Session) => session.execute('explore AC1 crashes=1').verdicts[0]!.kind

  test('changes the verdict, even if the edit also weakens the property', () => {
    expect(verdict(edited(LINE))).toBe('held')
    const property = 'commit/atomicCommit.ts'
    const weakened = builtInSources()[property]!.replaceAll("'AC1'", "'Gone'")
    expect(verdict(edited('', [], { [property]: weakened }))).toBe('broken')
  })

  test.each([
    ['while (true) {}', `the loop at ${FILE}:${lineNumber} does not end`],
    ['for (const one of ((all) => (globalThis.all = all))([1])) globalThis.all.push(one)', 'does not end'],
    ['state.nothing.here', `${FILE}:${lineNumber}: Cannot read properties of undefined`],
    ['const again = () => 1 + again(); again()', `${FILE}:${lineNumber}: Maximum call stack`],
  ])('reports the line of %s', (code, message) => {
    onTestFinished(() => void Reflect.deleteProperty(globalThis, 'all'))
    const errors: string[] = []
    edited(code, errors).execute('step 5')
    expect(errors[0]).toContain(message)
  })

  test.each([
    ['const = 1', new RegExp(`^${FILE}:${lineNumber}: `)],
    ['let twice; let twice', new RegExp(`^${FILE}:${lineNumber}: .*twice`)],
  ])('is refused with the line of %s', (code, message) => {
    expect(() => edited(code)).toThrow(message)
  })

  test.each([
    ['a syntax error', 'const = 1'],
    ['an exception', 'null.nothing'],
    ['an endless loop', 'while (true) {}'],
  ])('gives the line of %s as data, for the editor to open', (_, code) => {
    const edits = { [FILE]: `\n${code}\n${builtInSources()[FILE]}` }
    const error = catchError(RangeError, () => edited('', [], edits))
    expect(sourceLineOf(error)).toEqual({ file: FILE, line: 2 })
  })

  test.each([
    ["import { readFileSync } from 'node:fs'", `${FILE}:1: a protocol can't import "node:fs"`],
    ["import { x } from './missing.ts'", 'it imports commit/missing.ts, which is missing'],
    ["import { commitFamily } from './index.ts'", 'creates a cycle'],
    ['while (true) {}', `the loop at ${FILE}:1 does not end`],
  ])('is refused if its file starts with %s', (code, message) => {
    expect(() => edited('', [], { [FILE]: `${code}\n${builtInSources()[FILE]}` })).toThrow(message)
  })
})

test("only another release's file inherits the exports that it lacks", () => {
  const file = 'clocks/causalOrder.ts'
  const edits = { [file]: builtInSources()[file]!.replace('export const causalInvariants', 'const unused') }
  const showCode = (outdated: readonly string[]) => {
    const session = new Session(withEdits(SESSION_INPUT, compileEdits('causal-broadcast', edits, outdated)))
    session.execute('cluster causal-broadcast')
    return session.execute('show code').view
  }
  expect(showCode([file])).not.toBeNull()
  expect(() => showCode([])).toThrow('causalInvariants')
})

describe('the copy in the workspace', () => {
  function workspace(): string {
    const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    return folder
  }

  const FIRST = { 'f/a.ts': 'a1', 'f/b.ts': 'b1', 'f/gone.ts': 'gone1' }
  const SECOND = { 'f/a.ts': 'a2', 'f/b.ts': 'b2', 'f/c.ts': 'c2' }
  const textsOf = (copy: ProtocolCopy): string[] => copy.files().map((path) => readFileSync(path, 'utf8'))

  test('a new release replaces a copy that has no edit', () => {
    const folder = workspace()
    expect(new ProtocolCopy(folder, 'p', FIRST).open()).toBe(true)
    const copy = new ProtocolCopy(folder, 'p', SECOND)
    expect([copy.edits(), copy.open(), textsOf(copy)]).toEqual([{}, false, ['a2', 'b2', 'c2']])
  })

  test('a new release leaves a copy alone once any of its files is edited', () => {
    const folder = workspace()
    new ProtocolCopy(folder, 'p', FIRST).open()
    const copy = new ProtocolCopy(folder, 'p', SECOND)
    writeFileSync(join(copy.folder, 'f/b.ts'), 'mine')
    copy.open()
    expect(textsOf(copy)).toEqual(['a1', 'mine', 'gone1'])
    expect(copy.edits()).toEqual({ ...FIRST, 'f/b.ts': 'mine' })
    expect([copy.editedFiles(), copy.outdatedFiles()]).toEqual([['f/b.ts'], Object.keys(FIRST)])
  })

  test('an edited copy gets back a deleted file, and those that an import lacks', () => {
    const copy = new ProtocolCopy(workspace(), 'p', SECOND)
    copy.open()
    writeFileSync(join(copy.folder, 'f/b.ts'), 'mine')
    expect(copy.outdatedFiles()).toEqual([])
    for (const lost of [['f/a.ts'], ['f/a.ts', '.copied.json']]) {
      for (const file of lost) rmSync(join(copy.folder, file))
      copy.open()
      expect(textsOf(copy)).toEqual(['a2', 'mine', 'c2'])
    }
  })

  test('reset keeps every edit in a dated folder', () => {
    const copy = new ProtocolCopy(workspace(), 'p', { 'f/a.ts': 'a' })
    const now = new Date('2026-01-02T03:04:05Z')
    copy.open()
    expect(copy.reset(now)).toBeNull()
    const backups = ['one', 'two'].map((text) => {
      writeFileSync(join(copy.folder, 'f/a.ts'), text)
      return copy.reset(now)!
    })
    expect(backups.map((folder) => readFileSync(join(folder, 'f/a.ts'), 'utf8'))).toEqual(['one', 'two'])
    expect(copy.edits()).toEqual({})
    expect(existsSync(join(copy.folder, 'tsconfig.json'))).toBe(true)
  })
})

test('a line number goes only to editors that understand it', () => {
  expect(argumentsFor('/usr/bin/vim', 'a.ts', 7)).toEqual(['+7', 'a.ts'])
  expect(argumentsFor('code --wait', 'a.ts', 7)).toEqual(['--goto', 'a.ts:7'])
  expect(argumentsFor('other', 'a.ts', 7)).toEqual(['a.ts'])
})
