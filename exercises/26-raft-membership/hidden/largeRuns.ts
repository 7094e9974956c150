/** Runs with many servers, many configurations, and large indexes and terms. */
import type { TaskRule } from 'splitbrain/checks'
import {
  DOZENS,
  EDGES,
  LARGE_NUMBERS,
  type LargeRun,
  MANY_ITEMS,
  MANY_NODES,
  playLarge,
  repeat,
} from '../../shared/largeInputs.ts'
import { rules, specification } from './specification.ts'

type Names = readonly string[]
type Configuration = { readonly index: number; readonly members: Names }

const SERVERS = repeat(MANY_NODES, (n) => `n${n}`)
const LEADER = { self: 'n1', peers: SERVERS.slice(1), config: {} }

/** The leader's log, which grows by whatever the answer returns. */
class Log {
  private readonly configurations: Configuration[]

  constructor(
    private readonly run: LargeRun,
    private readonly peers: Names,
    private members: Names,
    private commitIndex = 1,
    private term = 2,
  ) {
    this.configurations = [{ index: 0, members }]
  }

  /** Skips ahead, as if many commands had been committed and many terms had passed. */
  skipTo(number: number): this {
    this.commitIndex = number
    this.term = number
    return this
  }

  /** Makes a whole change, and tests that the answer waits wherever it must. */
  change(wanted: Names): void {
    const { run } = this
    const added = wanted.filter((name) => !this.members.includes(name))
    if (added.length > 0) {
      this.expectNoneAdded(this.askNext(wanted, {}, added), added, rules.caughtUp)
      this.expectNoneAdded(this.askNext(wanted, { committedTerm: this.term - 1 }), added, rules.ownTerm)
    }
    // The number of steps isn't judged, but each server needs at most a joint and a final configuration.
    for (let steps = 0; steps <= 2 * (wanted.length + this.members.length); steps++) {
      const next = this.askNext(wanted)
      if (next === null) break
      this.configurations.push({ ...next, index: this.commitIndex + 1 })
      if (this.askNext(wanted) !== null) run.expect({ type: 'next_ok', members: null }, rules.oneChange)
      this.ask('mayLead').expect({ type: 'mayLead_ok', may: true }, rules.stays)
      this.commitIndex++
      if (!next.members.includes('n1') && String(next.members.toSorted()) === String(wanted.toSorted())) {
        const { groups } = this.ask('groups').expect<{ groups: Names[] }>({ type: 'groups_ok' }, rules.reply)
        // A leader steps down once its removal is committed.
        if (!groups.flat().includes('n1')) break
      }
    }
    const { groups } = this.ask('groups').expect<{ groups: Names[] }>({ type: 'groups_ok' }, rules.reply)
    const sorted = groups.map((group) => group.toSorted())
    const right = repeat(Math.max(1, groups.length), () => wanted.toSorted())
    run.expectFields({ type: 'groups_ok', groups: sorted }, { groups: right }, rules.progress)
    const may = wanted.includes('n1')
    this.ask('mayLead').expect({ type: 'mayLead_ok', may }, may ? rules.stays : rules.leaves)
    this.members = wanted
  }

  private expectNoneAdded(next: Pick<Configuration, 'members'> | null, added: Names, rule: TaskRule): void {
    const early = next?.members.find((name) => added.includes(name))
    if (early !== undefined) this.run.fail(`n1 must not add ${early} at this point`, rule)
  }

  /** Returns the next configuration, with any fields of the answer's own. `lagging` servers lack one entry. */
  private askNext(wanted: Names, changes = {}, lagging: Names = []): Pick<Configuration, 'members'> | null {
    const { term, commitIndex } = this
    const matchIndex = Object.fromEntries(
      this.peers.map((name) => [name, lagging.includes(name) ? commitIndex - 1 : commitIndex]),
    )
    this.ask('next', { wanted, term, committedTerm: term, matchIndex, ...changes })
    const { type: _, members, ...own } = this.run.expect({ type: 'next_ok' }, rules.reply)
    return Array.isArray(members) ? { ...own, members } : null
  }

  private ask(type: string, fields = {}): LargeRun {
    const { configurations, commitIndex } = this
    return this.run.receive('server', { type, configurations, commitIndex, ...fields })
  }
}

export function expectRulesAtScale(): void {
  const [three, four] = [SERVERS.slice(0, 3), SERVERS.slice(0, 4)]
  playLarge(LARGE_NUMBERS, specification, { ...LEADER, peers: four.slice(1) }, (run) => {
    const log = new Log(run, four.slice(1), three)
    for (const edge of EDGES) {
      log.skipTo(edge + 1).change(four)
      log.change(three)
    }
    log.change(four.slice(1))
  })
  playLarge(MANY_ITEMS, specification, LEADER, (run) => {
    new Log(run, LEADER.peers, three).change(SERVERS)
  })
  playLarge(MANY_ITEMS, specification, { ...LEADER, peers: four.slice(1) }, (run) => {
    const log = new Log(run, four.slice(1), three)
    for (let n = 1; n <= DOZENS; n++) log.change(n % 2 === 1 ? four : three)
    log.change(four.slice(1))
  })
}
