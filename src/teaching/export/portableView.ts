/** Renders a view as HTML for another program's page, which lacks our stylesheet. */
import { Buffer } from 'node:buffer'
import type { View } from '../../core/base/views/view.ts'
import { isPicture, svgFile } from '../../core/draw/svg/svg.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { viewText } from '../../core/draw/text.ts'

export function portableView(view: View | null | undefined, title: string): string {
  if (!view) return ''
  if (!isPicture(view)) return `<pre>${escapeXml(viewText(view))}</pre>`
  const sentences = viewText(view, { width: 10_000, sentences: true }).replace(/\n+/g, ' ')
  const dataUrl = `data:image/svg+xml;base64,${Buffer.from(svgFile(view, title)).toString('base64')}`
  return `<img alt="${escapeXml(sentences)}" src="${dataUrl}">`
}
