/** Edits a course while `preview` serves it, and compares what it serves with the export. */
// @module-tag long
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { get, type IncomingMessage } from 'node:http'
import { type AddressInfo, createServer } from 'node:net'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { listen } from '../../cli/commands/preview/previewServer.ts'
import { cellsOf } from '../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../src/lessons/format/parseLesson.ts'
import { CELL_KINDS } from '../../src/lessons/format/readCell.ts'
import { type Preview, startPreview } from '../e2e/startPreview.ts'
import { useSite } from './site.ts'
import { SMALL_COURSE } from './smallLesson.ts'

const TICKETS = 'lessons/02-tickets.md'
const PROTOCOL = 'protocols/ticketServer.ts'
const svg = (width: number): string => `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="9"/>`
const FILLER = 'Another paragraph.\n\n'.repeat(60)

const COMMIT = 'lessons/01-commit.md'
const CARD = `~~~algorithm id=card protocol=two-phase-commit
# Title: Two-phase commit
Coordinator, on a request to commit | on.begin
  send PREPARE to every participant | send prepare
~~~

`
const QUESTION =
  '\n~~~question id=why see=happy\nWhy two phases?\n----\nSo that everyone can vote first.\n~~~\n'
const EVERY_KIND = `${SMALL_COURSE.files![COMMIT]}${QUESTION}`
  .replace('## Commit\n\n', `$&${CARD}`)
  .replaceAll('~~~', '```')

const site = useSite({
  files: {
    ...SMALL_COURSE.files,
    [COMMIT]: EVERY_KIND,
    'course.yaml': 'title: A small course\n',
    [TICKETS]: `${SMALL_COURSE.files![TICKETS]}\n![A queue](queue.svg)\n\n${FILLER}The end.\n`,
    'lessons/queue.svg': svg(10),
    'lessons/zh-CN/tickets.po': 'msgctxt "tickets"\nmsgid "The end."\nmsgstr "结束。"\n',
  },
  copies: {
    ...SMALL_COURSE.copies,
    exercises: 'test/compatible/second/course/exercises',
    'lessons/incidents/charged-twice.md': 'lessons/incidents/charged-twice.md',
  },
})
let preview: Preview

const inCourse = (name: string): string => join(dirname(site.folder), 'course', name)
const textOf = async (name: string): Promise<string> => (await fetch(preview.address + name)).text()

/** Saves as many editors do, by renaming. The file is restored by the returned function, or when the test ends. */
function edit(name: string, from: string | RegExp, to: string): () => void {
  const save = (text: string): void => {
    writeFileSync(inCourse(`${name}.tmp`), text)
    renameSync(inCourse(`${name}.tmp`), inCourse(name))
  }
  const original = readFileSync(inCourse(name), 'utf8')
  expect(original).toMatch(from)
  save(original.replace(from, to))
  const restore = (): void => {
    if (readFileSync(inCourse(name), 'utf8') !== original) save(original)
  }
  onTestFinished(restore)
  return restore
}

beforeAll(async () => {
  preview = await startPreview(['--course', inCourse('.')])
})
afterAll(() => preview?.stop())

test('the lesson that is compared has every kind of cell, and a card in a figure', () => {
  const kinds = cellsOf(parseLesson('01-commit.md', EVERY_KIND)).map(({ kind }) => kind)
  expect(new Set(kinds)).toEqual(new Set(CELL_KINDS))
  expect(readFileSync(join(site.folder, '01-commit.html'), 'utf8')).toContain('class="algo fig-algo')
})

test('serves every file of the export, and adds only its panel and script to a page', async () => {
  const names = readdirSync(site.folder, { recursive: true, encoding: 'utf8' })
  expect(names).toEqual(expect.arrayContaining(['zh-CN/02-tickets.html', 'files/lessons/queue.svg']))
  // In reverse, so that the search index is built before any cell has run.
  for (const name of names
    .filter((one) => statSync(join(site.folder, one)).isFile())
    .sort()
    .reverse()) {
    const served = (await textOf(name))
      .replace("; connect-src 'self'", '')
      .replace(/<aside id="preview".*<\/script>/s, '')
    expect(served === readFileSync(join(site.folder, name), 'utf8'), name).toBe(true)
  }
})

test('reloads on a save, and returns to its place after a mistake is corrected', async () => {
  const page = await site.open('02-tickets.html', {}, preview.address)
  await page.locator('.lesson-progress').waitFor()
  // A font that arrived later would shift the position.
  await page.evaluate('document.fonts.ready.then(() => scrollTo({ top: 1500, behavior: "instant" }))')
  edit(TICKETS, 'The end.', 'The new end.')
  await page.getByText('The new end.').waitFor()
  await page.waitForFunction('scrollY === 1500')
  const correct = edit(TICKETS, 'id=ticket', 'id=ticket id=twice bad')
  await page.getByRole('heading', { name: 'This page cannot be built' }).waitFor()
  expect(await page.locator('#preview').innerText()).toMatch(/lessons\/02-tickets\.md:13: /)
  expect(preview.messages).toContain('lessons/02-tickets.md:13: ')
  correct()
  await page.getByText('The new end.').waitFor()
  await page.waitForFunction('scrollY === 1500')
  edit('lessons/queue.svg', '"10"', '"20"')
  await page.waitForFunction('document.querySelector("main img")?.naturalWidth === 20')
})

test('keeps the same folds open after a save, although the page removes those of a prediction', async () => {
  const question = '```predict\nWhich?\n- [x] One :: Yes.\n- [ ] Two :: No.\n```'
  const folds = ['A', 'B', 'C'].map(
    (name) => `<details><summary>${name}</summary>\n\nText.\n\n</details>\n\n`,
  )
  edit(TICKETS, 'The end.', `## Last\n\n${question}\n\n${folds.join('')}First draft.`)
  await expect.poll(() => textOf('02-tickets.html'), { timeout: 30_000 }).toContain('First draft.')
  const page = await site.open('02-tickets.html', {}, preview.address)
  await page.locator('.lesson-progress').waitFor()
  await page.getByText('Show the answer').last().click()
  await page.locator('summary', { hasText: /^C$/ }).click()
  const opened = () => page.locator('main details[open] > summary').allTextContents()
  const before = await opened()
  writeFileSync(
    inCourse(TICKETS),
    readFileSync(inCourse(TICKETS), 'utf8').replace('First draft', 'Second draft'),
  )
  await page.getByText('Second draft.').waitFor({ state: 'attached' })
  await page.locator('.lesson-progress').waitFor()
  expect(await opened()).toEqual(before)
})

test('gives an embedded figure its finished page, even if the cell must run first', async () => {
  edit(TICKETS, 'request ann', 'request zoe')
  const page = await site.open('02-tickets.html?embed=run-ticket', {}, preview.address)
  await page.locator('#site-menu').waitFor({ state: 'hidden' })
  await page.locator('#run-ticket').getByText('zoe').filter({ visible: true }).first().waitFor()
})

test.each([
  [
    TICKETS,
    'deliver all',
    'delivr all',
    '02-tickets.html',
    /02-tickets\.md:13<\/code>: the cell ticket cannot run/,
  ],
  [
    TICKETS,
    'queue.svg',
    'gone.svg',
    'zh-CN/02-tickets.html',
    /02-tickets\.md:31<\/code>: gone\.svg does not exist/,
  ],
  [
    'lessons/01-commit.md',
    'crashes=1 timeouts=0',
    'crashes=0 timeouts=0',
    '01-commit.html',
    /commit\.md:\d+<\/code>: C-1 is not proven/,
  ],
  [
    'lessons/01-commit.md',
    'crash tm\n',
    '',
    '01-commit.html',
    /commit\.md:\d+<\/code>: its solution does not/,
  ],
  [
    'lessons/incidents/charged-twice.md',
    /^cluster /m,
    'cluster no-',
    'incident-charged-twice.html',
    /twice\.md:\d+</,
  ],
  [
    'exercises/35-tickets/hidden/checks.test.ts',
    /^/,
    'const = \n',
    'exercise-tickets.html',
    /checks\.test\.ts:1/,
  ],
  [PROTOCOL, 'state.given += 1', 'state.given +=* 1', '02-tickets.html', /protocols\/ticketServer\.ts:16/],
  ['course.yaml', 'title:', 'titel:', 'index.html', /course\.yaml:1/],
])('shows a mistake in %s until it is corrected: %s', async (file, from, to, page, mistake) => {
  const correct = edit(file, from, to)
  expect(await textOf(page)).toMatch(mistake)
  correct()
  expect(await textOf(page)).not.toMatch(mistake)
})

test('reruns the cells when their protocol changes', async () => {
  edit(PROTOCOL, 'state.given += 1', 'state.given += 41')
  expect(await textOf('02-tickets.html')).toContain('ticket 41')
})

test('reloads the card in a figure when it is edited', async () => {
  const page = await site.open('01-commit.html', {}, preview.address)
  const card = page.locator('#run-happy .fig-algo')
  await card.getByText('send PREPARE').waitFor({ state: 'attached' })
  edit(COMMIT, '  send PREPARE', '  start a timer | arm votes\n  send PREPARE')
  await card.getByText('start a timer').waitFor({ state: 'attached' })
})

test('reruns the cells when a data file of their protocol changes', async () => {
  writeFileSync(inCourse('protocols/step.json'), '7')
  onTestFinished(() => rmSync(inCourse('protocols/step.json')))
  edit(PROTOCOL, /^(.*)state\.given \+= 1/s, "import step from './step.json'\n$1state.given += step")
  expect(await textOf('02-tickets.html')).toContain('ticket 7')
  writeFileSync(inCourse('protocols/step.json'), '58')
  expect(await textOf('02-tickets.html')).toContain('ticket 58')
})

test('follows lessons that are added, renamed and deleted', async () => {
  const statuses = () =>
    Promise.all(
      ['03-new.html', '04-newer.html'].map(async (one) => (await fetch(preview.address + one)).status),
    )
  writeFileSync(inCourse('lessons/03-new.md'), '---\ntitle: New\nunit: Tools\n---\n\nText.\n')
  expect(await statuses()).toEqual([200, 404])
  renameSync(inCourse('lessons/03-new.md'), inCourse('lessons/04-newer.md'))
  expect(await statuses()).toEqual([404, 200])
  expect(await textOf('')).toContain('04-newer.html')
  rmSync(inCourse('lessons/04-newer.md'))
  expect(await statuses()).toEqual([404, 404])
})

test.each([
  ['/style.css', 'localhost:8080', 200],
  ['/style.css', 'example.org', 403],
  ['/style.css', 'localhost.example.org', 403],
  ['/course.yaml', 'localhost', 404],
  ['/files/../course.yaml', 'localhost', 404],
  ['/files/%2e%2e%2fcourse.yaml', 'localhost', 404],
  ['/files/exercises/35-tickets/hidden/solution.ts', 'localhost', 404],
  ['/%', 'localhost', 404],
])('answers %s with the Host header %s with %i', async (path, host, status) => {
  const request = get(preview.address, { path, headers: { host } })
  const [response] = (await once(request, 'response')) as [IncomingMessage]
  expect(response.resume().statusCode).toBe(status)
})

test('listens on loopback, passes over a busy default port, and refuses a busy one that was asked for', async () => {
  const [first, second, third] = [createServer(), createServer(), createServer()]
  onTestFinished(() => {
    for (const server of [first, second]) server.close()
  })
  const busy = await listen(first, 0)
  expect((first.address() as AddressInfo).address).toBe('127.0.0.1')
  expect(await listen(second, null, busy)).toBeGreaterThan(busy)
  await expect(listen(third, busy)).rejects.toThrow(`port ${busy} is in use`)
})

test('leaves no process behind after Ctrl-C', async () => {
  const processes = (): number[][] =>
    execFileSync('ps', ['-A', '-o', 'ppid=,pgid=,stat='], { encoding: 'utf8' })
      .split('\n')
      .filter((row) => !row.includes('Z'))
      .map((row) => row.trim().split(/\s+/).map(Number))
  await textOf('02-tickets.html')
  const [, group] = processes().find(([parent]) => parent === preview.pid)!
  expect(await preview.stop()).toBe(130)
  await expect.poll(() => processes().filter(([, id]) => id === group), { timeout: 30_000 }).toEqual([])
})
