/** Lists the members of a release's declarations that are now missing, or have a different type. */
import type { Call, Shape, TypeShapes } from './typeShapes.ts'

/** The compiler takes the first overload that fits, so the one for a node without type arguments has to come first. */
function hasNewOverloadsFirst(path: string): boolean {
  return /^\w+: typeof defineNode$/.test(path)
}

interface Pair {
  readonly path: string
  readonly before: number
  readonly now: number
}

/**
 * New members, optional parameters, literals and kinds of object in a union are additions, and aren't listed. The
 * search is breadth-first, so a change is listed once, under its shortest path.
 */
export function typeChanges(released: TypeShapes, current: TypeShapes): string[] {
  const changes: string[] = []
  const queue: Pair[] = []
  const seen = new Set<string>()

  function follow(path: string, before: number, now: number | undefined): void {
    if (now === undefined) changes.push(`${path} is missing`)
    else if (!seen.has(`${before} ${now}`)) queue.push({ path, before, now })
    seen.add(`${before} ${now}`)
  }

  function compareCalls(path: string, before: Call, now: Call | undefined): void {
    if (now === undefined) return void changes.push(`${path}() is missing`)
    if (now.required > before.required) changes.push(`${path}() requires more arguments`)
    for (const [i, parameter] of before.parameters.entries())
      follow(`${path}(${i + 1})`, parameter, now.parameters[i])
    follow(`${path}()`, before.result, now.result)
  }

  function compareParts(path: string, before: Shape, now: Shape): void {
    if (before.kind === 'standard' && now.kind === 'standard')
      for (const [i, part] of before.parts.entries()) follow(`${path}[${i || ''}]`, part, now.parts[i])
    if (before.kind !== 'object' || now.kind !== 'object') return
    for (const [name, member] of Object.entries(before.members))
      follow(`${path}.${name}`, member, Object.hasOwn(now.members, name) ? now.members[name] : undefined)
    const added = hasNewOverloadsFirst(path) ? now.calls.length - before.calls.length : 0
    for (const [i, call] of before.calls.entries()) compareCalls(path, call, now.calls[i + added])
  }

  for (const [name, index] of Object.entries(released.exports)) follow(name, index, current.exports[name])
  for (const { path, before, now } of queue) {
    const [were, are] = [optionsOf(released, before), optionsOf(current, now)]
    if (namesOf(were) !== namesOf(are)) {
      changes.push(`${path} was ${namesOf(were)}, and is ${namesOf(are)}`)
      continue
    }
    for (const [i, option] of were.entries()) {
      // Among equally similar options, the one in the same position wins.
      const match = counterpart(option, [...are.slice(i), ...are.slice(0, i)])
      if (match === undefined)
        changes.push(`${path} can't be ${[...option.tags].join(' ') || `any ${option.name}`} any more`)
      else if (option.index === before && match.index === now) compareParts(path, option.shape, match.shape)
      else follow(path, option.index, match.index)
    }
  }
  return changes
}

/** One of the types in a union. A type that isn't a union is its own only option. */
interface Option {
  readonly index: number
  readonly shape: Shape
  readonly name: string
  /** The literal values that identify it: its own, or those of fields such as `kind`. */
  readonly tags: ReadonlySet<string>
}

function optionsOf({ shapes }: TypeShapes, index: number): Option[] {
  const split = (at: number): readonly number[] => (shapes[at]!.kind === 'union' ? shapes[at].options : [at])
  const literalsOf = (at: number): string[] =>
    split(at).flatMap((one) => ('literal' in shapes[one]! ? [JSON.stringify(shapes[one].literal)] : []))
  return split(index).map((option) => {
    const shape = shapes[option]!
    const fields = membersOf(shape).flatMap(([name, member]) =>
      literalsOf(member).map((one) => `${name}=${one}`),
    )
    const name = 'name' in shape ? shape.name : shape.kind
    return { index: option, shape, name, tags: new Set([...literalsOf(option), ...fields]) }
  })
}

function namesOf(options: readonly Option[]): string {
  return [...new Set(options.map(({ name }) => name))].sort().join(' | ')
}

/** Finds the option of the same sort that has the most nearly the same tags and members. */
function counterpart(before: Option, options: readonly Option[]): Option | undefined {
  const featuresOf = ({ shape, tags }: Option) =>
    new Set([...tags, ...membersOf(shape).map(([name]) => name)])
  const distance = (option: Option) => featuresOf(option).symmetricDifference(featuresOf(before)).size
  const alike = options.filter(({ name }) => name === before.name)
  const tagged = alike.filter(({ tags }) => !tags.isDisjointFrom(before.tags))
  const untagged = alike.filter(
    ({ tags, name }) => tags.size === 0 || (before.tags.size === 0 && name === 'object'),
  )
  return (tagged.length > 0 ? tagged : untagged).toSorted((a, b) => distance(a) - distance(b))[0]
}

function membersOf(shape: Shape): [string, number][] {
  return shape.kind === 'object' ? Object.entries(shape.members) : []
}
