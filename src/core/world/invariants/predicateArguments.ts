/** Builds the arguments of a predicate, which record what it reads. It only gets copies, so it can't change a node. */
import type { Value } from '../../base/canonical.ts'
import { deepCopy } from '../../base/state/structuralSharing.ts'
import { strictCopy, strictPrototype, suggestion } from '../../node/strictData.ts'
import type { Cluster } from '../property.ts'
import { fieldsOf, type Mirror, type Read, valueAt } from './mirror.ts'
import type { Predicate } from './predicate.ts'

interface Call {
  readonly mirror: Mirror
  readonly reads: Read[]
  down: string | null
}

/** Called with a key that a record lacks. It throws if that is a mistake. */
type OnMissing = (key: string, record: object) => void

/** Bounds the memory for states whose fields keep changing. */
const MAX_RECORDS = 1000

/** Objects with getters are slow to create, so the calls share them, and each getter looks at the current call. */
export class PredicateArguments {
  private call: Call = { mirror: {}, reads: [], down: null }
  private readonly records = new Map<string, object>()
  private readonly shapes: readonly Read[]

  constructor(
    private readonly cluster: Cluster,
    private readonly isStrict: boolean,
  ) {
    this.shapes = cluster.names.map((node) => ({ kind: 'shape', node }))
  }

  /** Starts a call, and returns the object in which its reads are recorded. */
  begin(mirror: Mirror): Readonly<Call> {
    // Listing the nodes or their fields goes unnoticed, so every result counts as depending on those lists.
    this.call = { mirror, reads: this.shapes.slice(), down: null }
    return this.call
  }

  values(): Parameters<Predicate> {
    const more = this.record(
      'more',
      ['roles', 'disks'],
      (field) => (field === 'roles' ? this.roles() : this.disks()),
      this.ifStrict(throwForArgument),
    )
    return [this.nodes(), more] as Parameters<Predicate>
  }

  private running(): string[] {
    return this.cluster.names.filter((name) => this.call.mirror[name]!.state !== null)
  }

  private nodes(): object {
    const { names } = this.cluster
    const onMissing: OnMissing = (name) => {
      if (names.includes(name)) this.call.down ??= name
      else if (this.isStrict) throwForNode(name, names)
    }
    return this.record('nodes', this.running(), (node) => this.state(node), onMissing)
  }

  private state(node: string): unknown {
    const fields = fieldsOf(this.call.mirror[node]!.state)
    if (fields === null) return this.read({ kind: 'state', node })
    return this.record(
      `node:${node}`,
      fields,
      (field) => this.read({ kind: 'field', node, field }),
      this.ifStrict((field, state) => throwForField(node, field, state)),
    )
  }

  private roles(): object {
    const { roleOf } = this.cluster
    const statesOf = (role: string): unknown[] =>
      this.running()
        .filter((node) => roleOf[node] === role)
        .map((node) => this.state(node))
    return this.record('roles', [...new Set(Object.values(roleOf))], statesOf, this.ifStrict(throwForRole))
  }

  private disks(): object {
    const { names } = this.cluster
    const prototype = this.isStrict ? DISK : Object.prototype
    return this.record(
      'disks',
      names,
      (node) => strictCopy(this.read({ kind: 'disk', node }) as object, prototype),
      this.ifStrict((name) => throwForNode(name, names)),
    )
  }

  private read(read: Read): Value {
    this.call.reads.push(read)
    return deepCopy(valueAt(read, this.call.mirror[read.node]!))
  }

  /** Returns a frozen record that computes each value when a call first reads it. `id` identifies the callbacks. */
  private record(
    id: string,
    keys: readonly string[],
    compute: (key: string) => unknown,
    onMissing: OnMissing,
  ): object {
    const name = `${id}\n${keys.join('\n')}`
    const known = this.records.get(name)
    if (known !== undefined) return known
    const record: object = Object.create(strictPrototype(onMissing))
    for (const key of keys)
      Object.defineProperty(record, key, {
        enumerable: true,
        get: this.oncePerCall(() => compute(key)),
        set: throwForAssignment,
      })
    if (this.records.size === MAX_RECORDS) this.records.clear()
    this.records.set(name, Object.freeze(record))
    return record
  }

  private oncePerCall(compute: () => unknown): () => unknown {
    let computedIn: Call | null = null
    let value: unknown
    return () => {
      if (computedIn !== this.call) value = compute()
      computedIn = this.call
      return value
    }
  }

  private ifStrict(onMissing: OnMissing): OnMissing {
    return this.isStrict ? onMissing : () => {}
  }
}

function throwForAssignment(): never {
  throw new RangeError('a property can only read the state; to compare two values, write ===')
}

function throwForNode(name: string, names: readonly string[]): never {
  throw new RangeError(`the cluster has no node "${name}"; ${suggestion(name, names)}`)
}

function throwForField(node: string, field: string, state: object): never {
  const advice = suggestion(field, Object.keys(state), 'to read only one role, write (nodes, { roles })')
  throw new RangeError(`the state of ${node} has no field "${field}"; ${advice}`)
}

function throwForArgument(field: string, more: object): never {
  const advice = suggestion(field, Object.keys(more), 'to use the time or a parameter, store it in the state')
  throw new RangeError(`the second argument has no field "${field}"; ${advice}`)
}

function throwForRole(role: string, roles: object): never {
  throw new RangeError(`the cluster has no role "${role}"; ${suggestion(role, Object.keys(roles))}`)
}

const DISK = strictPrototype((field, disk) => {
  throw new RangeError(`a disk has no field "${field}"; ${suggestion(field, Object.keys(disk))}`)
})
