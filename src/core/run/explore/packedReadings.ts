/**
 * Gives a property over states its fold ids, which rows don't store.
 *
 * A predicate is deterministic, so what it reads next depends only on the values that it has read so far. Its
 * evaluations therefore form a decision tree, and it runs once per leaf, however many states end there.
 */
import { canonicalText, type Value } from '../../base/canonical.ts'
import {
  type Mirror,
  type MirroredNode,
  mirrored,
  type Read,
  readName,
  valueAt,
} from '../../world/invariants/mirror.ts'
import type { Model } from '../../world/model.ts'
import type { AnyProperty } from '../../world/property.ts'
import { ProtocolMistake } from '../../world/protocolMistake.ts'
import type { World } from '../../world/world.ts'
import { Interner } from '../intern.ts'
import type { PackedNodes } from './packedNodes.ts'
import { Pairs } from './pairs.ts'
import type { Row } from './rows.ts'

/** A read of the node at position `node` of a row. */
interface Question {
  readonly read: Read
  readonly node: number
  /** The id of the value that it finds, by slot id. */
  readonly answers: number[]
}

/** The estimated memory of an edge with its vertex, and of a number in an array. */
const [EDGE_BYTES, NUMBER_BYTES] = [64, 8]

/** The ids are local to a thread. */
export class PackedReadings {
  private readonly questions = new Map<string, Question>()
  private readonly values = new Interner<Value>(canonicalText)
  /** The question of each inner vertex. The root is the first. */
  private readonly branches: Question[] = []
  /** Maps an inner vertex and an answer to twice the index of a branch, or to twice the id of a leaf plus one. */
  private readonly edges = new Pairs()
  /** The slot ids of the first row that reached each leaf, one leaf after another. */
  private readonly examples: number[] = []
  /** The property remembers its reading of this mirror, so judging a new leaf doesn't run the predicate again. */
  private newest: { readonly id: number; readonly mirror: Mirror } | null = null

  constructor(
    private readonly model: Model,
    private readonly property: AnyProperty,
    private readonly nodes: PackedNodes,
    private readonly root: World,
  ) {}

  /** Returns the same id for all rows that agree on what the predicate reads. */
  id(row: Row): number {
    if (this.newest === null) return this.addLeaf(row)
    for (let branch = 0; ;) {
      const next = this.edges.get(branch, this.answer(this.branches[branch]!, row))
      if (next < 0) return this.addLeaf(row)
      if (next % 2 === 1) return next >> 1
      branch = next >> 1
    }
  }

  /** Returns the mirror of one of the rows with this id. */
  value(id: number): Mirror {
    if (id === this.newest?.id) return this.newest.mirror
    const { length } = this.model.cluster.names
    return this.mirrorOf(this.examples.slice(id * length, (id + 1) * length))
  }

  /** Returns the mirror of the slots at the start of a row. */
  mirrorOf(slots: ArrayLike<number>): Mirror {
    const { names } = this.model.cluster
    const mirror: Record<string, MirroredNode> = {}
    for (let node = 0; node < names.length; node++)
      mirror[names[node]!] = mirrored(this.nodes.value(slots[node]!))
    return mirror
  }

  private answer({ read, node, answers }: Question, { cells }: Row): number {
    const slot = cells[node]!
    answers[slot] ??= this.values.id(valueAt(read, mirrored(this.nodes.value(slot))))
    return answers[slot]
  }

  private addLeaf(row: Row): number {
    const { model, property, nodes } = this
    const { names } = model.cluster
    if (this.newest === null) this.addRootReading()
    const mirror = this.mirrorOf(row.cells)
    const { reads } = property.readState!(mirror, model.cluster)
    nodes.occurrences.addReading(property, mirror)
    const id = this.examples.length / names.length
    const bytesBefore = this.bytes
    this.addPath(
      reads.map((read) => this.questionOf(read)),
      row,
      id,
    )
    for (let node = 0; node < names.length; node++) this.examples.push(row.cells[node]!)
    this.newest = { id, mirror }
    nodes.grow(this.bytes - bytesBefore + EDGE_BYTES)
    return id
  }

  /** Every thread compares with the same state to tell whether something has changed. */
  private addRootReading(): void {
    const all = Object.entries(this.root.nodes).map(([name, slot]) => [name, mirrored(slot)])
    this.nodes.occurrences.addReading(this.property, Object.fromEntries(all))
  }

  private addPath(path: readonly Question[], row: Row, leaf: number): void {
    const { branches, edges } = this
    branches[0] ??= path[0]!
    let branch = 0
    for (const [i, question] of path.entries()) {
      const answer = this.answer(question, row)
      const [known, following] = [edges.get(branch, answer), path[i + 1]]
      if (known >= 0 && (known % 2 === 1 || branches[known >> 1] !== following))
        throw new ProtocolMistake(
          `${this.property.name} is not deterministic: it must depend only on its arguments, and store nothing`,
        )
      if (known >= 0) branch = known >> 1
      else if (following === undefined) edges.add(branch, answer, 2 * leaf + 1)
      else {
        edges.add(branch, answer, 2 * branches.length)
        branch = branches.push(following) - 1
      }
    }
  }

  private questionOf(read: Read): Question {
    const name = readName(read)
    if (!this.questions.has(name))
      this.questions.set(name, { read, node: this.model.cluster.names.indexOf(read.node), answers: [] })
    return this.questions.get(name)!
  }

  private get bytes(): number {
    return this.values.bytes + EDGE_BYTES * this.branches.length + NUMBER_BYTES * this.examples.length
  }
}
