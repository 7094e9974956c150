/** Writes the starter of an exercise: the types of the protocol's messages, and an empty handler for each. */

import { capitalize } from '../../../../src/core/base/text/text.ts'
import { nameOf, nodesIn, type Syntax, walk } from '../../../../src/host/source/scopes.ts'
import { key, literal } from '../templates/literal.ts'
import { type Root, SourceFiles, variableFor } from './flatten.ts'
import { fieldsOf, freeNames } from './freeNames.ts'
import type { SourceModule } from './sourceModule.ts'

export interface StarterRole {
  readonly role: string
  readonly handlers: readonly string[]
  /** The timers that the checks know by name, or null if the role has no timers at all. */
  readonly timers: readonly string[] | null
  /** The name of the type of its messages. Without one, their fields are untyped JSON. */
  readonly messages?: string | undefined
  /** The name of the type of its config. */
  readonly config?: string | undefined
}

/** Gives each role the message and config types of its `defineNode` call, unless they depend on any logic. */
export function typedStarter(
  files: SourceFiles,
  entry: SourceModule,
  roles: readonly StarterRole[],
  roots: readonly Root[],
): string {
  const added = new Map<string, string>()
  const wanted: Root[] = []
  const typed = roles.map((one, i): StarterRole => {
    const found = nodeCall(files, entry, roots[i]!, one.handlers)
    const [, messages, config] = nodesIn(nodesIn(found?.call['typeArguments'])[0]?.['params'])
    if (found === null || messages === undefined) return one
    const { module, isTopLevel } = found
    const copy = (type: Syntax | undefined, suffix: string): string | undefined => {
      if (type === undefined || !isTopLevel(type)) return undefined
      const needed = files.neededBy(files.declarationsUsed(module, freeNames(type)))
      if (!needed.every(({ node }) => /^TS(?:TypeAlias|Interface)/.test(node.type))) return undefined
      const text = module.text.slice(type.start, type.end)
      // A wrapper around the node may add handlers that its type doesn't list.
      const all = [text, ...needed.map(({ module, node }) => module.text.slice(node.start, node.end))].join()
      if (suffix === 'Message' && !one.handlers.every((handler) => all.includes(handler))) return undefined
      const isNamed = /^\w+$/.test(text) && needed.length > 0
      const name = `$${suffix}${i}`
      const alias = `\nexport type ${name} = ${text}\n`
      const link = `\nexport type { ${text} as ${name} }\n`
      added.set(module.file, (added.get(module.file) ?? '') + (isNamed ? link : alias))
      added.set('', `${added.get('') ?? ''}import type { ${name} } from './${module.file}'\n`)
      const as = isNamed ? text : `${capitalize(variableFor(one.role))}${suffix}`
      wanted.push({ name, as, isExported: false })
      return name
    }
    return { ...one, messages: copy(messages, 'Message'), config: copy(config, 'Config') }
  })
  // The starter is flattened as a file of its own, so that it gets the final names of the types.
  const own = `import { type Body, defineNode } from 'splitbrain'\n${added.get('') ?? ''}${starterText(typed)}`
  const extended = new SourceFiles((file) => {
    const text = file === '$starter.ts' ? own : files.module(file)?.text
    return text === undefined ? null : text + (added.get(file) ?? '')
  })
  return extended.flatten(extended.module('$starter.ts')!, [...starterRoots(roles), ...wanted])
}

function starterRoots(roles: readonly StarterRole[]): readonly Root[] {
  return roles.map(({ role }) => ({ name: variableFor(role), as: role, isExported: true }))
}

/** Returns a starter whose messages have untyped fields. */
export function untypedStarter(roles: readonly StarterRole[]): string {
  const files = new SourceFiles(
    () => `import { type Body, defineNode } from 'splitbrain'\n${starterText(roles)}`,
  )
  return files.flatten(files.module('starter.ts')!, starterRoots(roles))
}

interface NodeCall {
  readonly call: Syntax
  readonly module: SourceModule
  /** Returns whether a type is free of the type parameters and local types around the call. */
  isTopLevel(type: Syntax): boolean
}

/** Finds the `defineNode` call behind a role: the one that lists its handlers, or the only one if it lists none. */
function nodeCall(
  files: SourceFiles,
  entry: SourceModule,
  root: Root,
  handlers: readonly string[],
): NodeCall | null {
  const calls: NodeCall[] = []
  for (const { node, module, uses } of files.neededBy(files.declarationsOf(entry, root.name)))
    walk(node, [], '', (call) => {
      if (call.type !== 'CallExpression' || nameOf(call['callee']) !== 'defineNode') return
      const isTopLevel = (type: Syntax): boolean =>
        freeNames(type).every(({ start }) => uses.some((use) => use.start === start))
      calls.push({ call, module, isTopLevel })
    })
  const handledBy = ({ call }: NodeCall): string =>
    [...(fieldsOf(fieldsOf(nodesIn(call['arguments'])[0])?.get('on'))?.keys() ?? [])].join()
  const exact = calls.filter((one) => handledBy(one) === handlers.join())
  return exact.length === 1 ? exact[0]! : calls.length === 1 && handledBy(calls[0]!) === '' ? calls[0]! : null
}

function starterText(roles: readonly StarterRole[]): string {
  return roles.map(nodeText).join('')
}

function nodeText({ role, handlers, timers, messages, config }: StarterRole): string {
  const name = variableFor(role)
  const state = `${capitalize(name)}State`
  const untyped =
    handlers.length === 0 ? 'never' : `Body & (${handlers.map((type) => `{ type: '${type}' }`).join(' | ')})`
  const stubs = handlers.map(
    (type) => `    ${key(type)}(_state, _message, _ctx) {\n      // Handle ${type} here.\n    },\n`,
  )
  const timerStubs = (timers ?? []).map(
    (timer) =>
      `    // The checks depend on this name: ctx.arm(${literal(timer)}, ms).\n    ${key(timer)}(_state, _ctx) {},\n`,
  )
  const timersField = `  /** A handler for each timer, under the name that you pass to ctx.arm(name, ms). */
  timers: {${timerStubs.length === 0 ? '' : `\n${timerStubs.join('')}  `}},
`
  return `
/** The in-memory state, which a crash erases. Add the fields that you need. */
interface ${state} {}

const ${name} = defineNode<${[state, messages ?? untyped, ...(config === undefined ? [] : [config])].join(', ')}>({
  /** Runs at the first boot and after every restart. ctx.boot says which. */
  start: (_ctx) => ({}),
  on: {${stubs.length === 0 ? '' : `\n${stubs.join('')}  `}},
${timers === null ? '' : timersField}})
`
}
