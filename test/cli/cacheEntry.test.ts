/** The files in the cache folder: a read returns exactly what was written or nothing, and unused files expire. */
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import cacheEntry from '../../cli/cacheEntry.cjs'
import { scratch } from '../systems/runtime/scratch.ts'

const entryIn = (folder: string, place = 'here', key = 'first') => cacheEntry(folder, 'protocols', place, key)
const code = () => Buffer.from('code')

/** Writes an entry, and returns the name of its file. */
function store(folder: string, place: string): string {
  const before = readdirSync(folder)
  entryIn(folder, place).write(code)
  return readdirSync(folder).find((name) => !before.includes(name))!
}

function age(file: string, days: number): void {
  const then = new Date(Date.now() - days * 24 * 3_600_000)
  utimesSync(file, then, then)
}

test('an entry holds only its latest version', () => {
  const folder = scratch()
  const name = store(folder, 'here')
  expect(entryIn(folder).read()).toEqual(code())
  expect(entryIn(folder, 'here', 'firs').read()).toBeNull()
  entryIn(folder, 'here', 'second').write(code)
  expect(entryIn(folder).read()).toBeNull()
  expect(readdirSync(folder)).toEqual([name])
})

test('a truncated, damaged or foreign file reads as empty', () => {
  const folder = scratch()
  const file = join(folder, store(folder, 'here'))
  const intact = readFileSync(file)
  const damages = [
    ...[...intact.keys()].map((at) => intact.subarray(0, at)),
    ...[...intact.keys()].map((at) => intact.map((byte, i) => (i === at ? byte ^ 1 : byte))),
    readFileSync(join(folder, store(folder, 'elsewhere'))),
  ]
  for (const damaged of damages) {
    writeFileSync(file, damaged)
    expect(entryIn(folder).read()).toBeNull()
  }
})

test('a write that fails is silent, and leaves no draft', () => {
  const folder = scratch()
  const name = store(folder, 'here')
  rmSync(join(folder, name))
  mkdirSync(join(folder, name))
  entryIn(folder).write(code)
  expect(entryIn(folder).read()).toBeNull()
  expect(readdirSync(folder)).toEqual([name])
  writeFileSync(join(folder, 'file'), '')
  expect(() => entryIn(join(folder, 'file', 'cache')).write(code)).not.toThrow()
})

test('a write deletes our files that have been unused for 30 days, and no others', () => {
  const folder = scratch()
  const [unused, used, recent] = [store(folder, 'unused'), store(folder, 'used'), store(folder, 'recent')]
  const ours = [`${unused}.123.0`, 'kernel-v26.0.0-x64-0123abcd']
  const foreign = ['notes.txt', 'program-notes', 'kernel-v6.1.0-x64-config', `${unused}.bak`, `my-${unused}`]
  const newDraft = `${recent}.123.0`
  for (const name of [...ours, ...foreign, newDraft]) writeFileSync(join(folder, name), '')
  for (const name of [...ours, ...foreign, unused, used]) age(join(folder, name), 31)
  age(join(folder, recent), 29)
  entryIn(folder, 'used').read()
  const added = store(folder, 'added')
  expect(readdirSync(folder).sort()).toEqual([...foreign, used, recent, newDraft, added].sort())
})

test.skipIf(process.platform === 'win32')(
  'other users cannot read an entry, which may be a private protocol',
  () => {
    const folder = scratch()
    expect(statSync(join(folder, store(folder, 'here'))).mode & 0o077).toBe(0)
  },
)
