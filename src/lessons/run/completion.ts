/**
 * Provides completions for commands and TypeScript at the prompt. This module never evaluates code, so it
 * loads quickly.
 */

import type { Value } from '../../core/base/canonical.ts'
import { FUNCTION_NAMES } from '../../core/scenario/functionHelp.ts'
import { completePrompt } from '../../core/scenario/prompt/completePrompt.ts'
import { findCommand } from '../../core/scenario/selectCommand.ts'
import type { Session } from '../../core/scenario/session.ts'
import { LANGUAGE, UNAVAILABLE } from '../../host/sandbox/globals.ts'
import { type Outline, outlineValue } from '../../host/sandbox/outlineValue.ts'

export const STATE_NAMES = ['nodes', 'wire', 'clients', 'now']
const CONSTANTS = ['true', 'false', 'null', 'undefined']

/** The global names that a line of TypeScript may start with. */
export const TYPED_NAMES: ReadonlySet<string> = new Set([
  'console',
  'Math',
  ...LANGUAGE,
  ...Object.keys(UNAVAILABLE),
  ...FUNCTION_NAMES,
  ...STATE_NAMES,
  ...CONSTANTS,
])

/**
 * Returns the globals that expose the current state to TypeScript.
 *
 * `nodes` holds each node's state, which is null while the node is down. `wire` lists the messages in flight,
 * `clients` holds the client requests, and `now` is the time in milliseconds.
 */
export function promptGlobals({ run }: Session): { readonly [name: string]: Value } {
  const state = run?.worlds.at(-1)
  const nodes = Object.entries(state?.nodes ?? {}).map(([name, slot]) => [name, slot.state])
  const network = (state?.wire ?? []).map(({ from, to, body }) => ({ ...body, from, to }))
  const clients = Object.entries(state?.clients ?? {}).map(([name, requests]) => [name, [...requests]])
  return {
    nodes: Object.fromEntries(nodes),
    wire: network,
    clients: Object.fromEntries(clients),
    now: (state?.timeUs ?? 0) / 1000,
  }
}

/**
 * Returns completions for the last word of a command or a line of TypeScript, best first. `declared` lists
 * the names declared by earlier lines, and `variables` has their properties. A first word that could be a command is completed as one, or as a function.
 */
export function completeLine(
  session: Session,
  head: string,
  declared: readonly string[] = [],
  variables: Outline = new Map(),
): readonly string[] {
  const first = /^\s*(\S+)\s/.exec(head)?.[1]
  const isCommand = first !== undefined && findCommand(session.commands, first) !== undefined
  const words = completePrompt(session, head)
  if (isCommand || (first !== undefined && words.length > 0)) return words
  const functions = FUNCTION_NAMES.filter((name) => name.startsWith(head.trim()))
  return words.length > 0
    ? [...new Set([...words, ...declared.filter((name) => name.startsWith(head.trim())), ...functions])]
    : completeTypeScript(session, head, declared, variables)
}

export function completeTypeScript(
  session: Session,
  head: string,
  declared: readonly string[] = [],
  variables: Outline = new Map(),
): readonly string[] {
  const typing = /\S*$/.exec(head)![0]
  const [path = ''] = /[A-Za-z_$][\w$]*(?:\??\.[A-Za-z_$][\w$]*|\[\d+\])*(?:\??\.)?$/.exec(typing) ?? []

  const at = path.lastIndexOf('.')
  const known =
    at < 0
      ? [...STATE_NAMES, ...FUNCTION_NAMES, ...declared, ...LANGUAGE, 'console', 'Math', ...CONSTANTS]
      : propertiesAt(path.slice(0, at), session, declared, variables)
  const stem = typing.slice(0, typing.length - (path.length - (at + 1)))
  const partial = path.slice(at + 1)
  const names = known.filter((name) => name.startsWith(partial) && (partial !== '' || at >= 0))
  return [...new Set(names)].map((name) => stem + name)
}

function propertiesAt(
  path: string,
  session: Session,
  declared: readonly string[],
  variables: Outline,
): readonly string[] {
  const steps = path
    .replace(/\[\d+\]/g, '.0')
    .split(/[?.]+/)
    .filter(Boolean)
  const [root = ''] = steps
  const isOwn = declared.includes(root) || root === '_'
  if (!isOwn && STATE_NAMES.includes(root)) return fieldsOf(valueAt(promptGlobals(session), path))
  const isBuiltIn = !isOwn && (root === 'Math' || LANGUAGE.includes(root))
  const roots = isBuiltIn ? new Map([[root, outlineValue(Reflect.get(globalThis, root))]]) : variables
  let outline = isOwn || isBuiltIn ? roots : undefined
  for (const step of steps) outline = outline?.get(step)
  // The sandbox has no `Math.random`.
  return [...(outline?.keys() ?? [])].filter(
    (name) => /^[A-Za-z_$][\w$]*$/.test(name) && `${path}.${name}` !== 'Math.random',
  )
}

function valueAt(globals: { readonly [name: string]: Value }, path: string): unknown {
  let value: unknown = globals
  for (const [, name, index] of path.matchAll(/([A-Za-z_$][\w$]*)|\[(\d+)\]/g)) {
    if (typeof value !== 'object' || value === null) return undefined
    if (name !== undefined && !Object.hasOwn(value, name)) return undefined
    value = (value as { readonly [key: string]: unknown })[name ?? index!]
  }
  return value
}

/** Returns the property names to offer after a dot. */
function fieldsOf(value: unknown): readonly string[] {
  if (value instanceof Map) return ['get', 'has', 'keys', 'values', 'entries', 'size', 'forEach']
  if (value instanceof Set) return ['has', 'values', 'size', 'forEach']
  if (Array.isArray(value))
    return ['length', 'map', 'filter', 'find', 'some', 'every', 'at', 'slice', 'forEach']
  return typeof value === 'object' && value !== null ? Object.keys(value) : []
}
