/** Simulates the parts of `node:crypto` that make identifiers. Each random value is arbitrary, but unique. */
import { primitives } from '#primitives'
import { refuse } from '../refusal.ts'
import { getLoop } from './eventLoop.ts'

export function randomUUID(): string {
  return formatUuid(getLoop().draw())
}

export function formatUuid(digits: string): string {
  return digits.replace(/(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5')
}

/** Returns a stand-in for a `Buffer` that has only `toString`, which gives hexadecimal digits in any encoding. */
export function randomBytes(size: number): object {
  const digits = ''.padEnd(2 * size, getLoop().draw())
  return { toString: () => digits }
}

/** Implements `Math.random`. The search tries only this one value, so the call is recorded for a warning. */
export function drawFraction(): number {
  const loop = getLoop()
  loop.effects.randomSites.push(loop.site)
  const drawn = Number.parseInt(loop.draw().slice(0, 13), 16) / 16 ** 13
  return loop.forcedFraction?.site === loop.site ? loop.forcedFraction.value : drawn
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
