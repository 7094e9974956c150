/** Renders the stage for a page without scripts: nodes as tiles, and messages on the links between them. */
import type { Scene } from '../../../core/base/scene.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { clamp } from './stage/geometry.ts'
import { placeLabels } from './stage/placeLabels.ts'
import { layOutStage, type StageLayout } from './stage/stageLayout.ts'
import { type Part, stageParts } from './stage/stageParts.ts'
import { surveyScenes } from './stage/survey.ts'

/** The widths of the two layouts, in pixels. The stylesheet shows the wider one if it fits. */
export const STAGE_WIDTHS = { narrow: 320, wide: 640 }

/** A picture that doesn't fit a phone shrinks, but no further than this. */
export const MIN_ZOOM = 0.75
/** The room that a phone has for a stage between a figure's controls, in pixels. */
const PHONE_HEIGHT = 560

export function stageZoom({ frame }: StageLayout): number {
  return frame.w > STAGE_WIDTHS.narrow
    ? 1
    : clamp(Math.floor((100 * PHONE_HEIGHT) / frame.h) / 100, MIN_ZOOM, 1)
}

export function stageHtml(scenes: readonly Scene[], at: number): string {
  const survey = surveyScenes(scenes)
  const stages = Object.entries(STAGE_WIDTHS).map(([name, width]) =>
    layoutHtml(layOutStage(survey, width), scenes[at]!, name),
  )
  return `<div class="st-frame">${stages.join('')}</div>`
}

export function layoutHtml(
  layout: StageLayout,
  scene: Scene,
  name: string,
  zoom = stageZoom(layout),
): string {
  const parts = stageParts(layout, scene, placeLabels(layout, scene)).map(partHtml)
  return `<div class="st st-${name}" style="width:${layout.frame.w}px;height:${layout.frame.h}px;zoom:${zoom}">${parts.join('')}</div>`
}

function partHtml({ attributes, html }: Part): string {
  const list = Object.entries(attributes).map(([name, value]) => ` ${name}="${escapeXml(value)}"`)
  return `<div${list.join('')}>${html}</div>`
}
