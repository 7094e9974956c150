/** Tests the building blocks of screens: the prompt, progress bar, pages and themes. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { footerLine, titleLine } from '../../../cli/lines/frame.ts'
import { type Block, type LineCache, Pages, type Place } from '../../../cli/lines/pages.ts'
import { problemLines } from '../../../cli/lines/problem.ts'
import { type Part, progressLine } from '../../../cli/lines/progressLine.ts'
import { EMPTY_PROMPT, insertedLines, type Prompt, press, promptLine } from '../../../cli/lines/prompt.ts'
import { parseKeys } from '../../../cli/terminal/keyPresses.ts'
import { KEYS } from '../../../cli/terminal/keys.ts'
import { asciiText, COLOR, hasLegacyEncoding, PLAIN, paint, themeFor } from '../../../cli/terminal/theme.ts'
import { lineText, plain } from '../../../src/core/base/views/view.ts'

const words = ['crash', 'check', 'cluster']
const complete = (head: string) => words.filter((word) => word.startsWith(/\S*$/.exec(head)![0]))

/** Types the given characters, treating names in angle brackets as keys. */
function typed(keys: string, prompt: Prompt = EMPTY_PROMPT): { prompt: Prompt; submitted: string[] } {
  const submitted: string[] = []
  let now = prompt
  for (const [, name, text] of keys.matchAll(/<([a-z-]+)>|([\s\S])/g))
    for (const key of name === undefined ? parseKeys(text!, {}) : [{ name, text: '' }]) {
      const result = press(now, key, complete)
      now = result.prompt
      if (result.submitted !== null) submitted.push(result.submitted)
    }
  return { prompt: now, submitted }
}

describe('the prompt', () => {
  test('inserts at the cursor and deletes whole characters and words', () => {
    expect(typed('ac<left>b').prompt).toMatchObject({ text: 'abc', cursor: 2 })
    expect(typed('a👩‍🚀<backspace>').prompt.text).toBe('a')
    expect(typed('one two<ctrl-w>x').prompt.text).toBe('one x')
    expect(typed('one two<ctrl-a><ctrl-k>').prompt.text).toBe('')
    expect(typed('one two<alt-b><alt-b><delete>').prompt.text).toBe('ne two')
  })

  test('Enter submits the line, and browsing the history preserves the draft', () => {
    const { prompt, submitted } = typed('one<enter>two<enter>o<up><up><down><down>')
    expect(submitted).toEqual(['one', 'two'])
    expect(prompt.text).toBe('o')
    expect(typed('<ctrl-p><ctrl-p>', prompt).prompt.text).toBe('one')
  })

  test('Tab completes only the unambiguous part', () => {
    expect(typed('cra<tab>').prompt.text).toBe('crash ')
    expect(typed('c<tab>').prompt.text).toBe('c')
    expect(typed('zz<tab>').prompt.text).toBe('zz')
  })

  test('a paste submits each complete line and leaves the rest in the prompt', () => {
    const { prompt, submitted } = insertedLines(EMPTY_PROMPT, 'crash tm\r\n\n  restart tm\u001b\nshow')
    expect(submitted).toEqual(['crash tm', 'restart tm'])
    expect(prompt.text).toBe('show')
  })

  test('the cursor always stays within the visible line', () => {
    fc.assert(
      fc.property(
        fc.string({ maxLength: 120 }),
        fc.nat(),
        fc.integer({ min: 12, max: 90 }),
        (text, at, width) => {
          const clean = insertedLines(EMPTY_PROMPT, text).prompt
          let prompt = clean
          for (let i = 0; i < at % (text.length + 1); i++) prompt = typed('<left>', prompt).prompt
          const { cursor } = promptLine(prompt, ' > ', width)
          expect(cursor).toBeGreaterThanOrEqual(3)
          expect(cursor).toBeLessThan(width + 1)
        },
      ),
    )
  })
})

describe('the frame', () => {
  test('a narrow footer keeps the first hint and the help key', () => {
    expect(lineText(footerLine(KEYS.lesson, 30))).toMatch(/\[Enter\] read on.*\? more/)
    expect(lineText(footerLine(KEYS.lesson, 90))).toMatch(/Esc back.*\? more/)
  })

  test('a narrow title drops later breadcrumbs first, then the status', () => {
    const title = (width: number): string =>
      lineText(titleLine(['09 Two-phase commit', 'The answer that did not come'], plain('2 of 9'), width))
    expect(title(20)).toBe(' 09 Two-phase commit')
    expect(title(32)).toBe(' 09 Two-phase commit     2 of 9 ')
    expect(title(50)).toBe(` 09 Two-phase commit${' '.repeat(22)} 2 of 9 `)
    expect(title(80)).toMatch(/^ 09 Two-phase commit · The answer that did not come +2 of 9 $/)
  })
})

test('the caret points at the error for any line length and column', () => {
  const place = (text: string, column: number, width: number, indent: number): string => {
    const lines = problemLines(text, { column, message: 'wrong', suggestion: null }, width, indent)
    const drawn = [' '.repeat(indent) + text, ...lines.map(lineText)]
    const caret = drawn.findIndex((line) => /^ *\^$/.test(line))
    expect(drawn[caret]!.length).toBeLessThanOrEqual(width)
    return drawn[caret - 1]!.slice(drawn[caret]!.indexOf('^'))
  }
  const words = 'deliver prepare to rm1 and then to rm2 and then to rm3 and also to rm4'
  for (const word of ['deliver', 'prepare', 'also', 'rm4'])
    for (const width of [30, 50, 80])
      expect(place(words, words.indexOf(word), width, 4)).toMatch(new RegExp(`^${word}`))
  expect(place('[1,\n2 +* 3]', 7, 80, 4)).toBe('* 3]')
})

describe('the progress bar', () => {
  const text = (parts: readonly Part[], at: number | null, width: number): string =>
    lineText(progressLine(parts, at, width))

  test('draws completed parts heavy and leaves a gap for skipped ones', () => {
    expect(text(['done', 'done', 'open', 'done', 'open'], 3, 10)).toBe('━━━━──━●──')
    expect(text([], null, 4)).toBe('────')
  })

  test('always shows failures and fills the width', () => {
    const part = fc.constantFrom<Part>('done', 'open', 'broken')
    fc.assert(
      fc.property(
        fc.array(part, { minLength: 1, maxLength: 300 }),
        fc.integer({ min: 1, max: 130 }),
        (parts, width) => {
          const line = text(parts, null, width)
          expect(line).toHaveLength(width)
          expect(line.includes('✗')).toBe(parts.includes('broken'))
        },
      ),
    )
  })
})

describe('the document', () => {
  /** The number of times that a block has been rendered. */
  let drawn = 0
  const block = (id: string, height: number, version = 1): Block => ({
    id,
    deps: [version],
    draw: () => {
      drawn++
      return { lines: Array.from({ length: height }, (_, i) => plain(`${id}${i}`)) }
    },
  })
  const blocksOf = (heights: readonly number[]): Block[] => heights.map((h, i) => block(`b${i}-`, h))

  test('scrolling between any two lines matches a naive rendering', () => {
    const heights = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 20 })
    fc.assert(
      fc.property(heights, fc.nat(60), fc.nat(60), fc.integer({ min: 1, max: 30 }), (sizes, a, b, height) => {
        const pages = new Pages(blocksOf(sizes), 80)
        const all = pages.blocks.flatMap((one) => pages.linesOf(one)).map(lineText)
        const from = Math.min(a, all.length - 1)
        const to = Math.min(b, all.length - 1)
        const place = pages.move(pages.first, from)
        const other = pages.move(place, to - from)
        const texts = (top: Place): string[] => pages.rows(top, height).map(({ line }) => lineText(line))
        expect(texts(other)).toEqual(all.slice(to, to + height))
        expect(pages.isAbove(place, other)).toBe(from < to)
        expect(texts(pages.clamp(other, height))).toEqual(
          all.slice(-height).length < height
            ? all
            : all.slice(Math.min(to, all.length - height)).slice(0, height),
        )
      }),
    )
  })

  test('a block is re-rendered only when its dependencies change', () => {
    const cache: LineCache = new Map()
    drawn = 0
    for (let i = 0; i < 5; i++)
      new Pages([block('a', 3), block('b', 3)], 80, cache).rows({ block: 'a', offset: 0 }, 6)
    expect(drawn).toBe(2)
    new Pages([block('a', 3), block('b', 3, 2)], 80, cache).rows({ block: 'a', offset: 0 }, 6)
    expect(drawn).toBe(3)
  })

  test('only the visible blocks of a long document are rendered', () => {
    const pages = new Pages(blocksOf(Array.from({ length: 200 }, () => 8)), 80)
    drawn = 0
    const top = pages.clamp({ block: 'b100-', offset: 3 }, 20)
    expect(pages.rows(top, 20)).toHaveLength(20)
    expect(drawn).toBe(3)
  })
})

describe('colors', () => {
  const line = [{ text: 'broken', tone: 'bad' as const }]

  test('the plain theme emits no escape sequences', () => {
    expect(paint(line, PLAIN)).toBe('broken')
    expect(paint(line, COLOR)).toContain('\u001b[')
  })

  test('the theme depends on NO_COLOR, FORCE_COLOR and whether the stream is a terminal', () => {
    expect(themeFor({ isTTY: true }, { NO_COLOR: '1' })).toEqual(PLAIN)
    expect(themeFor({ isTTY: true }, {})).toEqual(COLOR)
    expect(themeFor({}, {})).toEqual(PLAIN)
    expect(themeFor({}, { FORCE_COLOR: '1' })).toEqual(COLOR)
  })

  test('ASCII mode replaces each symbol with one character', () => {
    expect(asciiText('●──yes─▶│ ✓ ›')).toBe('o--yes->| + >')
  })
})

test.each([
  [{}, false],
  [{ LANG: 'C' }, false],
  [{ LANG: 'en_US' }, false],
  [{ LANG: 'sr_RS.utf8@latin' }, false],
  [{ LC_ALL: 'POSIX', LANG: 'en_US.ISO-8859-1' }, false],
  [{ LC_CTYPE: 'UTF-8', LANG: 'ja_JP.eucJP' }, false],
  [{ LC_ALL: '', LC_CTYPE: 'zh_CN.GBK', LANG: 'C.UTF-8' }, true],
  [{ LANG: 'de_DE.ISO-8859-15@euro' }, true],
])('the locale %j selects ASCII: %s', (env, expected) => {
  expect(hasLegacyEncoding(env)).toBe(expected)
})
