/** Turns a lesson's challenge into a puzzle and its judge. */
import { say, t } from '../../../core/base/text/language.ts'
import { currentViolation } from '../../../core/run/explore/evaluateProperties.ts'
import type { Choice } from '../../../core/world/choice.ts'
import { type Fault, isFaultKind } from '../../../core/world/choiceKinds.ts'
import { kindOfCommand, MOVE_KINDS } from '../../../core/world/moveKinds.ts'
import type { ChallengeCell, Lesson } from '../../format/lesson.ts'
import { challengeProgress } from '../challengeProgress.ts'
import { borrowedLook } from './borrowedLook.ts'
import type { Judge, Puzzle } from './puzzle.ts'

const CRASH_MIDWAY = /^deliver .* crash=\d+$/
/** A lie that names a whole message: by its label, or by its type and fields. */
const LIE = /^(?:traitor|byzantine) (\S+) tells \S+ (?:saying="[^"]*"|(?:also )?\w+(?: [\w.]+=\S+)*)$/

/** Allows losses, the kinds of fault that the solution uses, and its other commands as they are. */
export function challengePuzzle(cell: ChallengeCell, lesson: Lesson): Puzzle {
  const { commands, steps, isUnlimited, solution, moves } = cell
  const lines = solution.filter((line) => !line.startsWith('#'))
  const used = lines.flatMap((line) => plainMoveIn(line) ?? [])
  const others = lines.filter(
    (line) => plainMoveIn(line) === null && !CRASH_MIDWAY.test(line) && !LIE.test(line),
  )
  return {
    setup: commands.map(({ text }) => text),
    faults: [...new Set<Fault>(['drop', ...used.filter(isFaultKind)])],
    crashesMidway: lines.some((line) => CRASH_MIDWAY.test(line)),
    traitors: [...new Set(lines.flatMap((line) => LIE.exec(line)?.[1] ?? []))],
    extras: moves ?? [...new Set(others)].sort().map((line) => ({ label: line, line })),
    limit: isUnlimited ? null : steps,
    look: borrowedLook(cell, lesson),
    solution: lines,
  }
}

/** Returns the kind of a command that a board offers by itself, or null for any other, such as `crash tm process`. */
function plainMoveIn(line: string): Choice['kind'] | null {
  const [command = '', ...words] = line.split(' ')
  const kind = kindOfCommand(command)
  if (kind === null || /\b(?:crash|disk)=/.test(line) || line.startsWith('deliver all')) return null
  if (kind === 'cut') return /^\S+ \| [^|]+$/.test(words.join(' ')) ? kind : null
  return MOVE_KINDS[kind].on === 'node' && words.length !== 1 ? null : kind
}

export function challengeJudge(cell: ChallengeCell): Judge {
  return (session, start) => {
    const { steps, done } = challengeProgress(cell, session, start)
    const { model } = session.current
    const property = model.properties.find(({ name }) => name === cell.property)
    if (property === undefined)
      return { steps, done, says: t("This isn't the challenge's cluster. Start over to return to it.") }
    const why = currentViolation(model, session.world, property)
    if (done) return { steps, done, says: cell.solved ?? say(why?.replace(/\.?$/, '.') ?? '') }
    if (why !== null)
      return { steps, done, says: t('That works, but takes too many steps. Find a shorter way.') }
    return { steps, done, says: '' }
  }
}
