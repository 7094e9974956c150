/** Runs the answer of an exercise's page: in the checks, and in its cluster. */

import { partialPassNotes } from '../../exercises/check/report/passWords.ts'
import type { CheckResult } from '../../exercises/format/exercise.ts'
import { milestoneText } from '../../exercises/format/milestones.ts'
import { settledFailure, shownFailure } from '../../exercises/format/shownFailure.ts'
import { hintsSoFar, NOT_TRIED, resultOf, withExercise, withHints } from '../../learner/workspace/progress.ts'
import type { WebExercise } from '../../teaching/export/index.ts'
import { button, el, fill } from '../page/element.ts'
import type { CourseStorage } from '../storage/courseStorage.ts'
import type { OpenAnswer } from '../storage/openAnswer.ts'
import { isSameAnswer } from '../storage/storedAnswer.ts'
import type { AnswerEditor } from './answerEditor.ts'
import { BrowserChecker } from './check/browserChecker.ts'
import { watchCluster } from './clusterView.ts'
import { failureView } from './failureView.ts'
import { checksView, passedView, problemView, scoreOf } from './reportView.ts'
import { WORDS } from './words.ts'

export { BrowserChecker }

interface Page {
  readonly exercise: WebExercise
  readonly answer: OpenAnswer
  readonly storage: CourseStorage
  readonly editor: AnswerEditor
  readonly results: HTMLElement
  readonly cluster: HTMLElement
  /** The pane for handing in, or null if the exercise is in no assignment. */
  readonly work: HTMLElement | null
  reveal(pane: HTMLElement): void
}

export class Runner {
  private readonly checker: BrowserChecker
  private readonly status = el('p', { className: 'score', role: 'status' })
  private readonly edited = el('p', { className: 'facts', hidden: true }, WORDS.edited)
  private checking = new AbortController()
  private watching = new AbortController()
  /** The files of the latest check, or null until it has taken them. */
  private checked: OpenAnswer['files'] | null = null

  constructor(private readonly page: Page) {
    this.checker = new BrowserChecker(page.exercise)
    page.answer.onChange(() => {
      this.edited.hidden = this.checked === null || isSameAnswer(this.checked, page.answer.files)
    })
  }

  warm(): Promise<void> {
    return this.checker.warm()
  }

  /** Shows the first failure as soon as it is known, while the other checks run. Ends any earlier check. */
  async check(): Promise<void> {
    const { exercise, answer, storage, editor, results } = this.page
    this.checking.abort()
    const own = new AbortController()
    this.checking = own
    const [detail, all, stop] = [el('div', ''), el('div', ''), button(WORDS.stop, () => own.abort())]
    Object.assign(this.status, { textContent: WORDS.preparing, className: 'score' })
    this.checked = null
    this.edited.hidden = true
    fill(results, el('div', 'summary', this.status, stop), this.edited, detail, all)
    editor.mark(null)
    await answer.settled()
    const { files } = answer
    this.checked = files
    const hinted = { ...hintsSoFar((await storage.progress()).exercises[exercise.id] ?? NOT_TRIED) }
    let shown: CheckResult | null = null
    const showFailure = (check: CheckResult): void => {
      shown = check
      const onHint = (count: number): void => {
        hinted[check.name] = count
        void storage.record((progress) => withHints(progress, exercise.id, check.name, count))
      }
      const milestone = milestoneText(exercise, check.name)
      fill(
        detail,
        milestone !== null && el('p', 'facts', milestone),
        failureView(check, { exercise, editor, hints: hinted[check.name] ?? 0, onHint }),
      )
    }
    const done: CheckResult[] = []
    const report = await this.checker.check(files, {
      signal: own.signal,
      onCheck: (check) => {
        if (this.checking !== own) return
        done.push(check)
        this.status.textContent = WORDS.running(done.length, exercise.checks.length)
        const failed = settledFailure(done, exercise.checks)
        if (shown === null && failed !== null) showFailure(failed)
        fill(all, checksView(done, showFailure))
      },
    })
    if (this.checking !== own) return
    stop.remove()
    const first = shownFailure(report.checks)
    // The report rewords a failure that ended the worker.
    if (first !== null && (shown === null || !done.includes(first))) showFailure(first)
    const notes = [...partialPassNotes(report), ...(this.page.work ? [WORDS.notAGrade] : [])]
    if (report.problem !== null) fill(detail, problemView(report.problem, editor))
    else fill(all, checksView(report.checks, showFailure), ...notes.map((note) => el('p', 'facts', note)))
    if (report.verdict === 'passed') fill(detail, this.offers(), passedView(report, exercise))
    if (report.problem === null && !own.signal.aborted)
      await storage.record((progress) =>
        withExercise(progress, exercise.id, resultOf(report, exercise.edition)),
      )
    if (this.checking !== own) return
    this.status.classList.toggle('good', report.verdict === 'passed')
    this.status.textContent = own.signal.aborted ? WORDS.stopped : scoreOf(report)
  }

  async watch(): Promise<void> {
    const { exercise, answer, cluster, editor } = this.page
    this.stopWatching()
    this.watching = new AbortController()
    const container = el('div', '', el('p', { role: 'status' }, WORDS.clusterLoading))
    const restart = button(WORDS.clusterRestart, () => void this.watch())
    fill(cluster, el('div', 'summary', el('p', '', WORDS.clusterIntro), restart), container)
    await watchCluster(
      container,
      { exercise, editor, checker: this.checker, files: answer.files },
      this.watching.signal,
    )
  }

  stopWatching(): void {
    this.watching.abort()
  }

  private offers(): HTMLElement {
    const { exercise, cluster, work, reveal } = this.page
    const { next, noScenarios, stage } = exercise
    return el(
      'p',
      'actions',
      work && button(WORDS.handInPane, () => reveal(work), 'button primary'),
      noScenarios === null && button(WORDS.watch, () => reveal(cluster)),
      next &&
        el(
          'a',
          { className: 'button', href: next.href },
          (stage ? WORDS.nextStage : WORDS.nextStep)(next.title),
        ),
    )
  }
}
