/** The HTML skeleton shared by all generated pages. */
import { currentLanguage } from '../../core/base/text/language.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'

interface PageContent {
  /** The page title. The program name is appended, unless the title begins with it. */
  readonly title: string
  /** Additional elements for `<head>`, such as a stylesheet. */
  readonly head: readonly string[]
  readonly body: readonly string[]
  readonly language?: string
}

export function pageHtml({ title, head, body, language = currentLanguage() }: PageContent): string {
  return `${[
    '<!doctype html>',
    `<html lang="${language}">`,
    '<head>',
    '<meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<title>${escapeXml(title)}${title.startsWith('Splitbrain') ? '' : ' · Splitbrain'}</title>`,
    ...head,
    '</head>',
    '<body>',
    ...body,
    '</body>',
    '</html>',
  ].join('\n')}\n`
}
