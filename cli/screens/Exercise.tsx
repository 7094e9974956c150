/** The exercise screen, which shows the task and checks the answer after every save. */

import { useEffect } from 'react'
import { say, t } from '../../src/core/base/text/language.ts'
import { type Line, toned } from '../../src/core/base/views/view.ts'
import { textWidth } from '../../src/core/draw/wrap.ts'
import { happenedText } from '../../src/exercises/check/report/reportWords.ts'
import { Frame } from '../components/Frame.tsx'
import { Page } from '../components/Page.tsx'
import type { Course } from '../course/course.ts'
import { useNotice } from '../hooks/notice.ts'
import { useRoom } from '../hooks/room.ts'
import { useSeconds } from '../hooks/seconds.ts'
import { checkParts, savedText } from '../lines/exercise/exercisePage.ts'
import { nameOf } from '../lines/map/mapLines.ts'
import { progressLine } from '../lines/progressLine.ts'
import { type Binding, KEYS, relabelBindings } from '../terminal/keys.ts'
import type { OpenDebugger } from './answer/answerTraces.ts'
import { enterAction, useExerciseActions } from './answer/exerciseActions.tsx'
import { heldText, scoreText, taskTitle } from './answer/exerciseHeader.ts'
import { type ExerciseState, useExerciseState } from './answer/exerciseState.ts'
import { ResetBar, useResetPrompt } from './answer/resetPrompt.tsx'
import { type ExercisePage, useExercisePage } from './answer/taskOrVerdict.ts'
import type { AnswerChecks } from './answerChecks.ts'

interface ExerciseProps {
  readonly checks: AnswerChecks
  readonly course: Course
  /** The reason why the workspace is unusable, or null. */
  readonly problem: string | null
  readonly walk: OpenDebugger
  /** Starts a live cluster that runs the answer. */
  readonly watchLive: () => void
}

export function Exercise({ checks, course, problem, walk, watchLive }: ExerciseProps) {
  const [notice, notify] = useNotice(problem === null ? null : toned('bad', problem))
  const state = useExerciseState(checks, course, notify)
  const { question, askToReset } = useResetPrompt(checks, notify)
  const isResetting = question !== null
  const room = useRoom(isResetting ? 1 : 0)
  const page = useExercisePage(state, room)
  useExerciseActions(state, page, { isActive: !isResetting, walk, watchLive, askToReset })
  const seconds = useSeconds(checks.results === null ? null : checks.run)

  const { exercise } = state
  useEffect(
    () => course.record((progress) => ({ ...progress, last: { kind: 'exercise', id: exercise.id } })),
    [course, exercise],
  )

  return (
    <Frame
      where={breadcrumbs(state, page, room.width)}
      status={statusText(state, room.width)}
      progress={checkProgress(checks, room.width)}
      below={bottomLabel(state, page, seconds)}
      keys={isResetting ? KEYS.confirm : footerKeys(state, page, room.width)}
      notice={notice ?? standingNotice(state)}
      bar={isResetting && <ResetBar question={question} />}
    >
      <Page lines={page.lines} top={0} height={room.height} />
    </Frame>
  )
}

function breadcrumbs(
  { checks, exercise, isTask, failed }: ExerciseState,
  { top }: ExercisePage,
  width: number,
): string[] {
  if (isTask) return taskTitle(exercise)
  if (width < 60) return [exercise.title]
  if (failed !== null && top > 0) return [exercise.title, say(failed.name)]
  return [exercise.title, `${t('your answer')}${savedText(checks.savedAt)}`]
}

function statusText({ checks, course, isTask }: ExerciseState, width: number): string {
  if (checks.results !== null) return t('checking')
  if (isTask || checks.report === null) return scoreText(checks.session, course)
  return heldText(checks.report, width)
}

/** Draws one mark for each check, and points at the one that is running. */
function checkProgress({ total, results, report }: AnswerChecks, width: number): Line {
  const parts = checkParts(total, results ?? report?.checks ?? [])
  const running = results === null ? null : Math.min(results.length, parts.length - 1)
  return progressLine(parts, running, width)
}

function bottomLabel({ checks, failed, isTask }: ExerciseState, page: ExercisePage, seconds: number): string {
  if (checks.results !== null) {
    const counts = { done: checks.results.length, all: checks.total, seconds }
    return t('checking: {done} of {all}, {seconds} s · Ctrl-C stops', counts)
  }
  // A page may end early to keep a block whole, and a count of lines would look wrong under its blank rows.
  if (isTask || failed === null) return page.next === null ? '' : `↓ ${t('more')}`
  // The reader has stayed on the code, so the first page's news would go unseen.
  if (page.isRenewed && page.top > 0)
    return t('Still fails: {happened}', { happened: happenedText(failed) ?? '' })
  return page.blocks.find(({ legend }) => legend !== undefined)?.legend ?? ''
}

/** An empty label hides a hint. */
function footerKeys(state: ExerciseState, page: ExercisePage, width: number): readonly Binding[] {
  const { checks, hasPassed, failed, isTask } = state
  const isEnterEditing = enterAction(state, page) === 'work' && checks.session.editor !== null
  const editsInVi = isTask && checks.session.editor === 'vi'
  const edit = editsInVi ? editLabel('vi') : t('edit')
  return relabelBindings('exercise', {
    go: enterLabel(state, page, width),
    edit: hasPassed || isEnterEditing ? '' : edit,
    hint: state.hinting.hasMore ? t('hint') : '',
    story: failed?.trace && !isTask ? t('debug') : '',
    takeOver: hasPassed && state.isWatchable ? t('watch it live') : '',
  })
}

/** npm sets `$EDITOR` to vi if the learner has chosen none, so they may not know how to leave it. */
function editLabel(editor: string | null): string {
  if (editor === null) return t('check now')
  return editor === 'vi' ? t('edit in vi (:wq returns)') : t('open in editor')
}

function enterLabel(state: ExerciseState, page: ExercisePage, width: number): string {
  switch (enterAction(state, page)) {
    case 'leave':
      return onwardLabel(state, width)
    case 'read':
      return page.column.blocks.find(({ start }) => start === page.next)?.invitation ?? t('read on')
    case 'rewind':
      return t('to the top')
    case 'work':
      return editLabel(state.checks.session.editor)
  }
}

function onwardLabel({ onward }: ExerciseState, width: number): string {
  if (onward.next === undefined) return t('course map')
  const named = t('next: {name}', { name: nameOf(onward.next) })
  return textWidth(named) > width / 2 ? t('next') : named
}

/** Returns the message that is shown for as long as it is true, rather than until the next key. */
function standingNotice({ checks, course, failed, isTask }: ExerciseState): Line | null {
  // The previous failure stays on screen until the new run has a verdict, so say when it is out of date.
  const passesNow = checks.results?.some(({ name, verdict }) => name === failed?.name && verdict === 'passed')
  if (passesNow && !isTask)
    return toned('good', t('The check above passes now. The remaining ones are still running.'))
  if (checks.problem !== null) return toned('bad', checks.problem)
  return course.saveWarning === null ? null : toned('warn', course.saveWarning)
}
