/** Renders the tile diagram for a page without scripts: nodes as tiles, and messages on the links between them. */
import type { Scene } from '../../../core/base/views/scene.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { clamp } from './tileDiagram/geometry.ts'
import { placeLabels } from './tileDiagram/placeLabels.ts'
import { surveyScenes } from './tileDiagram/survey.ts'
import { type Part, tileDiagramParts } from './tileDiagram/tileDiagramParts.ts'
import { layOutTiles, type TileLayout } from './tileDiagram/tileLayout.ts'

/** The widths of the two layouts, in pixels. The stylesheet shows the wider one if it fits. */
export const TILE_DIAGRAM_WIDTHS = { narrow: 320, wide: 640 }

/** A picture that doesn't fit a phone shrinks, but no further than this. */
export const MIN_ZOOM = 0.75
/** The room that a phone has for a tile diagram between a figure's controls, in pixels. */
const PHONE_HEIGHT = 560

export function tileDiagramZoom({ frame }: TileLayout): number {
  return frame.w > TILE_DIAGRAM_WIDTHS.narrow
    ? 1
    : clamp(Math.floor((100 * PHONE_HEIGHT) / frame.h) / 100, MIN_ZOOM, 1)
}

export function tileDiagramHtml(scenes: readonly Scene[], at: number): string {
  const survey = surveyScenes(scenes)
  const diagrams = Object.entries(TILE_DIAGRAM_WIDTHS).map(([name, width]) =>
    layoutHtml(layOutTiles(survey, width), scenes[at]!, name),
  )
  return `<div class="st-frame">${diagrams.join('')}</div>`
}

export function layoutHtml(
  layout: TileLayout,
  scene: Scene,
  name: string,
  zoom = tileDiagramZoom(layout),
): string {
  const parts = tileDiagramParts(layout, scene, placeLabels(layout, scene)).map(partHtml)
  return `<div class="st st-${name}" style="width:${layout.frame.w}px;height:${layout.frame.h}px;zoom:${zoom}">${parts.join('')}</div>`
}

function partHtml({ attributes, html }: Part): string {
  const list = Object.entries(attributes).map(([name, value]) => ` ${name}="${escapeXml(value)}"`)
  return `<div${list.join('')}>${html}</div>`
}
