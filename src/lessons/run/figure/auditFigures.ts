/** Reports controls, narration and searches that don't do what their author meant. */

import { type FigureRun, worstVerdict } from '../../../core/base/views/figure.ts'
import { untriedNotes } from '../../../core/run/untriedFaults.ts'
import type { SessionInput } from '../../../core/scenario/session.ts'
import { settingKey, settingsOf } from '../../format/figure/controls.ts'
import { figureComments, strayComments } from '../../format/figure/figureComments.ts'
import { figureSpecOf, outcomeAt, variationsAt } from '../../format/figure/figureSpec.ts'
import { parseDraw } from '../../format/figure/parseDraw.ts'
import type { Lesson, ScenarioCell } from '../../format/lesson.ts'
import { IssueReporter, type LessonIssue } from '../../format/rules/lessonIssue.ts'
import type { CellState } from '../cellState.ts'
import { failureIssues } from './failureIssues.ts'
import { MAX } from './figureDiagram.ts'
import { type FigureVariants, recordVariants } from './recordFigure.ts'
import { showProblems } from './showProblems.ts'

/** `comment` is a part of the line that has the issue. */
type Advice = readonly [
  comment: string,
  message: string,
  remedy: string,
  level?: 'advice' | 'broken' | 'showsError',
]

export function figureIssues(
  lesson: Lesson,
  { cell, figure }: CellState,
  input: SessionInput,
  recorded?: FigureVariants,
): LessonIssue[] {
  if (cell.kind !== 'scenario' || figure === undefined) return []
  const report = new IssueReporter(lesson.file)
  const { controls, problems } = figureSpecOf(cell)
  const variants = controls.length === 0 ? {} : (recorded ?? recordVariants(lesson, cell, input))
  const lineOf = (comment: string): number =>
    cell.line + 1 + cell.source.split('\n').findIndex((line) => line.includes(comment))
  // A mistake in the controls would be reported again for each comment that names their values.
  const hasSettings =
    problems.length === 0 && (controls.length > 0 || strayComments(cell.source).length === 0)
  return [
    ...failureIssues(lesson, cell, figure, variants),
    ...[...problems, ...showProblems(cell, [figure, ...Object.values(variants)])].map(
      ({ line, message, remedy }) => report.issue(line, 'figure', message, remedy),
    ),
    ...[
      ...(hasSettings ? controlAdvice(cell, variants) : []),
      ...narrationAdvice(cell, figure),
      ...forkAdvice(cell, figure),
      ...drawAdvice(cell, figure),
      ...(hasSettings ? variationAdvice(cell, variants) : []),
    ].map(([comment, message, remedy, level = 'broken']) =>
      level === 'showsError'
        ? report.issue(lineOf(comment), 'figure', message, remedy)
        : report[level](lineOf(comment), 'figure', message, remedy),
    ),
    ...untriedNotes(figure.verdicts.flatMap(({ untried }) => untried ?? [])).map(({ text }) =>
      report.advice(
        cell.line,
        'figure',
        `in the cell ${cell.id}, ${text}`,
        'start where the fault can occur, script it, or remove its budget',
      ),
    ),
  ]
}

function* controlAdvice(cell: ScenarioCell, variants: FigureVariants): Generator<Advice> {
  const { controls } = figureSpecOf(cell)
  const settings = settingsOf(controls)
  const failed = settings.find((setting) => variants[settingKey(setting)]?.problem)
  if (failed !== undefined) {
    const words = controls.map(({ name }, i) => `${name}=${failed[i]}`).join(' ')
    const problem = variants[settingKey(failed)]!.problem!.replace(/\n *\^ */, ': ').replace(/\.$/, '')
    yield [
      '# Controls:',
      `the cell ${cell.id} cannot run with ${words}: ${problem}`,
      'correct its commands or its controls',
      'showsError',
    ]
    return
  }
  const narrated = settings.map((setting) => {
    // A cell without controls has no variants.
    const run = variants[settingKey(setting)]
    return outcomeAt(cell, setting, run && worstVerdict(run))
  })
  for (const { when, text } of figureComments(cell.source).outcomes)
    if (!narrated.includes(text))
      yield [
        `# If ${when.join(' ')}:`,
        `in the cell ${cell.id}, "# If ${when.join(' ')}" applies to no setting`,
        'name values of its controls, and put more specific comments first',
      ]
  for (const [i, { name }] of controls.entries()) {
    const alike = Map.groupBy(settings, (setting) => settingKey(setting.toSpliced(i, 1)))
    const changes = [...alike.values()].some(
      (group) => new Set(group.map((setting) => outcomeOf(variants[settingKey(setting)]!))).size > 1,
    )
    if (!changes)
      yield [
        '# Controls:',
        `the control ${name} of the cell ${cell.id} changes nothing`,
        'remove it, or allow the faults under which it matters',
        'advice',
      ]
  }
}

/** A different number of states or steps is no change. A cell that judges nothing is compared by what it shows. */
function outcomeOf({ verdicts, checks, scenes, views }: FigureRun): string {
  const judged = [
    ...verdicts.flatMap(({ kind, properties, neverAtRest }) =>
      properties.map(({ name }) => [name, kind, neverAtRest]),
    ),
    ...checks.map(({ name, kind, neverAtRest }) => [name, kind, neverAtRest]),
  ]
  return JSON.stringify(judged.length > 0 ? judged : [scenes, views])
}

function* drawAdvice(cell: ScenarioCell, { spaceTime }: FigureRun): Generator<Advice> {
  const { form, lanes, refused, phases } = parseDraw(cell)
  const isAsked = form === null ? lanes.length + refused.length + phases.length > 0 : form !== 'cards'
  if (spaceTime || !isAsked) return
  yield [
    '# Draw:',
    `the cell ${cell.id} has a "# Draw:" comment, but no space-time diagram`,
    `add "down" or "across", and show at most ${MAX.steps} steps of the run`,
  ]
}

function* forkAdvice(cell: ScenarioCell, { fork, twin }: FigureRun): Generator<Advice> {
  if (fork !== null || twin === undefined) return
  const { name } = figureSpecOf(cell).controls[twin.control]!
  yield [
    '# Controls:',
    `in the cell ${cell.id}, ${name} makes its difference in the setup, where readers don't see it`,
    'end the setup before the step that the rule decides, and narrate that step',
    'advice',
  ]
}

function* variationAdvice(cell: ScenarioCell, variants: FigureVariants): Generator<Advice> {
  const settings = settingsOf(figureSpecOf(cell).controls)
  for (const { when, narration } of figureComments(cell.source).variations) {
    const words = when.join(' ')
    const setting = settings.find((one) =>
      variationsAt(cell, one).some((own) => own.when.join(' ') === words),
    )
    if (setting === undefined) {
      yield [
        `(${words}):`,
        `in the cell ${cell.id}, the comments marked (${words}) apply to no setting`,
        'name the value of each control that differs from the cell as written',
      ]
      continue
    }
    const { steps, problem } = variants[settingKey(setting)]!
    const covers = (text: string): boolean =>
      steps.some(({ written, at }, i) => written === text && at !== steps[i - 1]?.at)
    for (const { text, steps: last } of problem === null ? narration : [])
      if (last !== null && !covers(text))
        yield [
          `#${last}(${words}):`,
          `in the cell ${cell.id}, "#${last}(${words}): ${text}" covers no step`,
          'number the sentences of one command in rising order, up to its last step',
        ]
  }
}

function* narrationAdvice(cell: ScenarioCell, { steps, verdicts }: FigureRun): Generator<Advice> {
  // In other runs, a large number is a way to say "until the end".
  const isCounterexample = verdicts.some(({ kind }) => kind === 'broken')
  const { narration } = figureComments(cell.source)
  for (const [i, { steps: last, text, command, rests }] of narration.entries()) {
    if (last === null) continue
    const start = steps[narration.findIndex((one) => one.command === command)]
    const isEmpty = steps[i + 1]?.at === steps[i]?.at
    const count = (steps.at(-1)?.at ?? 0) - (start?.at ?? 0)
    if (isEmpty || (isCounterexample && last > count))
      yield [
        `#${last}${rests ? '!' : ''}: ${text.split(' ')[0]}`,
        `in the cell ${cell.id}, "#${last}: ${text}" ${isEmpty ? 'covers no step' : `is past the last step, ${count}`}`,
        'number the sentences of one command in rising order, up to its last step',
      ]
  }
}
