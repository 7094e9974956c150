/** Flawed rules for replicas that answer at once, and for a shop that depends on another service. */
import type { RuleOverride } from '../../world/model.ts'
import type { Stamped } from './lastWriterWins.ts'
import type { TaggedSet } from './orSet.ts'

const of = (
  protocol: string,
  rule: string,
  name: string,
  says: string,
  is: RuleOverride['is'],
): RuleOverride => ({ protocol, rule, name, says, is })

const replicated = ['last-writer-wins', 'g-counter', 'pn-counter', 'or-set', 'tombstones']
const counters = ['g-counter', 'pn-counter']

export const flawedReplicas: readonly RuleOverride[] = [
  ...replicated.map((protocol) =>
    of(protocol, 'again', 'never', 'a replica sends its state only once after each change', () => false),
  ),
  of(
    'last-writer-wins',
    'wins',
    'last-to-arrive',
    'the value that arrives last replaces the own one',
    () => true,
  ),
  of(
    'last-writer-wins',
    'wins',
    'first-come',
    'a replica keeps the first value that it gets',
    (_: Stamped, mine: Stamped) => mine.value === null,
  ),
  of(
    'last-writer-wins',
    'wins',
    'no-tie-break',
    'each replica keeps its own value if two writes have the same count',
    (theirs: Stamped, mine: Stamped) => theirs.at > mine.at,
  ),
  ...counters.flatMap((protocol) => [
    of(protocol, 'own', 'shared', 'all replicas change the same number', () => 'all'),
    of(protocol, 'both', 'sum', 'two counts of the same replica are added', (a: number, b: number) => a + b),
  ]),
  of(
    'or-set',
    'tag',
    'by-value',
    'all adds of an element have the same tag',
    (_: string, element: string) => element,
  ),
  of(
    'or-set',
    'remove',
    'forget',
    'a remove deletes the tags and leaves no note',
    ({ added, removed }: TaggedSet, gone: readonly string[]): TaggedSet => ({
      added: Object.fromEntries(Object.entries(added).filter(([tag]) => !gone.includes(tag))),
      removed,
    }),
  ),
  of('tombstones', 'mayGo', 'by-age', 'tombstones are removed after some time', () => true),
  of('tombstones', 'mayGo', 'never', 'tombstones stay for ever', () => false),
  of('read-repair', 'behind', 'answer-only', 'a read does not repair old copies', () => {}),
  of('fallback', 'late', 'wait', 'the shop waits for the suggestions', (act: { wait(): void }) => act.wait()),
]
