/** Finds the variables that outlive a request and have changed since the modules were loaded. */
import { push } from '../../base/collections.ts'
import { formatValue } from './formatValue.ts'
import { type Heap, type HeapImage, tryToRead, type Variable } from './heap.ts'

export interface ChangedVariable {
  readonly name: string
  /** Null if only the inside of a class instance has changed, as when a query builder connects. */
  readonly value: string | null
}

const CONTAINERS: readonly unknown[] = [null, Object.prototype, Array.prototype, Map.prototype, Set.prototype]

/** Construct it right after the modules have loaded, because it compares everything with the memory at that moment. */
export class ModuleMemory {
  private readonly variables: readonly Variable[]
  private readonly initial: HeapImage
  private readonly clients: readonly object[]
  /** Null if we can't read all of the memory, or needn't because no requests share it. */
  private readonly initialText: string | null

  constructor(
    private readonly heap: Heap,
    { isShared }: { isShared: boolean },
  ) {
    this.variables = [...heap.variables]
    this.initial = heap.takeImage(this.variables)
    this.clients = this.initial.objects.filter((object) => heap.isClient(object))
    const isWeak = (object: object): boolean => object instanceof WeakMap || object instanceof WeakSet
    const { isPartial, objects } = isShared ? this.takeFullImage() : this.initial
    this.initialText = !isShared || isPartial || objects.some(isWeak) ? null : this.describe()
  }

  findVariable(matches: (value: unknown) => boolean): Variable | undefined {
    return this.variables.find(({ name, read }) => name !== '' && matches(tryToRead(read)))
  }

  quote(variable: string): string | null {
    const found = this.variables.find(({ name }) => name === variable)
    return found === undefined ? null : formatValue(tryToRead(found.read))
  }

  /** Unlike `listChanges`, this covers what the application has attached to a client. */
  mayHaveChanged(): boolean {
    return this.initialText === null || this.describe() !== this.initialText
  }

  private describe(): string {
    const { values, contents } = this.takeFullImage()
    return `${values} ${contents.join('\n')}`
  }

  private takeFullImage(): HeapImage {
    const read = (): unknown => this.clients.map((client) => this.heap.listAttachments(client))
    return this.heap.takeImage([...this.variables, { name: '', read }])
  }

  reaches(object: object): boolean {
    return this.heap.takeImage(this.variables).objects.includes(object)
  }

  /** Returns the variables that have been assigned another value, or from which a changed object can be reached. */
  listChanges(): ChangedVariable[] {
    const { initial } = this
    const { values, contents } = this.heap.takeImage(this.variables, { earlier: initial })
    const changed = initial.contents.flatMap((content, i) => (content === contents[i] ? [] : i))
    const isContainer = (i: number): boolean => CONTAINERS.includes(Object.getPrototypeOf(initial.objects[i]))
    const holders = this.findHolders(changed, () => true)
    const containers = this.findHolders(changed.filter(isContainer), isContainer)
    return this.variables.flatMap(({ name, read }, i) => {
      const isAssigned = values[i] !== initial.values[i]
      if (!isAssigned && !holders.has(values[i]!)) return []
      const isData = name !== '' && (isAssigned || containers.has(values[i]!))
      return { name, value: isData ? formatValue(tryToRead(read)) : null }
    })
  }

  /** Returns references to the changed objects, and to those that lead to one of them. */
  private findHolders(changed: readonly number[], isFollowed: (object: number) => boolean): Set<string> {
    const found = new Set(changed.map((i) => `#${i}`))
    if (found.size === 0) return found
    const parents = new Map<string, string[]>()
    for (const [i, content] of this.initial.contents.entries())
      if (isFollowed(i)) for (const child of content.match(/#\d+/g) ?? []) push(parents, child, `#${i}`)
    // The loop also visits what it adds.
    for (const child of found) for (const parent of parents.get(child) ?? []) found.add(parent)
    return found
  }
}
