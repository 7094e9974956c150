/** Keeps links working to the sections and glossary terms that an earlier website had under another anchor. */
import { ownValue } from '../../core/base/ownValue.ts'
import moved from './movedAnchors.json' with { type: 'json' }

/** For each page, maps a former anchor to its replacement, or to one for each language, separated by spaces. */
const MOVED: { readonly [page: string]: { readonly [former: string]: string } } = moved

/** Returns the anchor that replaced `id` on a page, or `id` itself. */
export function movedAnchor(page: string, id: string): string {
  return ownValue(ownValue(MOVED, page) ?? {}, id) ?? id
}

/** Puts each former anchor that the page lacks inside the element that replaced it. */
export function withReleasedAnchors(page: string, html: string): string {
  const lost = Object.entries(ownValue(MOVED, page) ?? {}).filter(([id]) => !html.includes(` id="${id}"`))
  return html.replace(/<(?:h[1-6]|dt|span) id="([^"]*)">/g, (tag, id: string) => {
    const replaced = lost.filter(([, now]) => now.split(' ').includes(id))
    return tag + replaced.map(([former]) => `<span id="${former}"></span>`).join('')
  })
}
