/** keySlot: the slot of a key in Redis Cluster, which is the CRC16 of its hash tag modulo 16384 (its specification, appendix A). */

const SLOTS = 16384

/** CRC16, variant XMODEM: the polynomial is 0x1021, the first value is 0, and no bits are reflected. */
export function crc16(bytes: readonly number[]): number {
  let crc = 0
  for (const byte of bytes) {
    crc ^= byte << 8
    for (let bit = 0; bit < 8; bit++) crc = (crc & 0x8000 ? (crc << 1) ^ 0x1021 : crc << 1) & 0xffff
  }
  return crc
}

/** The text between the first `{` and the first `}` after it. If that is empty or missing, the whole key. */
export function hashTag(key: string): string {
  const open = key.indexOf('{')
  const close = open < 0 ? -1 : key.indexOf('}', open)
  return close > open + 1 ? key.slice(open + 1, close) : key
}

export function keySlot(key: string): number {
  return crc16([...new TextEncoder().encode(hashTag(key))]) % SLOTS
}

/** The slot of all these keys. Null if they have different slots, and a server then answers CROSSSLOT. */
export function commonSlot(keys: readonly string[]): number | null {
  const slots = new Set(keys.map(keySlot))
  return slots.size === 1 ? [...slots][0]! : null
}
