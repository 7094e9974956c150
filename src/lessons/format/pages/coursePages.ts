/** Reads an instructor's own web pages from the folder `pages/`, and reports their mistakes. */

import { statSync } from 'node:fs'
import { join } from 'node:path'
import type { Token } from 'marked'
import { stripComments } from '../../../core/draw/markdown/comments.ts'
import { lex } from '../../../core/draw/markdown/lexer.ts'
import { placeTokens, rowAt } from '../../../core/draw/markdown/placeTokens.ts'
import {
  CourseFileProblem,
  courseFileNames,
  inNumberOrder,
  readCourseText,
} from '../../../host/files/courseFiles.ts'
import type { LessonIssue } from '../rules/lessonIssue.ts'
import { plainHeading } from '../structure/headings.ts'
import { type LinkTargets, PAGES, resolvePageLink } from './pageLinks.ts'
import { exercisePageName, HOME_PAGE, LIST_PAGES, lessonPageName } from './siteNames.ts'

export interface CoursePage {
  /** The name on the website, such as `syllabus.html` for `pages/01-syllabus.md`. */
  readonly name: string
  /** Its path in the course folder, unless the page is generated. */
  readonly file?: string
  /** The text of the first heading. Only the home page may have none. */
  readonly title: string
  readonly markdown: string
  /** The address on the website of each link and image, by its target in the Markdown. */
  readonly links: ReadonlyMap<string, string>
}

export interface CoursePages {
  /** The pages in the order of their file names. */
  readonly pages: readonly CoursePage[]
  /** The source of each file that the pages refer to, by its path on the website. */
  readonly files: ReadonlyMap<string, string>
  /** The pages' own files, relative to the course folder. */
  readonly sources: readonly string[]
  /** Each `file` is relative to the course folder. */
  readonly issues: readonly LessonIssue[]
}

export function readCoursePages(site: Omit<LinkTargets, 'pages'>): CoursePages {
  const issues: LessonIssue[] = []
  const report = (file: string, line: number, message: string, remedy: string): void => {
    issues.push({ file, line, rule: 'page', message, remedy })
  }
  const readOrReport = <T>(file: string, read: (path: string) => T): T | undefined => {
    try {
      return read(join(site.folder, file))
    } catch (error) {
      if (!(error instanceof CourseFileProblem)) throw error
      report(file, error.line ?? 1, error.reason, error.next)
      return undefined
    }
  }
  const generated = [
    ...Object.values(LIST_PAGES),
    ...site.lessons.map(lessonPageName),
    ...site.exercises.map(exercisePageName),
  ]
  const owners = new Map(generated.map((name) => [name, 'a page that the website generates']))
  const sources = inNumberOrder(readOrReport(PAGES, courseFileNames) ?? []).flatMap((entry) => {
    const file = `${PAGES}/${entry}`
    if (statSync(join(site.folder, file), { throwIfNoEntry: false })?.isDirectory()) {
      for (const nested of readOrReport(file, courseFileNames)?.filter(isMarkdown) ?? [])
        report(`${file}/${nested}`, 1, 'a page cannot be in a subfolder', `move it to ${PAGES}/`)
      return []
    }
    const text = isMarkdown(entry) ? readOrReport(file, readCourseText) : undefined
    if (text === undefined) return []
    const markdown = stripComments(text.replace(/\r\n?/g, '\n'))
    const name = entry
      .toLowerCase()
      .replace(/^\d+-(?=.+\.md$)/, '')
      .replace(/md$/, 'html')
    const owner = owners.get(name)
    if (owner === undefined) owners.set(name, file)
    else report(file, 1, `this page would be ${name}, and so would ${owner}`, 'rename the file')
    const tokens = lex(markdown)
    const headings = tokens.flatMap((token) => (token.type === 'heading' ? [String(token['text'])] : []))
    if (/^---\n[\w-]+:/.test(markdown))
      report(
        file,
        1,
        "a page can't have front matter",
        `move a draft out of ${PAGES}/, because every page is published; otherwise remove it, and begin with the title: # Syllabus`,
      )
    else if (headings.length === 0 && name !== HOME_PAGE)
      report(file, 1, 'the page has no title', 'begin it with a heading such as: # Syllabus')
    return [{ file, name, markdown, tokens, headings }]
  })
  const files = new Map<string, string>()
  const pages = sources.map((page): CoursePage => {
    const links = new Map<string, string>()
    for (const { href, line } of linksIn(page.markdown, page.tokens)) {
      const link = resolvePageLink(href, page, { ...site, pages: sources })
      if ('problem' in link) report(page.file, line, link.problem, link.remedy)
      else links.set(href, link.address)
      if ('copy' in link) files.set(link.copy.to, link.copy.from)
    }
    return {
      name: page.name,
      file: page.file,
      title: plainHeading(page.headings[0] ?? ''),
      markdown: page.markdown,
      links,
    }
  })
  return { pages, files, sources: sources.map(({ file }) => file), issues }
}

const isMarkdown = (name: string): boolean => /\.md$/i.test(name)

/** Returns the target of each link and image, with its 1-based line. */
function linksIn(
  markdown: string,
  tokens: Token[],
): readonly { readonly href: string; readonly line: number }[] {
  return placeTokens(markdown, tokens).flatMap(({ token, from }) =>
    token.type === 'link' || token.type === 'image'
      ? { href: String(token['href']), line: 1 + rowAt(markdown, from) }
      : [],
  )
}
