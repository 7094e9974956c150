/** Keeps a session's list of lines in step with what the visitor plays, clicks and shares. */
import { sameCanonical } from '../../../core/base/canonical.ts'
import { attempt } from '../../../core/base/errors.ts'
import { type Story, storyOf, tokenOf } from '../../../core/run/trace/token.ts'
import { joinEntries, listLines } from '../../../core/scenario/lines/script.ts'
import { isSameStep, spellSteps } from '../../../core/scenario/lines/spellSteps.ts'
import { changedSince, keep, replayRun } from '../../../core/scenario/replayRun.ts'
import { effectOf, type Session } from '../../../core/scenario/session.ts'
import type { Choice } from '../../../core/world/choice.ts'
import { checkSize } from './limits.ts'
import type { Recording } from './recording.ts'

/** A link may come from anyone, and each setting among its lines repeats all those before it. */
const MAX_SHARED_LINES = 500

/** Adds the lines for the steps that have been played. They join the last entry, so that `undo` removes what was done, and not what was watched. */
export function catchUp(session: Session, recording: Recording, at: number): void {
  const played = recording.moments.slice(session.current.moments.length, at)
  const entries = session.script.length
  addSteps(
    session,
    played.map(({ choice }) => choice),
  )
  session.script = joinEntries(session.script, entries - 1)
}

/** Takes the steps as lines. If one of them has no words, the run becomes a single `replay`. */
export function addSteps(session: Session, choices: readonly Choice[]): void {
  const lines = spellSteps(session, choices)
  session.batch(() => {
    for (const line of lines ?? []) session.execute(line)
    if (lines !== null) return
    for (const choice of choices) session.take(choice)
    startScript(session, session.script)
  })
}

export function shareRun(session: Session, wait: readonly Choice[]): string {
  const lines = session.script.map(({ typed }) => typed)
  const story = storyOf(session.token(wait))
  return tokenOf(lines.flat().length > MAX_SHARED_LINES ? story : { ...story, lines })
}

/** The trace decides what the run is, and its lines are used only if they lead there. Returns a warning, or null. */
export function openStory(session: Session, story: Story): string | null {
  checkSize(story.names, story.trace.length)
  if (story.lines !== undefined && attempt(() => typeLines(session, story), false)) return null
  const problem = session.batch(() => replayRun(session, story)) ?? changedSince(session, story)
  startScript(session, [])
  return problem
}

/** Makes the lines of the current run the first and only entry. */
export function foldScript(session: Session): void {
  const lines = listLines(session.script)
  if (lines.at(-1)?.to !== session.current.moments.length) startScript(session, [])
  else session.script = [{ typed: lines.map(({ line }) => line), lines, isWhole: true }]
}

/** Lists a run that no lines have made as the replay of its token. */
function startScript(session: Session, earlier: Session['script']): void {
  const line = `replay ${tokenOf(keep(session)!)}`
  session.script = [
    ...earlier,
    { typed: [line], lines: [{ line, from: 0, to: session.current.moments.length }], isWhole: true },
  ]
}

function typeLines(session: Session, story: Story): boolean {
  const { lines = [], trace } = story
  if (lines.flat().length > MAX_SHARED_LINES) return false
  const copy = session.copy()
  copy.script = []
  copy.guard = ({ model, moments }) => checkSize(model.cluster.names, moments.length)
  for (const [i, entry] of lines.entries()) {
    for (const line of entry) {
      if (effectOf(line, copy) !== 'changes') return false
      copy.execute(line)
    }
    copy.script = joinEntries(copy.script, i)
  }
  const { moments } = copy.current
  const isPrefix = moments.every(({ choice }, i) => trace[i] && isSameStep(choice, trace[i]))
  if (!isPrefix) return false
  addSteps(copy, trace.slice(moments.length))
  const { program, rules, met } = storyOf(copy.token())
  if (!sameCanonical([program, rules, met ?? null], [story.program, story.rules, story.met ?? '']))
    return false
  session.run = copy.run
  session.script = joinEntries(copy.script, lines.length - 1)
  return true
}
