/** The incident screen: the ticket, the suspects above the logs, and then the fixes and the debrief. */

import { type ReactElement, useEffect, useReducer, useState } from 'react'
import { catchError } from '../../../src/core/base/errors.ts'
import { phrase, t } from '../../../src/core/base/text/language.ts'
import type { Line } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { MAX_SEED } from '../../../src/lessons/incident/mystery.ts'
import { Frame } from '../../components/Frame.tsx'
import { Page } from '../../components/Page.tsx'
import { QueryBar, withoutLast } from '../../components/QueryBar.tsx'
import { moreLines, Reading } from '../../components/Reading.tsx'
import type { Course } from '../../course/course.ts'
import { type OpenIncident, openIncident } from '../../course/incidents/openIncident.ts'
import { InvalidFiles } from '../../errors.ts'
import { useKeys } from '../../hooks/keys.tsx'
import { useMenu } from '../../hooks/menu.ts'
import { useNavigation } from '../../hooks/navigation.ts'
import { useNotice } from '../../hooks/notice.ts'
import { useRoom } from '../../hooks/room.ts'
import { scrollActions, useScroll } from '../../hooks/scroll.ts'
import { debriefLines, feedbackLine, findingsLines, ticketLines } from '../../lines/incidentLines.ts'
import { type Binding, type KeyLabels, relabelBindings } from '../../terminal/keys.ts'
import {
  alibiEntries,
  cite,
  type IncidentState,
  isClearing,
  nextStep,
  type PageName,
  showChosenFix,
} from './incidentSteps.tsx'
import { useLogPanes } from './logPanes.ts'

const HOW_TO_CITE = phrase('Find a line that would differ if a suspect were guilty, and press its letter.')

/** Returns the screen of an incident, or one that says why it can't be opened. */
export function practiceScreen(course: Course, id: string): ReactElement {
  const incident = course.incidents?.find((one) => one.id === id)
  const opened = incident && catchError(InvalidFiles, () => openIncident(incident, course))
  if (opened !== undefined && !(opened instanceof InvalidFiles))
    return <IncidentScreen course={course} first={opened} />
  const problem = opened?.message ?? t('This incident no longer exists.')
  return (
    <Reading title={id} linesAt={(width) => wrapSpans(feedbackLine({ tone: 'bad', text: problem }), width)} />
  )
}

export function IncidentScreen({ course, first }: { readonly course: Course; readonly first: OpenIncident }) {
  const [opened, setOpened] = useState(first)
  const { investigation } = opened
  const [page, setPage] = useState<PageName>(overviewPage(opened))
  const [filter, setFilter] = useState('')
  const [isTyping, setTyping] = useState(false)
  const [, redraw] = useReducer((n: number) => n + 1, 0)
  const [notice, notify] = useNotice(investigation.notice)
  const { show } = useNavigation()
  const showMenu = useMenu()
  const room = useRoom(isTyping ? 1 : 0)
  const logs = useLogPanes(investigation, filter, room)
  useRecordedVisit(course, opened)
  const isLogs = page === 'logs'
  const state: IncidentState = {
    ...opened,
    course,
    where: [t('Incident'), investigation.evidence.title],
    page,
    setPage,
    filter,
    setFilter,
    place: isLogs ? logs.selected?.place : undefined,
    redraw,
    show,
    showMenu,
    notify,
  }

  const lines = isLogs ? logs.lines : textLines(state, room.textWidth)
  const height = isLogs ? room.paneHeight : room.height
  const [top, scroll] = useScroll(lines.length, height, page)
  const scrolling = isLogs
    ? scrollActions(logs.move, Infinity, logs.height)
    : scrollActions(scroll, lines.length, height)
  useIncidentKeys(state, { scrolling, turnLog: logs.turn, isTyping, setTyping, setOpened })

  const { student, seed } = investigation.work
  const more = lines.length - top - height
  return (
    <Frame
      where={state.where}
      status={student ?? t('seed {seed}', { seed })}
      hasPanes={isLogs}
      below={more > 0 ? moreLines(more) : ''}
      keys={isTyping ? relabelBindings('find', { open: t('finish'), up: t('move') }) : footerKeys(state)}
      notice={notice ?? standingNotice(state)}
      bar={isTyping && <QueryBar text={filter} />}
    >
      <Page lines={lines} top={top} height={height} margin={isLogs ? 0 : 1} />
    </Frame>
  )
}

/** Makes the course resume here. An assigned incident isn't on the map, and has only its command. */
function useRecordedVisit(course: Course, { engine }: OpenIncident): void {
  useEffect(() => {
    if (engine === null) return
    const { id, lesson } = engine.incident
    course.record((progress) => ({ ...progress, last: { kind: 'lesson', id: lesson, incident: id } }))
  }, [course, engine])
}

interface KeyOptions {
  readonly scrolling: ReturnType<typeof scrollActions>
  /** Selects the log of the next or previous node. */
  turnLog(by: 1 | -1): void
  /** Whether the filter is being typed. */
  readonly isTyping: boolean
  setTyping(isTyping: boolean): void
  setOpened(opened: OpenIncident): void
}

function useIncidentKeys(state: IncidentState, options: KeyOptions): void {
  const { investigation, engine, page, setPage, filter, setFilter } = state
  const { scrolling, turnLog, isTyping, setTyping } = options
  const { back, visit } = useNavigation()
  const isLogs = page === 'logs'

  const openAnotherNight = (): void => {
    if (engine === null || !hasAnotherNight(state)) return
    const seed = (investigation.work.seed % MAX_SEED) + 1
    options.setOpened(openIncident(engine.incident, state.course, seed))
    setPage('ticket')
  }
  useKeys(
    'incident',
    {
      ...scrolling,
      proceed: nextStep(state).act,
      cite: ({ name }) => cite(state, name),
      fix: ({ name }) => chooseFix(state, Number(name) - 1),
      nextNode: () => isLogs && turnLog(1),
      previousNode: () => isLogs && turnLog(-1),
      filter() {
        setPage('logs')
        setTyping(true)
      },
      hint: () => state.notify(feedbackLine(investigation.hint())),
      figure: () => showChosenFix(state),
      lesson: () => engine !== null && visit({ kind: 'lesson', id: engine.incident.lesson }),
      another: openAnotherNight,
      logs: () => setPage('logs'),
      ticket: () => setPage('ticket'),
      back({ name }) {
        if (isLogs && filter !== '') setFilter('')
        else if (isLogs && name === 'esc') setPage(overviewPage(state))
        else if (page === 'debrief') setPage('findings')
        else back()
      },
    },
    { isActive: !isTyping, moves: () => alibiEntries(state), says: menuLabels(state) },
  )
  useKeys(
    'find',
    {
      ...scrolling,
      open: () => setTyping(false),
      clear() {
        setFilter('')
        setTyping(false)
      },
      erase: () => setFilter(withoutLast(filter)),
    },
    { isActive: isTyping, typed: (text) => setFilter(filter + text) },
  )
}

function chooseFix(state: IncidentState, index: number): void {
  const { investigation, engine } = state
  if (!offersFixes(state) || index >= investigation.evidence.fixes.length) return
  investigation.recordFix(index, engine?.fix(index) ?? null)
  state.setPage('findings')
  state.redraw()
}

/** Returns the page that sums up the incident so far: the ticket until a suspect is accused. */
function overviewPage({ investigation }: OpenIncident): PageName {
  return investigation.phase === 'clear' ? 'ticket' : 'findings'
}

function offersFixes({ investigation: { isAssigned, phase } }: OpenIncident): boolean {
  return isAssigned || phase === 'fix' || phase === 'debrief'
}

function hasAnotherNight({ investigation: { phase, isLost } }: OpenIncident): boolean {
  return phase === 'debrief' || isLost
}

/** Lays out a page other than the logs. */
function textLines({ investigation, engine, page }: IncidentState, width: number): readonly Line[] {
  if (page === 'ticket') return ticketLines(investigation, width)
  if (page === 'debrief' && engine !== null) return debriefLines(engine.incident, width)
  return findingsLines(investigation, width)
}

/** Returns the menu entries that can't run now, with an empty text. */
function menuLabels(state: IncidentState): KeyLabels<'incident'> {
  return {
    [state.page]: '',
    ...(!hasAnotherNight(state) && { another: '' }),
    ...(state.investigation.work.fix === 0 && { figure: '' }),
    ...(state.engine === null && { figure: '', lesson: '', hint: '' }),
  }
}

function footerKeys(state: IncidentState): readonly Binding[] {
  const { suspects, fixes } = state.investigation.evidence
  const isLogs = state.page === 'logs'
  const keys = relabelBindings('incident', {
    proceed: nextStep(state).label,
    ...(isLogs && { up: t('select'), nextNode: state.filter === '' ? t('next log') : '', filter: t('find') }),
    ...(isLogs && (isClearing(state) ? { hint: t('hint') } : { cite: t('alibi') })),
    ...(state.page === 'findings' && offersFixes(state) && { fix: t('choose a fix') }),
    ...(!isLogs && hasAnotherNight(state) && { menu: t('another night, and more') }),
  })
  return keys.map((key) => {
    if (key.action === 'cite') return { ...key, shown: `a-${key.keys[suspects.length - 1]}` }
    return key.action === 'fix' ? { ...key, shown: `1-${fixes.length}` } : key
  })
}

/** Returns the message that is shown for as long as it applies, rather than until the next key. */
function standingNotice(state: IncidentState): Line | null {
  const { course, investigation, page } = state
  if (course.saveWarning !== null) return feedbackLine({ tone: 'bad', text: course.saveWarning })
  if (page !== 'logs') return null
  if (investigation.warning !== null) return feedbackLine({ tone: 'plain', text: investigation.warning })
  return isClearing(state) ? feedbackLine({ tone: 'plain', text: t(HOW_TO_CITE) }) : null
}
