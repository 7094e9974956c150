/** Wraps a sandboxed protocol from an instructor's course so that it can be used like a built-in one. */

import { canonicalJson, type Value } from '../../core/base/canonical.ts'
import { isRecord, withoutUndefined } from '../../core/base/collections.ts'
import { attempt } from '../../core/base/errors.ts'
import type { Label } from '../../core/base/label.ts'
import { ownValue } from '../../core/base/ownValue.ts'
import { nearest } from '../../core/base/text/text.ts'
import { type AnyNode, type Body, defineNode, NODE_FIELDS, type StateView } from '../../core/node/node.ts'
import { requireKnownFields } from '../../core/node/strictData.ts'
import { atomicCommit } from '../../core/protocols/commit/atomicCommit.ts'
import {
  electionSafety,
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  stateMachineSafety,
} from '../../core/protocols/raft/raftProperties.ts'
import { linearizableRegister } from '../../core/protocols/shared/clients.ts'
import { consensus } from '../../core/protocols/shared/consensus.ts'
import { effectOnce } from '../../core/protocols/shared/effectOnce.ts'
import type { Protocol, ProtocolDefinition, Rule, RuleOverride } from '../../core/world/model.ts'
import type { NodeSnapshot, Pictures } from '../../core/world/pictures.ts'
import {
  type AnyProperty,
  JUDGE_FUNCTIONS,
  type PropertyDefinition,
  property,
} from '../../core/world/property.ts'
import { defineProtocol } from '../../core/world/protocol.ts'
import { isShort } from '../../core/world/short/expandDefinition.ts'
import { copyData } from '../sandbox/copyData.ts'
import { exposeToGuest } from '../sandbox/exposeToGuest.ts'
import { type GuestModule, guestKit } from '../sandbox/guestModule.ts'
import { dataProperty, nodeIn } from '../sandbox/guestNode.ts'
import type { VariableWatch } from '../sandbox/variableWatch.ts'
import { labelNumber } from '../sandbox/watchdog.ts'
import { markHandlers, readHandlerMark, shareMark } from '../source/marks.ts'
import { checkedJudge, requiring } from './checkedJudge.ts'
import { checkedPicture } from './checkedPicture.ts'
import { CHECKED_PICTURES } from './checkedPictures.ts'
import { guestPredicates } from './guestPredicates.ts'

/** An error in a protocol's definition. */
class ProtocolProblem extends Error {
  override readonly name = 'ProtocolProblem'
}

/** The objects that guest code has passed to `defineProtocol`. */
const definitions = new WeakSet<object>()
/** Maps each placeholder given to guest code to the built-in property that it represents. */
const builtInProperties = new WeakMap<object, AnyProperty>()
/** Maps each host-side placeholder to the guest rule that it represents. */
const guestRules = new WeakMap<Rule, unknown>()

function placeholderFor(one: AnyProperty): object {
  const value = Object.freeze({ name: one.name })
  builtInProperties.set(value, one)
  return value
}

/** The `splitbrain` module as seen by the protocols of an instructor's course. */
export const PROTOCOL_KIT = guestKit(
  {
    // Unlike an answer's, this one lets a node leave out `start` and `on`.
    defineNode: exposeToGuest(defineNode),
    defineProtocol: exposeToGuest((definition: unknown) => {
      if (typeof definition === 'object' && definition !== null) definitions.add(definition)
      return definition
    }),
    property: exposeToGuest((definition: unknown) => definition),
    atomicCommit: exposeToGuest((role: unknown) =>
      Object.freeze(atomicCommit(typeof role === 'string' ? role : undefined).map(placeholderFor)),
    ),
    consensus: exposeToGuest(() => Object.freeze(consensus().map(placeholderFor))),
    ...Object.fromEntries(
      Object.entries({
        effectOnce,
        linearizableRegister,
        electionSafety,
        leaderAppendOnly,
        leaderCompleteness,
        logMatching,
        stateMachineSafety,
      }).map(([name, one]) => [name, placeholderFor(one)]),
    ),
  },
  "a protocol imports defineNode, defineProtocol, property, the properties of the library, and types from 'splitbrain'",
)

/** A protocol from an instructor's course, together with the name it is exported under. */
interface GuestProtocol {
  readonly exportName: string
  readonly protocol: Protocol
}

/**
 * Returns the file's exported protocols and the faulty rule variants in its `flaws` export. Throws
 * `ProtocolProblem` if a definition is invalid.
 */
export function guestProtocols(module: GuestModule): {
  readonly protocols: readonly GuestProtocol[]
  readonly flawed: readonly RuleOverride[]
} {
  const { realm } = module
  const values = realm.enter(labelNumber('reading the exports'), () =>
    module.names().map((name) => ({ name, value: module.exportNamed(name) })),
  )
  const found = values.flatMap(({ name, value }) =>
    typeof value === 'object' && value !== null && definitions.has(value) ? [{ name, value }] : [],
  )
  const protocols = found.map(({ name, value }) => ({
    exportName: name,
    protocol: new ProtocolReader(module, value).read(),
  }))
  const variants = values.find(({ name }) => name === 'flaws')?.value
  return { protocols, flawed: variants === undefined ? [] : variantsOf(module, variants, protocols) }
}

type Fields = { readonly [name: string]: unknown }

/**
 * Reads one protocol definition. Guest values stay in the sandbox, and only copies and wrappers are returned.
 */
class ProtocolReader {
  private readonly fields: Fields
  private readonly protocolName: string
  private readonly isShort: boolean

  constructor(
    private readonly module: GuestModule,
    definition: object,
  ) {
    this.fields = fieldsOf(module, definition)
    this.protocolName = String(this.data('name') ?? 'the protocol')
    this.isShort = isShort(this.fields)
  }

  read(): Protocol {
    const unknown = Object.keys(this.fields).find((name) => !FIELDS.includes(name))
    if (unknown !== undefined) {
      const meant = this.isShort ? nearest(unknown, FIELDS) : null
      throw new ProtocolProblem(
        meant === null
          ? `${this.protocolName} has "${unknown}", which a protocol of a course cannot have; it may have ${FIELDS.join(', ')}`
          : `the protocol ${this.protocolName} has an unknown field "${unknown}"; did you mean "${meant}"?`,
      )
    }
    for (const name of this.isShort ? ['name', 'roles'] : ['name', 'cluster', 'roles', 'properties'])
      if (this.fields[name] === undefined)
        throw new ProtocolProblem(`${this.protocolName} needs "${name}" in defineProtocol({ ... })`)
    const data = Object.fromEntries(DATA.map((name) => [name, this.data(name)]))
    const label = this.wrap('label')
    const view = this.wrap('view')
    const definition = {
      ...withoutUndefined(data),
      ...withoutUndefined({
        assign: this.wrap('assign'),
        corrupt: this.wrap('corrupt'),
        lies: typeof this.fields['lies'] === 'function' ? this.lies() : this.data('lies'),
        pictures: this.pictures(),
        situations: this.situations(),
        invariants: this.predicates('invariants'),
        eventually: this.predicates('eventually'),
      }),
      // `label` and `view` run while a diagram is drawn, so their errors must not propagate.
      ...(label && { label: (body: Body) => attempt(() => (label(body) ?? body.type) as Label, body.type) }),
      ...(view && { view: (state: Value, role: string) => attempt(() => view(state, role), state) }),
      rules: this.rules(),
      roles: isRecord(this.fields['roles'])
        ? this.nodes(this.fields['roles'])
        : (rules: { readonly [name: string]: Rule }) => this.roles(rules),
      properties: this.properties(),
    }
    try {
      return defineProtocol(definition as unknown as ProtocolDefinition)
    } catch (error) {
      throw new ProtocolProblem((error as Error).message)
    }
  }

  private data(name: string): Value | undefined {
    const value = this.fields[name]
    return value === undefined ? undefined : this.enter(name, () => copyData(value, name))
  }

  private wrap(name: string): ((...args: unknown[]) => Value | undefined) | undefined {
    const value = this.fields[name]
    return value === undefined ? undefined : this.function(value, name)
  }

  /**
   * Wraps a guest function so that its arguments and result are copied. Errors are rethrown as a `RangeError`
   * whose message includes `label`.
   */
  private function(value: unknown, label: string): (...args: unknown[]) => Value | undefined {
    if (typeof value !== 'function')
      throw new ProtocolProblem(`${label} of ${this.protocolName} is not a function`)
    return (...args) =>
      this.enter(label, () => {
        const result: unknown = Reflect.apply(value, undefined, args.map(argumentOf))
        this.module.topLevel?.noteCall()
        return result === undefined ? undefined : copyData(result, `the result of ${label}`)
      })
  }

  private enter<T>(label: string, run: () => T): T {
    const name = `${this.protocolName}: ${label}`
    try {
      return this.module.realm.enter(labelNumber(name), run)
    } catch (error) {
      throw new RangeError(`${name} failed: ${(error as Error).message}`)
    }
  }

  private lies(): NonNullable<Protocol['lies']> {
    const lies = this.fields['lies'] as () => unknown
    return (said, { sign, ...known }) =>
      this.enter('lies', () => {
        const liar = { ...(argumentOf(known) as Fields), sign: argumentOf(sign) }
        const bodies = copyData(
          Reflect.apply(lies, undefined, [argumentOf(said), liar]) ?? null,
          'the result',
        )
        if (!Array.isArray(bodies) || !bodies.every((body) => typeof body?.type === 'string'))
          throw new TypeError(
            "it must return a list of messages, such as [{ type: 'vote', value: 'B' }], or []",
          )
        return bodies.map((body) => canonicalJson(body) as Body)
      })
  }

  /** Anything but an object of functions becomes a value that `defineProtocol` rejects. */
  private predicates(field: string): unknown {
    const all = this.fields[field]
    if (!isRecord(all)) return field in this.fields ? null : undefined
    return guestPredicates(this.module, this.protocolName, fieldsOf(this.module, all))
  }

  private situations(): unknown {
    const all = this.data('situations')
    if (!Array.isArray(all)) return all
    return all.map((one) => requiring(one, ['play'], `${this.protocolName}: a situation`))
  }

  private rules(): { readonly [name: string]: Rule } {
    const own = this.fields['rules']
    if (own === undefined) return {}
    return Object.fromEntries(
      Object.entries(fieldsOf(this.module, own)).map(([name, rule]) => [name, ruleOf(rule)]),
    )
  }

  private roles(rules: { readonly [name: string]: Rule }): { readonly [role: string]: AnyNode } {
    const { roles } = this.fields
    if (typeof roles !== 'function')
      throw new RangeError(`${this.protocolName}: "roles" is not a function that returns nodes`)
    const guests = guestsOf(rules)
    const { result, watch } = this.enter('roles', () =>
      this.module.watchVariables((): unknown => Reflect.apply(roles, undefined, [guests])),
    )
    return this.nodes(result, watch)
  }

  private nodes(roles: unknown, watch?: VariableWatch): { readonly [role: string]: AnyNode } {
    return Object.fromEntries(
      Object.entries(fieldsOf(this.module, roles)).map(([role, value]) => {
        const node = this.node(role, value, () => value, watch)
        if (!this.isShort) return [role, node]
        requireKnownFields(`the role ${role}`, fieldsOf(this.module, value), NODE_FIELDS)
        const withOwnHandlers: AnyNode['withOwnHandlers'] = (adapt) => {
          const adapted = this.node(role, value, () => adapt(value as AnyNode), watch)
          markHandlers(adapted, (path) => readHandlerMark(node, path))
          return adapted
        }
        return [role, { ...node, withOwnHandlers }]
      }),
    )
  }

  /** `handlers` runs inside the realm, and returns the object whose handlers the node gets. */
  private node(role: string, value: unknown, handlers: () => unknown, watch?: VariableWatch): AnyNode {
    const node = nodeIn(this.module, role, handlers, watch)
    if ('kind' in node)
      throw new RangeError(
        `${this.protocolName}: the role "${role}" is not a node: write defineNode({ ... })`,
      )
    return { ...node, ...this.nodeView(role, value), ...this.nodePicture(role, value) }
  }

  /**
   * Wraps a node's `view` function. It runs while a diagram is drawn, so if it throws, the wrapper returns
   * the whole state instead.
   */
  private nodeView(role: string, node: unknown): Pick<AnyNode, 'view'> {
    const { view } = fieldsOf(this.module, node)
    if (typeof view !== 'function') return {}
    const wrapped = this.function(view, `view of ${role}`)
    return { view: (state: Value) => attempt(() => wrapped(state), state) as StateView }
  }

  private nodePicture(role: string, node: unknown): Pick<AnyNode, 'picture'> {
    const { picture } = fieldsOf(this.module, node)
    if (picture === undefined) return {}
    const wrapped = this.function(picture, `picture of ${role}`)
    return { picture: (...args) => checkedPicture(wrapped(...args)) }
  }

  private pictures(): Pictures | undefined {
    const own = this.fields['pictures']
    if (own === undefined) return undefined
    const entries = Object.entries(fieldsOf(this.module, own))
    const isValid = ([name, draw]: [string, unknown]): boolean =>
      Object.hasOwn(CHECKED_PICTURES, name) && typeof draw === 'function'
    if (typeof own !== 'object' || own === null || !entries.every(isValid))
      throw new ProtocolProblem(
        `"pictures" of ${this.protocolName} must be an object with any of the functions votes, holds, tree, log and carries`,
      )
    const wrap =
      (name: keyof Pictures, draw: unknown) => (node: NodeSnapshot, steps?: readonly NodeSnapshot[]) => {
        const result = this.enter(`pictures.${name}`, () => {
          const args =
            name === 'carries' ? [argumentOf(node)] : [guestSnapshot(node), steps?.map(guestSnapshot)]
          const made: unknown = Reflect.apply(draw as () => unknown, undefined, args)
          return made === undefined ? undefined : copyData(made, 'the result')
        })
        return CHECKED_PICTURES[name](result)
      }
    return Object.fromEntries(entries.map(([name, draw]) => [name, wrap(name as keyof Pictures, draw)]))
  }

  private properties(): readonly AnyProperty[] {
    const list = this.fields['properties'] ?? (this.isShort ? [] : null)
    if (!Array.isArray(list))
      throw new ProtocolProblem(`"properties" of ${this.protocolName} is not a list of properties`)
    return Object.values(fieldsOf(this.module, list)).map((value) => {
      const known = typeof value === 'object' && value !== null ? builtInProperties.get(value) : undefined
      return known ?? this.property(fieldsOf(this.module, value))
    })
  }

  private property({ judge, see, ...rest }: Fields): AnyProperty {
    const { name, ...data } = this.enter('a property', () => copyData(rest, 'the property')) as {
      readonly [name: string]: Value
    }
    if (typeof name !== 'string' || name === '')
      throw new ProtocolProblem(`a property of ${this.protocolName} has no name, such as name: 'OneHolder'`)
    const judged = fieldsOf(this.module, judge)
    const functions = Object.entries(judged).map(([field, value]) => [
      field,
      typeof value === 'function'
        ? this.function(value, `${field} of ${name}`)
        : this.enter(field, () => copyData(value, field)),
    ])
    const kind = ownValue(JUDGE_FUNCTIONS, String(judged['kind']))
    if (kind === undefined || judged[kind] === undefined)
      throw new ProtocolProblem(
        `the property ${name} of ${this.protocolName} needs judge: { kind, ... }, such as judge: { kind: 'always', broken: (fold) => null }`,
      )
    const fold = this.function(see, `see of ${name}`)
    const definition = {
      ...data,
      name,
      see: (...args: unknown[]): Value => {
        const next = fold(...args)
        if (next === undefined) throw new RangeError(`see of ${name} returned nothing: return the new fold`)
        return next
      },
      judge: checkedJudge(Object.fromEntries(functions), this.protocolName, name),
    }
    return property(definition as unknown as PropertyDefinition)
  }
}

const DATA = [
  'name',
  'source',
  'says',
  'cluster',
  'params',
  'requests',
  'tolerates',
  'accept',
  'wire',
  'refusals',
  'unchanged',
  'tickMs',
  'rounds',
  'timing',
  'strict',
]
const FIELDS = [
  ...DATA,
  'situations',
  'rules',
  'roles',
  'assign',
  'properties',
  'invariants',
  'eventually',
  'corrupt',
  'lies',
  'label',
  'view',
  'pictures',
]

/** Returns an object's fields without copying the guest values. A getter is treated as undefined. */
function fieldsOf({ realm }: GuestModule, value: unknown): Fields {
  return realm.enter(labelNumber('reading a definition'), () =>
    typeof value !== 'object' || value === null
      ? {}
      : Object.fromEntries(
          Object.keys(value)
            .filter((key) => key !== '__proto__')
            .map((key) => [key, dataProperty(value, key)]),
        ),
  )
}

/**
 * Prepares an argument for guest code. Data is copied, and a function is wrapped so that its arguments and
 * result are copied.
 */
function argumentOf(value: unknown): unknown {
  if (typeof value !== 'function') return value === undefined ? undefined : copyData(value, 'an argument')
  return exposeToGuest((...args: unknown[]) => {
    const result: unknown = Reflect.apply(
      value,
      undefined,
      args.map((arg) => copyData(arg, 'an argument')),
    )
    return result === undefined ? undefined : copyData(result, 'a result')
  })
}

function guestsOf(rules: { readonly [name: string]: Rule }): Fields {
  return Object.freeze(
    Object.fromEntries(Object.entries(rules).map(([name, rule]) => [name, guestRules.get(rule)])),
  )
}

/** Copies a node or a step for guest code, which gets its own rule functions back. */
function guestSnapshot({ rules, ...data }: NodeSnapshot): Fields {
  return { ...(copyData(data, 'an argument') as Fields), rules: guestsOf(rules as Protocol['rules']) }
}

function ruleOf(rule: unknown): Rule {
  const outside: Rule = () => {
    throw new Error('a rule of a protocol of a course runs only in its own nodes')
  }
  guestRules.set(outside, rule)
  shareMark(outside, rule)
  return outside
}

function variantsOf(
  module: GuestModule,
  list: unknown,
  protocols: readonly GuestProtocol[],
): readonly RuleOverride[] {
  if (!Array.isArray(list)) throw new ProtocolProblem('"flaws" is not a list')
  return Object.values(fieldsOf(module, list)).map((value) => {
    const { is, ...fields } = fieldsOf(module, value)
    const { rule, name, says = '', protocol = protocols[0]?.protocol.name } = fields
    const of = protocols.find((one) => one.protocol.name === protocol)?.protocol
    if (
      of === undefined ||
      !Object.hasOwn(of.rules, String(rule)) ||
      typeof name !== 'string' ||
      typeof is !== 'function'
    )
      throw new ProtocolProblem(
        `a flaw is { rule, name, says, is } with a rule of the protocol; ${String(protocol)} has the rules ${Object.keys(of?.rules ?? {}).join(', ') || '(none)'}`,
      )
    // Before the field existed, authors marked a variant by this word in its description.
    const safe = Boolean(fields['safe'] ?? /\bsafe\b/.test(String(says)))
    return { protocol: of.name, rule: String(rule), name, says: String(says), safe, is: ruleOf(is) }
  })
}
