/** Tests which words of a lesson link to the glossary, on the website and in the terminal. */
import { expect, test } from 'vitest'
import { inReadingOrder } from '../../../cli/lines/lesson/pageBlocks.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import type { Term } from '../../../src/lessons/format/glossary.ts'
import { termMarker } from '../../../src/lessons/search/termLinks.ts'
import { htmlWriter } from '../../../src/teaching/html/htmlWriter.ts'

const TERMS: Term[] = [
  {
    term: 'lease',
    chinese: '租约',
    aliases: ['grant', 'TTL'],
    says: 'A "lock" <that> expires.',
    lessons: ['locks'],
  },
  { term: 'lease read', chinese: '租约读', says: 'A local read.', lessons: ['reads'] },
  { term: 'term', chinese: '任期', says: 'An epoch.', lessons: ['locks'], everyday: true },
]

function html(markdown: string, lesson = 'locks'): string {
  return htmlWriter().part(markdown, (tokens) => termMarker(TERMS, lesson)(tokens, 0))
}

test.each([
  ['locks', 'Leases expire, and a lease ends.', '[Leases] expire, and a lease ends.'],
  ['locks', 'A lease read needs a **lease**.', 'A [lease read] needs a [lease].'],
  ['locks', 'Release it, or keep leasing.', 'Release it, or keep leasing.'],
  ['locks', 'A lease, read once.', 'A [lease], read once.'],
  ['locks', '- A grant has a term.', 'A [grant] has a [term].'],
  ['other', 'A grant has a term and a TTL.', 'A grant has a term and a [TTL].'],
  [
    'locks',
    '# lease\n`lease` [a lease](https://a.b)\n```\nlease\n```\nlease',
    'lease lease a lease lease [lease]',
  ],
  ['locks', '这是\n**租约**的任\n期。', '这是[租约]的[任期]。'],
])('in the lesson %s, %j links as %s', (lesson, markdown, linked) => {
  const text = html(markdown, lesson)
    .replace(/<a class="term"[^>]*>(.*?)<\/a>/g, '[$1]')
    .replace(/<[^>]*>/g, '')
  expect(text.replace(/\s+/g, ' ').trim()).toBe(linked)
})

test('a link leads to the entry, and has the escaped definition as its title', () => {
  expect(html('lease')).toContain(
    'href="glossary.html#term-lease" title="A &quot;lock&quot; &lt;that&gt; expires."',
  )
})

test('the terminal underlines the first use, whichever piece it draws first and however often', () => {
  const pieces = ['a', 'b'].map((id) => ({
    kind: 'prose' as const,
    id,
    markdown: 'A lease.',
    fold: null,
    heading: null,
  }))
  const mark = inReadingOrder(pieces, termMarker(TERMS, 'locks'))
  const underlined = (id: string): string =>
    lineText(
      renderMarkdown('A lease.', 40, { canOpenLinks: true, pan: 0, markTerms: (tokens) => mark(tokens, id) })
        .flat()
        .filter(({ href }) => href),
    )
  expect(['b', 'a', 'b', 'a'].map(underlined)).toEqual(['', 'lease', '', 'lease'])
})
