/** Resolves the target of an image in a lesson or task to a file that is safe to publish. */
import { existsSync, statSync } from 'node:fs'
import { extname, join, posix, relative, sep } from 'node:path'
import { readCourseFile } from '../../../host/files/courseFiles.ts'
import { packageRoot } from '../../../host/files/packageRoot.ts'
import { readPublicFile } from '../comments/fileComments.ts'
import { currentCourse } from '../course/currentCourse.ts'
import { fileLink } from '../pages/fileLink.ts'
import { percentDecode } from '../structure/headings.ts'
import { svgHazard } from './svgHazard.ts'

export interface Image {
  /** The real path of the file. */
  readonly file: string
  /** Its path in the course folder. */
  readonly path: string
  /** Its address, relative to the root of the website. */
  readonly address: string
  readonly type: string
}

export interface ImageProblem {
  readonly problem: string
  readonly remedy: string
  /** The path in the course folder of a file that must not be published. */
  readonly path?: string
  readonly isMissing?: boolean
  readonly isOutside?: boolean
}

/** The media type for each extension, and how such a file begins. */
const FORMATS: { readonly [extension: string]: readonly [type: string, signature: RegExp] } = {
  '.png': ['image/png', /^\x89PNG/],
  '.jpg': ['image/jpeg', /^\xff\xd8/],
  '.jpeg': ['image/jpeg', /^\xff\xd8/],
  '.gif': ['image/gif', /^GIF8/],
  '.webp': ['image/webp', /^RIFF.{4}WEBP/s],
  '.svg': ['image/svg+xml', /<svg\s[^<]*xmlns\s*=\s*["']http:\/\/www\.w3\.org\/2000\/svg/],
}

const MAX_MEGABYTES = 20

/** `href` is relative to `folder`, which defaults to the course's `lessons/`. The image must be within `root`. */
export function findImage(
  href: string,
  folder = join(currentCourse().folder, 'lessons'),
  root = folder.startsWith(currentCourse().folder + sep) ? currentCourse().folder : packageRoot(),
): Image | ImageProblem {
  const base = relative(root, folder).replaceAll(sep, '/')
  const written = percentDecode(href.replace(/[?#].*/s, ''))
  if (/^(?:[a-z][a-z\d+.-]*:|\/)|\\/i.test(written))
    return {
      problem: `${written.slice(0, 80)} is not a relative path, and only the course's own images are shown`,
      remedy: `copy the image into ${base}/`,
      isOutside: true,
    }
  // A file system may store an accent in either form, and Markdown may write "&" as an entity.
  const spellings = [written, written.replaceAll('&amp;', '&')].flatMap((one) => [
    one,
    one.normalize('NFD'),
    one.normalize('NFC'),
  ])
  const path = posix.join(base, spellings.find((one) => existsSync(join(folder, one))) ?? written)
  const link = fileLink(root, path, written, base)
  if (link === null)
    return { problem: `${written} does not exist`, remedy: `give its path from ${base}/`, isMissing: true }
  if ('problem' in link) return { ...link, path }
  if (statSync(link.copy.from).size > MAX_MEGABYTES * 2 ** 20)
    return { problem: `${written} is larger than ${MAX_MEGABYTES} MB`, remedy: 'scale it down', path }
  const [type, signature] = FORMATS[extname(path).toLowerCase()] ?? []
  const contents = readCourseFile(link.copy.from).toString('latin1')
  if (type === undefined || !signature?.test(contents))
    return {
      problem: `${written} is not an image of the type that its name says`,
      remedy: 'save it as .png, .jpg, .gif, .webp, or .svg with an xmlns attribute',
    }
  const hazard = type === 'image/svg+xml' ? svgHazard(contents) : null
  if (hazard !== null)
    return { problem: `${written} ${hazard}`, remedy: 'remove that part, or save it as PNG', path }
  return { file: link.copy.from, path, address: link.address, type }
}

/** Returns whether a `data:` address holds an image of the type that it names, and one that is safe to publish. */
export function isSafeDataImage(address: string): boolean {
  const [, type, encoded = ''] = /^data:(image\/[\w+]+);base64,([\w+/=]+)$/.exec(address) ?? []
  const [, signature] = Object.values(FORMATS).find(([one]) => one === type) ?? []
  const contents = Buffer.from(encoded, 'base64').toString('latin1')
  return signature?.test(contents) === true && (type !== 'image/svg+xml' || svgHazard(contents) === null)
}

/** Returns the image, or null if it can't be shown. */
export function shownImage(href: string, folder?: string): Image | null {
  const image = findImage(href, folder)
  return 'problem' in image ? null : image
}

/** Returns a lesson's image as a `data:` URL, for a document that has to be one file. */
export function embeddedImage(href: string): string | null {
  const image = shownImage(href)
  return image && dataAddress(image)
}

export function dataAddress({ type, file }: Image): string {
  return `data:${type};base64,${readPublicFile(file).toString('base64')}`
}
