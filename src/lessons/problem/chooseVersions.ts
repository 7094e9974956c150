/** Finds the versions of a problem: equally many for each key, and preferably those that a misconception gets wrong. */
import { ignoreError } from '../../core/base/errors.ts'
import { randomStream } from '../../core/base/random.ts'
import { viewText } from '../../core/draw/text.ts'
import { ScenarioProblem } from '../../core/scenario/problem.ts'
import type { SessionInput } from '../../core/scenario/session.ts'
import { CellProblem } from '../format/cellProblem.ts'
import { shuffled } from '../format/optionOrder.ts'
import { type Family, KEYS, type Key, type Version } from '../format/problem/family.ts'
import { drawState } from './drawState.ts'
import { eventText } from './reachGoal.ts'
import { ScriptRunner } from './scriptRunner.ts'
import { Solver } from './solver.ts'

const VERSIONS = 12
const MIN_VERSIONS = 8

export interface Solved extends Pick<Version, 'seed' | 'key' | 'mistaken'> {
  readonly solver: Solver
}

/** Leaves out the seeds that fail an `expect`. Throws `CellProblem` if the script is invalid. */
export function solveSeeds(
  family: Family,
  seeds: readonly number[],
  input: SessionInput,
  runner = new ScriptRunner(),
): Solved[] {
  return seeds.flatMap((seed) => {
    const state = drawState(family, seed, input, runner)
    if (state === null) return []
    const solver = new Solver(family, state, runner)
    return {
      seed,
      key: solver.key(),
      mistaken: family.mistakes.map((one) => solver.mistakenKey(one)),
      solver,
    }
  })
}

export function versionOf({ solver, ...solved }: Solved): Version {
  return {
    ...solved,
    picture: solver.state.picture,
    witness: solver.witness(),
    working: solver.working(solved.key),
  }
}

/** The author's seeds and then the `kept` ones come first, while they are valid. Throws `CellProblem`. */
export function chooseVersions(family: Family, kept: readonly number[], input: SessionInput): Version[] {
  const preferred = [...new Set([...family.seeds, ...kept])]
  const seeds = new Set([...preferred, ...Array.from({ length: family.draws }, (_, i) => i + 1)])
  const runner = new ScriptRunner()
  const solved = solveSeeds(family, [...seeds], input, runner)
  runner.requireAllApplied()
  if (runner.events.size > 0 && solved.every(({ key }) => key === 'neither'))
    throw new CellProblem(
      `the goal is never reached; the events that do occur include ${[...runner.events.values()].map(eventText).join(', ')}`,
      family.goal.row,
    )
  const rank = ({ seed, key, mistaken }: Solved): number => {
    if (preferred.includes(seed)) return preferred.indexOf(seed)
    return preferred.length + (mistaken.some((one) => one !== key) ? 0 : 1)
  }
  const chosen = balanced(
    family,
    distinctPictures(family, solved).sort((a, b) => rank(a) - rank(b)),
  )
  const unused = family.seeds.find((seed) => !chosen.some((one) => one.seed === seed))
  if (unused !== undefined)
    throw new CellProblem(
      `seed ${unused} fails an expect, repeats a picture, depends on the timeouts or unbalances the keys; remove it from seeds=`,
    )
  const leading = preferred.flatMap((seed) => chosen.filter((one) => one.seed === seed))
  const others = chosen.filter((one) => !leading.includes(one))
  // The keys come in a random order, and each key's hardest version comes first.
  const byKey = Map.groupBy(others, ({ key }) => key)
  const mixed = shuffled(others, randomStream(1, family.id)).map(({ key }) => byKey.get(key)!.shift()!)
  return [...leading, ...mixed].map(versionOf)
}

function distinctPictures({ setup }: Family, solved: readonly Solved[]): Solved[] {
  return [...Map.groupBy(solved, ({ solver }) => solver.text).values()].map(([first, ...twins]) => {
    const other = twins.find(({ key }) => key !== first!.key)
    if (other === undefined) return first!
    throw new CellProblem(
      `the picture is ambiguous: seeds ${first!.seed} and ${other.seed} look the same, but have different answers${hiddenDifference(first!, other)}`,
      setup.at(-1)!.row,
    )
  })
}

/** Returns a clause for each view that tells two states apart, with a row that only one of them has. */
function hiddenDifference(...pair: readonly [Solved, Solved]): string {
  if (pair[0].solver.state.session.run === null) return ''
  const clauses = ['show network', 'show disk', 'show state at now'].flatMap((command) => {
    const [ours, theirs] = pair.map(({ solver }) => {
      const view = ignoreError(ScenarioProblem, () => solver.state.session.execute(command).view)
      return new Set(view ? viewText(view).replace(/ +/g, ' ').split('\n') : [])
    })
    const row = [...ours!, ...theirs!].find((one) => ours!.has(one) !== theirs!.has(one))
    return row === undefined ? [] : `; in "${command}", only one has "${row.trim()}"`
  })
  return clauses.join('')
}

/** Takes the first few states of each key whose answer stays the same with more timeouts. */
function balanced(family: Family, solved: readonly Solved[]): Solved[] {
  const byKey = Map.groupBy(solved, ({ key }) => key)
  const wanted = Math.floor(VERSIONS / byKey.size)
  const isFirm = ({ key, solver }: Solved): boolean => solver.key({ isGenerous: true }) === key
  const groups = new Map(
    [...byKey].map(([key, all]) => [key, all.values().filter(isFirm).take(wanted).toArray()]),
  )
  const each = Math.min(...groups.values().map(({ length }) => length))
  if (groups.size > 1 && each * groups.size >= MIN_VERSIONS)
    return [...groups.values()].flatMap((group) => group.slice(0, each))
  if (solved.length === 0) throw new CellProblem('no draw meets every "expect"; relax one, or raise draws=')
  const tally = (key: Key, i: number): string => {
    const [drawn, firm] = [byKey.get(key)?.length ?? 0, groups.get(key)?.length ?? 0]
    const lost =
      firm < Math.min(drawn, wanted) ? ` (less ${drawn - firm} whose answer changes if more timers fire)` : ''
    return `"${family.options[i]}" ${drawn}${lost}`
  }
  const dependsOnTimers = [...byKey].some(
    ([key, all]) => groups.get(key)!.length < Math.min(all.length, wanted),
  )
  const remedy = dependsOnTimers
    ? 'ask about an event that no timer, such as a retry, can bring about, or vary the setup'
    : 'vary the setup or raise draws='
  throw new CellProblem(
    `the keys are unbalanced: the different pictures of ${family.draws} draws have ${KEYS.map(tally).join(', ')}; a problem needs ${MIN_VERSIONS} versions, spread evenly over at least two answers, so ${remedy}`,
    family.goal.row,
  )
}
