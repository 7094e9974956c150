/** Puts the result of a `ts app` block into words and HTML, for the export and for a block that a reader has run again. */
import type { Frame, Playback } from '../../../core/base/app/playback.ts'
import { say } from '../../../core/base/text/language.ts'
import { drawRace } from '../../../core/draw/race/drawRace.ts'
import { showResult } from '../../../core/draw/race/resultView.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import type { CellState } from '../../../lessons/run/cellState.ts'
import { raceHtml } from '../../html/raceHtml.ts'
import { viewHtml } from '../../html/viewHtml.ts'
import { outputHtml } from '../describeRun.ts'
import type { ShownBlock, ShownCheck, ShownPlayback } from './shownBlock.ts'

export type BlockResult = Pick<CellState, 'checks' | 'playbacks' | 'problem'>

export function describeBlock({ checks = [], playbacks = [], problem }: BlockResult): ShownBlock {
  const shown = checks.map((check, i): ShownCheck => {
    const playback = playbacks[i] ?? null
    const views = showResult(check).filter(({ kind }) => playback === null || kind !== 'race')
    return {
      name: check.name,
      verdictHtml: outputHtml(views, null, check.name),
      run: playback && { ...describePlayback(playback), isExample: check.verdict.kind === 'held' },
    }
  })
  return { checks: shown, problemHtml: outputHtml([], problem, '') }
}

export function describePlayback({ trail, race, frames, outcome }: Playback): ShownPlayback {
  const view = drawRace(race, outcome.kind === 'violated' || outcome.kind === 'error')
  return {
    trail,
    isExample: false,
    isViolated: outcome.kind === 'violated',
    // The block's own code is right above.
    raceHtml: raceHtml({ ...view, files: [] }),
    rowSteps: view.rows.map(({ step }) => step),
    frames: frames.map((frame) => ({
      step: frame.step,
      caption: say(frame.caption),
      line: frame.place?.line ?? null,
      stateHtml: stateHtml(frame),
    })),
  }
}

function stateHtml({ panels, waits }: Frame): string {
  return [
    ...panels.map(({ title, view }) => {
      const name = escapeXml(say(title))
      return `<div role="group" aria-label="${name}"><b aria-hidden="true">${name}</b>${viewHtml(view, say(title))}</div>`
    }),
    ...waits.map((wait) => `<p>${escapeXml(say(wait))}</p>`),
  ].join('')
}
