/** The portable primitives return the same bytes as `node:zlib` and `node:crypto`. */
// @module-tag full
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { primitives as portable } from '../../../src/core/base/platform/portablePrimitives.ts'
import { primitives as native } from '../../../src/host/native/nativePrimitives.ts'

/** Includes lone surrogates, which UTF-8 can't represent. */
const text = fc.oneof(fc.string({ unit: 'binary' }), fc.json(), fc.constant('\ufeffa\ud800b'))

/** Resembles a packed trace, and is long enough to fill several windows and blocks. */
function trace(steps: number, seed: number): string {
  let x = seed
  const next = (n: number): number => {
    x = (x * 48_271) % 2_147_483_647
    return x % n
  }
  const step = () => [
    'd',
    `n${next(5)}`,
    `n${next(5)}`,
    { type: 'append', term: next(9) },
    0,
    [0, 0, next(1e7)],
  ]
  return JSON.stringify(Array.from({ length: steps }, step))
}

describe('compression', () => {
  test('gives the same bytes, which both can expand', () => {
    const traces = [1, 2, 5, 20, 100, 700, 6_000].map((steps, i) => trace(steps, i + 1))
    for (const input of [...traces, ...fc.sample(text, 50)]) {
      const data = native.deflate(input)
      expect(portable.deflate(input)).toBe(data)
      expect(portable.inflate(data, 1e6)).toBe(native.inflate(data, 1e6))
    }
  })

  test.each([
    ['portable', portable],
    ['native', native],
  ])(
    '%s rejects truncated data and data that expands too far, but not stray punctuation',
    (_, { inflate }) => {
      const data = native.deflate(trace(50, 1))
      for (const length of [0, 1, 10, data.length - 3])
        expect(() => inflate(data.slice(0, length), 1e6)).toThrow()
      expect(() => inflate(native.deflate('a'.repeat(1_001)), 1_000)).toThrow()
      expect(inflate(native.deflate('a'.repeat(1_000)), 1_000)).toHaveLength(1_000)
      expect(inflate(`${data}).`, 1e6)).toBe(trace(50, 1))
    },
  )
})

test('hashes and tags are the same', () => {
  fc.assert(
    fc.property(text, text, (a, b) => {
      const hash = portable.sha256After(a)
      expect([hash(b), hash(a)]).toEqual([b, a].map(native.sha256After(a)))
      expect(portable.hmacSha256(a, b)).toBe(native.hmacSha256(a, b))
    }),
  )
})

test('signatures are the same, and both reject those of another text or of no key', () => {
  for (const [key, input] of fc.sample(fc.tuple(fc.uint8Array({ minLength: 32, maxLength: 32 }), text), 4)) {
    const signature = native.ed25519(key).sign(input)
    expect(portable.ed25519(key).sign(input)).toBe(signature)
    for (const { verify } of [portable.ed25519(key), native.ed25519(key)]) {
      expect(verify(input, signature)).toBe(true)
      expect(verify(`${input}.`, signature)).toBe(false)
      for (const forged of ['A'.repeat(86), `${'_'.repeat(85)}w`]) expect(verify(input, forged)).toBe(false)
    }
  }
})
