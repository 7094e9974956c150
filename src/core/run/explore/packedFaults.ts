/** Generates the faults and repairs of a search. The caller checks that a fault's budget allows it. */
import type { Body } from '../../node/node.ts'
import { corruptionsOf } from '../../world/budgets.ts'
import { splitsOf } from '../../world/choices.ts'
import { isPartitioned } from '../../world/faults/links.ts'
import { type ChoiceLog, PLAIN_PATH, type Visit } from './choiceLog.ts'
import type { PackedStates } from './packedStates.ts'
import type { Row } from './rows.ts'

export class PackedFaults {
  private readonly splits: readonly (readonly string[])[]
  /** The possible corruptions of each message, cached by id. */
  private readonly corruptedTo: (readonly { readonly body: Body; readonly id: number }[])[] = []

  constructor(
    private readonly worlds: PackedStates,
    private readonly choiceLog: ChoiceLog,
  ) {
    const { budgets, names } = worlds
    this.splits = budgets.partitions > 0 ? splitsOf(names) : []
  }

  crashes(row: Row, visit: Visit): void {
    const { worlds } = this
    const { nodes } = worlds
    for (let node = 0; node < worlds.names.length; node++) {
      if (!nodes.value(row.cells[node]!).up || !worlds.mayCrash[node]) continue
      const after = nodes.crashesOf(row.cells[node]!)
      for (let disk = 0; disk < after.length; disk++) {
        const next = worlds.copy(row)
        next.set(node, after[disk]!)
        worlds.spend(next, worlds.costs.crashes)
        this.choiceLog.note('crash', node, disk, PLAIN_PATH)
        visit(next, null)
      }
    }
  }

  restarts(row: Row, crashes: boolean, visit: Visit): void {
    const { worlds } = this
    const { nodes } = worlds
    for (let node = 0; node < worlds.names.length; node++) {
      const slot = row.cells[node]!
      if (nodes.runs[slot] || nodes.value(slot).up) continue
      const outcomes = nodes.outcomesOf(node, slot, worlds.restart, crashes && worlds.mayCrash[node]!)
      for (const outcome of outcomes) {
        const next = worlds.copy(row)
        worlds.settle(next, node, outcome)
        this.choiceLog.note('restart', node, 0, outcome.handlerPath)
        visit(next, outcome.threw)
      }
    }
  }

  losses(row: Row, visit: Visit): void {
    const { worlds } = this
    if (!worlds.consumes) return
    for (let at = worlds.fixed; at < row.length; at++) {
      if (worlds.isDuplicate(row, at)) continue
      const next = worlds.copy(row)
      worlds.removeMessage(next, at)
      worlds.spend(next, worlds.costs.drops)
      this.choiceLog.note('drop', row.cells[at]!, 0, PLAIN_PATH)
      visit(next, null)
    }
  }

  duplicates(row: Row, visit: Visit): void {
    const { worlds } = this
    if (!worlds.consumes || worlds.ordered) return
    for (let at = worlds.fixed; at < row.length; at++) {
      if (worlds.isDuplicate(row, at)) continue
      const next = worlds.copy(row)
      next.insert(at, row.cells[at]!)
      worlds.spend(next, worlds.costs.duplicates)
      this.choiceLog.note('duplicate', row.cells[at]!, 0, PLAIN_PATH)
      visit(next, null)
    }
  }

  corruptions(row: Row, visit: Visit): void {
    const { worlds } = this
    for (let at = worlds.fixed; at < row.length; at++) {
      if (worlds.isDuplicate(row, at)) continue
      const message = row.cells[at]!
      for (const { body, id } of this.corrupted(message)) {
        const next = worlds.copy(row)
        next.remove(at)
        worlds.insert(next, id)
        worlds.spend(next, worlds.costs.corruptions)
        this.choiceLog.noteCorrupt(message, body)
        visit(next, null)
      }
    }
  }

  private corrupted(message: number): readonly { readonly body: Body; readonly id: number }[] {
    const known = this.corruptedTo[message]
    if (known !== undefined) return known
    const { model, parcels } = this.worlds
    const into = corruptionsOf(model, parcels.value(message)).map((body) => ({
      body,
      id: parcels.id({ ...parcels.value(message), body }, parcels.places[message]),
    }))
    this.corruptedTo[message] = into
    return into
  }

  processCrashes(row: Row, visit: Visit): void {
    const { worlds } = this
    const { nodes } = worlds
    for (let node = 0; node < worlds.names.length; node++) {
      const slot = nodes.value(row.cells[node]!)
      if (!slot.up || !worlds.mayCrash[node]) continue
      const next = worlds.copy(row)
      next.set(node, nodes.id({ ...slot, up: false, paused: false, state: null, timers: [] }))
      worlds.spend(next, worlds.costs.processCrashes)
      this.choiceLog.note('crash', node, -1, PLAIN_PATH)
      visit(next, null)
    }
  }

  pauses(row: Row, visit: Visit): void {
    const { worlds } = this
    const { nodes } = worlds
    for (let node = 0; node < worlds.names.length; node++) {
      const slot = nodes.value(row.cells[node]!)
      if (!slot.up || slot.paused) continue
      const next = worlds.copy(row)
      next.set(node, nodes.id({ ...slot, paused: true }))
      worlds.spend(next, worlds.costs.pauses)
      this.choiceLog.note('pause', node, 0, PLAIN_PATH)
      visit(next, null)
    }
  }

  partitions(row: Row, visit: Visit): void {
    const { worlds } = this
    const phase = worlds.phaseOf(row)
    if (isPartitioned(phase)) return
    for (const links of this.splits) {
      const next = worlds.copy(row)
      worlds.setPhase(next, { ...phase, cut: links })
      worlds.spend(next, worlds.costs.partitions)
      this.choiceLog.notePartition(links)
      visit(next, null)
    }
  }

  heals(row: Row, visit: Visit): void {
    const { worlds } = this
    const phase = worlds.phaseOf(row)
    if (!isPartitioned(phase)) return
    const next = worlds.copy(row)
    worlds.setPhase(next, { ...phase, cut: [] })
    this.choiceLog.note('heal', 0, 0, PLAIN_PATH)
    visit(next, null)
  }
}
