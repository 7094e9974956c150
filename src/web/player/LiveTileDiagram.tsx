/** The figures' tile diagram for a run that is still going: nodes are buttons, and messages and timers move. */
import { type ReactNode, useEffect, useRef } from 'react'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import type { NodeStatus } from '../../core/world/clusterDetails.ts'
import { MOVE_KINDS } from '../../core/world/moveKinds.ts'
import { placeLabels } from '../../teaching/html/figure/tileDiagram/placeLabels.ts'
import { type Survey, surveyScenes } from '../../teaching/html/figure/tileDiagram/survey.ts'
import {
  boxStyle,
  type Part,
  tileDiagramParts,
} from '../../teaching/html/figure/tileDiagram/tileDiagramParts.ts'
import { layOutTiles, type TileLayout } from '../../teaching/html/figure/tileDiagram/tileLayout.ts'
import { TileDiagramView, tileDiagramWidthIn } from '../figure/tileDiagramView.ts'
import type { Controller, PlayerState } from './controller.ts'
import type { PlayerScene, SceneNode, Tool } from './messages.ts'
import { WORDS } from './words.ts'

/** On a phone, the site's bar, a tour's sentence and the keys share one screen with the tile diagram. */
const PHONE = { width: 552, aroundDiagram: 350 }

interface LiveTileDiagramProps {
  readonly controller: Controller
  readonly tool: Tool
}

export function LiveTileDiagram({ controller, tool }: LiveTileDiagramProps): ReactNode {
  const frame = useRef<HTMLDivElement>(null)
  const painter = useRef<Painter>(null)
  useEffect(() => {
    painter.current = new Painter(frame.current!, controller)
    const { paint, stop } = painter.current
    const unsubscribe = controller.subscribe(paint)
    return () => {
      unsubscribe()
      stop()
    }
  }, [controller])
  useEffect(() => painter.current!.select(tool), [tool])
  // biome-ignore lint/a11y/useSemanticElements: this is a picture with buttons in it, not a form
  return <div ref={frame} className="st-frame sbp-stage" role="group" aria-label={WORDS.cluster} />
}

/** Draws every frame without React. */
class Painter {
  private readonly view = new TileDiagramView()
  private readonly observers: readonly (ResizeObserver | IntersectionObserver)[]
  private tool: Tool = 'crash'
  private width: number
  private laidOut: (Pick<PlayerState, 'preview' | 'scene'> & { layout: TileLayout; needs: string }) | null =
    null

  constructor(
    frame: HTMLElement,
    private readonly controller: Controller,
  ) {
    frame.replaceChildren(this.view.element)
    this.width = tileDiagramWidthIn(frame)
    const resizes = new ResizeObserver(() => {
      this.width = tileDiagramWidthIn(frame)
      requestAnimationFrame(this.paint)
    })
    const scrolls = new IntersectionObserver((entries) => {
      controller.isVisible = entries.at(-1)!.isIntersecting
    })
    resizes.observe(frame)
    scrolls.observe(frame.closest('.sbp')!)
    this.observers = [resizes, scrolls]
    const dataOf = ({ target }: Event): DOMStringMap =>
      (target as Element).closest<HTMLElement>('.st > *')?.dataset ?? {}
    this.view.element.onclick = (event) => {
      const node = controller.state.scene?.nodes.find(({ name }) => name === dataOf(event)['node'])
      if (node !== undefined) void controller.act({ kind: effectOf(node, this.tool)[0], node: node.name })
    }
    // A message has moved on by the time that a click ends.
    this.view.element.onpointerdown = (event) => {
      const id = dataOf(event)['message']
      if (id !== undefined) void controller.act({ kind: 'drop', id: Number(id) })
    }
  }

  select(tool: Tool): void {
    this.tool = tool
    this.paint()
  }

  readonly stop = (): void => {
    for (const observer of this.observers) observer.disconnect()
  }

  readonly paint = (): void => {
    const { state, motion } = this.controller
    const { scene } = state
    if (scene === null) return
    const layout = this.layoutFor(scene)
    const progress = new Map(scene.messages.map(({ id }, i) => [id, motion.progress[i] ?? 0]))
    // Routine traffic, such as heartbeats, is labeled only while the run is paused.
    const messages = scene.messages.map((one) =>
      one.isRepeat && state.isPlaying ? { ...one, label: '' } : one,
    )
    const labels = placeLabels(layout, { ...scene, messages }, ({ id }) => progress.get(id)!)
    const parts = tileDiagramParts(layout, scene, labels).map((part) => {
      const node = scene.nodes.find(({ name }) => name === part.attributes['data-node'])
      if (node === undefined) return part
      const verb = `<i class="unseen">${escapeXml(effectOf(node, this.tool)[1])} </i>`
      return { ...part, tag: 'button', html: verb + part.html } as const
    })
    const timers = scene.nodes.flatMap((node) => timerPart(layout, node, motion.timeUs) ?? [])
    // A client's place stays empty until its first request.
    const idle = [...layout.survey.clients.keys()].filter(
      (name) =>
        scene.clients.every((one) => one.name !== name) &&
        messages.every(({ from, to }) => from !== name && to !== name),
    )
    const shown = parts.filter(({ key }) => !idle.some((name) => key === `client ${name}`))
    this.view.show(layout, [...shown, ...timers], false)
  }

  /** The layout grows with what the run shows, but keeps its nodes in their places while they fit. */
  private layoutFor(scene: PlayerScene): TileLayout {
    const { preview } = this.controller.state
    const { laidOut, width } = this
    const old = laidOut?.preview === preview && laidOut.layout.frame.w === width ? laidOut : null
    if (old?.scene === scene) return old.layout
    const survey = old?.layout.survey ?? surveyScenes(preview)
    const { traffic } = survey
    // A burst of messages shouldn't push the nodes apart.
    surveyScenes([scene], survey).traffic = traffic
    const needs = needsOf(survey)
    // The home page keeps the layout of its exported picture.
    const isTight = innerWidth < PHONE.width && this.view.element.closest('.home-stage') === null
    const maxHeight = isTight ? innerHeight - PHONE.aroundDiagram : undefined
    const layout = old?.needs === needs ? old.layout : layOutTiles(survey, width, old?.layout, maxHeight)
    this.laidOut = { preview, scene, layout, needs }
    return layout
  }
}

/** Returns a text that changes whenever the survey does. */
function needsOf(survey: Survey): string {
  return JSON.stringify(survey, (_, value) =>
    value instanceof Map || value instanceof Set ? [...value] : value,
  )
}

/** A click first undoes the fault that a node already has, unless the tool is meant only for such nodes. */
function effectOf({ mood, isCutOff, isSlow }: SceneNode, tool: Tool): readonly [Tool, string] {
  if ((mood === 'down' || mood === 'paused') && !isOnlyFor(mood, tool)) return ['crash', WORDS.undo[mood]]
  if (tool === 'slow' && isSlow) return [tool, WORDS.undo.slow]
  return [tool, tool === 'isolate' && isCutOff ? WORDS.undo.cutOff : WORDS.tools[tool]]
}

function isOnlyFor(status: NodeStatus, tool: Tool): boolean {
  if (tool === 'isolate' || tool === 'oneWay') return false
  const row = MOVE_KINDS[tool]
  return row.on === 'node' && row.statuses.includes(status) && !row.statuses.includes('up')
}

/** A timer is a bar along the bottom of its tile, which shrinks until the timer fires. */
function timerPart({ tiles }: TileLayout, { name, timer, hue }: SceneNode, timeUs: number): Part | null {
  if (timer === null || timer.dueUs <= timer.startUs) return null
  const left = Math.max(0, (timer.dueUs - timeUs) / (timer.dueUs - timer.startUs))
  const { x, y, w, h } = tiles.get(name)!
  const style = `${boxStyle({ x, y: y + h / 2 - 4, w: w - 20, h: 3 })};scale:${left.toFixed(3)} 1`
  return { key: `timer ${name}`, attributes: { class: `timer h-${hue}`, style }, html: '' }
}
