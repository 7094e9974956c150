/** Warns about `Math.random`, of which the search tries only one value. */
import { sentence } from '../../base/text/localizableText.ts'
import type { Origin, Snapshots } from '../model/snapshots.ts'
import type { Warning } from '../process/program.ts'
import type { AppSearch } from './searchApp.ts'

const EXTREMES = [0, 1 - Number.EPSILON]

/** Jitter gets no warning, because a sleep may end at any time anyway. Each path through the code is examined once. */
export function findRandomBranches({ model, evidence }: AppSearch): Warning[] {
  const edges = [...evidence.edges.keys()].filter(({ effects }) => effects.randomSites.length > 0)
  const paths = Map.groupBy(edges, ({ effects }) => [...effects.sites].join())
  const text = sentence`Math.random() returns one arbitrary value, so other branches weren't tried; choose with oneOf in a fakeApi, or make an id with randomUUID`
  return [...paths.values()].flatMap(([edge]) =>
    [...new Set(edge!.effects.randomSites)]
      .filter((site) => !isJitter(model.snapshots, edge!.origin, site))
      .map((site) => ({ site, text })),
  )
}

/** Repeats a step with the least and the greatest value. Jitter changes a timer's delay, and nothing else. */
function isJitter(snapshots: Snapshots, { from, event, inputs }: Origin, site: number): boolean {
  const [low, high] = EXTREMES.map((value) => {
    const live = snapshots.rebuild(from)
    const left = [...inputs]
    live.loop.forcedFraction = { site, value }
    const { finished, comparisons } = live.handle(event, () => left.shift() ?? 0)
    const operations = live.loop.pending.map(({ operation }) => operation)
    return {
      delays: operations.map((one) => 'ms' in one && one.ms).join(),
      rest: JSON.stringify([operations.map((one) => ({ ...one, ms: 0 })), finished, comparisons]),
    }
  })
  return low!.delays !== high!.delays && low!.rest === high!.rest
}
