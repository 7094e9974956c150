/** Plays the scenes of a figure on a tile diagram that fits its container. */
import type { Scene } from '../../core/base/views/scene.ts'
import { placeLabels } from '../../teaching/html/figure/tileDiagram/placeLabels.ts'
import { surveyScenes } from '../../teaching/html/figure/tileDiagram/survey.ts'
import { pillPart, tileDiagramParts } from '../../teaching/html/figure/tileDiagram/tileDiagramParts.ts'
import { layOutTiles } from '../../teaching/html/figure/tileDiagram/tileLayout.ts'
import { tileDiagramZoom } from '../../teaching/html/figure/tileDiagramHtml.ts'
import { TileDiagramView, tileDiagramWidthIn } from './tileDiagramView.ts'

/** A step that spans more scenes than this doesn't animate the messages in between. */
const MAX_PASSED = 10

/** Replaces the content of `root`. The result shows scene `at`, and highlights what has changed `since`. */
export function mountTileDiagram(
  root: HTMLElement,
  scenes: readonly Scene[],
): (at: number, since: number) => void {
  const view = new TileDiagramView()
  const frame = Object.assign(document.createElement('div'), { className: 'st-frame' })
  frame.append(view.element)
  root.replaceChildren(frame)
  const survey = surveyScenes(scenes)
  let layout = layOutTiles(survey, tileDiagramWidthIn(frame))
  let shown: readonly [at: number, since: number] | null = null

  const draw = (at: number, since: number, animates: boolean): void => {
    const scene = scenes[at]!
    view.show(layout, tileDiagramParts(layout, scene, placeLabels(layout, scene), scenes[since]), animates)
    view.element.style.zoom = String(tileDiagramZoom(layout))
    shown = [at, since]
  }
  /** Animates the messages that were both sent and delivered within a step. */
  const flyPassed = (at: number, since: number): void => {
    const seen = new Set([since, at].flatMap((i) => scenes[i]!.messages.map(({ id }) => id)))
    for (const [turn, scene] of scenes.slice(since + 1, at).entries()) {
      const messages = scene.messages.filter(({ id }) => !seen.has(id))
      for (const pill of placeLabels(layout, { ...scene, messages }).pills) view.flyPast(pillPart(pill), turn)
      for (const { id } of messages) seen.add(id)
    }
  }
  new ResizeObserver(() => {
    if (frame.clientWidth === 0 || tileDiagramWidthIn(frame) === layout.frame.w) return
    layout = layOutTiles(survey, tileDiagramWidthIn(frame))
    // A new height inside the observer's callback would be reported as a loop.
    requestAnimationFrame(() => shown && draw(...shown, false))
  }).observe(frame)

  return (at, since) => {
    const isNext = shown?.[0] === since && since < at
    const animates = isNext && !matchMedia('(prefers-reduced-motion: reduce)').matches
    draw(at, since, animates)
    if (animates && at - since <= MAX_PASSED) flyPassed(at, since)
  }
}
