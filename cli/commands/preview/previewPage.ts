/** Adds the preview's panel of mistakes and its script to a page of the website. */

import { t, tn } from '../../../src/core/base/text/language.ts'
import { escapeXml } from '../../../src/core/draw/svg/svgParts.ts'
import { fill } from '../../../src/teaching/html/fillHtml.ts'
import { pageHtml } from '../../../src/teaching/html/pageHtml.ts'
import PAGE_STYLE from '../../../src/teaching/html/styles/page.css' with { type: 'text' }
import type { BuildReply, Mistake } from './builderMessages.ts'
import STYLE from './previewPage.css' with { type: 'text' }
import { SCRIPT_PATH } from './reloadScript.ts'

/** A page whose `version` is null is a draft, which reloads as soon as its cells have run. */
export function withPanel(html: string, mistakes: readonly Mistake[], version: string | null): string {
  const advice = mistakes.filter(({ isAdvice }) => isAdvice)
  const errors = mistakes.filter(({ isAdvice }) => !isAdvice)
  const list = (attributes: string, title: string, all: readonly Mistake[]): string =>
    all.length === 0
      ? ''
      : `<details${attributes}><summary>${fill(title)}</summary><ul>${all.map(itemHtml).join('')}</ul></details>`
  const panel = [
    `<aside id="preview" aria-label="${fill(t('Preview'))}" data-version="${version ?? ''}">`,
    `<p role="status"${version === null ? '' : ' hidden'}>${fill(version === null ? t('Running the cells…') : t('Rebuilding…'))}</p>`,
    list(' class="mistakes" open', tn(errors.length, '{n} mistake', '{n} mistakes'), errors),
    list('', tn(advice.length, '{n} suggestion', '{n} suggestions'), advice),
    // The script isn't deferred, because an embedded figure removes the rest of its page.
    `</aside><style>${STYLE}</style><script src="${SCRIPT_PATH}"></script>`,
  ].join('')
  return html
    .replace("default-src 'none'", "$&; connect-src 'self'")
    .replace(/<\/body>\s*<\/html>\s*$/, (end) => panel + end)
}

function itemHtml({ text }: Mistake): string {
  return `<li>${escapeXml(text).replace(/^\S+(?=: )/, '<code>$&</code>')}</li>`
}

/** Replaces a page that doesn't exist or can't be built, until a save changes that. */
export function failurePage(status: 404 | 500, mistakes: readonly Mistake[], version: string): BuildReply {
  const title = status === 404 ? t('The course has no such page') : t('This page cannot be built')
  const next = mistakes.length === 0 ? '' : `${fill(t('It reloads when you save a correction.'))} `
  const html = pageHtml({
    title,
    head: [`<style>${PAGE_STYLE}</style>`],
    body: [`<main><h1>${fill(title)}</h1><p>${next}<a href="/">${fill(t('Home'))}</a></p></main>`],
  })
  return { status, contents: withPanel(html, mistakes, version), mistakes }
}
