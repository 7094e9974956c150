/** Finds the step at which two settings of a figure part, by replaying the choices of one under the other. */

import { canonicalText } from '../../../core/base/canonical.ts'
import { ignoreError } from '../../../core/base/errors.ts'
import type { Story } from '../../../core/run/trace/token.ts'
import { ScenarioProblem } from '../../../core/scenario/problem.ts'
import { createCluster } from '../../../core/scenario/replayRun.ts'
import type { Origin } from '../../../core/scenario/session.ts'
import { type Run, Session } from '../../../core/scenario/session.ts'
import { jsonOf } from '../../../core/scenario/words.ts'
import { apply } from '../../../core/world/apply.ts'
import { type Choice, parcelOf } from '../../../core/world/choice.ts'
import { type NodeSlot, slotText } from '../../../core/world/world.ts'
import type { Control, Setting } from '../../format/figure/controls.ts'
import { CORRECT } from '../../format/figure/parseControls.ts'

/** A setting that differs from another in one rule, or in one parameter that stands for a rule. */
export interface Twin {
  /** The index of the rule's control. */
  readonly control: number
  readonly setting: Setting
}

export interface Fork extends Twin {
  /** The number of the first step that differs, counted from 1. */
  readonly at: number
  /** The twin's run up to and including that step, which it lacks if it is impossible there. */
  readonly run: Run
}

/** The name of a control that switches a rule is this prefix and the rule's name. */
const RULE_PREFIX = 'rule.'

/** Lists the twins of a setting, starting with the rules that the reader has changed, and then the faulty ones. */
export function twinsOf(controls: readonly Control[], setting: Setting, run: Run | null): Twin[] {
  const rank = ({ control }: Twin): number => {
    if (setting[control] !== controls[control]?.initial) return 0
    return setting[control] === CORRECT ? 2 : 1
  }
  const twins = controls.flatMap((control, index) => {
    if (!control.name.startsWith(RULE_PREFIX) && !isFix(control, run)) return []
    return [{ control: index, setting: setting.with(index, otherValue(control, setting[index])) }]
  })
  return twins.sort((a, b) => rank(a) - rank(b))
}

/** A design has no rules: it switches its fix with a parameter. Any other protocol's parameters change the setup. */
function isDesign({ model }: Run): boolean {
  return model.protocol.inNotebook === true || model.protocol.strict === true
}

function isFix({ name, options }: Control, run: Run | null): boolean {
  return run !== null && isDesign(run) && options.length === 2 && name in run.origin.params
}

/** Returns whether the twin could be the setting that has the bug. A parameter doesn't say which value is the fix. */
export function mayBeFaulty(controls: readonly Control[], setting: Setting, { control }: Twin): boolean {
  return !controls[control]!.name.startsWith(RULE_PREFIX) || setting[control] === CORRECT
}

/** Prefers the correct rule, and then the variant that the cell is written with. A control has at least two values. */
function otherValue({ initial, options }: Control, current: string | undefined): string {
  const others = options.map(({ value }) => value).filter((value) => value !== current)
  return [CORRECT, initial].find((value) => others.includes(value)) ?? others[0]!
}

/** Returns the first twin's fork that comes after the step `from`, or else one that doesn't. */
export function firstFork(
  session: Session,
  controls: readonly Control[],
  twins: readonly Twin[],
  from: number,
): Fork | null {
  let hidden: Fork | null = null
  for (const twin of twins) {
    const fork = forkOf(session, controls, twin)
    if (fork !== null && fork.at > from) return fork
    hidden ??= fork
  }
  return hidden
}

/** Returns null if the rule makes no difference in the session's run, or if the nodes differ from the start. */
export function forkOf(session: Session, controls: readonly Control[], twin: Twin): Fork | null {
  const { origin, moments } = session.current
  const switched = withValue(origin, controls[twin.control]!.name, twin.setting[twin.control]!)
  const story = { ...switched, trace: moments.map(({ choice }) => choice) }
  // The audit reports a variant that doesn't exist.
  const found = ignoreError(ScenarioProblem, () => firstDifference(session, story))
  return found === null || found.at === 0 || found.at > moments.length ? null : { ...twin, ...found }
}

function withValue(origin: Origin, name: string, value: string): Origin {
  if (!name.startsWith(RULE_PREFIX)) return { ...origin, params: { ...origin.params, [name]: jsonOf(value) } }
  const prefix = `${name.slice(RULE_PREFIX.length)}=`
  const others = origin.rules.filter((rule) => !rule.startsWith(prefix))
  return { ...origin, rules: value === CORRECT ? others : [...others, `${prefix}${value}`] }
}

/**
 * Replays a story until it differs from the session's run. `at` is 0 if the clusters differ from the start, and
 * one more than the length of the shorter run if that is a prefix of the other.
 */
export function firstDifference(session: Session, story: Story): Pick<Fork, 'at' | 'run'> {
  const own = session.current
  const other = new Session(session)
  createCluster(other, story, {})
  const setupOf = ({ names, params }: Origin): string => canonicalText([names, isDesign(own) ? {} : params])
  const isSameCluster = setupOf(own.origin) === setupOf(story)
  if (!isSameCluster || !isSameStep(own, other.current, 0)) return { at: 0, run: other.current }
  const choices = story.trace.slice(0, own.moments.length)
  const index = other.batch(() =>
    choices.findIndex((choice, i) => !take(other, choice) || !isSameStep(own, other.current, i + 1)),
  )
  return { at: (index < 0 ? choices.length : index) + 1, run: other.current }
}

/** Returns whether the choice was possible. */
export function take(session: Session, choice: Choice): boolean {
  const applied = apply(session.current.model, session.world, choice)
  if (applied.kind === 'applied') session.push(applied.world, applied.moment)
  return applied.kind === 'applied'
}

/** The steps before are known to be the same, so only the nodes that this one has touched need comparing. */
function isSameStep(a: Run, b: Run, at: number): boolean {
  const isTouched = (name: string, { worlds }: Run): boolean =>
    worlds[at]?.nodes[name] !== worlds[at - 1]?.nodes[name]
  const touched = a.origin.names.filter((name) => isTouched(name, a) || isTouched(name, b))
  return (
    isSameChoice(a.moments[at - 1]?.choice, b.moments[at - 1]?.choice) &&
    outcomeText(a, at, touched) === outcomeText(b, at, touched)
  )
}

function isSameChoice(a: Choice | undefined, b: Choice | undefined): boolean {
  return a === b || (a !== undefined && b !== undefined && choiceKey(a) === choiceKey(b))
}

/** Describes what a step has sent and output, and how it has left `nodes`. Step 0 is the start of the cluster. */
function outcomeText({ worlds, moments }: Run, at: number, nodes: readonly string[]): string {
  const world = worlds[at]!
  const { sent = world.wire, outputs = [] } = moments[at - 1] ?? {}
  const states = nodes.map((name) => nodeText(world.nodes[name]!))
  return canonicalText([sent.map(parcelOf), outputs]) + states.join('\n')
}

function nodeText(slot: NodeSlot): string {
  return `${slotText(slot)} ${slot.timers.map(({ fromUs, dueUs }) => `${fromUs}..${dueUs}`)}`
}

/** Returns a text that is equal for equal choices, even if a token has dropped the undefined fields of one. */
export function choiceKey(choice: Choice): string {
  return canonicalText(JSON.parse(JSON.stringify(choice)))
}
