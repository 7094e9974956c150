/** Saves a run as its cluster configuration and trace, and restores it by replaying the trace. */

import { currentChoice } from '../../migrations/traces/currentChoice.ts'
import type { Json } from '../base/canonical.ts'
import { sentence } from '../base/text/localizableText.ts'
import { hasDiverged } from '../run/trace/stateHash.ts'
import type { Story } from '../run/trace/token.ts'
import type { Budgets } from '../world/budgets.ts'
import type { RuleOverride } from '../world/model.ts'
import { ScenarioProblem } from './problem.ts'
import type { Origin, Run, SavedRun, Session } from './session.ts'
import { nearest } from './words.ts'

/** Returns a serializable snapshot of the session's run, or null if there is no cluster. */
export function keep(session: Session): SavedRun | null {
  const { run } = session
  if (run === null) return null
  return { ...run.origin, budgets: run.budgets, trace: run.moments.map((step) => step.choice) }
}

/**
 * Replays a trace in a session as far as possible. Returns the reason if the replay stops early, and null
 * otherwise.
 */
export function replayRun(session: Session, trace: Story): string | null {
  createCluster(session, trace, trace.budgets ?? {})
  for (const [i, choice] of trace.trace.entries()) {
    try {
      session.take(currentChoice(session.world, choice))
    } catch (error) {
      if (!(error instanceof ScenarioProblem)) throw error
      session.run = { ...session.current, cutShort: { after: session.current.moments.at(-1) } }
      return `The story stops at step ${i + 1} of ${trace.trace.length}: ${error.message}.`
    }
  }
  return null
}

/**
 * Returns whether a run ends where a replay stopped early. No property may be reported as holding there,
 * because the missing steps may be the ones that violate it.
 */
export function isCutShort({ cutShort, moments }: Run): boolean {
  return cutShort !== undefined && cutShort.after === moments.at(-1)
}

/**
 * Checks a completed replay against its recording. Returns a warning if the replay has diverged, and null
 * otherwise.
 */
export function changedSince(session: Session, trace: Story): string | null {
  const { worlds, moments } = session.current
  const isAdapted = moments.some(({ choice }, i) => choice !== trace.trace[i])
  if (!isAdapted && !hasDiverged(trace, worlds)) return null
  if (trace.inNotebook)
    return `${trace.program} has changed since this trace was recorded, or the trace is from another file's protocol of the same name. The same choices now lead to another state`
  return `${trace.program} has changed since this trace was recorded. The same choices now lead to another state`
}

/**
 * Creates the cluster that `origin` describes, in its initial state. Throws `ScenarioProblem` for an unknown
 * protocol.
 */
export function createCluster(session: Session, origin: Origin, budgets: Partial<Budgets>): void {
  const protocol = session.protocols.find((one) => one.name === origin.program)
  if (origin.inNotebook && !protocol?.inNotebook)
    throw new ScenarioProblem(
      0,
      sentence`this trace runs the protocol ${origin.program} of a notebook, so replay it at the prompt of "splitbrain repl FILE"`,
    )
  if (protocol?.inNotebook && !origin.inNotebook)
    throw new ScenarioProblem(
      0,
      sentence`this trace runs the course's ${origin.program}, which your own protocol of that name hides here`,
    )
  if (protocol === undefined) {
    const names = session.protocols.map((one) => one.name)
    throw new ScenarioProblem(
      0,
      sentence`no protocol is called "${origin.program}"`,
      nearest(origin.program, names),
    )
  }
  session.make({
    protocol,
    names: origin.names,
    ...splitParams(origin),
    rules: origin.rules.map((rule) => ruleOf(session, origin.program, rule)),
    options: origin.options,
    budgets,
    ...(origin.clients !== undefined && { clients: origin.clients }),
  })
}

function ruleOf(session: Session, program: string, rule: string): RuleOverride {
  const found = session.alternatives.find(
    (one) => one.protocol === program && `${one.rule}=${one.name}` === rule,
  )
  if (found !== undefined) return found
  throw new ScenarioProblem(
    0,
    sentence`this story needs ${rule}, which ${program} does not know: it may come from another version of splitbrain`,
  )
}

/** Splits parameters into cluster-wide ones, such as `votes`, and per-node overrides, such as `n1.votes`. */
function splitParams({ params }: Origin) {
  const all: Record<string, Json> = {}
  const overrides: Record<string, Record<string, Json>> = {}
  for (const [name, value] of Object.entries(params)) {
    const [node, field] = name.split('.')
    if (field === undefined) all[name] = value
    else overrides[node!] = { ...overrides[node!], [field]: value }
  }
  return { params: all, overrides }
}
