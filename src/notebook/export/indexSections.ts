/** Splits a page into sections for the website's search index. */

export interface SearchedSection {
  /** The section's URL, such as `09-two-phase-commit.html#in-doubt`. */
  readonly page: string
  /** The lesson's number and title, such as `09 Two-phase commit`. */
  readonly lesson: string
  /** The section heading. Empty for the text before the first heading. */
  readonly title: string
  readonly text: string
}

/**
 * Indexes the rendered HTML, so that a search never finds text that is not on the page. Cell output, diagrams
 * and answers are excluded.
 */
export function indexSections(page: string, lesson: string, html: string): readonly SearchedSection[] {
  const prose = html
    .replace(/<li><details>[\s\S]*?<\/details><\/li>/g, '')
    .replace(/<details class="text">[\s\S]*?<\/details>/g, '')
    .replace(/<(svg|pre|figcaption)\b[\s\S]*?<\/\1>/g, '')
  const [first = '', ...others] = prose.split(/<h2 id="/)
  return [
    { page, lesson, title: '', text: textOf(first) },
    ...others.map((part) => {
      const [, id, title, text] = /^([^"]*)">([\s\S]*?)<\/h2>([\s\S]*)$/.exec(part)!
      return { page: `${page}#${id}`, lesson, title: textOf(title!), text: textOf(text!) }
    }),
  ].filter(({ text }) => text !== '')
}

const ENTITIES: { readonly [name: string]: string } = { lt: '<', gt: '>', quot: '"', amp: '&', '#39': "'" }

function textOf(html: string): string {
  return html
    .replace(/<\/?(?:b|strong|em|code|a|span|sub|sup|kbd)\b[^>]*>/g, '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/&(lt|gt|quot|amp|#39);/g, (_, name: string) => ENTITIES[name]!)
    .replace(/\s+/g, ' ')
    .trim()
}
