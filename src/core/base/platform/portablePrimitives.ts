/** Compression and cryptography in plain JavaScript. */
import { ed25519 } from '@noble/curves/ed25519.js'
import { hmac } from '@noble/hashes/hmac.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { deflateRaw, Inflate } from 'pako'
import type { Primitives } from './primitives.ts'

export const primitives: Primitives = {
  deflate: (text) => toBase64Url(deflateRaw(utf8(text), { level: 9 })),
  inflate(data, maxBytes) {
    const inflater = new Inflate({ raw: true })
    const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
    let [text, bytes] = ['', 0]
    inflater.onData = (chunk) => {
      bytes += chunk.length
      if (bytes > maxBytes) throw new RangeError(`the data expands to more than ${maxBytes} bytes`)
      text += decoder.decode(chunk, { stream: true })
    }
    inflater.push(fromBase64Url(data), true)
    if (inflater.err !== 0 || !inflater.ended) throw new Error(inflater.msg || 'unexpected end of data')
    return text + decoder.decode()
  },
  sha256After(prefix) {
    const start = sha256.create().update(utf8(prefix))
    return (rest) => bytesToHex(start.clone().update(utf8(rest)).digest())
  },
  hmacSha256: (key, text) => toBase64Url(hmac(sha256, utf8(key), utf8(text))),
  ed25519(privateKey) {
    const publicKey = ed25519.getPublicKey(privateKey)
    return {
      sign: (text) => toBase64Url(ed25519.sign(utf8(text), privateKey)),
      verify: (text, signature) =>
        ed25519.verify(fromBase64Url(signature), utf8(text), publicKey, { zip215: false }),
    }
  },
}

const encoder = new TextEncoder()

function utf8(text: string): Uint8Array {
  return encoder.encode(text)
}

function toBase64Url(bytes: Uint8Array): string {
  let binary = ''
  for (const byte of bytes) binary += String.fromCharCode(byte)
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

/** Skips what Node's decoder skips, such as the period after a token at the end of a sentence. */
function fromBase64Url(text: string): Uint8Array {
  const digits = text
    .split('=')[0]!
    .replaceAll('-', '+')
    .replaceAll('_', '/')
    .replace(/[^A-Za-z\d+/]/g, '')
  const binary = atob(digits.length % 4 === 1 ? digits.slice(0, -1) : digits)
  return Uint8Array.from(binary, (character) => character.charCodeAt(0))
}
