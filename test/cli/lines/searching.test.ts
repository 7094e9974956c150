/** Tests text search across line breaks, and the links that are extracted from a lesson. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { matchesIn, shownIn } from '../../../cli/lines/lesson/searching.ts'
import { type Line, linesView, lineText, plain } from '../../../src/core/base/views/view.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { linksOf } from '../../../src/lessons/format/links.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { LESSON } from '../fakes.ts'

const OTHER = parseLesson(
  '04-exploring.md',
  `---
title: Exploring
unit: Tools
minutes: 10
sources: []
---

\`\`\`scenario id=all
cluster two-phase-commit tm rm1 rm2
explore AC1
\`\`\`

\`\`\`claim id=EXP-1 verdict=opinion numbers=all
It is so.
\`\`\`
`,
)

test('finds and highlights the same matches at any wrap width', () => {
  const word = fc.constantFrom('vote', 'Yes', 'tm', 'prepared', 'İ', '語')
  fc.assert(
    fc.property(
      fc.array(word, { minLength: 3, maxLength: 40 }),
      fc.nat(),
      fc.integer({ min: 10, max: 60 }),
      (words, at, width) => {
        const from = at % (words.length - 1)
        const query = `${words[from]} ${words[from + 1]}`.toUpperCase()
        const lines = renderView(linesView(words.join(' ')), { width }).map(
          (line): Line => [{ text: '│ ', tone: 'dim' }, ...line],
        )
        const matches = matchesIn(lines, query)
        const naive = words.join(' ').toLowerCase().split(query.toLowerCase()).length - 1
        if (!query.includes('İ') && !words.includes('İ')) expect(matches).toHaveLength(naive)
        for (const match of matches) {
          const shown = match.map(({ line, from, to }) => lineText(lines[line]!).slice(from, to))
          if (!query.includes('İ'))
            expect(shown.join(' ').replace(/\s+/g, ' ').trim().toLowerCase()).toBe(query.toLowerCase())
        }
        for (const [i, line] of lines.entries()) {
          const ranges = matches.flat().filter((range) => range.line === i)
          const marked = shownIn(line, ranges, 'warn')
          expect(lineText(marked)).toBe(lineText(line))
          const toned = marked
            .filter(({ tone }) => tone === 'warn')
            .reduce((n, { text }) => n + text.length, 0)
          expect(toned).toBe(ranges.reduce((n, { from, to }) => n + to - from, 0))
        }
      },
    ),
  )
})

test('a lesson links to its prerequisites, the lessons and claims it mentions, and its sources', () => {
  const text = (more: string) =>
    parseLesson(
      '05-cap.md',
      `---\ntitle: CAP\nunit: U\nminutes: 5\nneeds: []\nsources: [A paper]\n---\n\n${more}\n`,
    )
  const why = (more: string) =>
    linksOf(text(more), [OTHER, LESSON, text('')]).map((link) =>
      'why' in link ? [link.lesson.id, link.why] : link.text,
    )
  expect(why('Nothing.')).toEqual(['A paper'])
  expect(why('As in lessons 03 and 04.')).toEqual([['exploring', 'named in the text'], 'A paper'])
  expect(why('See EXP-1, not EXP-12 (https://example.org/a_b).')).toEqual([
    ['exploring', 'proves the claim EXP-1'],
    'A paper',
    'https://example.org/a_b',
  ])
  expect(why('[Counting](04-exploring.md#how) worlds.')).toEqual([
    ['exploring', 'linked in the text'],
    'A paper',
  ])
  expect(why('[That](99-nothing.md), [here](#top) and `https://example.org/code`.')).toEqual(['A paper'])
  expect(linksOf(text('[the page](https://example.org/a_(b))'), []).at(-1)).toEqual({
    kind: 'source',
    text: 'https://example.org/a_(b)',
    words: 'the page',
  })
  expect(why('EXP-12 and lesson 040')).toEqual(['A paper'])
  expect(linksOf({ ...text(''), needs: ['exploring'] }, [OTHER])[0]).toMatchObject({
    why: 'this lesson builds on it',
  })
})

test('a blank query matches nothing', () => {
  expect(matchesIn([plain('a b')], ' ')).toEqual([])
})
