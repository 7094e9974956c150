/** The pieces screens are made of: the prompt, the frame, the document, and the program that puts them on a terminal. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { footerLine, frame, titleLine } from '../../../cli/lines/frame.ts'
import { type Block, type LineCache, Pages, type Place } from '../../../cli/lines/pages.ts'
import { problemLines } from '../../../cli/lines/problem.ts'
import { type Part, progressLine } from '../../../cli/lines/progressLine.ts'
import { EMPTY_PROMPT, insertedLines, type Prompt, press, promptLine } from '../../../cli/lines/prompt.ts'
import { parseKeys } from '../../../cli/terminal/keyPresses.ts'
import { KEYS } from '../../../cli/terminal/keys.ts'
import { asciiText, COLOUR, PLAIN, paint, themeFor } from '../../../cli/terminal/theme.ts'
import { lineText, plain } from '../../../src/base/view.ts'
import { lineWidth } from '../../../src/draw/wrap.ts'

const words = ['crash', 'check', 'cluster']
const complete = (head: string) => words.filter((word) => word.startsWith(/\S*$/.exec(head)![0]))

/** Types letters; names in angle brackets are keys. */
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
  test('letters go in at the cursor, whole characters are erased', () => {
    expect(typed('ac<left>b').prompt).toMatchObject({ text: 'abc', cursor: 2 })
    expect(typed('a👩‍🚀<backspace>').prompt.text).toBe('a')
    expect(typed('one two<ctrl-w>x').prompt.text).toBe('one x')
    expect(typed('one two<ctrl-a><ctrl-k>').prompt.text).toBe('')
    expect(typed('one two<alt-b><alt-b><delete>').prompt.text).toBe('ne two')
  })

  test('Enter sends the line, and the history walks back to what was being typed', () => {
    const { prompt, submitted } = typed('one<enter>two<enter>thr<up><up><down><down>')
    expect(submitted).toEqual(['one', 'two'])
    expect(prompt.text).toBe('thr')
    expect(typed('<ctrl-p><ctrl-p>', prompt).prompt.text).toBe('one')
  })

  test('Tab fills in what is certain', () => {
    expect(typed('cra<tab>').prompt.text).toBe('crash ')
    expect(typed('c<tab>').prompt.text).toBe('c')
    expect(typed('zz<tab>').prompt.text).toBe('zz')
  })

  test('of a paste, whole lines are sent one by one and the rest is there to be typed on', () => {
    const { prompt, submitted } = insertedLines(EMPTY_PROMPT, 'crash tm\r\n\n  restart tm\u001b\nshow')
    expect(submitted).toEqual(['crash tm', 'restart tm'])
    expect(prompt.text).toBe('show')
  })

  test('the cursor is always inside the line, and the line inside the terminal', () => {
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
  test('fills the terminal exactly', () => {
    for (const [columns, rows] of [
      [80, 24],
      [120, 40],
      [40, 10],
      [20, 5],
      [1, 1],
    ] as const) {
      const { lines } = frame(
        { columns, rows },
        { where: ['Splitbrain'], status: plain('x'), body: () => [], keys: KEYS.map },
      )
      expect(lines).toHaveLength(rows)
      for (const line of lines) expect(lineWidth(line)).toBeLessThanOrEqual(columns)
    }
  })

  test('a narrow footer keeps the first keys and the key that shows all', () => {
    expect(lineText(footerLine(KEYS.lesson, 30))).toMatch(/\[Enter\] read on.*\? keys/)
    expect(lineText(footerLine(KEYS.lesson, 90))).toMatch(/q map.*\? keys/)
  })

  test('the place where you are goes before the status, and the status before what else the title says', () => {
    const title = (width: number): string =>
      lineText(titleLine(['09 Two-phase commit', 'The answer that did not come'], plain('2 of 9'), width))
    expect(title(20)).toBe(' 09 Two-phase commit')
    expect(title(32)).toBe(' 09 Two-phase commit     2 of 9 ')
    expect(title(50)).toBe(` 09 Two-phase commit${' '.repeat(22)} 2 of 9 `)
    expect(title(80)).toMatch(/^ 09 Two-phase commit · The answer that did not come +2 of 9 $/)
  })
})

test('a mistake has its caret under its place, however long the text and wherever the place', () => {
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

describe('the line under the title', () => {
  const text = (parts: readonly Part[], at: number | null, width: number): string =>
    lineText(progressLine(parts, at, width))

  test('is heavy where things are done, with a gap where one was skipped', () => {
    expect(text(['done', 'done', 'open', 'done', 'open'], 3, 10)).toBe('━━━━──━●──')
    expect(text([], null, 4)).toBe('────')
  })

  test('never leaves out what broke, and always fills the width', () => {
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
  /** Counts how often it is drawn. */
  let drawn = 0
  const block = (id: string, height: number, version = 1): Block => ({
    id,
    uses: [version],
    draw: () => {
      drawn++
      return { lines: Array.from({ length: height }, (_, i) => plain(`${id}${i}`)) }
    },
  })
  const blocksOf = (heights: readonly number[]): Block[] => heights.map((h, i) => block(`b${i}-`, h))

  test('a page is what a naive rendering would show, and every line can be reached from every other', () => {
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

  test('a block is drawn again only if something that it uses has changed', () => {
    const cache: LineCache = new Map()
    drawn = 0
    for (let i = 0; i < 5; i++)
      new Pages([block('a', 3), block('b', 3)], 80, cache).rows({ block: 'a', offset: 0 }, 6)
    expect(drawn).toBe(2)
    new Pages([block('a', 3), block('b', 3, 2)], 80, cache).rows({ block: 'a', offset: 0 }, 6)
    expect(drawn).toBe(3)
  })

  test('in the middle of two hundred blocks only those are drawn that are seen', () => {
    const pages = new Pages(blocksOf(Array.from({ length: 200 }, () => 8)), 80)
    drawn = 0
    const top = pages.clamp({ block: 'b100-', offset: 3 }, 20)
    expect(pages.rows(top, 20)).toHaveLength(20)
    expect(drawn).toBe(3)
  })
})

describe('colours', () => {
  const line = [{ text: 'broken', tone: 'bad' as const }]

  test('no colour means no sequences at all', () => {
    expect(paint(line, PLAIN)).toBe('broken')
    expect(paint(line, COLOUR)).toContain('\u001b[')
  })

  test('NO_COLOR, FORCE_COLOR and pipes', () => {
    expect(themeFor({ isTTY: true }, { NO_COLOR: '1' })).toEqual(PLAIN)
    expect(themeFor({ isTTY: true }, {})).toEqual(COLOUR)
    expect(themeFor({}, {})).toEqual(PLAIN)
    expect(themeFor({}, { FORCE_COLOR: '1' })).toEqual(COLOUR)
  })

  test('ASCII stands one for one', () => {
    expect(asciiText('●──yes─▶│ ✓ ›')).toBe('o--yes->| + >')
  })
})
