/** Hands out a starter file or a guide in the learner's language, and recognizes such a copy in any language. */

import { readFileSync } from 'node:fs'
import { extname } from 'node:path'
import { t } from '../../core/base/text/language.ts'
import { fileHash } from '../../host/files/fileHash.ts'
import { exerciseTranslator } from './exerciseTranslator.ts'

const FOOTER = /^(?:\/\/|#|<!--) .*\(([0-9a-f]{16})\)(?: -->)?\s*$(?![\s\S])/m

/** A translation ends with the hash of its text, so that no catalog is needed to see that it is unedited. */
export function givenText(path: string, original = readFileSync(path, 'utf8')): string {
  const translated = exerciseTranslator().file(path, original)
  if (translated === original) return original
  const text = `${translated.trimEnd()}\n\n`
  const note = `${t('Translated from the original')} (${hashOf(text)})`
  const comment = { '.md': `<!-- ${note} -->`, '.py': `# ${note}`, '.scenario': `# ${note}` }[extname(path)]
  return `${text}${comment ?? `// ${note}`}\n`
}

export function isTranslatedCopy(text: string): boolean {
  const footer = FOOTER.exec(text)
  return footer !== null && footer[1] === hashOf(text.slice(0, footer.index))
}

function hashOf(text: string): string {
  return fileHash(new TextEncoder().encode(text))
}
