/** Lets the learner hand in an assignment, download or import all their work, and restore an earlier version. */

import type { AnswerTexts } from '../../host/compiler/answerFolder.ts'
import { readWork, writeWork } from '../../learner/archive/workArchive.ts'
import { writeZip } from '../../learner/archive/writeZip.ts'
import type { Progress } from '../../learner/workspace/progress.ts'
import { type Assignment, assignmentsWith, isOverdue } from '../../lessons/format/course/assignments.ts'
import { SHARED_PROGRAM } from '../../lessons/format/pages/sharedProgram.ts'
import type { Coursework, WebExercise } from '../../teaching/export/index.ts'
import { submissionEntries, usedFiles } from '../../teaching/grade/submissions/submission.ts'
import { button, el, fill, list } from '../page/element.ts'
import { loadBundle } from '../page/loadBundle.ts'
import { CourseStorage } from '../storage/courseStorage.ts'
import { exportWork } from '../storage/exportWork.ts'
import { importWork } from '../storage/importWork.ts'
import type { OpenAnswer } from '../storage/openAnswer.ts'
import { WORDS } from './words.ts'

/** The exercise whose page shows the panel. */
interface Open {
  readonly exercise: WebExercise
  readonly answer: OpenAnswer
}

const WORK_FILE = 'splitbrain-work.zip'

/** Shows the panel on a page that has no editor. */
export async function mount(element: HTMLElement): Promise<void> {
  const coursework = await loadBundle<Coursework>('coursework')
  const [problem, panel] = [el('div', { role: 'alert', className: 'notice' }), el('div', '')]
  fill(element, problem, panel)
  await showWork(
    panel,
    coursework,
    new CourseStorage(coursework.course, (sentence) => fill(problem, sentence)),
  )
}

export async function showWork(
  element: HTMLElement,
  coursework: Coursework,
  storage: CourseStorage,
  open?: Open,
): Promise<void> {
  const [assignments, versions] = [el('div', ''), el('div', '')]
  /** Returns the answers by folder, as this tab sees them. */
  const answers = async (): Promise<Map<string, AnswerTexts>> => {
    await open?.answer.settled()
    const all = new Map(
      [...(await storage.answers())].flatMap(([folder, { files }]) =>
        files ? [[folder, files] as const] : [],
      ),
    )
    return open?.answer.isStored ? all.set(open.answer.folder, open.answer.files) : all
  }
  const update = async (): Promise<void> => {
    await open?.answer.refresh()
    const [progress, started] = [await storage.progress(), await answers()]
    const shown = open ? assignmentsWith(open.exercise.id, coursework.assignments) : coursework.assignments
    fill(
      assignments,
      ...shown.map((one) => assignmentView(one, coursework, progress, started, answers, storage)),
    )
    fill(versions, open && versionsView(open, update))
  }
  const status = statusLine()
  const downloadWork = status.of(async () => {
    const all = await answers()
    const isPartial = storage.hasUnreadAnswers
    download(WORK_FILE, writeWork(await exportWork(storage, all)))
    return isPartial || storage.hasUnread ? WORDS.partial : WORDS.downloaded(all.size)
  })
  const input = el('input', { type: 'file', accept: '.zip,.json', hidden: true, ariaLabel: WORDS.importWork })
  input.onchange = status.of(async () => {
    const file = input.files![0]!
    const sentence = await importFile(file, coursework, storage).catch((error: Error) =>
      WORDS.notImported(file.name, error.message),
    )
    input.value = ''
    await update()
    return sentence
  })
  await update()
  fill(
    element,
    assignments,
    el('h2', '', WORDS.keepTitle),
    el('p', '', WORDS.keep),
    el(
      'p',
      'actions',
      button(WORDS.downloadWork, downloadWork),
      button(WORDS.importWork, () => input.click()),
      input,
    ),
    status.element,
    el('p', 'facts', WORDS.inTerminal),
    el(
      'pre',
      'wraps',
      ['import', 'export'].map((what) => `${SHARED_PROGRAM} progress ${what} ${WORK_FILE}`).join('\n'),
    ),
    versions,
  )
}

async function importFile(file: File, { exercises }: Coursework, storage: CourseStorage): Promise<string> {
  const work = readWork(new Uint8Array(await file.arrayBuffer()))
  const imported = await importWork(
    storage,
    work,
    exercises.map(({ folder }) => folder),
  )
  return imported === null
    ? WORDS.notImported(file.name, WORDS.unreadable)
    : WORDS.imported(imported, work.ignored)
}

function assignmentView(
  assignment: Assignment,
  { exercises }: Coursework,
  progress: Progress,
  started: ReadonlyMap<string, AnswerTexts>,
  answers: () => Promise<ReadonlyMap<string, AnswerTexts>>,
  storage: CourseStorage,
): HTMLElement {
  const { due, title } = assignment
  const own = assignment.exercises.map(({ id }) => ({ id, page: exercises.find((one) => one.id === id) }))
  const rows = own.map(({ id, page }) => {
    if (page === undefined) return `${id}: ${WORDS.terminalOnly}`
    const { held = 0, checks = 0 } = progress.exercises[id] ?? {}
    const state = !started.has(page.folder)
      ? WORDS.notStarted
      : checks === 0
        ? WORDS.unchecked
        : WORDS.best(held, checks)
    return el('span', '', el('a', { href: page.href }, page.title), `: ${state}`)
  })
  const [file, status] = [`${assignment.id}.zip`, statusLine()]
  const submit = status.of(async () => {
    const all = await answers()
    const warning = storage.hasUnreadAnswers ? WORDS.partial : null
    const changed = await Promise.all(
      own.map(async ({ id, page }) => {
        const files = page && all.get(page.folder)
        if (files === undefined) return []
        const { starter } = await loadBundle<WebExercise>(`exercises/${id}`)
        const whole = { ...starter, ...files }
        return Object.keys(starter).every((name) => whole[name] === starter[name])
          ? []
          : [{ id, files: usedFiles(whole) }]
      }),
    )
    const entries = submissionEntries(changed.flat())
    if (Object.keys(entries).length === 0) return warning ?? WORDS.nothingToSubmit
    download(file, writeZip(entries))
    return warning ?? WORDS.submitted(file, Object.keys(entries).join(', '))
  })
  return el(
    'div',
    '',
    el('h2', '', title),
    due && el('p', '', isOverdue(assignment, new Date()) ? WORDS.overdue(due) : WORDS.due(due)),
    list(rows),
    el('p', 'actions', button(WORDS.downloadSubmission(file), submit, 'button primary')),
    status.element,
    el('p', 'facts', WORDS.notAGrade),
  )
}

function versionsView({ exercise, answer }: Open, update: () => Promise<void>): HTMLElement {
  const restore = (files: AnswerTexts) => () => void answer.replace(files).then(update)
  const rows = answer.backups
    .toReversed()
    .map(({ at, files }) =>
      el('span', 'actions', new Date(at).toLocaleString(), button(WORDS.restore, restore(files))),
    )
  return el(
    'div',
    '',
    el('h2', '', WORDS.versions),
    rows.length === 0 ? el('p', '', WORDS.noVersions) : list(rows),
    answer.isStored && el('p', 'actions', button(WORDS.startOver, restore(exercise.starter))),
  )
}

/** `of` makes a listener that reports the outcome of an action. */
function statusLine(): {
  readonly element: HTMLElement
  of(action: () => Promise<string>): () => Promise<void>
} {
  const element = el('p', { role: 'status', className: 'outcome' })
  return {
    element,
    of: (action) => async () => fill(element, await action().catch((error: Error) => error.message)),
  }
}

function download(name: string, bytes: Uint8Array): void {
  const href = URL.createObjectURL(new Blob([bytes as Uint8Array<ArrayBuffer>], { type: 'application/zip' }))
  el('a', { href, download: name }).click()
}
