/** Shows a reader's edits to the cells and protocols that a lesson no longer has, as text to copy. */
import type { LiveRun } from '../../teaching/export/index.ts'
import { button, el } from '../page/element.ts'
import type { LessonEdit } from '../storage/lessonWork.ts'
import type { LessonRecord } from './lessonRecord.ts'
import { offerUndo } from './offerUndo.ts'
import { WORDS } from './words.ts'

interface EarlierEdit {
  readonly name: string
  readonly text: string
  readonly edit: LessonEdit
  /** The edit that deletes this one. */
  readonly removal: LessonEdit
}

/** `runs` are the cells that the page can edit. Returns null if every edit belongs to one of them. */
export function earlierEdits(record: LessonRecord, runs: readonly LiveRun[]): HTMLElement | null {
  const cells = record.work.changed
    .filter(({ id }) => !runs.some((run) => run.id === id))
    .map(
      (cell): EarlierEdit => ({
        name: cell.id,
        text: cell.text,
        edit: cell,
        removal: { ...cell, text: cell.source },
      }),
    )
  const files = Object.entries(record.work.edits)
    .filter(([protocol]) => !runs.some((run) => run.protocol === protocol))
    .flatMap(([protocol, sources]) =>
      Object.entries(sources).map(
        ([file, text]): EarlierEdit => ({
          name: file,
          text,
          edit: { protocol, file, text },
          removal: { protocol, file, text: null },
        }),
      ),
    )
  if (cells.length + files.length === 0) return null

  const section = el(
    'section',
    { className: 'earlier-edits', ariaLabel: WORDS.earlierEdits },
    el('h2', {}, WORDS.earlierEdits),
    el('p', {}, WORDS.earlierEditsExplained),
  )
  for (const { name, text, edit, removal } of [...cells, ...files]) {
    const code = el('pre', { tabIndex: 0 }, text)
    const restore = async (): Promise<void> => {
      await record.edit(edit)
      heading.append(deleteButton)
      heading.after(code)
      deleteButton.focus()
    }
    const remove = async (): Promise<void> => {
      await record.edit(removal)
      offerUndo(deleteButton, restore).focus()
      deleteButton.remove()
      code.remove()
    }
    const deleteButton = button(WORDS.deleteEdit, remove, 'tool')
    deleteButton.ariaLabel = WORDS.deleteEditOf(name)
    const heading = el('div', 'tools', el('code', {}, name), deleteButton)
    section.append(el('div', {}, heading, code))
  }
  return section
}
