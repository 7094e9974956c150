/** Gives checks access to the nodes that the learner's answer exports. Their handlers run in the sandbox. */

import { messageOf } from '../../core/base/errors.ts'
import type { AnyNode } from '../../core/node/node.ts'
import { RefusedCode } from '../../host/sandbox/guestError.ts'
import type { GuestModule } from '../../host/sandbox/guestModule.ts'
import { guestNode } from '../../host/sandbox/guestNode.ts'
import { type CheckRun, currentRun } from './checkRun.ts'

/**
 * Returns the nodes that the answer exports under the given names. The file is reloaded for each check. If it
 * throws or an export is missing, the check fails with an explanation for the learner.
 */
export function answer<Name extends string>(...names: readonly Name[]): { readonly [name in Name]: AnyNode } {
  const run = currentRun()
  const module = run.store === null ? moduleOf(run) : null
  const nodeNamed = (name: string): AnyNode => (module === null ? run.store!.node : nodeOf(run, module, name))
  return Object.fromEntries(names.map((name) => [name, nodeNamed(name)])) as {
    readonly [name in Name]: AnyNode
  }
}

function moduleOf(run: CheckRun): GuestModule {
  let module: GuestModule | null
  try {
    module = run.loadAnswer()
  } catch (error) {
    // A check that throws has an error, which leaves the answer ungraded.
    if (error instanceof RefusedCode) throw error
    return fail(run, `the file could not be loaded: ${messageOf(error)}`, [], error)
  }
  if (module === null)
    throw new Error('answer() works only inside a test that splitbrain check, audit or grade runs')
  return module
}

function nodeOf(run: CheckRun, module: GuestModule, name: string): AnyNode {
  const node = readNode(run, module, name)
  if (!('kind' in node)) return node
  const advice = `write: export const ${name} = defineNode({ ... })`
  if (node.kind === 'strange')
    return fail(run, `the export "${name}" is not a node but ${node.found}; ${advice}`, [name])
  const { names } = node
  const others =
    names.length === 1 && names[0] === 'default'
      ? 'has a default export, but'
      : names.length > 0
        ? `exports ${names.map((other) => `"${other}"`).join(' and ')}, but`
        : 'exports'
  return fail(run, `the answer ${others} no "${name}"; ${advice}`, [name, ...names])
}

function readNode(run: CheckRun, module: GuestModule, name: string): ReturnType<typeof guestNode> {
  try {
    return guestNode(module, name)
  } catch (error) {
    return fail(run, `the export "${name}" could not be read: ${(error as Error).message}`, [name], error)
  }
}

/**
 * Fails the check. `names` lists identifiers in the answer, and the report points to where one of them is
 * declared.
 */
function fail(run: CheckRun, happened: string, names: readonly string[], error?: unknown): never {
  const threw =
    error instanceof Error ? { handler: '', message: error.message, stack: error.stack ?? '' } : undefined
  return run.fail({
    verdict: 'failed',
    happened,
    why: 'the checks cannot run your file until this is corrected',
    names,
    ...(threw && { threw }),
  })
}
