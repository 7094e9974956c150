/** Collects what happened in a search or in runs, from which `passNotes` says what a pass has left untested. */
import { canonicalText, type Value } from '../base/canonical.ts'
import type { Occurrence, Verdict } from '../base/verdict.ts'
import type { Choice } from '../world/choice.ts'
import { type Mirror, readName, valueAt } from '../world/invariants/mirror.ts'
import type { Model } from '../world/model.ts'
import { listOrderDependent, testPropertyOrder } from '../world/orderDependence.ts'
import type { AnyProperty } from '../world/property.ts'
import { Interner } from './intern.ts'

/** Only such models pay for the bookkeeping. */
export function tracksOccurrences({ protocol, properties }: Model): boolean {
  return (
    protocol.strict === true ||
    protocol.isOwn === true ||
    properties.some(({ readState }) => readState !== undefined)
  )
}

export function occurrencesIn(verdicts: readonly Verdict[]): readonly Occurrence[] {
  return verdicts.flatMap((verdict) => (verdict.kind === 'held' && verdict.occurred) || [])
}

/** Tells whether a search that passed has left a timer unfired for lack of timeouts. */
export function hasSpentTimeouts(verdicts: readonly Verdict[]): boolean {
  return occurrencesIn(verdicts).some(({ kind }) => kind === 'outOfTimeouts')
}

/** Returns the slips that a design has made on this thread. */
export function listSlips(model: Model): Occurrence[] {
  return [
    ...(model.protocol.slips?.found ?? []),
    ...Array.from(listOrderDependent(model), (name) => ({ kind: 'orderDependent', name }) as const),
  ]
}

/** A set of occurrences. The sets of several threads or runs can be merged, if they start in the same state. */
export class Occurrences {
  readonly interned = new Interner<Occurrence>(canonicalText)
  /** For each property, the first value of each part that it has read, or null once one of them has changed. */
  private readonly firstValues = new Map<string, Map<string, string> | null>()

  constructor(private readonly model: Model) {}

  /** The field `occurred` of a verdict that held, in an order that doesn't depend on threads. */
  get field(): { readonly occurred?: readonly Occurrence[] } {
    if (!tracksOccurrences(this.model)) return {}
    const { interned } = this
    const texts = Array.from({ length: interned.size }, (_, id) => interned.text(id))
    return { occurred: texts.sort().map((text) => interned.value(interned.idOf(text))) }
  }

  add(...occurrences: readonly Occurrence[]): void {
    for (const one of occurrences) this.interned.id(one)
    if (this.model.protocol.inNotebook) this.addSlips()
  }

  /** Each thread has its own copy of a design, so this is how the others learn what it has found. */
  private addSlips(): void {
    for (const slip of listSlips(this.model)) this.interned.id(slip)
  }

  addChoice(choice: Choice): void {
    if (choice.kind === 'deliver' && Object.hasOwn(this.model.nodes, choice.parcel.to))
      this.add({ kind: 'ran', node: choice.parcel.to, handler: `on.${choice.parcel.body.type}` })
    if (choice.kind === 'fire')
      this.add({ kind: 'ran', node: choice.node, handler: `timers.${choice.timer}` })
    if (choice.kind === 'restart') this.add({ kind: 'ran', node: choice.node, handler: 'start' })
  }

  /** `folds` belong to the model's properties. Only those among `properties` are evaluated. */
  addFolds(folds: readonly Value[], properties = this.model.properties): void {
    for (const property of properties)
      if (property.readState)
        this.addReading(property, folds[this.model.properties.indexOf(property)] as Mirror)
  }

  addReading(judged: AnyProperty, mirror: Mirror): void {
    const { name: property, readState, judge } = judged
    if (this.model.protocol.inNotebook) {
      testPropertyOrder(this.model, judged, mirror)
      this.addSlips()
    }
    const { down, reads } = readState!(mirror, this.model.cluster)
    if (down !== null && judge.kind === 'always') this.add({ kind: 'skipped', property, node: down })
    if (down !== null || this.firstValues.get(property) === null) return
    const first = this.firstValues.get(property) ?? new Map<string, string>()
    this.firstValues.set(property, first)
    for (const read of reads.filter(({ kind }) => kind !== 'shape')) {
      const [name, text] = [readName(read), canonicalText(valueAt(read, mirror[read.node]!))]
      if (!first.has(name)) {
        first.set(name, text)
        this.add({ kind: 'read', property })
      } else if (first.get(name) !== text) {
        this.firstValues.set(property, null)
        this.add({ kind: 'changed', property })
      }
    }
  }
}
