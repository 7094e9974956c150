/** Shows an image as its description and the path of its file, which terminals with hyperlinks can open. */
import { t } from '../../base/text/language.ts'
import type { Span, Tone } from '../../base/views/view.ts'

/** `href` is relative to `folder`, or else to the lessons. Returns null for an image that can't be shown. */
type Locate = (href: string, folder?: string) => { readonly path: string; readonly url: string } | null

let locate: Locate = () => null

/** Lets the program find the files, which this layer cannot read. */
export function setImageLocator(locator: Locate): void {
  locate = locator
}

export function imageSpans(
  description: string,
  href: string,
  folder: string | undefined,
  tone: Tone,
): Span[] {
  const file = locate(href, folder)
  const words = { text: `[${t('Image: {description}', { description }).trim()}]`, tone }
  return file === null
    ? [words]
    : [words, { text: ' ', tone }, { text: file.path, tone: 'accent', href: file.url }]
}
