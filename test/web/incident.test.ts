/** Solves an incident on a phone, and checks that an assigned one isn't published. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import { stripControls } from '../../src/core/draw/controlCharacters.ts'
import { practiceIncidents } from '../../src/lessons/format/incident/loadIncidents.ts'
import { IncidentEngine } from '../../src/lessons/incident/incidentEngine.ts'
import { readText } from '../house/source.ts'
import { seriousViolations, useSite } from './site.ts'

const site = useSite({
  files: {
    'course.yaml': 'title: Ops\nassignments:\n  hw1:\n    incidents: [stale-price]\n',
    'lessons/01-outbox.md': '---\ntitle: Outbox\nunit: Tools\nminutes: 5\n---\n\nEvents.\n',
    'lessons/incidents/escapes.md': readText('lessons/incidents/charged-twice.md')
      .replace(/Billing|received|Acknowledge/g, '$&\u001b\u0007\u009b\u202e')
      .replace('title: Charged twice', 'title: Escapes'),
  },
  copies: Object.fromEntries(
    ['charged-twice', 'stale-price'].map((id) => [
      `lessons/incidents/${id}.md`,
      `lessons/incidents/${id}.md`,
    ]),
  ),
})

test('the puzzle and the replay of a night can be embedded', async () => {
  const page = await site.open('incident-charged-twice.html?seed=4&embed=puzzle')
  await page.locator('.is-lecture .pz-station').first().waitFor()
  expect(await page.locator('.pz-head > b').textContent()).toMatch(
    /^[^*]+\. Make this cluster violate “[^*]+”\.$/,
  )
  await page.keyboard.press('PageDown')
  await page.getByText(/^1 step/).waitFor()
  await page.goto(page.url().replace('puzzle', 'replay'))
  await page.locator('.is-lecture.fig').getByText('Before the first step').first().waitFor()
})

test('the page has the night that the terminal has, and keeps the progress', async () => {
  const incident = practiceIncidents().find(({ id }) => id === 'charged-twice')!
  const engine = new IncidentEngine(incident, 4, SESSION_INPUT)
  const { evidence, truth } = engine.mystery
  const page = await site.open('incident-charged-twice.html?seed=4', {
    viewport: { width: 390, height: 700 },
    reducedMotion: 'reduce',
  })
  const press = (name: string | RegExp) => page.getByRole('button', { name }).first().click()
  const cite = async (place: string, suspect: number): Promise<void> => {
    if ((await page.locator(`[data-place="${place}"][aria-expanded=true]`).count()) === 0)
      await page.locator(`[data-place="${place}"]`).click()
    await press(evidence.suspects[suspect]!)
  }
  await cite(evidence.logs[0]!.lines[0]!.place, 0)
  await page.getByText('is noted as the alibi of A').waitFor()
  expect(await page.locator('header .facts').textContent()).toContain('incident charged-twice --seed 4')
  expect(await seriousViolations(page)).toEqual([])
  await press(evidence.suspects[0]!)
  await page.getByText('is withdrawn').waitFor()
  await press(/^Only o/)
  expect(await page.locator('.line').count()).toBeLessThan(20)
  await page.getByLabel('Filter by an id').fill('')
  for (const [i, [alibi]] of truth.alibis.entries()) if (alibi !== undefined) await cite(alibi[0]!, i)
  await press(/^Accuse/)
  await page.getByText(/^Right\./).waitFor()
  await page.locator('.puzzle summary', { hasText: 'Commands' }).click()
  for (const line of engine.reproduction().solution) {
    await page.locator('.puzzle[aria-busy=false] form input').fill(line)
    await press('Execute')
  }
  await press(/Acknowledge each order first/)
  await page.locator('.fixes .fig', { hasText: 'NoLostEvent' }).waitFor()
  await press(/in one transaction/)
  await page.getByRole('link', { name: 'The real report' }).waitFor()
  expect(await seriousViolations(page)).toEqual([])
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390)

  await page.locator('.bar a').first().click()
  await page.locator('.route a[data-done]', { hasText: 'Charged twice' }).click()
  await page.getByText('Solved, with 0 wrong alibis').waitFor()
})

test('two tabs share their alibis and their one accusation, and no control character is shown', async () => {
  const page = await site.open('incident-escapes.html?seed=4')
  const other = await page.context().newPage()
  await other.goto(page.url())
  for (const tab of [page, other]) await tab.locator('.line').first().click()
  await page.locator('.choices .choice').nth(0).click()
  await other.locator('.suspects').getByText('your alibi').waitFor()
  await other.getByRole('button', { name: 'Hint' }).click()
  await other.locator('.choices .choice').nth(1).click()
  await page
    .getByRole('button', { name: /^Accuse/ })
    .first()
    .click()
  for (const tab of [page, other])
    await tab.locator('.accusation', { hasText: /Not quite.*doesn't clear A/ }).waitFor()
  await page.reload()
  await page.getByRole('link', { name: 'Investigate another night' }).waitFor()
  await page.locator('.line').first().click()
  expect(await page.getByRole('button', { name: /^Accuse/ }).count()).toBe(0)
  for (const text of [
    await page.content(),
    readFileSync(join(site.folder, 'web/incidents/escapes.js'), 'utf8'),
  ])
    expect(stripControls(text) === text).toBe(true)
})

test('the hint that more moves are below never covers the text above the board, and a shown solution says so', async () => {
  const page = await site.open('incident-charged-twice.html?seed=4', {
    viewport: { width: 390, height: 700 },
  })
  await page.locator('.line').first().click()
  for (const at of [0, 1]) await page.locator('.choices .choice').nth(at).click()
  await page
    .getByRole('button', { name: /^Accuse/ })
    .first()
    .click()
  await page.locator('.pz-offer').first().waitFor()
  await page.evaluate(
    `scrollBy({ top: document.querySelector('.pz-head').getBoundingClientRect().bottom - innerHeight, behavior: 'instant' })`,
  )
  await page.locator('.pz-below').waitFor()
  const [head, below] = await Promise.all(
    ['.pz-head', '.pz-below'].map((one) => page.locator(one).boundingBox()),
  )
  expect(below!.y).toBeGreaterThanOrEqual(head!.y + head!.height - 1)

  for (const name of ['Hint', 'Show a solution'])
    await page.locator('.puzzle').getByRole('button', { name }).click()
  await page.locator('.pz-verdict', { hasText: 'The solution was shown' }).waitFor()
})

test('an assigned incident is listed, but not published', () => {
  expect(readFileSync(join(site.folder, 'assignments.html'), 'utf8')).toContain('incident stale-price')
  expect(
    ['incident-stale-price.html', 'web/incidents/stale-price.js'].filter((name) =>
      existsSync(join(site.folder, name)),
    ),
  ).toEqual([])
})
