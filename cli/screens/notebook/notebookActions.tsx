/** Binds the keys that a notebook adds to a lesson's, or takes over, and builds its menu. */
import { useRef } from 'react'
import { say, t } from '../../../src/core/base/text/language.ts'
import { runsIn } from '../../../src/core/draw/records/recordTable.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { isRun } from '../../../src/lessons/format/lesson.ts'
import { INTRO } from '../../../src/lessons/run/applyEdits.ts'
import { Reading } from '../../components/Reading.tsx'
import { useBeforeKeys, useKeys, useLend } from '../../hooks/keys.tsx'
import { useNavigation } from '../../hooks/navigation.ts'
import { innerWidth } from '../../lines/lesson/cells.ts'
import { isFolded, plainResultLines } from '../../lines/lesson/notebookCell.ts'
import { END } from '../../lines/lesson/pieces.ts'
import type { MenuEntry } from '../../terminal/menu.ts'
import { hasSteps } from '../lesson/lessonKeys.ts'
import type { LessonState } from '../lesson/lessonState.ts'
import { chooseRun } from '../lesson/openRun.tsx'
import { addSwitch } from './addSwitch.tsx'
import type { NotebookModel } from './notebookModel.ts'
import { publication } from './publishPage.ts'
import { saveEntries } from './saveResults.ts'

/** The handlers of a lesson's keys that a notebook's keys and menu use too. */
export type SharedActions = Record<'runAll' | 'find' | 'timeline' | 'takeOver' | 'copy' | 'clip', () => void>

/** Returns a function that lists the menu's entries. Call it after a lesson's `useKeys`, so that these keys take priority. */
export function useNotebookActions(
  state: LessonState,
  shared: SharedActions,
  isActive: boolean,
): () => MenuEntry[] {
  const { notebook, page, own, notify } = state
  const { current, top } = page
  const lend = useLend()
  const { show, depth } = useNavigation()
  const presses = useRef({ sinceRemoval: 2 })
  useBeforeKeys(() => presses.current.sinceRemoval++)
  const editFile = (): void => {
    const problem = notebook?.editFile(page.anchor()) ?? null
    if (problem !== null)
      notify(
        t('{problem}. Open {place} yourself.', { problem: say(problem), place: displayPath(notebook!.path) }),
      )
  }
  const isStartInView = current !== null && (top.block !== current.id || top.offset === 0)
  const actions = {
    edit: () => (own.canChange ? own.change() : state.enter.act()),
    run: () => runSelected(state),
    runAndMoveOn() {
      if (page.cell !== null) runSelected(state)
      page.step(1)
    },
    add: () => own.add('scenario'),
    note: () => own.add('text'),
    moveUp: () => notebook?.move(current?.id ?? '', -1),
    moveDown: () => notebook?.move(current?.id ?? '', 1),
    remove: own.remove,
    open(): boolean {
      const result = page.cell?.kind === 'ts' ? state.lesson.state(page.cell.id) : null
      if (result !== null && runsIn(result.output).length > 0)
        chooseRun(show, state.lesson, result.cell.id, (id) => state.lesson.rerun(id))
      else if (result !== null && isFolded(result, innerWidth(page.cellWidth)))
        show(
          <Reading title={t('The whole value')} linesAt={(width) => plainResultLines(result, width).lines} />,
        )
      else return false
      return true
    },
    prompt: () => page.showCell(END),
    up: () => (isStartInView ? page.step(-1) : page.scroll(-1)),
    down: () => (current !== null && page.isRead(current.id) ? page.step(1) : page.scroll(1)),
    first: () => page.showCell(INTRO),
    editor: () => void lend(editFile),
    undo: () => notebook?.revert('undo'),
    redo: () => notebook?.revert('redo'),
    merge: () => notify(t('To split or merge cells, press v and edit the file. This page follows.')),
    copy: () => notify(t('Enter edits a cell, and y copies it.')),
    save: () => notify(t('Every change is already saved.')),
  }
  const listEntries = (): MenuEntry[] =>
    notebook === null
      ? []
      : [
          ...listCellEntries(state, notebook, { ...actions, ...shared }, show),
          ...listNotebookEntries(state, notebook, { ...shared, ...actions }),
        ]
  useKeys(
    'notebook',
    {
      ...actions,
      remove({ name }) {
        // Jupyter's key is a double d, which must not take two cells.
        const isRepeat = name === 'd' && presses.current.sinceRemoval === 1
        presses.current.sinceRemoval = name === 'd' && !isRepeat ? 0 : 2
        if (isRepeat) notify(t('Deleted. z brings it back.'))
        else own.remove()
      },
      back({ name }) {
        // Esc also leaves the editor and the prompt, so one too many must not end the program.
        const ends = name === 'esc' && depth() === 1 && !state.lesson.isRunning
        return ends && notify(t('Everything is saved. Press q to quit.'))
      },
    },
    { isActive: isActive && notebook !== null, moves: listEntries, listsCommonKeys: false },
  )
  return listEntries
}

/** A cell without code, such as a question, does what Enter does in a lesson. */
function runSelected({ notebook, page, enter, lab, notify }: LessonState): void {
  const { cell } = page
  if (cell === null) return notify(t('Nothing runs here. Select a cell with ↑ or ↓.'))
  if (cell.kind === 'lab') return lab.run(cell)
  if (!isRun(cell)) return enter.act()
  notebook?.runEdited(cell.id)
  page.showResult(cell.id)
}

type MenuActions = SharedActions &
  Record<
    'edit' | 'run' | 'add' | 'moveUp' | 'moveDown' | 'remove' | 'open' | 'editor' | 'undo',
    () => unknown
  >

function listCellEntries(
  { own, page, code, confirm }: LessonState,
  notebook: NotebookModel,
  actions: MenuActions,
  show: Parameters<typeof addSwitch>[0],
): MenuEntry[] {
  const { cell, current } = page
  if (current?.kind === 'end') return []
  const run = cell !== null && isRun(cell) ? cell : null
  const figure: MenuEntry[] =
    run === null
      ? []
      : [
          ...(hasSteps(run)
            ? [{ says: t('Open the figure'), key: '→', run: () => code.openFigure(run.id, { step: 0 }) }]
            : []),
          ...(run.kind === 'scenario'
            ? [
                { says: t('Timeline'), key: 't', run: actions.timeline },
                { says: t('Watch it live, and break it'), key: 'w', run: actions.takeOver },
                { says: t('Add a switch'), run: () => addSwitch(show, notebook, run) },
              ]
            : []),
          ...saveEntries(notebook, run.id, confirm),
          { says: t('Copy'), key: 'y', run: actions.copy },
          { says: t('Add to a notebook'), run: actions.clip },
        ]
  const moves: MenuEntry[] = [
    { says: t('Move this cell down'), key: 'J', run: actions.moveDown },
    { says: t('Move this cell up'), key: 'K', run: actions.moveUp },
  ]
  const entries: MenuEntry[] = [
    ...(own.canChange ? [{ says: t('Edit'), key: 'Enter', run: actions.edit }] : []),
    ...(run === null ? [] : [{ says: t('Run'), key: 'r', run: actions.run }]),
    { says: t('New cell below'), key: 'o', run: actions.add },
    { says: t('New text below'), key: '#', run: () => own.add('text') },
    ...(own.canRemove
      ? [
          { says: t('Move…'), key: 'J K', entries: moves },
          { says: t('Delete'), key: 'Del', run: actions.remove },
        ]
      : []),
    ...(run === null ? [] : [{ says: t('Its result…'), entries: figure }]),
  ]
  return entries.map((entry) => ({ ...entry, group: t('This cell') }))
}

function listNotebookEntries(
  { own, page, confirm }: LessonState,
  notebook: NotebookModel,
  actions: MenuActions,
): MenuEntry[] {
  const pages: MenuEntry[] = [
    { says: t('Publish as a web page'), run: () => confirm(publication(notebook, 'static')) },
    {
      says: t('Publish live: readers can run it'),
      run: () => confirm(publication(notebook, 'live')),
    },
  ]
  // At the prompt, a letter is only typed.
  const keyOf = (key: string): string | undefined => (page.current?.kind === 'end' ? undefined : key)
  const entries: MenuEntry[] = [
    { says: t('Run every cell'), key: keyOf('a'), run: actions.runAll },
    { says: t('Find'), key: keyOf('/'), run: actions.find },
    { says: t('Undo your last edit'), key: keyOf('z'), run: actions.undo },
    { says: t('Open it in your editor'), key: keyOf('v'), run: actions.editor },
    { says: t('Publish…'), entries: pages },
    { says: t('Add a protocol of your own'), run: () => own.add('protocol') },
  ]
  return entries.map((entry) => ({ ...entry, group: t('This notebook') }))
}
