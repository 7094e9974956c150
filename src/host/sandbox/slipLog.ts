/** Records where a design relies on something that is lost when the engine copies its state between handlers. */
import type { Slip } from '../../core/base/verdict.ts'

export class SlipLog {
  readonly slips: Slip[] = []
  /** The objects that can be reached from a variable outside the nodes, or from a timer's argument. */
  readonly outside = new WeakSet<object>()

  has(kind: Slip['kind'], name: string): boolean {
    return this.slips.some((slip) => slip.kind === kind && slip.name === name)
  }

  add(kind: Slip['kind'], name: string): void {
    if (!this.has(kind, name)) this.slips.push({ kind, name })
  }

  /** Call it inside the realm, once `copyData` has accepted the argument. */
  noteTimerArgument(value: unknown): void {
    if (typeof value !== 'object' || value === null) return
    this.outside.add(value)
    for (const part of Object.values(value)) this.noteTimerArgument(part)
  }

  /** Looks for shared objects and undefined values. Call it inside the realm, once `copyState` has accepted the state. */
  inspectState(state: object): void {
    const seen = new Set<object>()
    const inspect = (value: unknown, name: string): void => {
      if (value === undefined) this.add('undefined', name)
      if (typeof value !== 'object' || value === null) return
      if (seen.has(value) || this.outside.has(value)) return this.add('shared', name)
      seen.add(value)
      if (value instanceof Map) for (const part of [...value].flat()) inspect(part, name)
      else if (value instanceof Set) for (const part of value) inspect(part, name)
      else
        for (const [key, part] of Object.entries(value))
          inspect(part, value === state ? `state.${key}` : name)
    }
    inspect(state, 'state')
  }
}
