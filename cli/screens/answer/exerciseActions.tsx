/** Binds the keys of the exercise screen. Each function returns the handlers for one group of them. */
import { useEffect, useRef } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { Reading } from '../../components/Reading.tsx'
import { fallbackEditor } from '../../course/editor.ts'
import { useInterrupt, useKeys, useLend } from '../../hooks/keys.tsx'
import { type Navigation, useNavigation } from '../../hooks/navigation.ts'
import { wholeAlgorithmLines } from '../../lines/algorithm/wholeCard.ts'
import type { KeyPress } from '../../terminal/keyPresses.ts'
import type { KeyLabels } from '../../terminal/keys.ts'
import { BriefLinks } from '../BriefLinks.tsx'
import { type OpenDebugger, useAnswerTraces } from './answerTraces.ts'
import type { ExerciseState } from './exerciseState.ts'
import type { ExercisePage } from './taskOrVerdict.ts'

interface ActionOptions {
  readonly isActive: boolean
  readonly walk: OpenDebugger
  watchLive(): void
  askToReset(): void
}

/** What Enter does. It never leaves a failure of several pages, so that reading quickly can't open the editor. */
export function enterAction(
  { hasPassed, failed, isTask }: ExerciseState,
  { next, top }: ExercisePage,
): 'leave' | 'read' | 'rewind' | 'work' {
  if (hasPassed) return 'leave'
  if (next !== null) return 'read'
  return failed !== null && !isTask && top > 0 ? 'rewind' : 'work'
}

export function useExerciseActions(state: ExerciseState, page: ExercisePage, options: ActionOptions): void {
  const { checks, exercise, progress, onward, hinting, notify } = state
  const { session } = checks
  const navigation = useNavigation()
  const traces = useAnswerTraces(checks, options.walk, notify)
  const edit = useAnswerEditor(state)

  const leaveForNext = (): void => {
    if (onward.next === undefined) navigation.back()
    else navigation.goOn(onward.next)
  }
  const work = session.editor === null ? checks.start : edit
  const enterActions = { leave: leaveForNext, read: page.moves.pageDown, rewind: page.moves.first, work }
  useKeys(
    'exercise',
    {
      ...page.moves,
      ...readingActions(state, navigation),
      go: enterActions[enterAction(state, page)],
      readOn: page.next === null ? page.moves.first : page.moves.pageDown,
      hint: () =>
        hinting.showHint(() => {
          state.setTask(false)
          page.revealHints()
        }),
      edit,
      check: checks.start,
      reset: options.askToReset,
      takeOver: options.watchLive,
      story: () => traces.walkFailure(state.failed?.trace ?? null),
      scenario: traces.walkScenario,
      next() {
        if (progress.exercises[exercise.id]?.passed) leaveForNext()
        else notify(t('Some checks still fail. Press Esc to leave anyway.'))
      },
      back(key: KeyPress) {
        // Esc first puts the hints away, because it could otherwise end `check --watch` by accident.
        if (key.name === 'esc' && hinting.hints > 0 && !state.isTask) hinting.hideHints()
        else navigation.back()
      },
    },
    { isActive: options.isActive, says: menuLabels(state) },
  )
  useInterrupt(() => {
    const isStopped = checks.stop()
    if (isStopped) notify(t('Stopped.'))
    return isStopped
  })
}

/** Returns a function that hands the terminal to the learner's editor. */
function useAnswerEditor({ checks: { session }, notify }: ExerciseState): () => void {
  const lend = useLend()
  // An editor's window may stay open, and its next save outdates the notice.
  const awaitsSave = useRef(false)
  const savedAt = session.savedAt?.getTime()
  useEffect(() => {
    if (awaitsSave.current && savedAt !== undefined) notify(null)
    awaitsSave.current = false
  }, [savedAt, notify])
  return () => {
    if (session.editor === null && fallbackEditor() === null) {
      const file = session.shown
      return notify(t('$EDITOR is not set: open {file} yourself. Saving it checks it.', { file }))
    }
    void lend(() => {
      const before = session.savedAt?.getTime()
      const problem = session.edit()
      if (problem !== null) notify(toned('bad', problem))
      else if (session.savedAt?.getTime() === before) {
        awaitsSave.current = true
        notify(t('Your answer is unchanged. Saving it runs the checks.'))
      }
    })
  }
}

/** The keys that open the task, the lesson and its algorithms. */
function readingActions(state: ExerciseState, { show, visit }: Navigation) {
  const { course, exercise, algorithms, notify } = state
  return {
    task: (): void => state.setTask(!state.isTask),
    lesson(): void {
      if (exercise.stage !== undefined) return show(<BriefLinks stage={exercise} course={course} />)
      const section = state.failed?.section ?? undefined
      const isOpened = visit({ kind: 'lesson', id: exercise.lesson, section })
      if (!isOpened) notify(t('Its lesson is not in this course.'))
    },
    algorithm(): void {
      if (algorithms.length === 0) return notify(t('Its lesson has no algorithm card.'))
      const linesAt = (width: number): Line[] =>
        algorithms.flatMap((algorithm) => [...wholeAlgorithmLines(algorithm, width), []])
      show(<Reading title={t('Algorithm')} linesAt={linesAt} />)
    },
  }
}

/** Returns the menu entries that differ from the key table's. An empty text leaves the entry out. */
function menuLabels(state: ExerciseState): KeyLabels<'exercise'> {
  const { report } = state.checks
  const trace = state.failed?.trace ?? null
  return {
    ...(state.isTask && { task: report === null ? '' : t('Show the verdict') }),
    ...(!state.hinting.hasMore && { hint: '' }),
    ...(state.algorithms.length === 0 && { algorithm: '' }),
    ...(!state.progress.exercises[state.exercise.id]?.passed && { next: '' }),
    ...(!state.isWatchable && { takeOver: '' }),
    ...(trace === null && { story: '' }),
    ...(!report?.scenarios.length && { scenario: '' }),
  }
}
