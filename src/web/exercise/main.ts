/** Brings an exercise's page to life. The checks and the compiler load when the learner starts to work. */

import { ownValue } from '../../core/base/ownValue.ts'
import { NOT_TRIED } from '../../learner/workspace/progress.ts'
import type { Coursework, WebExercise } from '../../teaching/export/index.ts'
import { button, el, fill } from '../page/element.ts'
import { loadBundle } from '../page/loadBundle.ts'
import { CourseStorage } from '../storage/courseStorage.ts'
import { OpenAnswer } from '../storage/openAnswer.ts'
import { AnswerEditor, type CreateEditor } from './answerEditor.ts'
import { earlierResult } from './earlierResult.ts'
import { loadLocale } from './loadLocale.ts'
import { addPanes } from './panes.ts'
import type { Runner } from './runner.ts'
import { WORDS } from './words.ts'

export async function mount(root: HTMLElement): Promise<void> {
  const id = root.dataset['exercise']!
  const [exercise, coursework, { createEditor }] = await Promise.all([
    loadBundle<WebExercise>(`exercises/${id}`),
    loadBundle<Coursework>('coursework'),
    loadBundle<{ createEditor: CreateEditor }>('editor'),
  ])
  const part = (selector: string): HTMLElement => root.querySelector(selector)!
  const [problem, conflict] = [notice(), notice()]
  const storage = new CourseStorage(coursework.course, (sentence) =>
    fill(problem, sentence, sentence && button(WORDS.panes.work, () => reveal(work))),
  )
  const answer = new OpenAnswer(
    storage,
    coursework.exercises.find((one) => one.id === id)!.folder,
    exercise.starter,
  )
  await answer.refresh()
  const earlier = ownValue((await storage.progress()).exercises, id) ?? NOT_TRIED
  if (earlier.checks > 0) await loadLocale(id).catch(() => {})

  const [results, cluster, work] = [
    el('section', '', ...earlierResult(earlier, exercise)),
    el('section', ''),
    el('section', ''),
  ]
  const isAssigned = coursework.assignments.some(({ exercises }) => exercises.some((one) => one.id === id))
  const failed = (pane: HTMLElement) => (error: Error) =>
    fill(pane, el('p', { role: 'alert', className: 'bad' }, error.message))
  let runner: Runner | undefined
  const loadRunner = async (): Promise<Runner> => {
    const [bundle] = await Promise.all([
      loadBundle<typeof import('./runner.ts')>('exerciseRunner'),
      loadLocale(id),
    ])
    runner ??= new bundle.Runner({
      exercise,
      answer,
      storage,
      editor,
      results,
      cluster,
      work: isAssigned ? work : null,
      reveal,
    })
    return runner
  }
  const check = async (): Promise<void> => {
    reveal(results)
    if (runner === undefined) fill(results, el('p', { role: 'status' }, WORDS.preparing))
    await loadRunner()
      .then((loaded) => loaded.check())
      .catch(failed(results))
  }
  const editor = new AnswerEditor(answer, createEditor, check)
  // A failure here is reported when the learner asks for a check.
  editor.used.then(async () => (await loadRunner()).warm()).catch(() => {})
  // The page's heading is part of the task, so a screen reader needs another while that is hidden.
  const heading = el('h1', 'aloud', root.querySelector('h1')?.textContent ?? document.title)
  root.before(heading)
  const show = addPanes(part('.panes'), [
    {
      title: WORDS.panes.task,
      element: part('#task'),
      onShow: () => heading.remove(),
      onHide: () => root.before(heading),
    },
    // On a narrow screen, an empty pane brings the editor to the top.
    { title: WORDS.panes.code, element: el('section', { id: 'code' }) },
    { title: WORDS.panes.results, element: results },
    ...(exercise.noScenarios !== null
      ? []
      : [
          {
            title: WORDS.panes.cluster,
            element: cluster,
            onShow: () =>
              void loadRunner()
                .then((loaded) => loaded.watch())
                .catch(failed(cluster)),
            onHide: () => runner?.stopWatching(),
          },
        ]),
    { title: exercise.kind === 'app' ? WORDS.panes.clients : WORDS.panes.ctx, element: part('#ctx') },
    {
      title: isAssigned ? WORDS.handInPane : WORDS.panes.work,
      element: work,
      onShow: () =>
        void loadBundle<typeof import('./workPanel.ts')>('work')
          .then(({ showWork }) => showWork(work, coursework, storage, { exercise, answer }))
          .catch(failed(work)),
    },
  ])
  if (earlier.passed && location.hash === '') show(results)
  const narrow = matchMedia('(width<56rem)')
  narrow.onchange = () => part('#code').hidden || show(part('#task'))
  /** On a narrow screen, the panes are above the editor. */
  function reveal(pane: HTMLElement): void {
    show(pane)
    if (narrow.matches) part('.panes').scrollIntoView()
  }

  const saved = el('span', 'saved')
  const checkButton = Object.assign(button(WORDS.check, check, 'button primary'), { title: WORDS.checkKeys })
  fill(
    part('.workbench'),
    el('div', 'toolbar', editor.tabs, checkButton),
    problem,
    conflict,
    editor.element,
    saved,
  )
  answer.onChange(() => {
    const state = answer.isAtRisk ? WORDS.saving : answer.isStored ? WORDS.saved : WORDS.unchanged
    saved.textContent = storage.hasUnsaved ? WORDS.notSaved : state
    if (answer.hasConflict === conflict.hasChildNodes()) return
    const choices = [
      button(WORDS.keepMine, () => answer.replace(answer.files)),
      button(WORDS.takeTheirs, () => answer.replace(null)),
    ]
    fill(conflict, ...(answer.hasConflict ? [WORDS.conflict, ...choices] : []))
  })
  addEventListener('focus', () => void answer.refresh())
  addEventListener('beforeunload', (event) => answer.isAtRisk && event.preventDefault())
  root.classList.add('live')
  await answer.refresh()
}

function notice(): HTMLElement {
  return el('div', { role: 'alert', className: 'notice' })
}
