/** The screen that shows how the learner's edits to a protocol change the results of a lesson's cells. */

import { type ReactElement, useEffect, useEffectEvent, useRef, useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain } from '../../../src/core/base/views/view.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { promptHistory } from '../../../src/learner/workspace/historyFile.ts'
import { Frame, Lines } from '../../components/Frame.tsx'
import { moreLines, Reading } from '../../components/Reading.tsx'
import { Styled } from '../../components/Styled.tsx'
import type { Course } from '../../course/course.ts'
import { availableEditor } from '../../course/editor.ts'
import { NO_LESSON } from '../../course/kernels/newSession.ts'
import { counterexamplesIn, sessionWalk } from '../../course/walk.ts'
import { EditContext, type EditProtocol } from '../../hooks/editProtocol.ts'
import { useKeys } from '../../hooks/keys.tsx'
import { type Navigation, useNavigation } from '../../hooks/navigation.ts'
import { type Notify, useNotice } from '../../hooks/notice.ts'
import { useRoom } from '../../hooks/room.ts'
import { useTop } from '../../hooks/scroll.ts'
import { useStore } from '../../hooks/store.ts'
import {
  comparedFigureLines,
  comparedName,
  counterexampleLines,
  inLeadingOrder,
  leadingCounterexample,
} from '../../lines/versionFigures.ts'
import {
  type ComparedCell,
  guideLines,
  headLines,
  resultLines,
  SIGN_LEGEND,
  type VersionReport,
} from '../../lines/versionReport.ts'
import { relabelBindings } from '../../terminal/keys.ts'
import { Debugger } from '../Debugger.tsx'
import { Repl } from '../Repl.tsx'
import { ReplModel } from '../replModel.ts'
import { type CodeEditor, useCodeEditor, VERSION_TITLE } from './codeEditor.tsx'
import type { VersionModel } from './versionModel.ts'

interface YourVersionProps {
  readonly model: VersionModel
  /** The function that the learner asked to edit, or null. */
  readonly target: string | null
  /** Whether the copy was just made. If so, the screen explains itself before it opens the editor. */
  readonly isNew: boolean
  /** The id of the cell that the learner came from. */
  readonly origin?: string | undefined
  readonly saveStory: Course['saveStory']
}

/** The context of the screens that open from this one. */
interface VersionState extends YourVersionProps {
  readonly editor: CodeEditor
  readonly navigation: Navigation
  readonly notify: Notify
}

export function YourVersion(props: YourVersionProps) {
  const { model, target, isNew, origin } = props
  const { report, protocol } = useStore(model)
  const navigation = useNavigation()
  const [notice, notify] = useNotice()
  const { width, height } = useRoom()
  const editor = useCodeEditor(model, notify)
  const state: VersionState = { ...props, editor, navigation, notify }

  useOnce(() => {
    if (target !== null && !isNew) editor.open(target)
  })
  /** The function that Enter opens, until it has been opened once. */
  const [pending, setPending] = useState(isNew ? target : null)

  const cells = report.editedFiles.length === 0 ? [] : inLeadingOrder(report.cells, origin)
  const [selected, moveSelection] = useSelection(cells, model.input)
  const isReadable = selected !== undefined && report.problem === null
  useKeys(
    'version',
    {
      open() {
        setPending(null)
        if (isReadable) showResult(state, selected)
        else if (pending === null) editor.choose()
        else editor.open(pending)
      },
      edit: editor.choose,
      suggestion: ({ name }) => editor.openSuggestion(Number(name) - 1),
      timeline: () => showDebugger(state, selected),
      prompt: () => showPrompt(state),
      reset: editor.reset,
      up: () => moveSelection(-1),
      down: () => moveSelection(1),
      back: navigation.back,
    },
    { says: isReadable ? {} : { timeline: '' } },
  )

  const head = introLines(report, pending, editor, width - 2, height)
  const told = leadingCounterexample(cells, origin)
  const rows = cells.flatMap((cell) => {
    const story = cell === told ? counterexampleLines(cell, width - 4) : []
    return cellRows(
      cell,
      [...comparedFigureLines(model.lesson, cell, width - 4), ...story],
      cell === selected,
    )
  })
  const listHeight = Math.max(1, height - head.length)
  const selectedRow = rows.findLastIndex(({ cell }) => cell === selected)
  const top = useTop(selectedRow, rows.length, listHeight)
  return (
    <Frame
      where={[t(VERSION_TITLE), protocol]}
      status={statusText(report)}
      below={bottomLabel(rows.length - top - listHeight, cells.length > 0)}
      keys={relabelBindings('version', {
        ...(!isReadable && { open: t('edit'), edit: '' }),
        ...(navigation.depth() === 1 && { back: t('quit') }),
      })}
      notice={notice}
    >
      <Lines lines={head} />
      {rows.slice(top, top + listHeight).map(({ line, cell }, i) => (
        <Styled key={i} line={line} reversed={isReadable && cell === selected ? width - 1 : undefined} />
      ))}
    </Frame>
  )
}

/** Runs an effect when the screen opens, but not again when it returns to the foreground. */
function useOnce(effect: () => void): void {
  const hasRun = useRef(false)
  const runOnce = useEffectEvent((): void => {
    if (!hasRun.current) effect()
    hasRun.current = true
  })
  useEffect(() => runOnce(), [])
}

/** With each new `version`, the selection returns to the first cell, which has the most important change. */
function useSelection(
  cells: readonly ComparedCell[],
  version: VersionModel['input'],
): readonly [ComparedCell | undefined, (by: 1 | -1) => void] {
  const [chosen, choose] = useState({ version, at: 0 })
  const last = cells.length - 1
  const at = Math.min(chosen.version === version ? chosen.at : 0, last)
  return [cells[at], (by) => choose({ version, at: Math.max(0, Math.min(last, at + by)) })]
}

function showResult({ model, navigation }: VersionState, selected: ComparedCell): void {
  const title = `${t(VERSION_TITLE)} · ${comparedName(model.lesson, selected)}`
  navigation.show(<Reading title={title} linesAt={(width) => resultLines(selected, width)} />)
}

function showDebugger(state: VersionState, selected: ComparedCell | undefined): void {
  const { model, saveStory, notify } = state
  if (selected === undefined) return notify(t('No cell has run on your version yet.'))
  const { output, run } = selected.result
  const own = sessionWalk(Object.assign(new Session(model.input), { run }))
  const [first, ...others] = [
    ...counterexamplesIn(output, model.input),
    ...(own === null ? [] : [{ name: t('the run of this cell'), walk: own }]),
  ]
  if (first === undefined) return notify(t('This cell has no trace.'))
  const where = [t(VERSION_TITLE), comparedName(model.lesson, selected)]
  showAbove(state, <Debugger where={where} stories={[first, ...others]} saveStory={saveStory} />)
}

function showPrompt(state: VersionState): void {
  const { model, saveStory } = state
  const kernel = model.kernelFor(NO_LESSON)
  const repl = new ReplModel(kernel, promptHistory())
  repl.type([`cluster ${model.protocol}`])
  showAbove(state, <Repl title={t(VERSION_TITLE)} repl={repl} saveStory={saveStory} />, () => kernel.close())
}

/** Shows a screen on which `edit` returns here, rather than opening another version. */
function showAbove({ editor, navigation }: VersionState, screen: ReactElement, closed?: () => void): void {
  const depth = navigation.depth()
  const editAgain: EditProtocol = async ({ argument = '' }, { backTo }) => {
    backTo(argument === 'off' ? depth - 1 : depth)
    if (argument === 'reset') editor.reset()
    else if (argument !== 'off') editor.open(argument)
    return null
  }
  navigation.show(<EditContext value={editAgain}>{screen}</EditContext>, closed)
}

/** Describes the version above the list of cells. Before the first edit, a guide takes the place of the list. */
function introLines(
  report: VersionReport,
  pending: string | null,
  { suggested }: CodeEditor,
  width: number,
  height: number,
): Line[] {
  const summary = headLines(report, width).slice(0, Math.max(1, height - 4))
  const isUntouched = report.editedFiles.length === 0 && report.problem === null
  const guide = isUntouched ? guideLines(pending, availableEditor(), suggested, width) : []
  return [...summary, [], ...guide].slice(0, height).map((line) => [...plain(' '), ...line])
}

function cellRows(
  cell: ComparedCell,
  lines: readonly Line[],
  isSelected: boolean,
): { line: Line; cell: ComparedCell }[] {
  return lines.map((line, i) => {
    const margin = isSelected && i === 0 ? ' ▸ ' : '   '
    return { line: [...plain(margin), ...line], cell }
  })
}

function statusText({ editedFiles, cells, total }: VersionReport): string {
  const isRunning = editedFiles.length > 0 && cells.length < total
  return isRunning ? t('running: {done} of {total}', { done: cells.length, total }) : t('waiting for a save')
}

function bottomLabel(linesBelow: number, hasCells: boolean): string {
  const parts: string[] = []
  if (linesBelow > 0) parts.push(moreLines(linesBelow))
  if (hasCells) parts.push(t(SIGN_LEGEND))
  return parts.join(' · ')
}
