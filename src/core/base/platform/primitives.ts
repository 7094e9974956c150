/**
 * The contract of `#primitives`: the compression and cryptography behind tokens, hashes and signatures. The
 * core has a portable implementation. Node substitutes its native one, which is faster and returns the same
 * bytes. All text is encoded as UTF-8.
 */

export interface Primitives {
  /** Compresses with raw DEFLATE at level 9, and returns base64url. */
  deflate(text: string): string
  /** Reverses `deflate`. Throws if the data is damaged, or as soon as it has expanded beyond `maxBytes`. */
  inflate(data: string, maxBytes: number): string
  /** Returns a function that hashes `prefix + rest` to hexadecimal, and processes the prefix only once. */
  sha256After(prefix: string): (rest: string) => string
  /** Returns base64url. */
  hmacSha256(key: string, text: string): string
  /** Derives a key pair from a private key of 32 bytes. */
  ed25519(privateKey: Uint8Array): KeyPair
}

/** Signatures are 64 bytes in base64url. */
export interface KeyPair {
  sign(text: string): string
  verify(text: string, signature: string): boolean
}
