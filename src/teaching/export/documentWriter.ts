/** Renders Markdown for a document that is a single file, and so has to contain its images. */
import type { Embed } from '../../lessons/format/media/documentImages.ts'
import { embeddedImage } from '../../lessons/format/media/findImage.ts'
import { type HtmlWriter, htmlWriter, webLink } from '../html/htmlWriter.ts'

export function documentWriter(embed: Embed): HtmlWriter {
  return htmlWriter((href, kind) => (kind === 'image' ? embed(href) : webLink(href, kind)))
}

/** For a flashcard or a summary, which lacks the headings and sources that its lesson links to. */
export function excerptWriter(): HtmlWriter {
  return htmlWriter((href, kind) => {
    if (href.startsWith('#')) return null
    return kind === 'image' ? embeddedImage(href) : webLink(href, kind)
  })
}
