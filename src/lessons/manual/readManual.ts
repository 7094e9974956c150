/** Reads the manual in `cli/manual`. Its README lists the pages in order, beginning with the part for learners. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { currentLanguage } from '../../core/base/text/language.ts'
import { packageRoot } from '../../host/files/packageRoot.ts'
import { templateCatalog } from '../format/language/languages.ts'
import { plainHeading } from '../format/structure/headings.ts'
import { type Passage, passagesOf, type Replace, replaceProse } from '../translate/passages.ts'
import { phrasesIn } from '../translate/useLanguage.ts'
import type { Manual, ManualPage, ManualPart } from './manualPage.ts'

export const MANUAL_CATALOG = 'manual/learners'

/** Returns the manual in the current language. Only the part for learners has translations. */
export function readManual(): Manual {
  const [forLearners, ...others] = readOriginal()
  const language = currentLanguage()
  const phrases = phrasesIn(templateCatalog(packageRoot(), language, MANUAL_CATALOG), language, 'manual')
  const lookUp: Replace = ({ texts: [text = ''] }) => (Object.hasOwn(phrases, text) ? [phrases[text]!] : null)
  return [translatePart(forLearners!, lookUp), ...others]
}

export function listManualPassages(): readonly Passage[] {
  return passagesOf((replace) => translatePart(readOriginal()[0]!, replace))
}

function readOriginal(): Manual {
  const [, ...sections] = readPage('README').markdown.split(/^## /m)
  return sections.map((section) => ({
    title: section.split('\n', 1)[0]!,
    pages: Array.from(section.matchAll(/^- \[.+?\]\((.+?)\.md\)/gm), ([, topic]) => readPage(topic!)),
  }))
}

function readPage(topic: string): ManualPage {
  return createPage(topic, readFileSync(join(packageRoot(), 'cli/manual', `${topic}.md`), 'utf8'))
}

function createPage(topic: string, markdown: string): ManualPage {
  return { topic, title: plainHeading(/^# (.+)/m.exec(markdown)![1]!), markdown }
}

function translatePart({ title, pages }: ManualPart, replace: Replace): ManualPart {
  return {
    title: replace({ context: '', kind: 'name', texts: [title] })?.[0] ?? title,
    pages: pages.map(({ topic, markdown }) => createPage(topic, replaceProse(markdown, replace))),
  }
}
