/** Plays a figure beside its algorithm card in Chromium: on a desktop, on a phone and embedded. */
import type { BrowserContextOptions, Locator } from 'playwright-core'
import { expect, test } from 'vitest'
import { FOLDED_LESSON, LOCKED_LESSON } from '../teaching/algorithmLesson.ts'
import { seriousViolations, useSite } from './site.ts'

const site = useSite({
  files: {
    'lessons/02-folded.md': FOLDED_LESSON,
    'lessons/03-first-faults.md':
      '---\ntitle: Faults\nunit: A\n---\n<details>\n<summary>How to read an algorithm card</summary>\n\nIn order.\n\n</details>\n',
    'lessons/01-two-phase-commit.md': LOCKED_LESSON.replace(
      'unit: A',
      'unit: A\nexercises: [two-phase-commit]',
    ),
  },
  copies: {
    'exercises/09-two-phase-commit': 'exercises/09-two-phase-commit',
    'exercises/shared': 'exercises/shared',
  },
})

async function openFigure(address: string, options: BrowserContextOptions): Promise<Locator> {
  const page = await site.open(`01-two-phase-commit.html${address}`, options)
  await page.locator('#run-promise.is-live').waitFor({ state: 'attached' })
  await page.evaluate("for (const fold of document.querySelectorAll('details.answer')) fold.open = true")
  return page.locator('#run-promise')
}

const lit = async (figure: Locator): Promise<string> =>
  (await figure.locator('.fig-algo .is-lit > i').allInnerTexts()).join(' ')

test('"Break it" opens the figure on top of the card, and its switch strikes the line out', async () => {
  const figure = await openFigure('', { reducedMotion: 'reduce', viewport: { width: 1280, height: 800 } })
  const page = figure.page()
  await page.getByRole('link', { name: 'Break it' }).click()
  await page.getByRole('dialog', { name: 'Breaking line 6' }).locator('#run-promise').waitFor()
  expect(await figure.getByRole('slider').getAttribute('aria-valuenow')).toBe('1')
  await figure.locator('.fig-step:has(.fig-fork)').click()
  expect(await lit(figure)).toBe('3 5 6 7')
  expect(await figure.locator('.fig-algo .is-off').innerText()).toMatch(/fsync before voting\s+skip the disk/)
  await figure.getByRole('switch', { name: 'fsync before voting' }).press('Space')
  expect(await figure.locator('del').count()).toBe(0)
  await page.keyboard.press('ArrowRight')
  expect(await lit(figure)).toBe('8 9 10')
  expect(await figure.locator(':focus').getAttribute('role')).toBe('switch')
  await figure.getByRole('button', { name: 'Whole algorithm' }).click()
  expect(await figure.getByText('ask the coordinator again').isVisible()).toBe(true)
  expect(await seriousViolations(page)).toEqual([])
})

test('"Break it" shows the broken line in place of an edit, which comes back afterwards', async () => {
  const figure = await openFigure('', { reducedMotion: 'reduce' })
  const page = figure.page()
  for (const name of ['More', 'Commands', /^Edit$/]) await figure.getByRole('button', { name }).click()
  await figure.getByRole('textbox').fill('cluster two-phase-commit tm rm1\ncheck AC1')
  await figure.getByRole('button', { name: /^Run$/ }).click()
  await figure.getByText('With your edit').waitFor()
  await page.getByRole('link', { name: 'Break it' }).click()
  await page.getByRole('dialog').locator('.fig-algo del').waitFor()
  expect(await figure.getByRole('textbox').count()).toBe(0)
  await page.keyboard.press('Escape')
  await figure.getByText('With your edit').waitFor()
})

test('a line waits for its prediction, and Escape returns from its run to the line', async () => {
  const page = (await openFigure('', { viewport: { width: 390, height: 844 } })).page()
  const link = page.getByTitle('Breaking line 12')
  await link.getByText('Predict first').click()
  expect(await page.getByRole('dialog').count()).toBe(0)
  await page.getByRole('button', { name: 'No.' }).click()
  await link.getByText('Break it').click()
  await page.getByRole('dialog').getByText('Giving up splits the decision').waitFor()
  await page.keyboard.press('Escape')
  await page.locator('main #run-gives-up').waitFor()
  expect(await page.locator(':focus').getAttribute('title')).toBe('Breaking line 12')
})

test('a reload keeps a switch as the reader left it, and an embedded figure starts as written', async () => {
  const figure = await openFigure('', { viewport: { width: 1280, height: 800 } })
  const page = figure.page()
  const input = figure.locator('input[role=switch]')
  const stateAt = async (address: string): Promise<readonly [boolean, number]> => {
    await page.goto(address)
    await page.locator('#run-promise.is-live').waitFor({ state: 'attached' })
    await page.evaluate("for (const fold of document.querySelectorAll('details.answer')) fold.open = true")
    return [await input.isChecked(), await figure.locator('.fig-algo del').count()]
  }
  const address = page.url()
  expect(await stateAt(address)).toEqual([false, 1])
  await input.press('Space')
  expect(await stateAt(address)).toEqual([true, 0])
  expect(await stateAt(`${address}?embed=run-promise`)).toEqual([false, 1])
})

test.each([
  ['on a dark phone', '', { viewport: { width: 390, height: 844 }, colorScheme: 'dark' }],
  ['in an embed', '?embed=run-promise', { viewport: { width: 960, height: 540 } }],
] as const)(
  '%s, a window follows the lit block, and the switch stays in view',
  async (_, address, options) => {
    const figure = await openFigure(address, options)
    await figure.getByRole('slider').press('End')
    expect(await figure.locator('.fig-algo').innerText()).toMatch(
      /Whole algorithm\s+8\s+Coordinator, on the last vote.*announce it$/s,
    )
    await figure.getByRole('switch').check()
    expect(await figure.locator('del').count()).toBe(0)
    expect(await figure.page().evaluate('document.documentElement.scrollWidth')).toBe(options.viewport.width)
    expect(await seriousViolations(figure.page())).toEqual([])
  },
)

test('a cell that the reader runs again still lights the card', async () => {
  const figure = await openFigure('', { viewport: { width: 1280, height: 800 } })
  await figure.getByRole('button', { name: 'More' }).click()
  await figure.getByRole('button', { name: 'Commands' }).click()
  await figure.getByRole('button', { name: 'Run', exact: true }).click()
  await figure
    .getByRole('status')
    .getByText(/ran in/i)
    .waitFor()
  expect(await lit(figure)).toBe('3 5 6 7')
})

test("an exercise's task links to its lesson's card, which is open although a prediction comes before it", async () => {
  const page = await site.open('exercise-two-phase-commit.html')
  await page.getByRole('link', { name: 'Voting <b>twice</b>' }).click()
  await page.locator('.algo-whole:target').waitFor()
})

test('a long card opens one part, breaks a line in it, and links to its conventions', async () => {
  const page = await site.open('02-folded.html#algorithm-card', { viewport: { width: 1280, height: 800 } })
  await page.locator('#run-promise.is-live').waitFor({ state: 'attached' })
  const card = page.locator('.algo-whole')
  expect(await card.innerText()).not.toMatch(/fsync|announce/)
  await card.getByText('Each participant makes a durable promise.').click()
  expect(await card.innerText()).toMatch(/fsync before voting(?!.*announce)/s)
  expect(await seriousViolations(page)).toEqual([])
  await card.getByRole('link', { name: 'Break it' }).click()
  await page.getByRole('dialog', { name: 'Breaking line 6' }).press('Escape')
  await card.getByRole('link', { name: 'How to read an algorithm card' }).click()
  await page.getByText('In order.').waitFor()
})
