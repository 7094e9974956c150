/** Simulates the parts of `node:crypto` that make identifiers. Each random value is arbitrary, but unique. */
import { primitives } from '#primitives'
import { sentence } from '../../base/text/localizableText.ts'
import { refuse } from '../refusal.ts'
import { getLoop } from './eventLoop.ts'
import type { Fraction } from './program.ts'

/** A low or high value is this close to its end, and still unique. */
const MARGIN = 2 ** -12

export function randomUUID(): string {
  return formatUuid(getLoop().draw())
}

export function formatUuid(digits: string): string {
  return digits.replace(/(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5')
}

/** Returns a stand-in for a `Buffer` that has only `toString`. Base64 has the right length, but only hexadecimal digits. */
export function randomBytes(size: number): object {
  const loop = getLoop()
  const digits = loop.draw()
  const unpadded = Math.ceil((4 * size) / 3)
  const format = (encoding: unknown = 'utf8'): string => {
    if (encoding === 'hex') return ''.padEnd(2 * size, digits)
    if (encoding === 'base64url') return ''.padEnd(unpadded, digits)
    if (encoding === 'base64') return ''.padEnd(unpadded, digits).padEnd(4 * Math.ceil(size / 3), '=')
    return loop.guard(() => refuse(`randomBytes().toString('${encoding}')`))
  }
  return { toString: format }
}

/** Implements `Math.random`. `search/widenRandom.ts` decides which values a search tries. */
export function drawFraction(): number {
  const loop = getLoop()
  const { site } = loop
  loop.effects.randomSites.push(site)
  if (loop.role === 'loading')
    loop.warn(
      'random',
      sentence`Math.random() has only one value at the top level; call it in a request, or make an id with randomUUID`,
    )
  const wanted = loop.read({ kind: 'fraction', site }) as Fraction
  const drawn = Number.parseInt(loop.draw().slice(0, 13), 16) / 16 ** 13
  if (loop.forcedFraction?.site === site) return loop.forcedFraction.value
  if (wanted === 'low') return drawn * MARGIN
  if (wanted === 'high') return 1 - MARGIN + drawn * MARGIN
  return wanted === 0 ? drawn : Number(wanted)
}

/** Supports only SHA-256 of strings, with a hexadecimal digest. Anything else stops the check. */
export function createHash(algorithm: string): object {
  const loop = getLoop()
  const requireForm = (isSupported: boolean, form: string): unknown =>
    isSupported || loop.guard(() => refuse(form))
  requireForm(algorithm === 'sha256', `createHash('${algorithm}')`)
  let text = ''
  const hash = {
    update(more: unknown): object {
      requireForm(typeof more === 'string', `update(${typeof more})`)
      text += more
      return hash
    },
    digest(encoding: string): string {
      requireForm(encoding === 'hex', `digest('${encoding}')`)
      return primitives.sha256After('')(text)
    },
  }
  loop.heap.reveal(hash, () => text)
  return hash
}
