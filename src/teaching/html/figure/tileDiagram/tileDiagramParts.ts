/** Describes the elements that draw one scene. A page can join them as HTML, or update its elements by key. */
import { t } from '../../../../core/base/text/language.ts'
import type { Scene, SceneMessage, SceneNode } from '../../../../core/base/views/scene.ts'
import { escapeXml } from '../../../../core/draw/svg/svgParts.ts'
import { angleOn, type Box, between, type Curve, type Point, pointOn } from './geometry.ts'
import type { Label, Labels, Pill } from './placeLabels.ts'
import { pairKey } from './survey.ts'
import { clientHtml, nodeTile } from './tileHtml.ts'
import type { TileLayout } from './tileLayout.ts'
import { routeOf } from './walls.ts'

export interface Part {
  readonly key: string
  /** Default: `div`. */
  readonly tag?: 'button'
  /** The values aren't escaped. */
  readonly attributes: { readonly [name: string]: string }
  readonly html: string
  /** Where a message comes from, and where it goes unless it is stuck. */
  readonly flight?: { readonly from: Point; readonly to: Point | null }
}

const [ARROW, CROSS, LOOP] = [
  'M1 5h8M5.5 1.5 9 5 5.5 8.5',
  'M2 2l6 6M8 2 2 8',
  'M8.5 6.5a3.7 3.7 0 1 1 0-3M9 1v3H6',
]

/** The nodes that differ from the scene `before` are highlighted. */
export function tileDiagramParts(
  layout: TileLayout,
  scene: Scene,
  labels: Labels,
  before: Scene = scene,
): Part[] {
  const { walls, wallNames, pills, rest } = labels
  const pieces = walls.flatMap((wall) => wall.pieces)
  return [
    { key: 'links', attributes: { class: 'st-links' }, html: linksHtml(layout, scene) },
    ...pieces
      .map(boxStyle)
      .map((style) => ({ key: style, attributes: { class: 'st-wall h-bad', style }, html: '' })),
    ...[...layout.survey.clients.keys()].map((name) => clientPart(layout, scene, name)),
    ...scene.nodes.map((node, i) => nodePart(layout, node, before.nodes[i] ?? node)),
    ...wallNames.map((label) => notePart(`name ${label.text}`, label, 'h-bad')),
    ...pills.flatMap((pill) => [trailPart(pill), pillPart(pill)]),
    ...(rest === null ? [] : [notePart('rest', rest, 'h-plain')]),
  ]
}

export function boxStyle({ x, y, w, h }: Box): string {
  const [left, top, width, height] = [x - w / 2, y - h / 2, w, h].map(Math.round)
  return `left:${left}px;top:${top}px;width:${width}px;height:${height}px`
}

function pathOf(curve: Curve): string {
  const [start, control, end] = curve.map(({ x, y }) => `${Math.round(x)} ${Math.round(y)}`)
  return `M${start}Q${control} ${end}`
}

/** Draws only the links that the scene uses: for a message, for a request, to carry a short wall, or because they are slow. */
function linksHtml({ curveOf }: TileLayout, { nodes, clients, messages, cuts, slow }: Scene): string {
  const sides = new Map(nodes.map(({ name, side }) => [name, side]))
  const paths = (links: readonly Pick<SceneMessage, 'from' | 'to'>[]): string =>
    [...new Map(links.map(({ from, to }) => [pairKey(from, to), curveOf(from, to)])).values()]
      .map((curve) => (curve === null ? '' : pathOf(curve)))
      .join('')
  const requests = clients.map(({ name, to }) => ({ from: name, to }))
  const open = paths([...requests, ...messages.filter(({ fate }) => fate === 'arrives')])
  const broken = paths([
    ...cuts.filter(({ from, to }) => sides.get(from) === sides.get(to)),
    ...messages.filter(({ fate }) => fate !== 'arrives'),
  ])
  const delayed = slow
    ? `<path class="st-slow" d="${paths(slow.flatMap(({ links }) => links.map(routeOf)))}"/>`
    : ''
  return `<svg aria-hidden="true">${delayed}<path d="${open}"/><path class="st-cut" d="${broken}"/></svg>`
}

function nodePart({ tiles, shapes }: TileLayout, node: SceneNode, before: SceneNode): Part {
  const { className, title, html } = nodeTile(node, before, shapes.get(node.role)!)
  const attributes = {
    class: className,
    style: boxStyle(tiles.get(node.name)!),
    'data-node': node.name,
    title,
  }
  return { key: `node ${node.name}`, attributes, html }
}

function clientPart({ tiles }: TileLayout, { clients }: Scene, name: string): Part {
  const client = clients.find((one) => one.name === name)
  const box = tiles.get(name)!
  const isAnswered = client !== undefined && client.reply !== null
  const look = isAnswered ? `st-answered h-${client.hue}` : 'h-plain'
  const attributes = { class: `st-client ${look}`, style: boxStyle(box) }
  return { key: `client ${name}`, attributes, html: clientHtml(name, client, box.h > 50) }
}

function notePart(key: string, { box, text }: Label, hue: string): Part {
  return { key, attributes: { class: `st-note ${hue}`, style: boxStyle(box) }, html: escapeXml(text) }
}

function lookOf({ fate, hue }: SceneMessage): string {
  return fate === 'arrives' ? `h-${hue}` : `h-bad st-stuck${fate === 'lost' ? ' st-lost' : ''}`
}

function trailPart({ messages: [first], curve, reached }: Pill): Part {
  const traveled = pathOf([curve[0], between(curve[0], curve[1], reached), pointOn(curve, reached)])
  return {
    key: `trail ${first!.id}`,
    attributes: { class: `st-trail ${lookOf(first!)}` },
    html: `<svg aria-hidden="true"><path d="${traveled}"/></svg>`,
  }
}

export function pillPart({ messages, curve, share, box, text }: Pill): Part {
  const first = messages[0]!
  const icon = first.fate === 'lost' ? CROSS : first.from === first.to ? LOOP : ARROW
  const turn = icon === ARROW ? `;--turn:${angleOn(curve, share).toFixed(2)}rad` : ''
  const title = messages.map(messageText).join('\n')
  return {
    key: `message ${first.id}`,
    attributes: {
      class: `st-message ${lookOf(first)}`,
      style: boxStyle(box) + turn,
      role: 'img',
      title,
      'data-message': `${first.id}`,
    },
    html: `<svg viewBox="0 0 10 10"><path d="${icon}"/></svg>${text && `<span>${escapeXml(text)}</span>`}`,
    flight: { from: curve[0], to: first.fate === 'arrives' ? curve[2] : null },
  }
}

function messageText({ label, from, to, fate }: SceneMessage): string {
  const text = `${from} → ${to}: ${label}`
  if (fate === 'arrives') return text
  return fate === 'lost'
    ? t('{message} (lost)', { message: text })
    : t("{message} (can't arrive)", { message: text })
}
