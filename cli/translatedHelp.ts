/** Makes Commander print its help in the current language. This module is loaded only for a translation. */
import type { HelpConfiguration } from 'commander'
import { say, t } from '../src/core/base/text/language.ts'
import { lineText, plain } from '../src/core/base/views/view.ts'
import { textWidth, wrapSpans } from '../src/core/draw/wrap.ts'

export function translatedHelp(): HelpConfiguration {
  const titles = new Map([
    ['Usage:', t('Usage:')],
    ['Options:', t('Options:')],
  ])
  return {
    styleTitle: (title) => titles.get(title) ?? title,
    styleDescriptionText: (text) =>
      text.replace(/^( .* {2})?(.+)$/gm, (_, usage = '', says) => usage + say(says)),
    displayWidth: textWidth,
    // Commander breaks lines only at spaces.
    boxWrap: (text, width) =>
      text.replace(/^\S.*$/gm, (line) => wrapSpans(plain(line), width).map(lineText).join('\n')),
  }
}
