/** Checks the layout of a tile diagram without a browser, from the boxes that its elements are given. */
import type { Scene } from '../../../src/core/base/views/scene.ts'
import { placeLabels } from '../../../src/teaching/html/figure/tileDiagram/placeLabels.ts'
import { surveyScenes } from '../../../src/teaching/html/figure/tileDiagram/survey.ts'
import { tileDiagramParts } from '../../../src/teaching/html/figure/tileDiagram/tileDiagramParts.ts'
import { layOutTiles } from '../../../src/teaching/html/figure/tileDiagram/tileLayout.ts'
import { TILE_DIAGRAM_WIDTHS } from '../../../src/teaching/html/figure/tileDiagramHtml.ts'

/** Lists the tiles and labels that overlap or leave the picture, and any messages that it doesn't account for. */
export function tileDiagramFlaws(
  scenes: readonly Scene[],
  shown: readonly number[] = [...scenes.keys()],
  widths: readonly number[] = Object.values(TILE_DIAGRAM_WIDTHS),
): string[] {
  if (shown.length === 0) return []
  const survey = surveyScenes(scenes)
  return widths.flatMap((width) => {
    const layout = layOutTiles(survey, width)
    return shown.flatMap((at) => {
      const scene = scenes[at]!
      const labels = placeLabels(layout, scene)
      const boxes = tileDiagramParts(layout, scene, labels)
        .filter(({ attributes }) => /st-(?:node|client|message|note)/.test(attributes.class))
        .map(({ key, attributes }) => {
          const [left, top, w, h] = attributes.style.match(/-?\d+(?=px)/g).map(Number)
          return { key, left, top, right: left + w, bottom: top + h }
        })
      const flaws = boxes.flatMap((a, i) => [
        ...(a.left < 0 || a.top < 0 || a.right > width || a.bottom > layout.frame.h
          ? [`${a.key} is outside`]
          : []),
        ...boxes
          .slice(0, i)
          .filter((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
          .map((b) => `${a.key} overlaps ${b.key}`),
      ])
      const counted = Number(/\d+/.exec(labels.rest?.text ?? '0'))
      const missing =
        scene.messages.length - labels.pills.flatMap(({ messages }) => messages).length - counted
      if (missing !== 0) flaws.push(`${missing} messages are missing`)
      return flaws.map((flaw) => `scene ${at} at ${width} px: ${flaw}`)
    })
  })
}
