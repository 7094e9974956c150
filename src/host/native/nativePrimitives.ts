/** Compression and cryptography from Node, which `#primitives` selects there. */
import { createHash, createHmac, createPrivateKey, createPublicKey, sign, verify } from 'node:crypto'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import type { Primitives } from '../../core/base/platform/primitives.ts'

export const primitives: Primitives = {
  deflate: (text) => deflateRawSync(text, { level: 9 }).toString('base64url'),
  inflate: (data, maxBytes) =>
    inflateRawSync(Buffer.from(data, 'base64url'), { maxOutputLength: maxBytes }).toString('utf8'),
  sha256After(prefix) {
    const start = createHash('sha256').update(prefix)
    return (rest) => start.copy().update(rest).digest('hex')
  },
  hmacSha256: (key, text) => createHmac('sha256', key).update(text).digest('base64url'),
  ed25519(bytes) {
    const key = Buffer.concat([PKCS8_ED25519, bytes])
    const privateKey = createPrivateKey({ key, format: 'der', type: 'pkcs8' })
    const publicKey = createPublicKey(privateKey)
    return {
      sign: (text) => sign(null, Buffer.from(text), privateKey).toString('base64url'),
      verify: (text, signature) =>
        verify(null, Buffer.from(text), publicKey, Buffer.from(signature, 'base64url')),
    }
  },
}

/** The PKCS #8 prefix that precedes the 32 bytes of a private key (RFC 8410, section 7). */
const PKCS8_ED25519 = Buffer.from('302e020100300506032b657004220420', 'hex')
