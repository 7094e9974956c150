/** Signature schemes for nodes: fast HMAC tags and real Ed25519 signatures. */
import { primitives } from '#primitives'
import type { KeyPair } from '../base/platform/primitives.ts'
import { hashText } from '../base/random.ts'

/**
 * Signs and verifies strings on behalf of nodes. A handler can access the scheme only through its own `ctx`.
 */
export interface Signatures {
  /** Whether any node has signed something. If so, a replay needs the same keys. */
  readonly used: boolean
  sign(by: string, text: string): string
  verify(by: string, text: string, signature: string): boolean
}

/**
 * Creates a signature scheme with short tags (HMAC-SHA-256, truncated to 96 bits) for use in searches.
 * Handlers never see the keys, so they can't derive new tags from existing ones. The only way for a running
 * handler to sign is to call its own `ctx.sign`. The keys are derived from the seed, so the tags provide no
 * security outside the simulation.
 */
export function tags(seed: number): Signatures {
  const tag = (by: string, text: string) => {
    const code = primitives.hmacSha256(`${seed}/key of ${by}`, text)
    return `${by}:${code.slice(0, 16)}`
  }
  let used = false
  return {
    get used() {
      return used
    },
    sign(by, text) {
      used = true
      return tag(by, text)
    },
    verify: (by, text, signature) => signature === tag(by, text),
  }
}

/**
 * Creates an Ed25519 signature scheme (RFC 8032). Keys are derived from the seed and signing is
 * deterministic, so runs can be replayed.
 */
export function ed25519(seed: number): Signatures {
  const keys = new Map<string, KeyPair>()
  const keysOf = (by: string): KeyPair => {
    const pair = keys.get(by) ?? primitives.ed25519(keyBytes(seed, by))
    keys.set(by, pair)
    return pair
  }
  let used = false
  return {
    get used() {
      return used
    },
    sign(by, text) {
      used = true
      return keysOf(by).sign(text)
    },
    verify: (by, text, signature) => SIGNATURE.test(signature) && keysOf(by).verify(text, signature),
  }
}

/** The canonical base64url encoding of 64 bytes. Decoders would also accept others, by ignoring trailing bits. */
const SIGNATURE = /^[\w-]{85}[AQgw]$/

function keyBytes(seed: number, by: string): Uint8Array {
  const view = new DataView(new ArrayBuffer(32))
  for (let i = 0; i < 8; i++) view.setUint32(i * 4, hashText(`${seed}/key ${i} of ${by}`))
  return new Uint8Array(view.buffer)
}
