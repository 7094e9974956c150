/** Runs an incident's page: it displays the investigation, and asks a kernel for whatever needs the engine. */
import { messageOf } from '../../core/base/errors.ts'
import { ownValue } from '../../core/base/ownValue.ts'
import { t } from '../../core/base/text/language.ts'
import { sentences } from '../../core/base/text/phrasing.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { withIncident } from '../../learner/workspace/progress.ts'
import type { PlayedFigure } from '../../lessons/incident/experiments.ts'
import type { IncidentWork } from '../../lessons/incident/incidentWork.ts'
import { Investigation } from '../../lessons/incident/investigation.ts'
import { MAX_SEED } from '../../lessons/incident/mystery.ts'
import { runHtml } from '../../teaching/export/figureHtml.ts'
import type { LiveIncident } from '../../teaching/export/index.ts'
import { LiveFigure } from '../figure/liveFigure.ts'
import { Kernel } from '../kernel/kernel.ts'
import type { IncidentJob, IncidentJobs } from '../kernel/messages.ts'
import { EMBEDDED, notEmbeddable } from '../lecture/embedding.ts'
import { button, el, fill } from '../page/element.ts'
import { loadBundle } from '../page/loadBundle.ts'
import { PuzzleView } from '../puzzle/puzzleView.ts'
import { CourseStorage } from '../storage/courseStorage.ts'
import { evidenceView, feedbackView, itemView } from './evidenceView.ts'
import './incident.css'

type Ask = <Job extends IncidentJob>(
  job: Job,
  ...values: Parameters<IncidentJobs[Job]>
) => Promise<ReturnType<IncidentJobs[Job]>>

/** Returns the address that embeds a part of this night. */
type Embed = (name: string) => string

export async function mount(root: HTMLElement): Promise<void> {
  const live = await loadBundle<LiveIncident>(`incidents/${root.dataset['incident']}`)
  const { incident } = live
  const warning = el('p', { className: 'bad', role: 'alert' })
  const storage =
    EMBEDDED === null ? new CourseStorage(live.course, (problem) => fill(warning, problem)) : null
  const stored = async (): Promise<IncidentWork | undefined> =>
    ownValue((await storage?.progress())?.incidents ?? {}, incident.id)
  const saved = await stored()
  const chosen = new URLSearchParams(location.search).get('seed')
  if (chosen !== null && !/^\d{1,9}$/.test(chosen))
    throw new RangeError(t('The seed in the address must be a whole number of at most nine digits.'))
  const seed = chosen === null ? (saved?.seed ?? 1) : Number(chosen)
  document.querySelector('header .facts > code')?.append(` --seed ${seed}`)
  const kernel = new Kernel(null)
  const ask: Ask = (job, ...values) => kernel.ask('incident', { incident, seed, job, values }) as never
  fill(root, el('p', { role: 'status' }, t('Collecting the logs…')))
  const { evidence, truth } = await ask('generate')
  const investigation = new Investigation(
    evidence,
    truth,
    { seed },
    saved,
    (change) => void storage?.record((all) => withIncident(all, incident.id, change)),
  )

  const embed: Embed = (name) => `?seed=${seed}&embed=${name}`
  if (EMBEDDED !== null) return showEmbedded(root, investigation, ask, embed)

  const later = el('div', 'later')
  const another = (): HTMLElement =>
    el(
      'p',
      {},
      el(
        'a',
        { className: 'button primary', href: `?seed=${(seed % MAX_SEED) + 1}` },
        t('Investigate another night'),
      ),
    )
  const steps = [
    (): Promise<unknown> => {
      const place = section(t('Reproduce'), t('Cause the failure yourself, one step at a time.'))
      if (investigation.isLost && investigation.phase === 'reproduce')
        place.prepend(el('p', {}, investigation.task), another())
      return addPuzzle(place, investigation, ask, embed, advance)
    },
    (): Promise<void> =>
      addFixes(
        section(t('Fix'), t('Each fix is tested on the same night, and then by a search of every schedule.')),
        investigation,
        ask,
        embed,
        advance,
      ),
    async (): Promise<void> => {
      const debrief = section(t('Debrief'), investigation.task)
      showFigure(debrief.appendChild(el('div')), await ask('replay'), embed('replay'))
      debrief.append(el('div', { innerHTML: live.debrief }), another())
    },
  ]
  const section = (title: string, intro: string): HTMLElement =>
    later.appendChild(el('section', {}, el('h2', {}, title), el('p', {}, intro)))
  const advance = (): void => {
    const due = ['clear', 'reproduce', 'fix', 'debrief'].indexOf(investigation.phase)
    while (later.children.length < due)
      steps[later.children.length]!().catch((error) => fill(warning, messageOf(error)))
  }
  const catchUp = async (): Promise<void> => {
    // The storage works in order, so this read also waits for the last change to be saved.
    investigation.catchUp(await stored())
    advance()
  }
  const suspects = evidenceView(investigation, catchUp)
  storage?.onChange(() => void catchUp().then(suspects.redraw))
  fill(
    root,
    warning,
    investigation.notice !== null && el('p', { role: 'status' }, investigation.notice),
    el('div', {
      className: 'ticket',
      innerHTML: live.ticket.replaceAll('{victim}', () => escapeXml(truth.victim)),
    }),
    suspects.element,
    later,
  )
  advance()
}

async function showEmbedded(
  root: HTMLElement,
  investigation: Investigation,
  ask: Ask,
  embed: Embed,
): Promise<void> {
  fill(root)
  if (EMBEDDED === 'puzzle')
    return (await addPuzzle(root, investigation, ask, embed, () => {})).lecture.show()
  const fix = investigation.fixes.findIndex((_, index) => EMBEDDED === `fix-${index + 1}`)
  if (fix < 0 && EMBEDDED !== 'replay') throw notEmbeddable()
  const figure = fix < 0 ? await ask('replay') : (await ask('fix', fix)).figure
  showFigure(root, figure, location.search).lecture.show()
}

async function addPuzzle(
  section: HTMLElement,
  investigation: Investigation,
  ask: Ask,
  embed: Embed,
  advance: () => void,
): Promise<PuzzleView> {
  const { cause, task, hints, solution } = await ask('reproduction')
  const view = new PuzzleView({
    address: embed('puzzle'),
    goal: sentences([cause, task]),
    hints: hints.map(escapeXml),
    solution,
    async play(lines) {
      const position = investigation.recordPosition(await ask('position', lines), lines === solution)
      advance()
      return position
    },
  })
  section.append(view.element)
  await view.play(investigation.work.moves)
  return view
}

async function addFixes(
  section: HTMLElement,
  investigation: Investigation,
  ask: Ask,
  embed: Embed,
  advance: () => void,
): Promise<void> {
  const rows = investigation.fixes.map((fix, index) => {
    const status = el('div', { role: 'status' }, fix.status && feedbackView(fix.status))
    const figure = el('div')
    const test = async (): Promise<void> => {
      fill(status, t('Testing…'))
      const result = await ask('fix', index)
      investigation.recordFix(index, result)
      fill(status, feedbackView(investigation.fixes[index]!.status!))
      showFigure(figure, result.figure, embed(`fix-${index + 1}`))
      advance()
    }
    const choose = button('', () => test().catch((error) => fill(status, messageOf(error))), 'button choice')
    fill(choose, ...itemView(fix))
    return el('li', {}, choose, status, figure)
  })
  section.append(el('ul', 'fixes', ...rows))
}

function showFigure(place: HTMLElement, { cell, run, caption }: PlayedFigure, address: string): LiveFigure {
  place.innerHTML = runHtml(cell, run, caption)
  return new LiveFigure(place.firstElementChild as HTMLElement, address)
}
