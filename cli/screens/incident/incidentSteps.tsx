/** Lists the learner's next actions in an incident, and chooses the one for Enter. */
import { t } from '../../../src/core/base/text/language.ts'
import type { PlayedFigure } from '../../../src/lessons/incident/experiments.ts'
import type { IncidentEngine } from '../../../src/lessons/incident/incidentEngine.ts'
import type { Course } from '../../course/course.ts'
import type { OpenIncident } from '../../course/incidents/openIncident.ts'
import type { useMenu } from '../../hooks/menu.ts'
import type { Navigation } from '../../hooks/navigation.ts'
import type { Notify } from '../../hooks/notice.ts'
import { feedbackLine } from '../../lines/incidentLines.ts'
import type { MenuEntry } from '../../terminal/menu.ts'
import { showFigure } from '../figure/FigureScreen.tsx'
import { FigureModel } from '../figure/figureModel.ts'
import { PuzzleScreen } from '../PuzzleScreen.tsx'

export type PageName = 'ticket' | 'logs' | 'findings' | 'debrief'

/** The state of the incident screen. An assigned incident has no `engine`, which would give away its answer. */
export interface IncidentState extends OpenIncident {
  readonly course: Course
  readonly where: readonly string[]
  readonly page: PageName
  setPage(page: PageName): void
  /** The text that every log line shown must contain. */
  readonly filter: string
  setFilter(filter: string): void
  /** The selected log line, such as `orders:12`. Undefined on the other pages, or if no line matches. */
  readonly place: string | undefined
  /** Renders the screen again, after the investigation has changed. */
  redraw(): void
  readonly show: Navigation['show']
  readonly showMenu: ReturnType<typeof useMenu>
  readonly notify: Notify
}

export interface NextStep {
  /** The footer's label for Enter, which is empty if Enter only explains what to press. */
  readonly label: string
  act(): void
}

export function nextStep(state: IncidentState): NextStep {
  const { investigation, engine, page, setPage } = state
  if (page === 'logs') return nextStepInLogs(state)
  if (page === 'ticket' || engine === null) return { label: t('read the logs'), act: () => setPage('logs') }
  if (page === 'debrief')
    return { label: t('replay the night'), act: () => playFigure(state, engine.replay(), true) }
  if (investigation.phase === 'reproduce')
    return { label: t('reproduce it'), act: () => reproduce(state, engine) }
  if (investigation.phase === 'debrief') return { label: t('debrief'), act: () => setPage('debrief') }
  if (investigation.work.fix === 0)
    return { label: '', act: () => state.notify(t('Press the number of a fix.')) }
  return { label: t('counterexample'), act: () => void showChosenFix(state) }
}

function nextStepInLogs(state: IncidentState): NextStep {
  const { investigation, setPage } = state
  const accuse = (): void => {
    investigation.accuse()
    setPage('findings')
  }
  const name = investigation.accusable
  if (name !== null) return { label: t('accuse {name}', { name }), act: accuse }
  if (!isClearing(state)) return { label: t('continue'), act: () => setPage('findings') }
  if (state.place === undefined) return { label: t('show all'), act: () => state.setFilter('') }
  const chooseSuspect = (): void =>
    state.showMenu({ title: t('Use as an alibi'), entries: alibiEntries(state) })
  return { label: t('alibi'), act: chooseSuspect }
}

/** Whether the learner is searching the logs for alibis, and gets feedback on each. */
export function isClearing({ investigation, page }: IncidentState): boolean {
  return page === 'logs' && investigation.phase === 'clear' && !investigation.isAssigned
}

/** Cites the selected log line as a suspect's alibi, or withdraws it. */
export function cite({ investigation, place, notify }: IncidentState, suspect: string): void {
  if (place === undefined) return
  const reply = investigation.toggle(suspect, place)
  const warning = reply.tone === 'plain' ? investigation.warning : null
  notify(feedbackLine({ ...reply, text: warning || reply.text }))
}

/** Returns one menu entry for each suspect that the selected log line could clear. */
export function alibiEntries(state: IncidentState): MenuEntry[] {
  const { investigation, place } = state
  if (place === undefined) return []
  return investigation.suspects.map(({ name, says }) => {
    const isCited = investigation.alibis[name] === place
    return {
      says: isCited ? t('Withdraw the alibi of {name}', { name }) : t('Alibi for {name}', { name }),
      key: suspectKey(name),
      detail: says,
      group: place,
      run: () => cite(state, name),
    }
  })
}

/** The fifth suspect has a capital letter, because `e` means "edit" on every screen. */
function suspectKey(name: string): string {
  return name === 'E' ? name : name.toLowerCase()
}

/** Shows the run that tests the chosen fix. Returns false if there is none. */
export function showChosenFix(state: IncidentState): boolean {
  const { fix } = state.investigation.work
  if (state.engine === null || fix === 0) return false
  playFigure(state, state.engine.fix(fix - 1).figure, false)
  return true
}

function playFigure({ course, where, show }: IncidentState, figure: PlayedFigure, plays: boolean): void {
  const { cell, run, caption } = figure
  const model = new FigureModel(null, { cell, caption, name: t('Run'), controls: [] }, run)
  showFigure({ show }, { model, plays, where, saveStory: course.saveStory })
}

/** Opens the puzzle in which the learner reproduces the failure. */
function reproduce({ investigation, where, show, redraw }: IncidentState, engine: IncidentEngine): void {
  const { cause, task, ...puzzle } = engine.reproduction()
  const play = (moves: readonly string[]) =>
    investigation.recordPosition(engine.position(moves), moves === puzzle.solution)
  show(
    <PuzzleScreen
      {...puzzle}
      goal={`${cause} **${task}**`}
      where={where}
      session={engine.session}
      opening={play(investigation.work.moves)}
      play={play}
    />,
    redraw,
  )
}
