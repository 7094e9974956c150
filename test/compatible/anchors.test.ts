// isolated: switches the language
/**
 * Checks that every address and anchor of every released website still exists, in both languages. `anchors.json.gz`
 * lists the `id` attributes by page. Add those of each new release, and never remove one. Leave out the static copies
 * `ID.full.html`, which depend on the results of the cells.
 */
// @module-tag full
import { readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { readEdition, siteLanguages } from '../../cli/commands/lesson/siteEdition.ts'
import { setLanguage } from '../../cli/course/chooseLanguage.ts'
import { cellsOf } from '../../src/lessons/format/lesson.ts'
import { IDLE } from '../../src/lessons/run/cellState.ts'

const RELEASED: { readonly [page: string]: readonly string[] } = JSON.parse(
  gunzipSync(readFileSync(join(import.meta.dirname, 'anchors.json.gz'))).toString(),
)
const HELP = 'add <!-- formerly: HEADING -->, or an entry in src/compat/anchors/movedAnchors.json'

/** Returns the ids of each page. They don't depend on the results of the cells, so no lesson is run. */
async function anchorsIn(language: string): Promise<Map<string, string[]>> {
  const languages = siteLanguages()
  await setLanguage(language)
  const files = readEdition({ languages, hidesAnswers: false, phrasesOf: () => ({}) }).files((lesson) => ({
    cells: cellsOf(lesson).map((cell) => ({ ...IDLE, cell })),
    variants: new Map(),
  }))
  const pages = new Map<string, string[]>()
  for (const file of files) {
    // Only scripts follow, and they are slow to list.
    if (file.name === 'search-index.js') break
    if (file.name.endsWith('.html') && 'text' in file)
      pages.set(
        file.name,
        Array.from(file.text.matchAll(/<[a-z][^<>]*? id="([^"]*)"/g), ([, id]) => id!),
      )
  }
  return pages
}

test.each([
  ['en', '.'],
  ['zh-CN', 'zh-CN'],
])('the website in %s has every released anchor', { timeout: 240_000 }, async (language, folder) => {
  const pages = await anchorsIn(language)
  const released = Object.entries(RELEASED).filter(([page]) => dirname(page) === folder)
  // A source's number changes whenever its list does.
  const lost = released.flatMap(([page, ids]) =>
    ids
      .filter((id) => !id.startsWith('source-') && !pages.get(basename(page))?.includes(id))
      .map((id) => `${page}#${id}`),
  )
  expect(released.length).toBeGreaterThan(100)
  expect(lost, HELP).toEqual([])
})
