/** Draws a puzzle's cluster: the stage's tile for each node and client, above the moves that wait there. */

import type { Move } from '../../lessons/format/lesson.ts'
import type { Offer, PuzzlePosition } from '../../lessons/run/puzzle/puzzle.ts'
import type { Survey } from '../../teaching/html/figure/tileDiagram/survey.ts'
import { clientHtml, nodeTile } from '../../teaching/html/figure/tileDiagram/tileHtml.ts'
import { tileShape } from '../../teaching/html/figure/tileDiagram/tileShape.ts'
import { button, el } from '../page/element.ts'
import { WORDS } from './words.ts'

/** In pixels. The gap is the stylesheet's. */
const TILE = { usual: 140, narrowest: 100, gap: 8 }

/** Tiles shrink if that lets each fit under its lifeline. Otherwise they wrap. */
export function tileWidth(boardWidth: number, lanes: number): number {
  const room = Math.floor(boardWidth / lanes) - TILE.gap - 1
  return room < TILE.narrowest ? TILE.usual : Math.min(TILE.usual, room)
}

type Take = (line: string) => void

export function stations(
  { scene, before, clients, offers, diagram }: PuzzlePosition,
  survey: Survey,
  width: number,
  take: Take,
): HTMLElement[] {
  const station = (name: string | null, tile: HTMLElement | null): HTMLElement => {
    const own = offers.filter(({ at }) => at === name).map((offer) => offerElement(offer, take))
    const className = name === null ? 'pz-extras' : 'pz-station'
    return el('div', { className, role: 'group', ariaLabel: name }, tile && el('div', 'st', tile), ...own)
  }
  const nodes = scene.nodes.map((node, i) => {
    const shape = tileShape(node.role, survey.roles.get(node.role)!, width, scene.nodes.length)
    const { className, title, html } = nodeTile(node, before.nodes[i] ?? node, shape)
    const isCutOff = scene.cuts.length > 0 && node.side !== scene.nodes.at(-1)!.side
    const element = station(node.name, el('div', { className, title, innerHTML: html }))
    element.style.setProperty('--height', `${shape.h}px`)
    const { names } = survey.roles.get(node.role)!
    if (diagram === null && names.size > 2 && [...names][0] === node.name) element.style.gridColumnStart = '1'
    element.classList.toggle('is-cut-off', isCutOff)
    return element
  })
  const order = [
    ...new Set([
      ...(diagram?.lanes ?? []),
      ...[...scene.nodes, ...scene.clients].map(({ name }) => name),
      ...clients,
    ]),
  ]
  const clientStation = (name: string): HTMLElement => {
    const client = scene.clients.find((one) => one.name === name)
    const className = `st-client h-${client?.hue ?? 'plain'}${client?.reply ? ' st-answered' : ''}`
    return station(name, el('div', { className, innerHTML: clientHtml(name, client, true) }))
  }
  const all = order.map(
    (name) => nodes[scene.nodes.findIndex((node) => node.name === name)] ?? clientStation(name),
  )
  return [...all, station(null, null)]
}

function offerElement({ kind, label, detail, hue, move, drop, more }: Offer, take: Take): HTMLElement {
  const moveButton = (one: Move, text: string, className: string): HTMLButtonElement =>
    Object.assign(
      button(text, () => take(one.line), className),
      { ariaLabel: one.label, title: one.label },
    )
  const others = more.map((one) => moveButton(one, one.label, 'pz-other'))
  const isMenu = kind === 'fault' && move === null
  const main = moveButton(move ?? { label: `${label} ${detail}`, line: '' }, label, 'pz-move')
  main.disabled = move === null
  main.append(' ', el('small', {}, move === null ? `${detail}, ${WORDS.blocked}` : detail))
  const menu = el('details', {}, el('summary', {}, isMenu ? label : WORDS.more), ...others)
  return el(
    'div',
    `pz-offer pz-${kind} h-${kind === 'fault' ? 'bad' : hue}`,
    !isMenu && main,
    drop && moveButton(drop, '✕', 'pz-drop'),
    ...(isMenu || others.length > 1 ? [menu] : others),
  )
}
