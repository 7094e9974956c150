/** Lays out a task, with a first page that says where to start. */
import { join } from 'node:path'
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { divideTask } from '../../../src/exercises/format/startHere.ts'
import { chooseReference } from '../../../src/exercises/format/taskReference.ts'
import type { Block } from './column.ts'

/** Only a tall terminal has this much room for the rest of the task on the first page. */
const MIN_ROWS_OF_RULES = 15

export function taskBlocks(exercise: Exercise, file: string, hasEditor: boolean, width: number): Block[] {
  // The title bar has the task's heading.
  const task = exercise.task.replace(/^\s*# .*/, '')
  const linkTargets = task.match(/^\[[^\]]+\]: .*$/gm) ?? []
  const render = (markdown: string): Line[] =>
    renderMarkdown([markdown, ...linkTargets].join('\n\n'), width, { imageFolder: exercise.folder })
  const answer = pathLines(t('Your answer'), file, width)
  const references = referenceLines(exercise, file, width)
  const parts = divideTask(exercise, task)
  if (parts === null) {
    const how = hasEditor
      ? t('It is checked whenever you save.')
      : t('Open it in your editor. It is checked whenever you save.')
    return [
      { lines: [...answer, ...wrapSpans(toned('dim', how), width), ...references] },
      { lines: render(task) },
    ]
  }
  return [
    { lines: render(parts.introduction) },
    { lines: [toned('lead', t('Start here')), ...render(parts.goal)] },
    { lines: [...render(parts.advice), ...answer] },
    { lines: render(parts.rest), minSplit: MIN_ROWS_OF_RULES, invitation: t('the whole task') },
    { lines: references },
  ]
}

/** A stage has a guide instead of the reference. */
function referenceLines(exercise: Exercise, file: string, width: number): Line[] {
  if (exercise.stage !== undefined) return []
  const reference = chooseReference(exercise)
  return pathLines(reference.title, join(file, '../../..', reference.file), width)
}

function pathLines(label: string, path: string, width: number): Line[] {
  return wrapSpans([...plain(`${label}  `), ...toned('code', path)], width)
}
