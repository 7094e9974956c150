/** Faulty variants of anti-entropy and rumor mongering. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { gossip } from './gossip.ts'
import { rumor } from './rumor.ts'

/** The number of sites that the `nearest` variant contacts. */
const NEAREST = 2

const byDistance = (own: number, where: readonly number[]) => (i: number, j: number) =>
  Math.abs(where[i]! - where[own]!) - Math.abs(where[j]! - where[own]!) || i - j

const others = (own: number, where: readonly number[]) => where.flatMap((_, i) => (i === own ? [] : i))

export const gossipVariants: readonly RuleOverride[] = [
  overrideOf(gossip)(
    'partners',
    'children',
    'the sites form a tree, and each contacts only its children',
    (own, where) => [2 * own + 1, 2 * own + 2].filter((child) => child < where.length),
  ),
  overrideOf(gossip)('partners', 'nearest', 'a site contacts only the two nearest sites', (own, where) =>
    others(own, where).sort(byDistance(own, where)).slice(0, NEAREST),
  ),
  overrideOf(gossip)('partners', 'nearest-one', 'a site contacts only the nearest site', (own, where) =>
    others(own, where).sort(byDistance(own, where)).slice(0, 1),
  ),
  overrideOf(gossip)(
    'partners',
    'always-the-same',
    'a site always contacts the same other site',
    (own, where) => [(own + 1) % where.length],
  ),
  overrideOf(gossip)(
    'wins',
    'last-to-arrive',
    'the row that arrives last replaces the local one',
    () => true,
  ),
  overrideOf(gossip).safe(
    'wins',
    'counter-only',
    'versions are compared by their counters alone (safe, but replicas may never converge)',
    (theirs, mine) => theirs.at > mine.at,
  ),
  overrideOf(gossip)('remains', 'nothing', 'a deleted row leaves no death certificate', () => null),
  overrideOf(gossip)(
    'remains',
    'same-counter',
    'a tombstone keeps the counter of the row that it deletes',
    (certificate) => ({ ...certificate, at: certificate.at - 1 }),
  ),
  overrideOf(gossip)('mayForget', 'by-age', 'death certificates are removed after some time', () => true),
  overrideOf(gossip)('again', 'never', 'a site gossips only once', () => false),
  overrideOf(rumor)('backstop', 'none', 'rumors are not backed up by anti-entropy', () => false),
]
