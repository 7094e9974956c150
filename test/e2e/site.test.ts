/** Exports a small course, and uses its website in Chromium at the widths of a phone and a laptop. */
import { spawnSync } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { launchChromium } from './launchChromium.ts'

const PROGRAM = fileURLToPath(new URL('../../cli/splitbrain.cjs', import.meta.url))
const EXERCISES = fileURLToPath(new URL('../compatible/course/exercises', import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))

const LESSON = `---
title: Tickets
unit: Tools
exercises: [tickets]
sources: [A paper]
---

## Deadlock

\`\`\`predict
Do both transactions commit?
- [x] Neither does :: Each waits for the other.
- [ ] Both do :: They lock the same rows.
\`\`\`

\`\`\`scenario id=deadlock
cluster two-phase-commit tm1 tm2 rm1 rm2
request alice tm1 begin tx=t1 row=a
request bob tm2 begin tx=t2 row=a
deliver begin tm1
deliver begin tm2
deliver prepare rm1 from tm1
deliver prepare rm2 from tm2
run 150ms
show timeline
\`\`\`

Both coordinators abort.

<details>
<summary>A note on philosophers</summary>

They starve for the same reason.

</details>

## Logs

\`\`\`scenario id=logs
# Figure: Heartbeats
cluster raft-log n1 n2 n3
run 400ms
show cluster
\`\`\`

## Takeaways

- Lock rows in a fixed order.
`

const FILES = {
  'course.yaml': `title: Systems
lessons: [tickets]
paths:
  exam: { title: Revision, lessons: [tickets] }
assignments:
  hw1: { title: First homework, due: 2027-03-01, exercises: [tickets: 60] }
`,
  'lessons/14-tickets.md': LESSON,
  'pages/index.md': 'Welcome. Read the [rules](01-syllabus.md#late-work).',
  'pages/01-syllabus.md': `# Syllabus\n\n![The room](<images/room 1.png>)\n\n## Late work\n\nNo extensions. ${'long'.repeat(40)}`,
  // A single pixel.
  'pages/images/room 1.png': Buffer.from(
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg==',
    'base64',
  ),
  'exercises/14-tickets/hidden/private.test.ts': `import { test } from 'vitest'
test('survives a zeppelin', { meta: { rung: 1, points: 1, expected: 'zeppelin', why: 'zeppelin', hints: ['zeppelin'] } }, () => {})
`,
}

function write(name: string, contents: string | Buffer): void {
  mkdirSync(dirname(join(folder, 'course', name)), { recursive: true })
  writeFileSync(join(folder, 'course', name), contents)
}

function exportSite(output: string, ...flags: readonly string[]): { status: number | null; stderr: string } {
  return spawnSync(
    process.execPath,
    [PROGRAM, 'export', '--all', '--course', 'course', '-o', output, ...flags],
    {
      cwd: folder,
      encoding: 'utf8',
      env: { ...process.env, HOME: folder, SPLITBRAIN_WORKSPACE: join(folder, 'workspace') },
    },
  )
}

let browser: Browser | undefined

beforeAll(async () => {
  cpSync(EXERCISES, join(folder, 'course/exercises'), { recursive: true })
  for (const [name, contents] of Object.entries(FILES)) write(name, contents)
  const { status, stderr } = exportSite('site')
  expect(status, stderr).toBe(0)
  browser = await launchChromium()
})

afterAll(async () => {
  await browser?.close()
  rmSync(folder, { recursive: true, force: true })
})

const urlOf = (name: string): string => pathToFileURL(join(folder, 'site', name)).href
const siteFiles = (): string[] =>
  readdirSync(join(folder, 'site')).filter((name) => name !== 'files' && name !== 'web')

/** The tests share one tab with JavaScript and one without, because each takes a process. */
const tabs = new Map<boolean, Page>()

async function open(name: string, width: number, javaScriptEnabled = false): Promise<Page> {
  const page = tabs.get(javaScriptEnabled) ?? (await browser!.newPage({ javaScriptEnabled }))
  tabs.set(javaScriptEnabled, page)
  await page.setViewportSize({ width, height: 800 })
  await page.goto(urlOf(name))
  return page
}

/** Scripts are passed as text, because the project is compiled without the DOM's types. */
const UNFOLD = `document.querySelectorAll('details').forEach((fold) => { fold.open = true })`
const PICTURES = `[...document.querySelectorAll('svg.sb, .sd > svg')].filter((svg) => svg.checkVisibility()).map((svg) => {
  const frame = svg.getBoundingClientRect()
  const texts = [...svg.querySelectorAll('text')].map((text) => text.getBoundingClientRect())
  return {
    isCut: frame.right > innerWidth || texts.some((text) => text.left < frame.left || text.right > frame.right),
    fontSize: parseFloat(getComputedStyle(svg.querySelector('text')).fontSize) * svg.getScreenCTM().a,
    width: frame.width,
  }
})`

test('no page scrolls sideways, and each marks itself in the sidebar', async () => {
  const page = await open('index.html', 400)
  for (const name of siteFiles().filter((one) => one.endsWith('.html'))) {
    await page.goto(urlOf(name))
    await page.evaluate(UNFOLD)
    expect(await page.locator('[aria-current=page]').getAttribute('href')).toBe(name)
    for (const width of [1200, 400]) {
      await page.setViewportSize({ width, height: 800 })
      expect(await page.evaluate('document.documentElement.scrollWidth'), name).toBe(width)
    }
  }
})

describe.each([400, 1200])('at %i pixels', (width) => {
  test('pictures are whole and readable, and use the width', async () => {
    const page = await open('14-tickets.html', width)
    await page.evaluate(UNFOLD)
    const pictures = await page.evaluate<{ isCut: boolean; fontSize: number; width: number }[]>(PICTURES)
    expect(pictures.map(({ isCut }) => isCut)).toEqual([false, false, false, false])
    for (const { fontSize } of pictures) expect(fontSize).toBeGreaterThanOrEqual(11)
    expect(pictures[0]!.width).toBeGreaterThan(Math.min(width, 736) * 0.65)
  })

  test('the sidebar works without JavaScript', async () => {
    const page = await open('index.html', width)
    const sidebar = page.locator('#site-menu')
    expect(await sidebar.isVisible()).toBe(width === 1200)
    if (width === 400) await page.getByRole('button', { name: 'Menu' }).click()
    expect(await sidebar.locator('a').allTextContents()).toEqual([
      'Home',
      'Syllabus',
      'Getting started',
      'Playground',
      'Assignments',
      'Manual',
      '01 Tickets',
      'Exercise: Tickets',
      'Exercises',
      'Paths',
      'Cheat sheet',
      'Glossary',
      'Search',
    ])
    await sidebar.getByText('Assignments').click()
    await page.waitForURL(urlOf('assignments.html'))
    expect(await page.locator('main').innerText()).toMatch(
      /First homework\s+60 points, due 2027-03-01.*Tickets\s+60/s,
    )
  })
})

test('an answer is folded until the reader asks for it or prints the page', async () => {
  const page = await open('14-tickets.html', 1200)
  const shown = (): Promise<boolean[]> =>
    Promise.all(
      ['#run-deadlock', 'text=Both coordinators abort', '#run-logs'].map((one) =>
        page.locator(one).isVisible(),
      ),
    )
  expect(await shown()).toEqual([false, false, true])
  await page.emulateMedia({ media: 'print' })
  expect(await page.locator('main').innerText()).toContain('Both coordinators abort')
  expect(await page.locator('#site-menu').isVisible()).toBe(false)
  // On paper, the answer is on the next page, and no option shows whether it is right.
  const answer = page.locator('details.answer').first()
  expect(await answer.evaluate((element) => getComputedStyle(element).breakBefore)).toBe('page')
  const reasons = await page.locator('.predict li > details > p').all()
  expect(await Promise.all(reasons.map((reason) => reason.isVisible()))).toEqual(reasons.map(() => false))
  expect(reasons).not.toEqual([])
  await page.emulateMedia({ media: 'screen' })
  expect(await page.locator('main').innerText()).not.toContain('Both coordinators abort')
  await page.getByText('Show the answer').click()
  expect(await shown()).toEqual([true, true, true])
})

test('a search from the sidebar finds own pages, and its results open the folds around them', async () => {
  const page = await open('index.html', 1200, true)
  await page.getByRole('searchbox').fill('extensions')
  await page.keyboard.press('Enter')
  expect(await page.getByRole('link', { name: 'Syllabus · Late work' }).getAttribute('href')).toBe(
    'syllabus.html#late-work',
  )
  await page.getByRole('searchbox').fill('philosophers')
  await page.locator('#found a', { hasText: 'philosophers' }).click()
  await page.waitForURL(/14-tickets/)
  await page.getByText('They starve').waitFor()
})

test('own pages link to each other and show their images', async () => {
  const page = await open('index.html', 400)
  await page.getByRole('link', { name: 'rules' }).click()
  await page.waitForURL(`${urlOf('syllabus.html')}#late-work`)
  expect(await page.evaluate('document.images[0].naturalWidth')).toBe(1)
})

test('no page contains a check, hint or solution', () => {
  for (const name of siteFiles())
    expect(readFileSync(join(folder, 'site', name), 'utf8'), name).not.toMatch(
      /zeppelin|gives a ticket|What are the two ways|state\.given/,
    )
})

test('a broken page stops the export before anything is written', () => {
  write('pages/faq.md', '# Questions\n\nSee [the sheet](cheat-sheet.html).')
  expect(exportSite('other', '--without-answers')).toMatchObject({
    status: 3,
    stderr: expect.stringContaining('pages/faq.md:3: this website has no cheat-sheet.html'),
  })
  expect(existsSync(join(folder, 'other'))).toBe(false)
})
