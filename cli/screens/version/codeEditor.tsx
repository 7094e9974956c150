/** A hook that opens the learner's copy of a protocol in their editor, or resets that copy. */
import { useMemo } from 'react'
import { phrase, t } from '../../../src/core/base/text/language.ts'
import { toned } from '../../../src/core/base/views/view.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { WorkspaceProblem } from '../../../src/host/files/fileErrors.ts'
import { findCode, type NamedCode } from '../../../src/lessons/code/codeIndex.ts'
import { firstEdits, placeToEdit } from '../../../src/lessons/run/firstEdits.ts'
import { availableEditor, edit } from '../../course/editor.ts'
import { useLend } from '../../hooks/keys.tsx'
import { useNavigation } from '../../hooks/navigation.ts'
import type { Notify } from '../../hooks/notice.ts'
import { resetText } from '../../lines/versionReport.ts'
import { Choose } from '../Choose.tsx'
import type { VersionModel } from './versionModel.ts'

export const VERSION_TITLE = phrase('Your version')

export interface CodeEditor {
  /** The edits that are worth trying first. */
  readonly suggested: ReturnType<typeof firstEdits>
  /** Opens a function by name, or the main file if there is no such function. */
  open(name: string): void
  openSuggestion(index: number): void
  /** Opens the line that keeps the copy from loading, or else lets the learner choose a function. */
  choose(): void
  reset(): void
}

export function useCodeEditor(model: VersionModel, notify: Notify): CodeEditor {
  const { show } = useNavigation()
  const lend = useLend()
  const suggested = useMemo(() => firstEdits(model.protocol, model.lesson, model.index), [model])

  const openFile = (file: string, line?: number): void => {
    const path = displayPath(model.pathOf(file))
    const place = line === undefined ? path : t('{path}, line {line}', { path, line })
    if (availableEditor() === null)
      return notify(t('$EDITOR is not set. Open {place} yourself; saving it reruns the cells.', { place }))
    void lend(() => {
      const problem = edit(model.pathOf(file), line)
      if (problem !== null) notify(toned('bad', t('{problem}. Open {place} yourself.', { problem, place })))
      model.reload()
    })
  }
  const openCode = (found: NamedCode | undefined): void =>
    openFile(found?.code.file ?? model.mainFile, found?.code.first)

  return {
    suggested,
    open: (name) => openCode(name === '' ? undefined : findCode(model.index, name)[0]),
    openSuggestion(index) {
      const suggestion = suggested[index]
      const place = suggestion && placeToEdit(suggestion.name, model.index)
      if (place !== undefined) openFile(place.file, place.line)
    },
    choose() {
      const { problemLine } = model
      if (problemLine !== null) return openFile(problemLine.file, problemLine.line)
      const editable = editableCode(model.index, suggested)
      show(
        <Choose
          where={[t(VERSION_TITLE), model.protocol]}
          says={t('Which code do you want to edit? Type to search.')}
          items={editable.map(({ name, doc }) => (doc === '' ? name : `${name}: ${doc}`))}
          keywords={editable.map((one) => searchableText(one, editable))}
          choose={(i) => openCode(editable[i])}
        />,
      )
    },
    reset() {
      try {
        notify(resetText(model.copy.reset(new Date())))
        model.reload()
      } catch (error) {
        if (!(error instanceof WorkspaceProblem)) throw error
        notify(toned('bad', `${error.message}; ${error.next}.`))
      }
    },
  }
}

/** Lists the functions that can change a verdict, with the suggested ones first. */
function editableCode(index: readonly NamedCode[], suggested: CodeEditor['suggested']): NamedCode[] {
  const rank = ({ name }: NamedCode): number => {
    const at = suggested.findIndex((one) => one.name === name)
    return at < 0 ? suggested.length : at
  }
  // Properties come from the original, and pictures only draw.
  const isProperty = ({ name }: NamedCode): boolean => /\.(?:see|judge)\b/.test(name)
  const isPicture = ({ code }: NamedCode): boolean => code.file.endsWith('Picture.ts')
  return index.filter((one) => !isProperty(one) && !isPicture(one)).sort((a, b) => rank(a) - rank(b))
}

/** A search finds only the innermost function that contains the text. */
function searchableText({ code }: NamedCode, all: readonly NamedCode[]): string {
  const hasInnerFunction = all.some((one) => one.code.parent === code)
  return hasInnerFunction ? '' : code.text.join(' ')
}
