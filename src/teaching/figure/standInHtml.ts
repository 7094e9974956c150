/** Renders inert copies of a figure's controls, which hold their places until its script replaces them. */
import type { ShownBlock } from '../../core/draw/algorithm/algorithmAtStep.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { gridOf, initialSetting, optionsAt } from '../../lessons/format/figure/controls.ts'
import { lineHtml } from './algorithmHtml.ts'
import type { FigureData } from './shownRun.ts'

export function standInHtml(className: string, html = ''): string {
  return `<div class="${className} stand-in"${html && ' inert aria-hidden="true"'}>${html}</div>`
}

export function controlsStandIn({ controls, card }: FigureData, blocks: readonly ShownBlock[]): string {
  const input = (i: number): string =>
    `<input type="checkbox"${controls[i]!.initial === controls[i]!.options[1]!.value ? ' checked' : ''}>`
  const row = controls.map(({ kind, label }, i) => {
    if (gridOf(controls)?.includes(i) || (card?.switches[i] ?? null) !== null) return ''
    if (kind === 'switch') return `<label>${input(i)}${escapeXml(label)}</label>`
    const options = optionsAt(controls, initialSetting(controls), i)
    const buttons = options.map((one) => `<button>${escapeXml(one.label)}</button>`)
    return `<div>${escapeXml(label)}<span class="fig-picker">${buttons.join('')}</span></div>`
  })
  const pinned = blocks
    .flatMap(({ lines }) => lines)
    .filter(({ control }) => control !== null && control < controls.length)
    .map((line) => lineHtml({ ...line, nodes: [], isSkipped: false }, input(line.control!)))
  return standInHtml('fig-controls', row.join('')) + standInHtml('algo algo-pinned', pinned.join(''))
}

export function gridStandIn({ controls }: FigureData): string {
  const axes = gridOf(controls)
  if (axes === null) return ''
  const rows = optionsAt(controls, initialSetting(controls), axes[0])
  return standInHtml('fig-grid', `<span>…</span>${'<button></button>'.repeat(rows.length)}`)
}

/** Invisible copies of everything that a box can show give it a fixed height. */
export function spacersHtml(contents: readonly string[]): string {
  const distinct = [...new Set(contents)]
  return distinct.length < 2 ? '' : distinct.map((html) => `<div class="fig-spacer">${html}</div>`).join('')
}
