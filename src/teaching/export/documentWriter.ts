/** Renders Markdown for a document that is a single file, and so has to contain its images. */
import { embeddedImage } from '../../lessons/format/media/findImage.ts'
import { type HtmlWriter, htmlWriter, type Resolve, webLink } from '../html/htmlWriter.ts'

const resolve: Resolve = (href, kind) => (kind === 'image' ? embeddedImage(href) : webLink(href, kind))

export function documentWriter(): HtmlWriter {
  return htmlWriter(resolve)
}

/** For a flashcard or a summary, which lacks the headings and sources that its lesson links to. */
export function excerptWriter(): HtmlWriter {
  return htmlWriter((href, kind) => (href.startsWith('#') ? null : resolve(href, kind)))
}
