/** Which results of the compiler are cached. */
import { expect, test, vi } from 'vitest'
import { compileUnlessCached } from '../../../src/host/protocolLoader/compileUnlessCached.ts'

vi.mock('../../../src/host/files/scriptCache.ts', () => {
  const stored = new Map<string, Buffer>()
  const protocolsEntry = (place: string, key: string) => ({
    read: () => stored.get(place + key) ?? null,
    write: (contents: () => Buffer) => stored.set(place + key, contents()),
  })
  return { scriptCache: { protocolsEntry } }
})

const codes = [{ file: '锁.ts', compiled: { code: 'code', sources: { '锁.ts': 'text' } }, isDesign: true }]

/** Asks twice, and returns how often the compiler ran. */
async function compilations(
  place: string,
  key: () => string | null,
  problems: string[] = [],
): Promise<number> {
  const compile = vi.fn(async () => ({ codes, problems }))
  for (let i = 0; i < 2; i++)
    expect(await compileUnlessCached(place, key, compile)).toEqual({ codes, problems })
  return compile.mock.calls.length
}

test('the same key compiles once, and every field is stored', async () => {
  expect(await compilations('same', () => 'key')).toBe(1)
})

test('nothing is stored without a key, or with a problem', async () => {
  expect(await compilations('no key', () => null)).toBe(2)
  expect(await compilations('problem', () => 'key', ['a typo'])).toBe(2)
})

test('nothing is stored if a file is saved during the compilation', async () => {
  let key = 'old'
  const compileWhileSaving = async () => {
    key = 'new'
    return { codes: [], problems: [] }
  }
  await compileUnlessCached('saved', () => key, compileWhileSaving)
  expect(await compilations('saved', () => 'old')).toBe(1)
})
