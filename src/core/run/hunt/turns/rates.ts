/** Draws the chances that shape a run of turns. */
import type { RandomStream } from '../../../base/random.ts'

const NO_FAULTS = {
  /** A turn keeps the favorite of the one before. */
  keepFavorite: 0.3,
  /** A turn ends with its work half done. */
  interrupt: 0,
  /** A node outside the group times out too. */
  rival: 0,
  /** A message is held back, depending on whether its type is rare. */
  hold: 0,
  holdRare: 0,
  /** The messages that were held before a turn arrive in it, after newer ones. */
  backlog: 0,
  /** A node gets old messages. */
  replay: 0,
  /** A new leader's links repeat the messages with the highest numbers. */
  replayHighest: 0,
  /** A node reboots after it has stored and answered something. */
  reboot: 0,
  /** A leader reboots between two turns. */
  rebootLeader: 0,
  /** A turn has a crash inside a handler. */
  crashInside: 0,
  duplicate: 0,
  loseResult: 0,
}

export interface Rates extends Readonly<typeof NO_FAULTS> {
  /** A node's last words, which were held back, arrive after all. */
  readonly arriveLate: number
  /** The largest number of requests at once. */
  readonly burst: number
  readonly turns: number
}

export function withoutFaults(rates: Rates): Rates {
  return { ...rates, ...NO_FAULTS }
}

/** A bug needs several related faults at once, which independent draws rarely give, so a run has a theme. */
export function drawRates(random: RandomStream): Rates {
  const one = (...values: number[]): number => random.choose(values)
  const mixed: Rates = {
    keepFavorite: one(0.1, 0.3, 0.8),
    interrupt: one(0.3, 0.6, 0.85),
    rival: one(0, 0.3, 0.8),
    hold: one(0, 0, 0.1, 0.25),
    holdRare: one(0, 0, 0.5),
    arriveLate: one(0.2, 0.9),
    backlog: one(0, 0, 0.3),
    replay: one(0, 0.3, 0.8),
    replayHighest: one(0, 0.5, 0.9),
    reboot: one(0, 0, 0.2, 0.6),
    rebootLeader: one(0, 0.3, 0.7),
    crashInside: one(0, 0, 0.2, 0.6),
    duplicate: one(0, 0, 0, 0.2),
    loseResult: one(0, 0, 0.3),
    burst: one(1, 1, 3),
    turns: 24,
  }
  const inOrder = { ...mixed, hold: 0, holdRare: 0, backlog: 0, loseResult: 0, burst: 1, interrupt: 0.85 }
  // Candidates compete for the votes of nodes that crash.
  const contest: Rates = {
    ...inOrder,
    keepFavorite: 0.45,
    rival: 0.9,
    arriveLate: 0.9,
    rebootLeader: 0.8,
    turns: 4,
    replay: one(0, 0, 0.5),
    replayHighest: 0,
    ...(random.chance(0.5) ? { crashInside: 0.6, reboot: 0 } : { crashInside: 0, reboot: 0.6 }),
  }
  // Leaders follow each other with their work half done.
  const relay: Rates = {
    ...inOrder,
    keepFavorite: 0.05,
    rival: 0,
    replay: 0,
    reboot: 0,
    crashInside: 0,
    duplicate: 0,
  }
  // One leader stays, and its followers fall behind and get its messages out of order.
  const reign: Rates = {
    ...mixed,
    keepFavorite: 0.85,
    interrupt: 0.2,
    rival: 0,
    rebootLeader: 0,
    reboot: one(0.5, 0.9),
    holdRare: 0.8,
    backlog: 0.7,
    replay: 0.9,
    burst: 3,
    loseResult: 0,
  }
  // A contest is short, so it is chosen most often.
  return random.choose([mixed, mixed, mixed, relay, reign, ...Array<Rates>(6).fill(contest)])
}
