/** Words the frame and the menu of the lesson screen for a notebook. */
import { basename, relative } from 'node:path'
import { t, tn } from '../../../src/core/base/language.ts'
import { isAppCell, isRun } from '../../../src/lessons/format/lesson.ts'
import { INTRO } from '../../../src/lessons/run/applyEdits.ts'
import { type Binding, type KeyLabels, relabelBindings } from '../../terminal/keys.ts'
import type { MenuEntry } from '../../terminal/menu.ts'
import { READ_ON } from '../lesson/lessonEnter.ts'
import type { LessonPage } from '../lesson/lessonPage.ts'
import type { LessonState } from '../lesson/lessonState.ts'
import type { NotebookModel } from './notebookModel.ts'
import { saveEntries } from './saveResults.ts'

/** Returns the file's path, as short as its place allows. */
export function shownPath({ path, storage }: NotebookModel): string {
  const inside = relative(storage.workspace, path)
  return inside.startsWith('..') ? basename(path) : inside
}

/** Returns the label of the top rule. A page that resumes at the last cell must not look like the whole notebook. */
export function aboveWords({ pieces, top }: LessonPage): string {
  const cells = pieces.findIndex(({ id }) => id === top.block) - 1
  return cells > 0 ? `↑ ${tn(cells, '{n} cell above', '{n} cells above')}` : ''
}

/** Returns the label of the bottom rule. */
export function notebookHint({ waiting, isRunning, text }: NotebookModel, { current }: LessonPage): string {
  if (waiting.length > 0 && !isRunning)
    return tn(
      waiting.length,
      '{n} cell has no current result · a runs all',
      '{n} cells have no current result · a runs all',
    )
  if (text.parts.length === 0 || current?.kind === 'end') return ''
  return current?.kind === 'cell' && (current.cell.kind === 'scenario' || isAppCell(current.cell))
    ? t('←→ step · J K move · Del deletes · ? to add or publish')
    : t('J K move · Del deletes · ? to add or publish')
}

export function notebookKeys({ lesson, page, own, enter }: LessonState): readonly Binding[] {
  const isEmpty = lesson.text.parts.length === 0
  const isAtEnd = isEmpty || page.current?.kind === 'end'
  return relabelBindings('lesson', {
    run: isAtEnd ? '' : enter.label === READ_ON ? t('next') : enter.label,
    commands: own.canChange && !isEmpty ? t('edit') : '',
    prompt: t('commands'),
    note: t('text'),
    editor: isAtEnd ? t('editor') : '',
    up: isEmpty ? '' : t('select'),
  })
}

/** The entries of a lesson's menu that `notebookMenu` replaces, or that a notebook has no use for. */
export const NOT_IN_NOTEBOOKS: KeyLabels<'lesson'> = {
  commands: '',
  prompt: '',
  note: '',
  find: '',
  glossary: '',
  links: '',
  nextLesson: '',
  rerun: '',
  runAll: '',
  editor: '',
  add: '',
  remove: '',
}

type NotebookActs = Record<
  'prompt' | 'rerun' | 'runAll' | 'editor' | 'find' | 'publish' | 'publishLive' | 'addSwitch',
  () => void
>

export function notebookMenu(
  { own, page, notebook, notify, confirm }: LessonState,
  acts: NotebookActs,
): MenuEntry[] {
  const [add, whole, here] = [t('Add below'), t('This notebook'), t('Here')]
  const entries: MenuEntry[] = [
    { group: add, says: t('Text'), key: '#', run: () => own.add('text') },
    { group: add, says: t('Commands, at the prompt'), key: ':', run: acts.prompt },
    { group: add, says: t('A scenario cell'), key: 'o', run: () => own.add('scenario') },
    { group: add, says: t('A TypeScript cell'), key: 'O', run: () => own.add('ts') },
    { group: add, says: t('A protocol of your own'), run: () => own.add('protocol') },
    { group: whole, says: t('Run every cell'), key: 'a', run: acts.runAll },
    { group: whole, says: t('Publish as a web page'), run: acts.publish },
    { group: whole, says: t('Publish live, with the source'), run: acts.publishLive },
    { group: whole, says: t('Change the title'), run: () => own.change(INTRO) },
    { group: whole, says: t('Open it in your editor'), key: 'v', run: acts.editor },
    { group: whole, says: t('Undo your last edit'), key: 'z', run: () => notebook?.revert('undo') },
    {
      group: whole,
      says: t('Rename the file'),
      run: () =>
        notify(t('Quit, and rename the file in your shell. To change the title, press Home, then c.')),
    },
    { group: whole, says: t('Find'), key: '/', run: acts.find },
  ]
  if (own.canChange) entries.push({ group: here, says: t('Edit this cell'), key: 'c', run: own.change })
  if (own.canRemove) entries.push({ group: here, says: t('Delete this cell'), key: 'Del', run: own.remove })
  const move = (by: 1 | -1) => (): void => notebook?.move(page.current?.id ?? '', by)
  if (own.canRemove)
    entries.push(
      { group: here, says: t('Move this cell up'), key: 'K', run: move(-1) },
      { group: here, says: t('Move this cell down'), key: 'J', run: move(1) },
    )
  if (page.cell?.kind === 'scenario')
    entries.push({ group: here, says: t('Add a switch'), run: acts.addSwitch })
  if (page.cell !== null && isRun(page.cell))
    entries.push({ group: here, says: t('Run this cell again'), run: acts.rerun })
  if (notebook !== null && page.cell !== null) entries.push(...saveEntries(notebook, page.cell.id, confirm))
  return entries
}
