/** Renders the parts of a figure that change with its step or its setting. A lesson's first script includes this. */

import { t } from '../../core/base/text/language.ts'
import { sentences } from '../../core/base/text/phrasing.ts'
import type { Scene } from '../../core/base/views/scene.ts'
import { type LooseMark, looseMarks } from '../../core/draw/figure/looseMarks.ts'
import { ideaSentences, isIdea } from '../../core/draw/idea/ideaSentences.ts'
import { levelRows } from '../../core/draw/pictures/levelRows.ts'
import { latestRounds } from '../../core/draw/pictures/voteMarks.ts'
import { hasVariables, variableRows, variableWords } from '../../core/draw/shown/variableRows.ts'
import { fateWords } from '../../core/draw/spaceTime/spaceTimeWords.ts'
import { nameFont, withNameFonts } from '../../core/draw/svg/nameFont.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { lanesHtml } from '../html/figure/lanesHtml.ts'
import { levelsHtml } from '../html/figure/levelsHtml.ts'
import { logsHtml } from '../html/figure/logsHtml.ts'
import { markHtml, steadyHtml } from '../html/figure/markHtml.ts'
import { pictureHtml as stateHtml } from '../html/figure/pictureHtml.ts'
import { quorumsHtml, votesHtml } from '../html/figure/quorumsHtml.ts'
import { spaceTimeHtml } from '../html/figure/spaceTimeHtml.ts'
import { tileDiagramHtml } from '../html/figure/tileDiagramHtml.ts'
import { variablesHtml } from '../html/figure/variablesHtml.ts'
import { gridHtml } from '../html/idea/gridHtml.ts'
import { sceneWords } from './sceneWords.ts'
import type { ShownRun } from './shownRun.ts'

/** A longer list of steps scrolls, so that the current one stays near the picture. */
const MAX_UNSCROLLED = 10

/** The class that gives each kind of verdict its color and its mark. */
export const VERDICT_CLASS = {
  held: 'h-good is-held',
  broken: 'h-bad is-broken',
  gaveUp: 'h-warn is-undecided',
} as const

export function verdictsHtml({ verdicts }: Pick<ShownRun, 'verdicts'>): string {
  return verdicts
    .map(
      ({ kind, headline, detail }) =>
        `<details class="${VERDICT_CLASS[kind]}"><summary class="fig-mark">${escapeXml(headline)}</summary><p>${withNameFonts(escapeXml(detail))}</p></details>`,
    )
    .join('')
}

/** Draws the scene in which a step ends, and marks what the step has changed. */
export function pictureHtml(run: ShownRun, index: number): string {
  return sceneHtml(run, index) + marksBelowHtml(run, index)
}

export function marksBelowHtml(run: ShownRun, index: number): string {
  const marks = run.steps.map(({ scene }) => looseMarksHtml(looseMarks(run, run.scenes[scene]!)))
  return marks.some(Boolean) ? steadyHtml(marks[index]!, marks) : ''
}

/** A violation that is no node's event is a bar across the picture. */
function looseMarksHtml(marks: readonly LooseMark[]): string {
  const items = marks.map(({ name, mark }) =>
    name === '' ? markHtml(mark) : `<span${nameFont(name)}>${escapeXml(name)} ${markHtml(mark)}</span>`,
  )
  return items.length === 0 ? '' : `<div class="loose-marks">${items.join('')}</div>`
}

function sceneHtml(run: ShownRun, index: number): string {
  const { picture, scenes, spans, steps } = run
  const at = steps[index]?.scene
  if (at === undefined) return ''
  if (run.spaceTime) {
    const [since, now] = [steps[Math.max(0, index - 1)]!.at, steps[index]!.at]
    const ends = steps.map((step) => step.at)
    return spaceTimeHtml(run.spaceTime, { at: now, since }, ends)
  }
  // Logs leave room for the messages of every scene they get, so they get only those that are shown.
  const shown = steps.map(({ scene }) => scenes[scene]!)
  if (picture === 'logs') return logsHtml(shown, index)
  if (picture === 'variables') return variablesHtml(shown, index)
  const table = picture !== 'stage' && hasVariables(scenes[at]!) ? variablesHtml(shown, index) : ''
  if (picture === 'quorums') return quorumStepHtml(scenes, at) + table
  if (picture === 'idea') return ideaStepHtml(shown, index) + table
  if (picture === 'levels') return levelsHtml(scenes[at]!.levels!) + table
  if (picture === 'lanes' && spans !== null)
    return lanesHtml(spans, index === steps.length - 1 ? null : scenes[at]!.timeMs, steps[index]!.at) + table
  return tileDiagramHtml(scenes, at)
}

/** Every picture but a grid is highest at the last step. */
function ideaStepHtml(scenes: readonly Scene[], index: number): string {
  const grids = scenes.flatMap(({ ideaPicture: idea }) => (idea?.shape === 'grid' ? idea : []))
  const htmlOf = ({ ideaPicture: idea }: Scene): string => (idea ? stateHtml(idea) : '')
  if (grids.length < scenes.length) return steadyHtml(htmlOf(scenes[index]!), [htmlOf(scenes.at(-1)!)])
  const tallest = grids.reduce((a, b) => (b.rows.length > a.rows.length ? b : a), grids[index]!)
  return steadyHtml(gridHtml(grids[index]!, grids), [gridHtml(tallest, grids)])
}

/** A long run shows only its latest rounds, whose number changes from step to step. */
function quorumStepHtml(scenes: readonly Scene[], at: number): string {
  const last = scenes.at(-1)!.votes
  if (!last?.omitted || last.overlap !== null) return quorumsHtml(scenes, at)
  return steadyHtml(votesHtml(latestRounds(scenes[at]!.votes!)), [votesHtml(latestRounds(last))])
}

export function pictureWords(run: ShownRun, index: number): string {
  const { picture, scenes, steps, spanWords } = run
  const step = steps[index]
  const scene = step && scenes[step.scene]!
  if (scene && picture === 'variables')
    return variableWords(variableRows(scene, scenes[sceneBefore(run, index)]!), scene)
  if (scene?.ideaPicture && isIdea(scene.ideaPicture)) return ideaSentences(scene.ideaPicture).join(' ')
  const levels = scene?.levels
  if (levels) return levelRows(levels, Number.MAX_SAFE_INTEGER).caption
  if (scene && run.spaceTime) return sentences([sceneWords(scene), ...fateWords(run.spaceTime, -1, step.at)])
  return spanWords ?? (scene === undefined ? '' : sceneWords(scene))
}

/** Returns the scene in which the previous step ended. */
export function sceneBefore({ steps }: ShownRun, index: number): number {
  return steps[Math.max(0, index - 1)]!.scene
}

export function stepLabel({ steps }: { readonly steps: readonly unknown[] }, index: number): string {
  return index === 0
    ? t('Before the first step')
    : t('Step {step} of {steps}', { step: index, steps: steps.length - 1 })
}

/** Renders one step, for an audience and for a screen reader. */
export function storyHtml(run: ShownRun, index: number): string {
  if (run.steps[index] === undefined) return ''
  const label = run.steps.length > 1 ? `<p class="fig-checks">${escapeXml(stepLabel(run, index))}</p>` : ''
  return label + narrationHtml(run, index)
}

/** Renders the opening sentence and the numbered steps, of which the picture shows `current`. */
export function stepListHtml(run: ShownRun, current: number): string {
  if (run.steps.length < 2) return storyHtml(run, 0)
  const [opening, ...items] = run.steps.map((_, index) => {
    const tag = index === 0 ? 'div' : 'li'
    const look = index === run.violatedAt ? 'fig-step is-violation' : 'fig-step'
    return `<${tag} class="${look}"${index === current ? ' aria-current="step"' : ''}>${narrationHtml(run, index)}</${tag}>`
  })
  return `${opening}<ol${items.length > MAX_UNSCROLLED ? ' class="is-long" tabindex="0"' : ''}>${items.join('')}</ol>`
}

function narrationHtml(run: ShownRun, index: number): string {
  const { sentence, reason } = run.steps[index]!
  const fork = index === run.fork ? run.forkWords : null
  return [
    sentence === '' ? '' : `<p class="fig-say">${sentence}</p>`,
    fork === null ? '' : `<p class="fig-fork">${escapeXml(fork.mark)}</p>`,
    fork?.quote ? `<p class="fig-quote">${fork.quote}</p>` : '',
    reason ? `<p class="fig-quote">${withNameFonts(escapeXml(reason))}</p>` : '',
  ].join('')
}
