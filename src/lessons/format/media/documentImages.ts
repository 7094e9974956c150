/** Embeds the images of a lesson or a notebook in a document that has to be one file. */
import { dirname } from 'node:path'
import { t } from '../../../core/base/text/language.ts'
import { allTokens, lex } from '../../../core/draw/markdown/lexer.ts'
import type { Lesson, NotebookFacts } from '../lesson.ts'
import { dataAddress, embeddedImage, findImage, isSafeDataImage } from './findImage.ts'

/** Returns an image as a `data:` address, or null if it is left out. */
export type Embed = (href: string) => string | null

export function embedderOf({ notebook }: Lesson): Embed {
  if (notebook === undefined) return embeddedImage
  return (href) => {
    const image = notebookImage(notebook, href)
    return typeof image === 'string' ? image : null
  }
}

/** Returns a sentence about each image of a notebook that an export leaves out. */
export function omittedImages({ notebook, parts }: Lesson): string[] {
  if (notebook === undefined) return []
  const texts = parts.flatMap((part) => (part.kind === 'prose' ? part.markdown : []))
  const images = texts.flatMap((text) => allTokens(lex(text))).filter(({ type }) => type === 'image')
  return [...new Set(images.map((token): string => ('href' in token ? token.href : '')))].flatMap((href) => {
    const image = notebookImage(notebook, href)
    return typeof image === 'string'
      ? []
      : t('The image {name} is left out, because {reason}.', { name: href.slice(0, 60), ...image })
  })
}

function notebookImage(
  { path, pastedImages }: NotebookFacts,
  href: string,
): string | { readonly reason: string } {
  const address = Object.hasOwn(pastedImages, href) ? pastedImages[href]! : href
  const unsafe = { reason: t("it isn't a PNG, JPEG, GIF, WebP or plain SVG of at most 20 MB") }
  if (address.startsWith('data:')) return isSafeDataImage(address) ? address : unsafe
  const image = findImage(href, dirname(path), dirname(path))
  if (!('problem' in image)) return dataAddress(image)
  const isElsewhere = image.isMissing || image.isOutside
  return isElsewhere ? { reason: t("it isn't in the notebook's folder") } : unsafe
}
