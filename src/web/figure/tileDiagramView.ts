/** Keeps the elements of a tile diagram in step with its parts, for figures and for the player. */
import type { Point } from '../../teaching/html/figure/tileDiagram/geometry.ts'
import type { Part } from '../../teaching/html/figure/tileDiagram/tileDiagramParts.ts'
import type { TileLayout } from '../../teaching/html/figure/tileDiagram/tileLayout.ts'
import { TILE_DIAGRAM_WIDTHS } from '../../teaching/html/figure/tileDiagramHtml.ts'

const FLIGHT_MS = 450
const MIN_WIDTH = 260

export class TileDiagramView {
  readonly element = document.createElement('div')
  private shown = new Map<string, { readonly part: Part; readonly element: HTMLElement }>()

  /** An element lasts as long as its key, and so keeps the focus. If `animates`, messages fly in and out. */
  show({ frame }: TileLayout, parts: readonly Part[], animates: boolean): void {
    const before = this.shown
    this.element.className = animates ? 'st st-stepped' : 'st'
    this.element.style.cssText = `width:${frame.w}px;height:${frame.h}px`
    this.shown = new Map()
    for (const part of parts) {
      const old = before.get(part.key)
      const element = old?.element ?? this.element.appendChild(document.createElement(part.tag ?? 'div'))
      update(element, part, old?.part)
      if (old === undefined && animates)
        element.animate([away(element, part.flight?.from), {}], { duration: FLIGHT_MS, easing: 'ease-out' })
      this.shown.set(part.key, { part, element })
    }
    for (const [key, { part, element }] of before) {
      if (this.shown.has(key)) continue
      if (animates) removeAfter(element, [{}, away(element, part.flight?.to)], 0)
      else element.remove()
    }
  }

  /** Flies a message along its whole link, after `turn` others have had their time. */
  flyPast(part: Part, turn: number): void {
    const element = this.element.appendChild(document.createElement('div'))
    update(element, part)
    const keyframes = [away(element, part.flight?.from), { opacity: 1 }, away(element, part.flight?.to)]
    removeAfter(element, keyframes, (turn * FLIGHT_MS) / 3)
  }
}

/** Returns the width for a tile diagram in `container`. Near a width of the static picture, it is that width. */
export function tileDiagramWidthIn(container: HTMLElement): number {
  const { narrow, wide } = TILE_DIAGRAM_WIDTHS
  const room = container.clientWidth || wide
  if (room >= narrow && room < narrow + 60) return narrow
  return Math.max(MIN_WIDTH, Math.min(wide, room - (room % 10)))
}

function update(element: HTMLElement, { attributes, html }: Part, old?: Part): void {
  for (const [name, value] of Object.entries(attributes))
    if (value !== old?.attributes[name]) element.setAttribute(name, value)
  if (html !== old?.html) element.innerHTML = html
}

/** Returns a keyframe in which an element is invisible, and at `point` if there is one. */
function away({ style }: HTMLElement, point?: Point | null): Keyframe {
  if (!point) return { opacity: 0 }
  const [left, top, w, h] = [style.left, style.top, style.width, style.height].map(Number.parseFloat)
  return { opacity: 0, translate: `${point.x - left! - w! / 2}px ${point.y - top! - h! / 2}px` }
}

function removeAfter(element: HTMLElement, keyframes: Keyframe[], delay: number): void {
  element.inert = true
  const animation = element.animate(keyframes, { duration: FLIGHT_MS, delay, fill: 'both' })
  animation.onfinish = animation.oncancel = () => element.remove()
}
