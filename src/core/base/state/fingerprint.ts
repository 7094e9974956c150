/**
 * Computes fingerprints of integer arrays. A fingerprint consists of two 32-bit halves called lanes, each of
 * which is a sum of per-element hashes.
 */
import { signedAvalanche } from '../random.ts'

/**
 * Each lane needs its own odd multiplier and its own salts. Otherwise, hash collisions would silently drop
 * states from a search. The constants are signed 32-bit integers because JavaScript engines store larger
 * numbers as floats.
 */
const MULTIPLIER_0 = 0x9e3779b1 | 0
const MULTIPLIER_1 = 0x85ebca77 | 0
const SEED_0 = 0x243f6a88
const SEED_1 = 0x13198a2e

/** Returns one salt per position for a lane, so that the same ID hashes differently at each position. */
export function laneSalts(lane: 0 | 1, positions: number): Int32Array {
  const salts = new Int32Array(positions)
  let state = lane === 0 ? SEED_0 : SEED_1
  for (let i = 0; i < positions; i++) {
    state = (Math.imul(state, 0x19660d) + 0x3c6ef35f) | 0
    salts[i] = signedAvalanche(state ^ (lane === 0 ? MULTIPLIER_0 : MULTIPLIER_1))
  }
  return salts
}

/**
 * Returns the hash that `id` contributes to a lane. `salt` is the salt for the element's position. The
 * contributions can be summed in any order.
 */
export function laneShare(lane: 0 | 1, id: number, salt: number): number {
  return signedAvalanche(Math.imul(id + 1, lane === 0 ? MULTIPLIER_0 : MULTIPLIER_1) ^ salt)
}
