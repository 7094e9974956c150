/** Defines a reader's edits and moves in a lesson, as the browser stores them. */
import type { Sources } from '../../host/protocolLoader/compiledModule.ts'
import type { ChangedCells } from '../kernel/messages.ts'

export interface LessonWork {
  /** Missing in a record from before 2.0, whose lines ignored their surplus words. */
  readonly language?: 2
  readonly changed: ChangedCells
  /** The edited files of each protocol. */
  readonly edits: { readonly [protocol: string]: Sources }
  /** All files of each edited protocol, as they were before its first edit. Without a copy, the originals are used. */
  readonly copies?: LessonWork['edits']
  readonly moves: { readonly [challenge: string]: readonly string[] }
}

export const NO_WORK: LessonWork = { changed: [], edits: {}, moves: {} }

/** The new text of a cell, or of a protocol's file, which is null if that is the original again. */
export type LessonEdit =
  ChangedCells[number] | { readonly protocol: string; readonly file: string; readonly text: string | null }

export function withEdit({ changed, edits }: LessonWork, edit: LessonEdit): Partial<LessonWork> {
  if (!('protocol' in edit))
    return {
      changed: [...changed.filter(({ id }) => id !== edit.id), ...(edit.text === edit.source ? [] : [edit])],
    }
  const { protocol, file, text } = edit
  const { [file]: _, ...others } = edits[protocol] ?? {}
  return { edits: { ...edits, [protocol]: text === null ? others : { ...others, [file]: text } } }
}
