/** Reads a lesson from top to bottom in Chromium: its veils, its challenge's diagram and its ending. */
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { seriousViolations, useSite } from './site.ts'

const lesson = (title: string, body = 'Text.'): string =>
  `---\ntitle: ${title}\nunit: Tools\nsources: [A paper]\n---\n\n${body.replaceAll('~~~', '```')}\n`
const predict = (id: string): string =>
  `~~~predict id=${id} preview=no\nThe ${id} question?\n- [x] Yes :: Right.\n- [ ] No :: Wrong.\n~~~`
const SETUP = 'cluster deposit shop bank rule.isNew=always\nrequest ann shop pay id=o1'

const BANK = `${'A paragraph.\n\n'.repeat(25)}
${predict('first')}

~~~scenario id=once
# Figure: It is booked once
# Show: balance as total charged, send add as add {id}
${SETUP}
deliver all
~~~

## Twice

~~~challenge id=twice property=EffectOnce steps=4 limit=no
Book it twice.
----
${SETUP}
~~~

<!-- solution:
deliver pay
deliver add
fire shop retry
deliver add
-->

A late reply is enough.

## Takeaways

- Deduplicate.

~~~question id=why
Why retry?
----
Messages get lost.
~~~

## Problems

${predict('second')}

${predict('third')}`

const site = useSite({
  files: {
    'course.yaml':
      'title: Flow\nlessons: [bank, middle, last]\npaths:\n  interview: { title: Interview, goal: Get a job., lessons: [bank, last] }\n',
    'lessons/01-bank.md': lesson('Bank', BANK),
    'lessons/evidence/01-bank.md': '# Further evidence\n\nMore.\n',
    'lessons/02-middle.md': lesson('Middle'),
    'lessons/03-last.md': lesson('Last'),
  },
})

async function open(hash = ''): Promise<Page> {
  const page = await site.open(`01-bank.html${hash}`, { viewport: { width: 390, height: 800 } })
  await page.locator('.lesson-progress').waitFor()
  return page
}

test('an answer is veiled until its question has scrolled away, which moves and records nothing', async () => {
  const page = await open()
  const [figure, caption] = [page.locator('#run-once'), page.getByText('It is booked once')]
  const height = await page.evaluate('document.body.scrollHeight')
  await page.getByText('The first question?').evaluate((question) => question.scrollIntoView())
  expect((await figure.innerText()).trim()).toBe('Figure 1.1')
  expect(await seriousViolations(page)).toEqual([])
  await figure.evaluate((element) => element.scrollIntoView())
  await caption.waitFor()
  expect(await page.evaluate('document.body.scrollHeight')).toBe(height)
  await page.evaluate('scrollTo(0, 0)')
  await caption.waitFor({ state: 'hidden' })
  expect(await page.locator('.lesson-progress').innerText()).toBe('0 of 4 done')
  await page.emulateMedia({ media: 'print' })
  expect(await figure.innerText()).toContain('It is booked once')
})

test.each([
  ['#run-once', 'It is booked once'],
  ['#question-why', 'Why retry?'],
])('the link %s reveals its target', async (hash, text) => {
  await (await open(hash)).getByText(text).waitFor()
})

test("a challenge grows its figure's diagram, and any solution reveals what follows", async () => {
  const page = await open()
  for (const name of [
    /^Play the/,
    /Deliver “pay/,
    /Deliver “add o1”/,
    /Lose “added/,
    /Fire/,
    /Deliver “add o1”/,
  ]) {
    expect(await page.locator('main').innerText()).not.toMatch(/A late reply|\bpar\b|at most/i)
    await page.getByRole('button', { name }).click()
    await page.locator('.puzzle[aria-busy=false]').waitFor()
  }
  expect(await page.locator('.puzzle .sd-name').allTextContents()).toEqual(['ann', 'shop', 'bank'])
  expect(await page.locator('.puzzle .sd').textContent()).toMatch(/total charged: ?20/)
  expect(await page.locator('main').innerText()).toMatch(/Solved in 5 steps.*par 4.*A late reply/s)
  expect(await seriousViolations(page)).toEqual([])
})

test('the ending follows the problems, and precedes the interview questions except on their path', async () => {
  const page = await open()
  expect(await page.locator('main').innerText()).toMatch(
    /Deduplicate\.\s+Problems.*second question.*third question.*Next: 02 Middle\s+Interview questions \(1\)\s+Further evidence\s+Sources/s,
  )
  await page.goto(page.url().replace('01-bank', 'paths'))
  await page.waitForFunction('self.splitbrain?.marks')
  await page.locator('[data-path=interview] a').first().click()
  await page.locator('.lesson-progress').waitFor()
  expect(await page.locator('main').innerText()).toMatch(/third question.*Why retry\?.*Next: 03 Last/s)
})
