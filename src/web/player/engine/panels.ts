/** Draws the pictures of a run and the output of commands, with the renderers that the lessons use. */

import { say, sayPicture, sayView } from '../../../core/base/text/language.ts'
import { ellipsize } from '../../../core/base/text/text.ts'
import type { View } from '../../../core/base/views/view.ts'
import { runPicture } from '../../../core/draw/pictures/runPicture.ts'
import { fittedSvg, isPicture, SVG_STYLE } from '../../../core/draw/svg/svg.ts'
import { columnsIn } from '../../../core/draw/svg/svgParts.ts'
import { renderView, viewText } from '../../../core/draw/text.ts'
import { timelineOf } from '../../../core/draw/timeline/timeline.ts'
import { evaluateProperties, MAX_LOOKAHEAD } from '../../../core/run/explore/evaluateProperties.ts'
import { hasHtml } from '../../../teaching/html/figure/pictureHtml.ts'
import { isDiagram } from '../../../teaching/html/figure/spaceTimeHtml.ts'
import type { Output, PanelName, PlayerReply, PropertyVerdict } from '../messages.ts'
import { WORDS } from '../words.ts'
import type { Playhead } from './playhead.ts'

const TIMELINE_STEPS = 14
const MAX_LINES = 400
const MAX_PICTURE = 400_000

export function panelOf(name: PanelName, playhead: Playhead, width: number): PlayerReply {
  if (name === 'properties') return { verdicts: verdictsAt(playhead) }
  const { recording, at, world, isStepwise } = playhead
  const run = recording.upTo(at)
  if (name === 'ring') return { output: outputOf(playhead.view.ring, width) }
  if (name !== 'timeline') return { output: outputOf(runPicture(name, run), width) }
  const whole = timelineOf(run.model, run.moments, { labels: isStepwise ? 'step' : 'time', last: world })
  const rows = whole.rows.filter(({ step }) => step >= at - TIMELINE_STEPS)
  return { output: outputOf({ ...whole, rows }, width) }
}

export function outputOf(view: View | null, width: number): Output[] {
  if (view === null) return []
  if (view.kind === 'stack') return view.views.flatMap((one) => outputOf(one, width))
  if (view.kind === 'verdict' && view.picture !== null)
    return [...outputOf({ ...view, picture: null }, width), ...outputOf(view.picture, width)]
  if (!isPicture(view)) return [{ lines: renderView(view, { width: columnsIn(width) }).slice(0, MAX_LINES) }]
  const drawn =
    view.kind === 'picture' && hasHtml(view.picture)
      ? { picture: sayPicture(view.picture) }
      : view.kind === 'timeline' && isDiagram(view)
        ? { picture: sayView(view) }
        : { svg: svgOf(view, width) }
  if (JSON.stringify(drawn).length > MAX_PICTURE)
    return [{ lines: [[{ text: WORDS.pictureTooLarge, tone: 'dim' }]] }]
  return [{ ...drawn, alt: ellipsize(viewText(view, { width: 10_000, sentences: true }), 4_000) }]
}

function svgOf(view: View, width: number): string {
  return fittedSvg(view, '', width).svg.replace('</title>', `</title><style>${SVG_STYLE}</style>`)
}

function verdictsAt({ recording, world, at }: Playhead): PropertyVerdict[] {
  const now = evaluateProperties(recording.model, world, MAX_LOOKAHEAD)
  return recording.properties.map(({ name, says = '' }) => {
    const past = recording.violations.find(({ property, step }) => property === name && step <= at)
    const { kind, why } = past
      ? { kind: 'broken' as const, why: past.why }
      : (now.find(({ property }) => property === name) ?? { kind: 'open' as const, why: null })
    return { name, says: say(says), kind, why: why && ellipsize(say(why), 500) }
  })
}
