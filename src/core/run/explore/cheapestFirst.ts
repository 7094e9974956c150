/** Orders a search by cost, and breadth-first within one cost, so that its first finding needs the fewest faults. */
import { Integers, Row, RowSet } from './rows.ts'
import { components } from './weakFairness.ts'

/** A rank is a cost times this number, plus a depth. */
const MAX_DEPTH = 2 ** 20
const BYTES_PER_STATE = 300

/** The caller iterates over `visit`, and passes the successors of each state to `add`. */
export class CheapestFirst<State> {
  visited = 0
  private current = -1
  private readonly rows = new RowSet(false)
  private readonly row = new Row(64)
  /** A state is dropped once it has been visited. */
  private readonly states: (State | null)[] = []
  private readonly ranks: number[] = []
  private readonly parents: number[] = []
  private readonly choices: number[] = []
  private readonly levels = new Map<number, number[]>()
  /** The successors that need no fault. Each state's list begins at its offset, and ends with -1. */
  private readonly edges = new Integers()
  private readonly offsets: number[] = []
  private readonly goals = new Set<number>()

  constructor(
    first: State,
    private readonly listIds: (state: State) => readonly number[],
  ) {
    this.add(first, 0, 0, false)
  }

  get depth(): number {
    return (this.ranks[this.current] ?? 0) % MAX_DEPTH
  }

  get cost(): number {
    return Math.floor((this.ranks[this.current] ?? 0) / MAX_DEPTH)
  }

  get bytes(): number {
    return this.rows.bytes() + this.edges.bytes + this.rows.size * BYTES_PER_STATE
  }

  *visit(): Generator<State> {
    while (this.levels.size > 0) {
      const rank = Math.min(...this.levels.keys())
      for (const index of this.levels.get(rank)!) {
        const state = this.states[index]!
        if (state === null) continue
        this.states[index] = null
        this.offsets[index] = this.edges.length
        this.current = index
        this.visited++
        yield state
        this.edges.push(-1)
      }
      this.levels.delete(rank)
    }
  }

  /** `choice` tells this successor from the others. `isFair` is false for a step that might never happen. */
  add(state: State, choice: number, cost: number, isFair: boolean): void {
    const { rows, ranks, current } = this
    this.row.fill(this.listIds(state))
    const index = rows.add(this.row, current)
    if (isFair) this.edges.push(index)
    const rank = (current < 0 ? 0 : ranks[current]!) + cost * MAX_DEPTH + 1
    if (!rows.isNew && ranks[index]! <= rank) return
    this.states[index] = state
    ranks[index] = rank
    this.parents[index] = current
    this.choices[index] = choice
    this.offsets[index] = 0
    const level = this.levels.get(rank) ?? this.levels.set(rank, []).get(rank)!
    level.push(index)
  }

  /** Passes over the current state, whose ids have become those of a visited one. Its runs go on from that one. */
  skip(state: State): void {
    this.visited--
    this.add(state, 0, 0, true)
  }

  /** Frees the states that are still to be visited, which ends the search. */
  release(): void {
    this.states.length = 0
    this.levels.clear()
  }

  markGoal(): void {
    this.goals.add(this.current)
  }

  /** Returns the choices that lead to a state. */
  tracePath(index = this.current): number[] {
    const path: number[] = []
    for (let at = index; at > 0; at = this.parents[at]!) path.push(this.choices[at]!)
    return path.reverse()
  }

  /** After a complete search, returns the cheapest path into a cycle that has no goal and no fair way out. */
  findTrap(): number[] | null {
    const { edges, offsets, ranks, goals } = this
    const successors = (at: number, visit: (to: number, action: number) => void): void => {
      for (let i = offsets[at]!; edges.get(i) >= 0; i++) visit(edges.get(i), 0)
    }
    let cheapest: number | null = null
    for (const component of components({ size: ranks.length, successors }, (at) => !goals.has(at))) {
      const inside = new Set(component)
      let exits = 0
      for (const at of component) successors(at, (to) => (exits += inside.has(to) ? 0 : 1))
      if (exits > 0) continue
      for (const at of component) if (cheapest === null || ranks[at]! < ranks[cheapest]!) cheapest = at
    }
    return cheapest === null ? null : this.tracePath(cheapest)
  }
}
