/** Resolves a link in an instructor's page to an address on the course website. */

import { basename, posix } from 'node:path'
import { suggest } from '../../../core/scenario/words.ts'
import type { Lesson } from '../lesson.ts'
import { anchorOf, headingId, linkableHeadings, percentDecode } from '../structure/headings.ts'
import { type FileLink, fileLink } from './fileLink.ts'
import { exercisePageName, HOME_PAGE, LIST_PAGES, lessonPageName, START_PAGE } from './siteNames.ts'

/** The folder of a course that holds its pages. */
export const PAGES = 'pages'

interface Page {
  /** The path in the course folder. */
  readonly file: string
  readonly name: string
  readonly headings: readonly string[]
}

/** Everything that a page can link to. */
export interface LinkTargets {
  /** The course folder. */
  readonly folder: string
  readonly pages: readonly Page[]
  readonly lessons: readonly Lesson[]
  readonly exercises: readonly { readonly id: string; readonly folder: string }[]
  /** The `LIST_PAGES` that this site has. */
  readonly lists: readonly string[]
  /** Whether the file at this real path belongs to a private protocol. */
  readonly isPrivate?: (file: string) => boolean
}

type PageLink = { readonly address: string } | FileLink

export function resolvePageLink(href: string, from: Page, site: LinkTargets): PageLink {
  if (/^(?:https?|mailto|tel):/i.test(href))
    return URL.canParse(href)
      ? { address: href }
      : { problem: `${href} is not a valid address`, remedy: 'copy the whole address' }
  if (/^(?:[a-z][a-z\d+.-]*:|[/\\])/i.test(href))
    return {
      problem: `${href} is neither a web address nor a relative path`,
      remedy: `begin it with https://, or give the path from ${PAGES}/ to a file of the course`,
    }
  const [, encoded = '', fragment = ''] = /^([^#?]*)[^#]*#?(.*)$/s.exec(href)!
  const written = percentDecode(encoded)
  const path = written === '' ? from.file : posix.join(PAGES, written)
  const hash = fragment === '' ? '' : `#${fragment}`
  const section = (name: string, headings: readonly string[]): PageLink => {
    const address = encodeURIComponent(name)
    if (fragment === '') return { address }
    const id = headingId(headings, fragment)
    if (id !== null) return { address: `${address}#${id}` }
    return {
      problem: `${written || 'this page'} has no heading ${hash}`,
      remedy: suggest(
        hash,
        headings.map((heading) => `#${anchorOf(heading)}`),
        `remove ${hash} from the link`,
      ),
    }
  }
  const isAt = (...paths: readonly string[]): boolean => paths.includes(path)

  const page = site.pages.find(({ file, name }) => isAt(file, `${PAGES}/${name}`))
  if (page !== undefined) return section(page.name, page.headings)
  // A built-in lesson has no file in the course folder, so a lesson's file name alone is enough.
  const lesson = site.lessons.find((one) =>
    isAt(`lessons/${one.file}`, `${PAGES}/${one.file}`, `${PAGES}/${lessonPageName(one)}`),
  )
  if (lesson !== undefined) return section(lessonPageName(lesson), linkableHeadings(lesson))
  const exercise = site.exercises.find((one) =>
    isAt(`exercises/${basename(one.folder)}/task.md`, `${PAGES}/${exercisePageName(one)}`),
  )
  if (exercise !== undefined) return { address: exercisePageName(exercise) + hash }
  const generated = [HOME_PAGE, START_PAGE, ...site.lists]
  const name = generated.find((one) => isAt(`${PAGES}/${one}`, `${PAGES}/${one.replace(/html$/, 'md')}`))
  if (name !== undefined) return { address: name + hash }
  if (Object.values(LIST_PAGES).some((one) => isAt(`${PAGES}/${one}`)))
    return { problem: `this website has no ${written}`, remedy: 'remove the link' }

  const names = [
    ...site.pages.map(({ file }) => basename(file)),
    ...site.lessons.map(({ file }) => file),
    ...site.exercises.map(exercisePageName),
    ...generated,
  ]
  const link = fileLink(site.folder, path, written, PAGES, hash)
  if (link !== null && 'copy' in link && site.isPrivate?.(link.copy.from))
    return {
      problem: `${path} is private, or part of a private protocol, so the website can't publish it`,
      remedy: 'remove the link, or mark the file public in course.yaml',
    }
  return (
    link ?? {
      problem: `${written} does not exist`,
      remedy: suggest(basename(written), names, `give its path from ${PAGES}/, or remove the link`),
    }
  )
}
