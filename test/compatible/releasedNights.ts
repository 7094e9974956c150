/**
 * Compares an incident's nights with those of the fifth release (01958136), whose digests are in `fifth/nights.json`.
 * `grade` generates each student's night again, so a changed log would void homework that has been handed out.
 */
import { createHash } from 'node:crypto'
import { expect } from 'vitest'
import { SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import type { Incident } from '../../src/lessons/format/incident/incident.ts'
import { practiceIncidents } from '../../src/lessons/format/incident/loadIncidents.ts'
import { generateMystery } from '../../src/lessons/incident/generateMystery.ts'
import { editionOf } from '../../src/lessons/incident/mystery.ts'
import { readText } from '../house/source.ts'

const DIGESTS: { readonly [incident: string]: string } = JSON.parse(
  readText('test/compatible/fifth/nights.json'),
)

export const RELEASED_INCIDENTS = Object.keys(DIGESTS)

export function expectReleasedNights(id: string, nights: number): void {
  const incident = practiceIncidents().find((one) => one.id === id)!
  const released = DIGESTS[id]!.split(' ')
  const seeds = Array.from({ length: nights }, (_, i) => seedAt(i))
  const changed = seeds.filter((seed, i) => nightDigest(incident, seed) !== released[i])
  expect(changed, 'the nights of these seeds have changed').toEqual([])
}

/** Alternates between the small seeds that learners practice on and the 48-bit seeds that a roster yields. */
function seedAt(index: number): number {
  if (index % 2 === 0) return index / 2 + 1
  return createHash('sha256').update(String(index)).digest().readUIntBE(0, 6)
}

/** Covers everything that saved work and marks depend on, but not the wording of the ticket, suspects or fixes. */
function nightDigest(incident: Incident, seed: number): string {
  const { evidence, truth } = generateMystery(incident, seed, SESSION_INPUT)
  const order = [truth.suspects, truth.fixes].map((changes) => changes.map(({ id }) => id))
  const alibis = truth.alibis.map((places) => places.flat().sort())
  const facts = [evidence.logs, editionOf(evidence), order, truth.cause, truth.victim, alibis]
  return createHash('sha256').update(JSON.stringify(facts)).digest('hex').slice(0, 8)
}
