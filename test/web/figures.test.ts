/** Plays the figures of a lesson in Chromium: steps, controls, Take over, and the page without scripts. */
import type { Locator, Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { seriousViolations, useSite } from './site.ts'

const FIGURES = `---
title: Figures
unit: Tools
sources: [A paper]
---

~~~scenario id=doubt
# Figure: One crash blocks </script> a participant
cluster two-phase-commit tm rm1 rm2
#: The client asks tm to commit.
request client tm begin tx=t1
deliver begin
#: rm1 votes <i>yes</i>.
deliver prepare rm1
#: tm crashes.
crash tm
check NonBlocking
#: tm comes back.
restart tm
~~~

~~~scenario id=fsync
# Figure: Which writes must be durable?
# Controls: rule.forceVote "fsync before voting", crashes=0|1 "Crashes"
cluster two-phase-commit tm rm1 open=t1 rule.forceVote=never
request client tm begin tx=t1
explore AC1 crashes=1
~~~

~~~scenario id=quorums
# Controls: nodes=2|3 "Replicas", r=1..nodes "R", w=1..nodes "W"
cluster abd s1 s2 s3 r=1 w=1 rule.writeBack=never
client ann s1 put value=A then s2 get
explore Linearizable
~~~
`

const site = useSite({ files: { 'lessons/01-figures.md': FIGURES.replaceAll('~~~', '```') } })
const LESSON = '01-figures.html'

const click = (scope: Locator, name: string | RegExp): Promise<void> =>
  scope.getByRole('button', { name }).click()
const story = async (figure: Locator): Promise<string> =>
  `${await figure.getByRole('slider').getAttribute('aria-valuetext')} ${await figure.locator('.fig-step[aria-current]').innerText()}`
const verdict = (figure: Locator): Promise<string> =>
  figure.locator('.fig-verdicts > [aria-live]').innerText()

/** Opens the lesson, and collects the scripts and data that it requests once it is ready. */
async function openLesson(options = {}): Promise<{ page: Page; requests: string[] }> {
  const page = await site.open(LESSON, options)
  await page.locator('.lesson-progress').waitFor()
  await page.waitForFunction('self.splitbrain.marks')
  const requests: string[] = []
  page.on('request', (request) => request.resourceType() !== 'font' && requests.push(request.url()))
  return { page, requests }
}

test('a figure rests on its violation, and steps by button, key and segment at one height', async () => {
  const { page, requests } = await openLesson({
    viewport: { width: 390, height: 800 },
    reducedMotion: 'reduce',
    colorScheme: 'dark',
  })
  const figure = page.locator('#run-doubt')
  const heights = new Set<number>()
  const expectStory = async (pattern: RegExp): Promise<void> => {
    expect(await story(figure)).toMatch(pattern)
    heights.add((await figure.boundingBox())!.height)
  }
  expect(await figure.locator('figcaption').innerText()).toBe(
    'Figure 1.1 One crash blocks </script> a participant',
  )
  await expectStory(/Step 3 of 4\s+tm crashes\.\s*$/)
  expect(await verdict(figure)).toMatch(/^rm1 voted on t1 and is in doubt/)
  expect(await figure.locator('.fig-picture').innerText()).toContain('crash')
  await click(figure, 'Previous step')
  await expectStory(/Step 2 of 4\s+rm1 votes <i>yes<\/i>\.\s*$/)
  expect(await figure.locator('.fig-picture').innerText()).not.toContain('crash')
  await page.keyboard.press('ArrowLeft')
  await expectStory(/The client asks tm to commit/)
  expect(await figure.locator('[aria-live] .fig-say b').allInnerTexts()).toEqual(['tm'])
  await page.keyboard.press('ArrowRight')
  expect(await page.evaluate('document.getAnimations().length')).toBe(0)
  await figure.locator('.fig-segments i').last().click()
  await expectStory(/Step 4 of 4/)
  await figure.locator('.fig-steps li').nth(1).click()
  await expectStory(/Step 2 of 4/)
  expect(heights.size).toBe(1)

  await click(figure, 'More')
  await click(figure, 'Timeline')
  await figure.locator('.fig-timeline svg:visible').waitFor()
  await click(figure, 'Commands')
  expect(await figure.locator('.commands').innerText()).toMatch(/^> cluster [^#]*restart tm$/)
  expect(requests).toEqual([])
  expect(await seriousViolations(page)).toEqual([])
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390)
})

test('in a low window, Play is in view while the picture is', async () => {
  const { page } = await openLesson({ viewport: { width: 640, height: 240 } })
  await page.locator('#run-fsync .fig-paper').evaluate((paper) => paper.scrollIntoView())
  const { y, height } = (await page.locator('#run-fsync .fig-play').boundingBox())!
  expect(y + height).toBeLessThanOrEqual(240)
})

test('Play starts over, and stops at the last step', async () => {
  const { page } = await openLesson()
  await page.clock.install()
  const figure = page.locator('#run-doubt')
  await click(figure, 'Play')
  expect(await story(figure)).toMatch(/Before the first step|Step 1 /)
  await figure.getByRole('button', { name: 'Pause' }).waitFor()
  await page.clock.runFor(60_000)
  expect(await story(figure)).toContain('Step 4 of 4')
  await figure.getByRole('button', { name: 'Play' }).waitFor()
})

test('a control changes the verdict, the run and the commands, and loads nothing', async () => {
  const { page, requests } = await openLesson()
  const figure = page.locator('#run-fsync')
  const violated = await verdict(figure)
  expect(violated).toMatch(/^t1 was committed by one process/)
  expect(await story(figure)).toMatch(/Step (\d) of \1/)
  await figure.locator('.fig-segments i').nth(1).click()
  expect(await story(figure)).toMatch(/Step 2 of \d: .*\s+“fsync before voting” makes the difference/)
  expect(await figure.locator('.fig-segments i').nth(1).getAttribute('class')).toContain('is-fork')
  await click(figure, 'More')
  await click(figure, 'Commands')
  await click(figure, 'Next step')
  await figure.getByRole('switch', { name: 'fsync before voting' }).check()
  expect(await story(figure)).toContain('Step 3 of')
  expect(await figure.locator('figcaption').innerText()).toBe('Figure 1.2 With “fsync before voting” on')
  await figure.locator('.fig-verdicts > [aria-live] summary').click()
  expect(await verdict(figure)).toMatch(
    /Holds in all [\d,]+ states.*1 crash.*runs that were checked.*\(AC1\)/s,
  )
  expect(await figure.locator('.commands').innerText()).not.toContain('forceVote')
  await figure.getByRole('switch').uncheck()
  expect(await verdict(figure)).toBe(violated)
  await click(figure.getByRole('group', { name: 'Crashes' }), '0')
  expect(await verdict(figure)).toContain('Holds in all')
  expect(await figure.locator('.commands').innerText()).toMatch(/forceVote=never.*crashes=0/s)

  const quorums = page.locator('#run-quorums')
  const marks = (): Promise<string> =>
    quorums
      .locator('.fig-grid button:visible')
      .evaluateAll((cells) => cells.map((cell) => (cell.matches('.is-held') ? '+' : '-')).join(''))
  expect(await marks()).toBe('--+' + '-++' + '+++')
  await click(quorums, /^R: 3, W: 1/)
  expect(await verdict(quorums)).toMatch(/^Holds in all/)
  await click(quorums.getByRole('group', { name: 'Replicas' }), '2')
  expect(await marks()).toBe('-+' + '++')
  await quorums.getByRole('button', { name: /^R: 2, W: 1/, pressed: true }).waitFor()
  expect(requests).toEqual([])
  expect(await seriousViolations(page)).toEqual([])
})

test('Run and Edit start from the current setting, and Reset returns to it until it is undone', async () => {
  const { page } = await openLesson()
  const figure = page.locator('#run-fsync')
  await figure.getByRole('switch').check()
  const held = await verdict(figure)
  await click(figure, 'More')
  await click(figure, 'Commands')
  await click(figure, 'Run')
  await figure.getByText('Ran in').waitFor()
  expect(await verdict(figure)).toBe(held)

  await click(figure, /^Edit$/)
  expect(await figure.getByRole('textbox').innerText()).toMatch(/^cluster .*open=t1\n/)
  // Until the reader types, there is no edit, and the editor follows the controls.
  await figure.getByRole('switch').uncheck()
  await figure.getByRole('textbox').getByText('forceVote=never').waitFor()
  await figure.getByRole('switch').check()
  await figure.getByRole('textbox').fill('cluster two-phase-commit tm rm1\n#: My own step.\ncrash rm1')
  await figure.getByText('Edited.').waitFor()
  await click(figure, 'Run')
  await figure.getByText('Ran in').waitFor()
  expect([await verdict(figure), await story(figure)]).toEqual(['', expect.stringContaining('My own step.')])
  expect(await figure.getByRole('switch').count()).toBe(0)
  await click(figure, 'Reset')
  await figure.getByRole('switch', { checked: true }).waitFor()
  expect(await verdict(figure)).toBe(held)
  await click(figure, 'Undo')
  await figure.getByRole('textbox').getByText('My own step').waitFor()
})

test("an edited figure loses its author's words, shows its result below Run, and reaches another tab", async () => {
  const { page } = await openLesson({ viewport: { width: 390, height: 600 } })
  const other = await page.context().newPage()
  await other.goto(page.url())
  await other.locator('.lesson-progress').waitFor()
  const [figure, twin] = [page.locator('#run-doubt'), other.locator('#run-doubt')]
  for (const one of [twin, figure]) for (const name of ['More', 'Commands', /^Edit$/]) await click(one, name)
  const editor = figure.getByRole('textbox')
  const commands = await editor.innerText()
  const run = async (text: string, status: string): Promise<void> => {
    await editor.fill(text)
    await click(figure, /^Run$/)
    await figure.locator('.tools').getByText(status).waitFor()
  }
  await run(commands.replace('restart tm', 'crash tm'), 'The cell failed at line 7')
  const error = (await figure.locator('pre.bad').boundingBox())!
  expect(error.y).toBeGreaterThan((await editor.boundingBox())!.y)
  expect(error.y).toBeLessThan(560)

  await run(commands.replaceAll(/(?<=crash|restart) tm/g, ' rm2'), 'Ran in')
  expect(await figure.innerText()).not.toMatch(/One crash blocks|tm crashes|tm comes back/)
  await twin.getByRole('textbox').getByText('crash rm2').waitFor()
  await click(figure, 'Reset')
  expect(await figure.innerText()).toMatch(/One crash blocks.*tm crashes/s)
})

test('Take over opens the player in place at the current step, and there is a way back', async () => {
  const { page } = await openLesson()
  const figure = page.locator('#run-doubt')
  const player = figure.locator('.fig-player')
  await click(figure, 'Take over')
  await player.getByText('down', { exact: true }).first().waitFor()
  expect(await figure.locator('.fig-picture').isVisible()).toBe(false)
  expect(await seriousViolations(page)).toEqual([])
  await click(figure, 'Back to the figure')
  await page.locator('iframe').waitFor({ state: 'detached' })
  await click(figure, 'Previous step')
  await click(figure, 'Take over')
  await player.getByText('in doubt').first().waitFor()
  expect(await player.getByText('down', { exact: true }).count()).toBe(0)
})

test('without scripts and in print, a figure has its picture, its steps and its other verdicts', async () => {
  const page = await site.open(LESSON, { javaScriptEnabled: false })
  const figure = page.locator('#run-doubt')
  expect(await figure.innerText()).toMatch(
    /crash.*The client asks.*tm crashes.*tm comes back.*Timeline\s+Commands$/s,
  )
  expect(await figure.locator('.fig-steps li:visible').count()).toBe(4)
  await page.locator('#run-fsync').getByText('Other settings').click()
  expect(await page.locator('#run-fsync table').innerText()).toMatch(
    /fsync before voting: on\s+Holds in all.*Crashes: 0\s+Holds in all/s,
  )

  const { page: live } = await openLesson()
  await live.emulateMedia({ media: 'print' })
  expect(await live.locator('#run-doubt button:visible').count()).toBe(0)
  expect(await live.locator('#run-doubt').innerText()).toContain('tm comes back.')
})
