/** Clicks through the home page's cluster and the playground in Chromium. */
// @module-tag long
import { execFileSync } from 'node:child_process'
import type { Locator, Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { tokenOf } from '../../src/core/run/trace/token.ts'
import { seriousViolations, useSite } from './site.ts'

const LESSON = '---\ntitle: Tickets\nunit: Basics\nneeds: []\nexercises: []\nsources: []\n---\n\nSome text.\n'
const COMMIT = `${LESSON.replace('Tickets', 'Commit')}
## Giving up

\`\`\`scenario id=gives-up
cluster two-phase-commit rule.inDoubt=abort
check AC1
\`\`\`
`
const site = useSite({ files: { 'lessons/01-tickets.md': LESSON, 'lessons/02-two-phase-commit.md': COMMIT } })

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true })
const STILL = { reducedMotion: 'reduce' } as const

test('the home page elects a new leader after a crash', {
  tags: 'ci',
}, async () => {
  const page = await site.open('index.html')
  await button(page, 'Crash the leader').click()
  await button(page, /^Restart n\d/).waitFor()
  await page.getByText(/is their leader/).waitFor()
  await button(page, 'Pause').click()
  expect(await seriousViolations(page)).toEqual([])
})

test('a visitor breaks two-phase commit and shares the run, which a friend and the terminal replay', {
  tags: 'ci',
}, async () => {
  const page = await site.open('playground.html#two-phase-commit', {
    ...STILL,
    permissions: ['clipboard-read', 'clipboard-write'],
  })
  await button(page, 'Crash the coordinator').click()
  await page.getByText(/violates .*NonBlocking/).waitFor()
  await button(page, 'Share this run').click()
  await page.getByText('The link is on your clipboard.').waitFor()
  const link = await page.evaluate<string>('navigator.clipboard.readText()')
  const [, , , ...words] = (await page.getByRole('textbox', { name: 'In a terminal' }).inputValue()).split(
    ' ',
  )
  expect(execFileSync(process.execPath, ['cli/splitbrain.cjs', ...words], { encoding: 'utf8' })).toMatch(
    /crash/,
  )

  const friend = await site.open(link.slice(link.lastIndexOf('/') + 1), { colorScheme: 'dark' })
  await friend.getByText(/violates .*NonBlocking/).waitFor()
  await friend.getByRole('tab', { name: 'Properties' }).click()
  await friend.getByText('holds so far').first().waitFor()
  expect(await seriousViolations(friend)).toEqual([])
})

test('the home page has a picture without scripts, and its button is on the first screen of a phone', async () => {
  const still = await site.open('index.html', { javaScriptEnabled: false })
  await still.getByRole('img', { name: /n1: leader/ }).waitFor()
  const page = await site.open('index.html', { viewport: { width: 390, height: 844 } })
  const { y, height } = (await button(page, 'Crash the leader').boundingBox())!
  expect(y + height).toBeLessThan(844)
})

test('a visitor picks a tour in the gallery, leaves it, and follows it to the lesson', async () => {
  const page = await site.open('playground.html', STILL)
  const link = (name: string): Locator => page.getByRole('link', { name, exact: true })
  await link('Two-phase commit').waitFor()
  expect(await page.locator('li .thumbnail').count()).toBe(4)
  expect(await link('The two generals').isVisible()).toBe(false)
  expect(await seriousViolations(page)).toEqual([])
  await link('Two-phase commit').click()
  await button(page, 'More controls').waitFor()
  expect(await page.getByRole('tab').count()).toBe(0)
  await button(page, /^Crash rm1/).click()
  await page.getByRole('tab', { name: 'Properties' }).waitFor()
  await button(page, 'Back to part 1').click()
  await page.locator('[aria-valuetext="step 6 of 6"]').waitFor()
  // The fault that the tour invites can also be injected on the stage.
  await button(page, /^Crash tm/).click()
  await page.getByText('Part 2 of 4').waitFor()
  await button(page, /give up/).click()
  await button(page, 'Cut off rm3').click()
  await page.getByText(/violates “.*same decision” \(AC1\)/).waitFor()
  expect(await link('Read lesson 02, “Commit”').last().getAttribute('href')).toBe('02-two-phase-commit.html')
  expect(await seriousViolations(page)).toEqual([])
  await link('Explained in lesson 02, “Giving up”').click()
  await page.waitForURL(/02-two-phase-commit.html#giving-up$/)
  await page.locator('h2#giving-up').waitFor()
})

test.each(['two-phase-commit', 'two-phase-commit/inDoubt=abort'])(
  'a reload keeps the faults that a visitor has injected into %s, until the run starts again',
  async (address) => {
    const page = await site.open(`playground.html#${address}`, STILL)
    await button(page, /^Crash rm1/).click()
    await page.waitForFunction('history.state?.token')
    await page.reload()
    await button(page, /^Restart rm1/).waitFor()
    expect(await page.getByText(/shared run/i).count()).toBe(0)
    await button(page, 'Start again').click()
    await button(page, /^Crash rm1/).waitFor()
    await page.reload()
    await button(page, /^Crash rm1/).waitFor()
  },
)

test('the gallery filters, and a part tells its outcome only at its end, and survives a reload', async () => {
  const page = await site.open('playground.html')
  await page.getByRole('searchbox').fill('kafka isr')
  await page.locator('.sbp-gallery li:only-child .title').click()
  await button(page, 'Pause').click()
  await page.getByText(/producer sends|copy it|Once both have confirmed/).waitFor()
  expect(await button(page, 'Crash the leader').count()).toBe(0)
  for (const invitation of ['Crash the leader', /^Acknowledge early/, 'Crash the leader, and heal']) {
    await page.getByRole('slider').press('End')
    await button(page, invitation).click()
    await button(page, 'Pause').waitFor()
  }
  await page.reload()
  await button(page, 'Skip to the result').click()
  await page.getByText(/whose log is empty/).waitFor()
  await page.getByText(/violates .*NoLostRecord/).waitFor()
})

test.each([
  ['pbft', 'Who sends what to whom', /propose 1=A/],
  ['key-placement', 'Which node has which key', /n5 has joined/],
])(
  'the tour of %s plays on its picture, which is on the first screen of a phone',
  async (name, title, text) => {
    const page = await site.open(`playground.html#${name}`, {
      ...STILL,
      viewport: { width: 390, height: 844 },
    })
    const picture = page.getByRole('region', { name: title })
    await picture.getByRole('img', { name: text }).waitFor()
    expect((await picture.boundingBox())!.y).toBeLessThan(560)
    expect(await button(page, /^Crash /).count()).toBe(0)
  },
)

test('a tour has its whole cluster and its controls on the first screen of a phone', async () => {
  const page = await site.open('playground.html#raft-log', {
    ...STILL,
    viewport: { width: 390, height: 844 },
  })
  await page.locator('.sbp-tour .primary').click()
  await page.locator('.sbp-tour .primary').waitFor()
  for (const part of ['.sbp-stage', '.sbp-transport .keys']) {
    const { y, height } = (await page.locator(part).boundingBox())!
    expect(y + height).toBeLessThan(844)
  }
})

test('the gallery finds an abbreviation and keeps its filter, and the variant names what a guide changed', async () => {
  const page = await site.open('playground.html')
  await page.getByRole('searchbox').fill('2pc')
  await page.getByRole('link', { name: 'Two-phase commit', exact: true }).click()
  await page.getByRole('link', { name: /All protocols/ }).click()
  await page.getByRole('searchbox').waitFor()
  await page.reload()
  expect(await page.getByRole('searchbox').inputValue()).toBe('2pc')
  await page.getByRole('searchbox').fill('mvcc')
  await page.getByRole('link', { name: /^MVCC/ }).click()
  await button(page, 'Let Bob retry').click()
  await button(page, 'Have them write different rows').click()
  expect(await page.locator('.sbp-picker option:checked').textContent()).toMatch(/level=snapshot$/)
  await page.getByLabel('Variant').selectOption('')
  await page.getByText('Part 1 of 4').waitFor()
})

test('with reduced motion nothing plays by itself, and keys and taps control the run', async () => {
  const page = await site.open('playground.html#raft-log/backtrack=one', {
    ...STILL,
    hasTouch: true,
    viewport: { width: 400, height: 800 },
  })
  const slider = page.getByRole('slider')
  await button(page, 'Play').waitFor()
  await page.getByText(/^A leader copies .* In this variant, nextIndex goes back/).waitFor()
  expect(await slider.getAttribute('aria-valuetext')).toBe('step 0 of 0')
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(400)
  await slider.press('ArrowRight')
  await page.getByText(/is candidate/).waitFor()
  await button(page, /^Crash n1/).press('Enter')
  await button(page, /^Restart n1/).waitFor()
  await page.getByRole('radio', { name: 'Pause' }).tap()
  await button(page, /^Pause n2/).tap()
  await button(page, /^Resume n2/).waitFor()
  await page.getByRole('radio', { name: 'Pause' }).press('ArrowRight')
  await page.getByRole('radio', { name: 'Slow down' }).press('ArrowRight')
  await button(page, /^Cut off n3/).press('Space')
  await button(page, 'Heal the network').waitFor()
  await page.getByRole('tab', { name: 'Votes' }).tap()
  await page.getByRole('tabpanel').getByRole('img').waitFor()
  await slider.press('Home')
  await button(page, /^Cut off n1/).waitFor()
})

test('a click on a message loses it, and a one-way cut is named on the stage', async () => {
  const trace = [{ kind: 'request', client: 'ann', to: 'tm', body: { type: 'begin' } }] as const
  const names = ['tm', 'rm1', 'rm2']
  const token = tokenOf({ rules: [], params: {}, options: {}, program: 'two-phase-commit', names, trace })
  const page = await site.open(`playground.html#${token}`, STILL)
  const message = page.getByRole('img', { name: 'ann → tm: begin' })
  await message.click()
  await message.waitFor({ state: 'detached' })
  expect(await page.locator('.st-node').allInnerTexts()).not.toContainEqual(
    expect.stringContaining('collecting'),
  )
  await page.getByRole('radio', { name: 'Cut one way' }).click()
  await button(page, /^Cut one way rm2/).click()
  await page.getByRole('group', { name: 'The cluster' }).getByText("tm, rm1 can't reach rm2").waitFor()
})

test('the prompt searches a variant, plays its counterexample, and can stop a search', async () => {
  const page = await site.open('playground.html#two-phase-commit', STILL)
  await button(page, /^Crash tm/).waitFor()
  await page.getByLabel('Variant').selectOption('forceDecision=never')
  await page.getByText(/This variant has a bug/).waitFor()
  const run = async (line: string): Promise<void> => {
    await page.getByRole('textbox', { name: 'Scenario prompt' }).fill(line)
    await button(page, 'Run').click()
  }
  await run('crsh tm')
  await page.locator('.completions').getByRole('button', { name: 'crash tm', exact: true }).waitFor()
  await run('request client tm begin')
  await page
    .getByText(/client asks tm/)
    .first()
    .waitFor()
  await run('fuzz AC3 seeds=100000000')
  await button(page, 'Stop').click()
  await page.getByText('Stopped.').waitFor()
  await run('explore AC1 crashes=1')
  await button(page, 'Play this counterexample').click()
  await page.locator('[aria-valuetext^="step 0 of"]').waitFor()
  await page.getByRole('slider').press('End')
  await page.getByText(/violates .*AC1/).waitFor()
})

test('a link cannot inject markup or a command, and cannot hang the page', { tags: 'ci' }, async () => {
  const savedTrace = { rules: [], params: {}, options: {}, trace: [] }
  const markup = '<img src=x onerror=alert(1)>'
  const trace = [{ kind: 'request', client: 'c', to: 'a', body: { type: markup } }] as const
  const token = tokenOf({ ...savedTrace, program: 'gossip', names: ['a', 'b'], trace })
  const page = await site.open(`playground.html#${token}`, STILL)
  await page.getByText(`c asks a: ${markup}`).waitFor()
  expect(await page.locator('.sbp img').count()).toBe(0)
  const go = (address: string) => page.evaluate(`location.hash = ${JSON.stringify(address)}`)
  await go('gossip/x=y seed=2')
  await page
    .getByRole('alert')
    .getByText(/no protocol or variant/)
    .waitFor()
  await go(token.slice(0, 30))
  await page
    .getByRole('alert')
    .getByText(/damaged/)
    .waitFor()
  await go(tokenOf({ ...savedTrace, program: 'key-placement', names: ['ring'], params: { keys: 1e9 } }))
  await page.getByText('Starting the cluster').waitFor()
  await page.getByRole('link', { name: 'All protocols' }).click()
  await page.getByRole('link', { name: 'Paxos', exact: true }).click()
  await button(page, /^Crash a1/).waitFor()
})
