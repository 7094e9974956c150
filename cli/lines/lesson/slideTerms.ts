/** Tracks which glossary terms a lesson's slides have defined, and defines the others when a question needs them. */

import { t } from '../../../src/core/base/text/language.ts'
import { joinCjkLines } from '../../../src/core/draw/cjk.ts'
import { allTokens, lex } from '../../../src/core/draw/markdown/lexer.ts'
import type { Term } from '../../../src/lessons/format/glossary.ts'
import { termLabel } from '../../../src/lessons/format/language/termLabel.ts'
import { translator } from '../../../src/lessons/format/language/translator.ts'
import type { Cell } from '../../../src/lessons/format/lesson.ts'
import { shownOptions } from '../../../src/lessons/format/optionOrder.ts'
import { usesIn } from '../../../src/lessons/search/termLinks.ts'
import { TermNames } from '../../../src/lessons/search/termNames.ts'

const TERMS_PER_SLIDE = 4

export class SlideTerms {
  readonly #names: TermNames
  readonly #lesson: string
  readonly #defined = new Set<Term>()

  constructor(glossary: readonly Term[], lesson: string) {
    this.#names = new TermNames(glossary, false)
    this.#lesson = lesson
  }

  /** Records the terms that a slide's text defines, which are those in bold or italics. */
  noteDefinitions(markdown: string): void {
    for (const token of allTokens(lex(markdown))) {
      if (token.type !== 'strong' && token.type !== 'em') continue
      for (const term of this.#findTerms(String(token['text']))) this.#defined.add(term)
    }
  }

  /** Returns the Markdown of the slides that define the terms which a cell needs and no slide has defined. */
  defineFor(cell: Cell): string[] {
    const missing = this.#findTerms(listQuestionTexts(cell).join('. ')).filter(
      (term) => !this.#defined.has(term),
    )
    for (const term of missing) this.#defined.add(term)
    const items = missing.map((term) =>
      t('- **{term}:** {definition}', {
        term: termLabel(term),
        definition: translator().definition(term.says),
      }),
    )
    const slides: string[] = []
    for (let i = 0; i < items.length; i += TERMS_PER_SLIDE)
      slides.push(items.slice(i, i + TERMS_PER_SLIDE).join('\n'))
    return slides
  }

  #findTerms(text: string): Term[] {
    const uses = [...usesIn(joinCjkLines(text), this.#names, this.#lesson)]
    return [...new Set(uses.map(({ term }) => term))]
  }
}

/** Returns the texts that an audience must understand to answer a cell. A prediction's feedback would give it away. */
function listQuestionTexts(cell: Cell): readonly string[] {
  switch (cell.kind) {
    case 'predict':
      return [cell.question, ...shownOptions(cell).map(({ text }) => text)]
    case 'question':
      return [cell.question, cell.answer]
    case 'challenge':
      return [cell.says]
    default:
      return []
  }
}
