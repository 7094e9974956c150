/** A hook for the line that is being typed at the prompt, and the hints below it: completions, or lines that work now. */
import { use, useMemo, useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import type { Line } from '../../../src/core/base/views/view.ts'
import { listNextLines } from '../../../src/core/scenario/prompt/offers.ts'
import { completeLine } from '../../../src/lessons/run/completion.ts'
import { hintHeight } from '../../components/PromptBar.tsx'
import { screenCommand, useEditProtocol } from '../../hooks/editProtocol.ts'
import { useNavigation } from '../../hooks/navigation.ts'
import { usePrompt } from '../../hooks/prompt.ts'
import { SizeContext } from '../../hooks/room.ts'
import type { Size } from '../../lines/frame.ts'
import { promptRows } from '../../lines/prompt.ts'
import { promptHelp, withoutHelpSyntax } from '../../lines/promptHelp.ts'
import { labHints, offerList, offerRow, promptHints } from '../../lines/promptHints.ts'
import { crowdedCompletions } from './chooseCompletion.tsx'
import type { InputHost } from './inputHost.ts'
import { type TypedLine, useInputKeys } from './inputKeys.tsx'

export interface InputLine extends TypedLine {
  readonly hints: readonly Line[]
  /** The number of rows that the hints and the further lines of the input need. */
  readonly rows: number
}

/** Without a cluster there is room to explain each offer. */
const STARTING_ROWS = 3

export function useInputLine(host: InputHost, width: number): InputLine {
  const { session, lab, isLoading } = host
  const size = use(SizeContext)
  const usualRows = hintRowsFor(size)
  const mostRows = Math.max(usualRows, Math.floor(size.rows / 2) - 2)
  const isIdle = lab === null && !isLoading && !host.isBusy
  const offers = useMemo(
    () => (!isIdle ? [] : host.offers?.length ? host.offers : listNextLines(session)),
    [isIdle, host.offers, session.run],
  )
  const storedRuns = (head: string): readonly string[] =>
    /^\s*load\s+\S*$/.test(head) ? host.listStoredRuns() : []
  const complete = (head: string): readonly string[] =>
    lab?.complete(head) ?? [
      ...new Set([...completeLine(session, head, host.listNames(), host.variables), ...storedRuns(head)]),
    ]
  const [prompt, fill] = usePrompt({
    isActive: host.isActive,
    history: host.history.history,
    examples: offers.map(({ line }) => line),
    draft: host.draft,
    complete,
    submit: useSubmit(host, width),
    discard: (text) => host.history.remember(text),
    leave: () => {},
    pageUp: () => host.turn(-1),
    pageDown: () => host.turn(1),
  })

  const isEmpty = prompt.text === ''
  const isFromHistory = prompt.back >= 0
  const selected = isFromHistory ? -1 : offers.findIndex(({ line }) => line === prompt.text)
  const listsOffers = offers.length > 0 && (isEmpty || selected >= 0)
  /** The text at which Esc has closed the list of completions. */
  const [closedAt, setClosedAt] = useState<string | null>(null)
  if (closedAt !== null && closedAt !== prompt.text) setClosedAt(null)
  /** Whether Tab has asked for the completions of the line that is being typed. */
  const [isExpanded, setExpanded] = useState(false)
  if (isExpanded && isEmpty) setExpanded(false)
  const isStarting = lab === null && session.run === null && !isLoading
  const restingRows = isStarting ? Math.min(usualRows, STARTING_ROWS) : 1
  const hintsWithin = (height: number): Line[] => {
    if (closedAt !== null) return []
    if (lab !== null) return labHints(prompt, complete, width)
    if (listsOffers)
      return isStarting ? offerList(offers, selected, width) : [offerRow(offers, selected, width)]
    return promptHints(prompt, session, complete, { width, height })
  }
  const hints = hintsWithin(isExpanded ? mostRows : restingRows)
  const moreLines = promptRows(prompt, width, mostRows + 1).lines.length - 1
  const rows = Math.min(mostRows, Math.max(restingRows, moreLines + (isExpanded ? hints.length : 0)))

  const head = prompt.text.slice(0, prompt.cursor)
  const words = complete(head)
  const crowded = isExpanded ? crowdedCompletions(prompt, words) : []
  const hasOpenList =
    (isExpanded || !host.keepsLine) &&
    !isEmpty &&
    !listsOffers &&
    closedAt === null &&
    words.some((word) => !head.endsWith(word))
  const showList = (isOpen: boolean): void => {
    setClosedAt(isOpen ? null : prompt.text)
    setExpanded(isOpen)
  }
  const input = { prompt, fill, crowded, isEmpty, hasOpenList, showList, hints, rows }
  useInputKeys(host, input)
  return input
}

function hintRowsFor(size: Size): number {
  if (size.rows >= 32) return 6
  return size.rows >= 20 ? 4 : hintHeight(size)
}

/** Returns the handler for entered lines. The screen answers `exit`, `watch`, `edit` and `help` itself. */
function useSubmit(host: InputHost, width: number): (lines: readonly string[]) => void {
  const { session, lab, notify } = host
  const { back } = useNavigation()
  const editProtocol = useEditProtocol(notify)
  return (typed) => {
    const lines = lab === null ? typed.map((one) => withoutHelpSyntax(one, session)) : typed
    const [line = ''] = lines
    if (/^(?:exit|quit)(?:\(\))?$/.test(line)) return back()
    if (line === 'history') notify(t('To search your earlier lines, press Ctrl-R.'))
    const command = lab === null ? screenCommand(lines) : null
    const mayAsk = lab === null && lines.length === 1 && !host.listNames().includes(line)
    const help = mayAsk ? promptHelp(line, session, width - 3) : null
    if (command !== null || help !== null) host.history.remember(line)
    if (command?.name === 'watch') return host.watch()
    if (command?.name === 'edit') {
      const protocol = session.run?.origin.program ?? ''
      return editProtocol({ protocol, lesson: host.lesson, argument: command.argument })
    }
    if (help === null) host.type(lines)
    else host.add({ line, output: { kind: 'lines', lines: help }, note: null, problem: null })
  }
}
