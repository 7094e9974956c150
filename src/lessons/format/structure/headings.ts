/** Extracts the headings from a lesson's prose, with their former names. */

import { attempt } from '../../../core/base/errors.ts'
import { isFoldTag } from '../../../core/draw/markdown/extensions.ts'
import {
  decodeEntities,
  htmlTokens,
  isComment,
  scriptText,
  tagOf,
} from '../../../core/draw/markdown/htmlTags.ts'
import { lexBlocks } from '../../../core/draw/markdown/lexer.ts'
import type { Lesson, Part } from '../lesson.ts'
import { withoutEvidence } from './evidence.ts'
import { formerNames } from './outline.ts'

export function headingsOf(lesson: Lesson): readonly string[] {
  return sectionNames(lesson).map(([heading]) => heading)
}

/** Returns every name that a link or an exercise may use for a section, including former headings. */
export function linkableHeadings(lesson: Lesson): readonly string[] {
  return sectionNames(lesson).flat()
}

/** Returns the heading that `name` refers to today, or null if the lesson never had it. */
export function currentHeading(lesson: Lesson, name: string): string | null {
  const find = (sections: ReturnType<typeof sectionNames>): string | undefined =>
    (sections.find(([heading]) => heading === name) ?? sections.find((all) => all.includes(name)))?.[0]
  // The evidence may reuse a heading of the lesson.
  return find(sectionNames(withoutEvidence(lesson))) ?? find(sectionNames(lesson)) ?? null
}

/** Returns the current or former heading that a link's fragment refers to. */
export function linkedHeading(lesson: Lesson, href: string): string | undefined {
  const fragment = percentDecode(href.split('#')[1] ?? '')
  return linkableHeadings(lesson).find((heading) => anchorOf(heading) === fragment)
}

/** Strips the markup from a heading or the title of a fold. Code and names such as `Promise<Ballot>` stay. */
export function plainHeading(markdown: string): string {
  const scripts = /`[^`]*`|<(su[bp])>([^<]*)<\/\1>/gi
  const source = markdown.replace(scripts, (found, tag?: string, text = '') =>
    tag === undefined ? found : scriptText(tag.toLowerCase(), text),
  )
  const texts = htmlTokens(source).map((token) => {
    if (token.type === 'codespan') return token['text']
    const isMarkup = tagOf(token) !== null || isComment(token) || /^<\/?[a-z]/.test(token.raw)
    return isMarkup ? '' : decodeEntities(token.raw.replace(/[*`]/g, ''))
  })
  return texts.join('').replace(/\s+/g, ' ').trim()
}

/** Returns the link anchor for a heading, as authors write it. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} -]/gu, '')
    .trim()
    .replaceAll(' ', '-')
}

/** Decodes escapes such as `%20`. Text with a malformed escape, such as `100%`, is returned unchanged. */
export function percentDecode(text: string): string {
  return attempt(() => decodeURIComponent(text), text)
}

/** Returns a function that gives each heading of a web page, in order, an id that is unique on the page. */
export function headingIds(): (heading: string) => string {
  // The website's frame uses these.
  const ids = new Set(['main', 'site-menu'])
  return (heading) => {
    const name =
      heading
        .toLowerCase()
        .match(/[a-z0-9\u3400-\u9fff]+/g)
        ?.join('-') ?? 'part'
    let id = name
    for (let n = 2; ids.has(id); n++) id = `${name}-${n}`
    ids.add(id)
    return id
  }
}

/** Returns the id on a web page of the heading that a link's fragment refers to, or null if there is none. */
export function headingId(headings: readonly string[], fragment: string): string | null {
  const ids = headings.map(headingIds())
  const wanted = percentDecode(fragment)
  return ids[headings.map(anchorOf).indexOf(wanted)] ?? (ids.includes(wanted) ? wanted : null)
}

/** Returns the heading of each section, followed by its former headings. */
function sectionNames({ parts }: Lesson): readonly (readonly [string, ...string[]])[] {
  const sections: [string, ...string[]][] = []
  for (const token of parts.flatMap(markersIn)) {
    if (token.type === 'heading') sections.push([String(token['text'])])
    if (token.type === 'html' && !isFoldTag(token)) sections.at(-1)?.push(...formerNames(token.raw))
  }
  return sections
}

/** The export asks for a lesson's headings for every link to it, and for every check of its exercises. */
const markers = new WeakMap<Part, ReturnType<typeof lexBlocks>>()

/** Returns the tokens that can name a section. */
function markersIn(part: Part): ReturnType<typeof lexBlocks> {
  if (part.kind !== 'prose') return []
  const known =
    markers.get(part) ?? lexBlocks(part.markdown).filter(({ type }) => type === 'heading' || type === 'html')
  markers.set(part, known)
  return known
}
