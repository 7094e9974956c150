// isolated: the sandbox locks down the process, and one test changes the language
// @module-tag full
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import { setLanguage } from '../../../../cli/course/chooseLanguage.ts'
import { isValidView } from '../../../../src/core/base/views/validateView.ts'
import { lineText } from '../../../../src/core/base/views/view.ts'
import { drawRace } from '../../../../src/core/draw/race/drawRace.ts'
import { foldToFit, showUpTo } from '../../../../src/core/draw/race/excerpt.ts'
import { showResult } from '../../../../src/core/draw/race/resultView.ts'
import { renderView, viewText } from '../../../../src/core/draw/text.ts'
import { lineWidth } from '../../../../src/core/draw/wrap.ts'
import { viewHtml } from '../../../../src/teaching/html/viewHtml.ts'
import { checkText, openFile, runChecks } from '../../app/checkText.ts'

const FOLDER = join(import.meta.dirname, 'programs')
const FILES = readdirSync(FOLDER)
const WIDTHS = [20, 40, 47, 80, 140]

const resultsByFile = new Map()
const races = new Map()
const views = new Map()

beforeAll(async () => {
  for (const file of FILES) resultsByFile.set(file, runChecks(await openFile(join(FOLDER, file))))
  for (const { name, verdict } of [...resultsByFile.values()].flat()) {
    if (!verdict.race) continue
    races.set(name, verdict.race)
    views.set(name, drawRace(verdict.race))
  }
}, 120_000)

function print(results, options = { width: 80 }) {
  const texts = results.map((result) => showResult(result).map((view) => viewText(view, options)))
  return `${texts.map((parts) => parts.join('\n')).join('\n\n')}\n`
}

test('a long log shows only its ends, and a count', async () => {
  const [result] =
    await checkText(`const ann = async () => { for (let i = 1; i <= 500; i++) console.log('line', i) }
    checkApp('log', { requests: { ann }, atEnd: { Never: () => false } })`)
  const text = print([result])
  const shown = [...text.matchAll(/ line (\d+)/g)].map(([, number]) => Number(number))
  expect([shown.length, shown[0], shown.at(-1)]).toEqual([20, 1, 500])
  expect(text).toContain('480 logged lines')
})

function expectToFit(view, options) {
  const tooWide = renderView(view, options).filter((line) => lineWidth(line) > options.width)
  expect(tooWide.map(lineText)).toEqual([])
}

function listLabeled(name) {
  return views.get(name).rows.flatMap(({ label, place }) => (label ? place.line : []))
}

test.each(FILES)('the pictures of %s', async (file) => {
  await expect(print(resultsByFile.get(file))).toMatchFileSnapshot(`pictures/${file.replace(/ts$/, 'txt')}`)
})

test('a picture in a narrow terminal, in ASCII, as sentences, and folded in a player', async () => {
  const view = views.get('old snapshot')
  const forms = [
    viewText(view, { width: 40 }),
    viewText(view, { width: 80, ascii: true }),
    viewText(view, { width: 80, sentences: true }),
    viewText(foldToFit(showUpTo(view, 8), 8, { width: 80 })),
  ]
  await expect(`${forms.join('\n\n')}\n`).toMatchFileSnapshot('pictures/forms.txt')
})

test.each([
  [
    'SELECT "U"."id" AS "U_id", "U"."name" AS "U_name", "U"."email" AS "U_email" FROM "users" "U"',
    'SELECT … FROM "users" "U"',
  ],
  [
    'UPDATE "public"."U" SET "n" = 1 RETURNING "public"."U"."id", "public"."U"."n", "public"."U"."role"::text',
    'UPDATE "U" SET "n" = 1 RETURNING …',
  ],
  [
    'SELECT "U"."id" AS "U_id", "U"."name" AS "U_name", sum(credit) AS "U_credit" FROM "users" "U"',
    'sum(credit)',
  ],
])("an ORM's long statement loses only its plain columns: %s", (text, shown) => {
  const race = races.get('old snapshot')
  const events = race.events.map((one) =>
    one.kind === 'send' ? { ...one, call: { ...one.call, text } } : one,
  )
  expect(viewText(drawRace({ ...race, events }), { width: 80 })).toContain(shown)
})

describe('every picture', () => {
  test('fits its width', () => {
    for (const view of views.values())
      for (const width of WIDTHS)
        for (const ascii of [false, true]) {
          expectToFit(view, { width, ascii })
          expectToFit(showUpTo(view, view.rows.length - 1), { width, ascii })
        }
  })

  test('has every condition whole, at any width', () => {
    const squeeze = (text) => text.replace(/[\s│┃╎]/g, '')
    let conditions = 0
    for (const [name, { events }] of races)
      for (const { call } of events.filter(({ kind }) => kind === 'send')) {
        const [condition] = /WHERE.*/.exec(call.text) ?? []
        if (condition === undefined) continue
        conditions++
        for (const width of WIDTHS)
          expect(squeeze(viewText(views.get(name), { width })), name).toContain(squeeze(condition))
      }
    expect(conditions).toBeGreaterThan(20)
  })

  test('has only ASCII in ASCII, and no drawing in sentences', () => {
    for (const view of views.values()) {
      expect(viewText(view, { width: 80, ascii: true })).toMatch(/^[ -~\n]+$/)
      expect(viewText(view, { width: 80, sentences: true })).not.toMatch(/[─-╿●○→✗‖†]/)
    }
  })

  test('is valid after it was saved, unless a row lacks its lane', () => {
    for (const view of views.values()) {
      const saved = JSON.parse(JSON.stringify(view))
      expect(isValidView(saved)).toBe(true)
      expect(viewText(saved)).toBe(viewText(view))
      expect(isValidView({ ...saved, rows: [{ ...saved.rows[0], lane: 9 }] })).toBe(false)
    }
  })

  test('has rows whose steps never decrease', () => {
    for (const { rows } of views.values()) {
      const steps = rows.map(({ step }) => step)
      expect(steps).toEqual(steps.toSorted((a, b) => a - b))
    }
  })

  test('can be drawn after any of its moves, without a conclusion or a claim that a call is lost', () => {
    for (const race of races.values())
      for (let step = 0; step <= race.events.at(-1).step; step++) {
        const { length } = race.events.filter((event) => event.step <= step)
        const events = race.events
          .slice(0, length)
          .map((event) => (event.missed?.by >= length ? { ...event, missed: undefined } : event))
        const text = viewText(drawRace({ ...race, events, violation: null }))
        expect(text).not.toMatch(/saw:|no effect/)
      }
  })

  test('folds to any height around any row, which stays visible', () => {
    for (const view of views.values())
      for (const current of view.rows.keys())
        for (const height of [6, 9]) {
          const rows = { ...showUpTo(view, current), explanation: [], conclusion: [] }
          const folded = foldToFit(rows, height, { width: 80 })
          expect(renderView(folded, { width: 80 }).length).toBeLessThanOrEqual(height)
          expect(folded.rows[folded.current]).toBe(view.rows[current])
        }
  })

  test('has a Chinese form that fits, with the same calls and no other English', { timeout: 60_000 }, async ({
    onTestFinished,
  }) => {
    await setLanguage('zh-CN')
    onTestFinished(() => setLanguage('en'))
    const listWords = (text) => text.match(/[A-Za-z]{3,}/g) ?? []
    for (const [name, view] of views) {
      const { events, violation, file } = races.get(name)
      const known = JSON.stringify([events, violation, file], omitKinds)
      const chinese = { ...view, conclusion: view.conclusion.slice(-1) }
      for (const sentences of [false, true]) {
        const text = viewText(chinese, { width: 400, sentences })
        expect(
          listWords(text).filter((word) => !known.includes(word)),
          text,
        ).toEqual([])
      }
      for (const { text } of view.rows.flatMap(({ parts }) => parts.filter(({ role }) => role === 'call')))
        expect(viewHtml(view, '')).toContain(text.slice(0, 6))
      for (const width of WIDTHS) expectToFit(view, { width })
    }
  })
})

/** Leaves only the data of a record, without the names of its fields and kinds. */
function omitKinds(_, value) {
  return value !== null && typeof value === 'object' && !Array.isArray(value)
    ? Object.entries(value).flatMap(([name, inner]) => (name === 'kind' ? [] : [inner]))
    : value
}

test.each(['visitor', 'statistic', 'counter'])('the decoy %s leaves the cause in the bracket', (name) => {
  const [select, update] = [12, 16]
  expect(listLabeled(name).slice(-3)).toEqual([select, update, update])
})

test('folding keeps the bracket for as long as other rows can go', () => {
  const view = views.get('five requests')
  const { rows } = foldToFit(view, 8, { width: 80 })
  expect(rows.map(({ sign, label }) => (label ? 'marked' : sign))).toEqual([
    'fold',
    'marked',
    'marked',
    'marked',
  ])
})

test('a player gives the explanation after the bracket, and the conclusion at the end', () => {
  const view = views.get('counter')
  const countNotes = (row) => {
    const { explanation, conclusion } = showUpTo(view, row)
    return explanation.length + conclusion.length
  }
  const last = view.rows.length - 1
  expect([last - 2, last - 1, last].map(countNotes)).toEqual([0, 1, 2])
})

test('the bracket quotes only answers that a call has really got', () => {
  const answers = [...races.values()].flatMap(({ events }) =>
    events.flatMap(({ kind, sent, result }) =>
      kind === 'answer' && events[sent].missed ? [[result, events[sent].missed.before]] : [],
    ),
  )
  expect(answers.length).toBeGreaterThan(8)
  for (const [got, quoted] of answers) expect(quoted).toEqual(got)
})

test('a late call is said to take effect only if it has changed committed data', () => {
  const race = races.get('late statement')
  const uncommitted = race.events.map((event) =>
    event.kind === 'write' ? { ...event, isCommitted: false } : event,
  )
  expect(viewText(drawRace(race))).toContain('takes effect')
  expect(viewText(drawRace({ ...race, events: uncommitted }))).not.toContain('effect')
})

test("HTML has an item and a sentence for each row, and escapes the user's text", () => {
  const race = JSON.parse(JSON.stringify(races.get('counter')).replaceAll('ann', '<img>'))
  const view = drawRace(race)
  const html = viewHtml({ ...view, current: 2 }, '')
  expect(html.match(/<li [^>]*><span class="aloud">/g)).toHaveLength(view.rows.length)
  expect(html.match(/data-row="\d+"(?=[^>]*aria-current)/g)).toEqual(['data-row="2"'])
  expect(html).not.toContain('<img>')
})

test('consecutive waits share a row, and a long statement is spelled out once', () => {
  const race = races.get('counter')
  const send = race.events.find(({ kind }) => kind === 'send')
  const call = { ...send.call, text: `SELECT ${'1 + '.repeat(50)}1` }
  const wait = (ms) => ({ kind: 'time', step: 1, actor: null, place: null, ms, isPause: false })
  const events = [{ ...send, call }, wait(59_950), wait(50), { ...send, call, actor: 'bob' }]
  const { rows } = drawRace({ ...race, events, violation: null })
  expect(rows.map(({ parts }) => parts[0].text)).toEqual([
    call.text,
    '1 min later',
    "the same SELECT as ann's above",
  ])
})
