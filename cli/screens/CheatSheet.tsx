/** The cheat sheet screen, which shows the takeaways of the learner's path. */
import { useCallback } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { type Line, plain } from '../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../src/core/draw/markdown/markdown.ts'
import { programName } from '../../src/host/files/programName.ts'
import type { Lesson } from '../../src/lessons/format/lesson.ts'
import { cheatSheetMarkdown, cheatSheetOf } from '../../src/teaching/export/cheatSheet.ts'
import { Reading } from '../components/Reading.tsx'

export function CheatSheet({ lessons }: { readonly lessons: readonly Lesson[] }) {
  const linesAt = useCallback(
    (width: number): readonly Line[] => {
      const [, ...sections] = cheatSheetMarkdown(cheatSheetOf('', lessons))
      if (sections.length === 0) return [plain(t('These lessons have no takeaways.'))]
      const printing = t('For a printable copy, run `{program} cheatsheet -o sheet.html`.', {
        program: programName(),
      })
      return renderMarkdown([printing, ...sections].join('\n\n'), width)
    },
    [lessons],
  )
  return <Reading title={t('Cheat sheet')} linesAt={linesAt} />
}
