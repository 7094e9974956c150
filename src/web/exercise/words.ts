/** The words of the exercise page. The checks' messages come from the course. */

import { t, tn } from '../../core/base/text/language.ts'
import type { Imported } from '../storage/importWork.ts'

const checks = (n: number): string => tn(n, '{n} check', '{n} checks')
const points = (n: number): string => tn(n, '{n} point', '{n} points')

export const WORDS = {
  panes: {
    task: t('Task'),
    code: t('Code'),
    results: t('Results'),
    cluster: t('Cluster'),
    ctx: t('ctx reference'),
    clients: t('Clients'),
    work: t('Your work'),
  },
  handInPane: t('Hand in'),
  panesLabel: t('Task and results'),
  check: t('Check'),
  stop: t('Stop'),
  checkKeys: 'Ctrl+Enter',
  saved: t('Saved in this browser'),
  saving: t('Saving'),
  unchanged: t('Your draft is stored as you type. Save with Ctrl+S to run the checks.'),
  notSaved: t('Not saved'),
  files: t('Files'),
  editorLabel: (file: string) => t('Your answer, {file}', { file }),
  addFile: t('Add a file'),
  askFileName: t('Name the new file, such as log.ts'),
  badFileName: (name: string) =>
    t('"{name}" can\'t be added. Use a new name of letters, digits and hyphens that ends in .ts.', { name }),
  conflict: t(
    'Another tab has changed this answer too. The version that you don\'t choose is kept under "Earlier versions".',
  ),
  keepMine: t("Keep this tab's version"),
  takeTheirs: t("Use the other tab's version"),

  notChecked: t('Write your answer in the editor, then press Check.'),
  bestSoFar: t('This is your best result so far. Press Check to check your answer as it is now.'),
  checksChanged: t('The checks have changed since you passed them. Press Check to run the new ones.'),
  lastFailure: (check: string) => t('Your last attempt failed at: {check}', { check }),
  preparing: t('Loading the compiler and the checks. The first time takes a few seconds.'),
  running: (done: number, all: number) =>
    t('Running check {at} of {all}', { at: Math.min(done + 1, all), all }),
  stopped: t('You stopped the checks.'),
  score: (held: number, all: number, earned: number, total: number) =>
    t('{held} of {checks} passed, for {earned} of {points}', {
      held,
      checks: checks(all),
      earned,
      points: points(total),
    }),
  edited: t('You have edited your answer since this check.'),
  notCompiled: t("Your answer doesn't compile"),
  brokenChecks: (why: string) =>
    t("The checks couldn't run in this browser: {why}. Try them in the terminal.", { why }),
  silent: (label: string, seconds: number) => ({
    happened: t('{handler} was stopped: it ran out of memory, or had not returned after {seconds} s', {
      handler: label || t('a handler'),
      seconds,
    }),
    why: t(
      'look for a list, Map or string that keeps growing, or for one slow operation such as a regular expression that backtracks. The checks after this one were not run',
    ),
  }),
  verdicts: {
    passed: t('passed'),
    failed: t('failed'),
    gaveUp: t('undecided'),
    error: t('error'),
    skipped: t('not run'),
  },
  expected: t('Expected'),
  why: t('Why'),
  at: t('At'),
  next: t('Next'),
  read: t('Read'),
  logged: t('It logged'),
  showHint: (n: number, all: number) =>
    all === 1 ? t('Show a hint') : t('Show hint {n} of {all}', { n, all }),
  everyCheck: t('Every check'),
  shown: t('What was tested'),
  notShown: t('What was not tested'),
  warning: t('Warning'),
  goFurther: t('Go further'),
  fromTerminal: (command: string) => t('{command}, in a terminal', { command }),
  undecided: t('Undecided'),
  reference: t('The reference solution'),
  privateChecks: (all: number, worth: number) =>
    tn(
      all,
      'Grading adds {n} private check, worth {points}.',
      'Grading adds {n} private checks, worth {points}.',
      { points: points(worth) },
    ),
  notAGrade: t(
    "A result in the browser is never a grade. Your instructor runs the checks again on the file that you hand in, and scales their points to those of the assignment. Hints and type errors don't affect the points.",
  ),
  watch: t('Watch your cluster'),
  nextStep: (name: string) => t('Next: {name}', { name }),
  nextStage: (title: string) => t('Next stage: {title}', { title }),

  trace: t('The trace that fails'),
  wholeTrace: t('The whole trace, as text'),
  step: t('Step'),
  stepOf: (step: number, steps: number, isWrong: boolean) =>
    isWrong
      ? t('Step {step} of {steps} is marked', { step, steps })
      : t('Step {step} of {steps}', { step, steps }),
  alsoRan: (names: string) => t('Also ran: {names}', { names }),
  algorithm: t('Algorithm'),

  clusterIntro: t('This cluster runs your code. Send it requests, crash a node or drop a message.'),
  clusterRestart: t('Restart with my latest code'),
  clusterLoading: t('Compiling your answer.'),

  due: (date: string) => t('Due {date}.', { date }),
  overdue: (date: string) => t('It was due on {date}.', { date }),
  notStarted: t("not started, so it isn't in the file"),
  unchecked: t('not checked yet'),
  best: (held: number, all: number) =>
    t('your best attempt passed {held} of {checks}', { held, checks: checks(all) }),
  downloadSubmission: (file: string) => t('Download {file}', { file }),
  nothingToSubmit: t("There is nothing to hand in yet, because you haven't changed the starter code."),
  submitted: (file: string, paths: string) =>
    t(
      '{file} contains {paths}. Nothing has been sent: upload this file to your course, without unpacking it.',
      { file, paths },
    ),
  terminalOnly: t('it can be solved only in the terminal'),
  keepTitle: t('Keep a copy of your work'),
  keep: t(
    'Your answers and progress are stored only in this browser, which may clear them. The download holds all of them, and you can import it into another browser or the terminal.',
  ),
  inTerminal: t('In the terminal:'),
  downloadWork: t('Download my work'),
  importWork: t('Import a file'),
  downloaded: (answers: number) =>
    tn(
      answers,
      'The file holds your progress and {n} answer.',
      'The file holds your progress and {n} answers.',
    ),
  imported: ({ answers, isDamaged, keepsFiles }: Imported, ignored: readonly string[]) =>
    [
      tn(answers, 'Imported your progress and {n} answer.', 'Imported your progress and {n} answers.'),
      t('An answer that this replaced is under "Earlier versions" on its page.'),
      ...(isDamaged
        ? [t('Part of the progress was damaged or comes from a newer version, and was left out.')]
        : []),
      ...(keepsFiles
        ? [
            t(
              "Files that this site doesn't show, such as scenarios and notebooks, are kept for your next download.",
            ),
          ]
        : []),
      ...(ignored.length > 0
        ? [t('Left out, because they are not part of an export: {names}.', { names: ignored.join(', ') })]
        : []),
    ].join(' '),
  partial: t(
    "This browser's storage couldn't be read, so any work that was saved earlier is missing from the download.",
  ),
  unreadable: t("this browser's storage couldn't be read"),
  notImported: (file: string, why: string) => t('Nothing was imported from {file}: {why}.', { file, why }),
  versions: t('Earlier versions'),
  noVersions: t(
    'When an import, another tab or starting over replaces your answer, the old version is kept here.',
  ),
  restore: t('Restore'),
  startOver: t('Start over from the starter code'),
} as const
