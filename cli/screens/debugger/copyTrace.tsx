/** A hook that copies a trace as a token or a Mermaid diagram, and shows what it copied. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain } from '../../../src/core/base/views/view.ts'
import { mermaidParts } from '../../../src/core/draw/timeline/mermaid.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { Reading } from '../../components/Reading.tsx'
import type { Walk } from '../../course/walk.ts'
import { useCopy } from '../../hooks/clipboard.ts'
import { useNavigation } from '../../hooks/navigation.ts'
import type { Notify } from '../../hooks/notice.ts'
import { isShown, type TimelineFilter } from '../../lines/trace/timeline.ts'

export function useCopyTrace(walk: Walk, notify: Notify) {
  const { show } = useNavigation()
  const copy = useCopy()
  const copyToken = (to: number, what: string): void => {
    const token = walk.token(to)
    if (token === null) return notify(t('A trace from a scenario has no token. Run its file to replay it.'))
    const message = copy(token, what)
    const program = programName()
    const linesAt = (room: number): Line[] => [
      ...wrapSpans(message, room),
      plain(''),
      ...breakAt(token, room),
      plain(''),
      ...wrapSpans(
        plain(
          walk.run?.origin.inNotebook
            ? t('To replay it, open its notebook with {program} repl FILE, and type replay TOKEN.', {
                program,
              })
            : t('{program} debug TOKEN steps through it, {program} replay TOKEN prints it.', { program }),
        ),
        room,
      ),
    ]
    show(<Reading title={t('Token')} linesAt={linesAt} />)
  }
  const copyMermaid = (at: number, filter: TimelineFilter): void => {
    const rows = walk.picture.rows.filter(({ step }) => isShown(walk.steps[step]!, filter))
    const parts = mermaidParts({ ...walk.picture, rows }, walk.token(walk.steps.length))
    const part = parts.find(({ lastStep }) => lastStep >= at - 1) ?? parts.at(-1)!
    const text = part.source
    const which = { part: parts.indexOf(part) + 1, parts: parts.length }
    const message = copy(
      text,
      parts.length === 1
        ? t('this trace as a Mermaid diagram')
        : t('part {part} of {parts} of this trace as a Mermaid diagram', which),
    )
    const linesAt = (room: number): Line[] => [
      ...wrapSpans(message, room),
      [],
      ...text.split('\n').flatMap((row) => breakAt(row, room)),
    ]
    show(<Reading title="Mermaid" linesAt={linesAt} />)
  }
  return { copyToken, copyMermaid }
}

function breakAt(text: string, width: number): Line[] {
  return (text.match(new RegExp(`.{1,${width}}`, 'g')) ?? []).map(plain)
}
