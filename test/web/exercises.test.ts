/** Solves exercises on the website, and compares what it saves and hands in with the terminal. */
// @module-tag long

import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { knownAnswerText } from '../../src/exercises/audit/knownAnswers.ts'
import { CONTEXT_REFERENCE } from '../../src/exercises/format/contextReference.ts'
import { loadExercises } from '../../src/exercises/format/loadExercise.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { readWork } from '../../src/learner/archive/workArchive.ts'
import { withCanary } from '../exercises/check/orderedAnswers.ts'
import { BUILT_IN_CODE, ORDINARY_CODE } from '../exercises/check/ordinaryCode.ts'
import { designSource, storeSource } from '../project/stores.ts'
import { seriousViolations, useSite } from './site.ts'

const PRIVATE_NAME = 'a marmalade check that students never see'
const LONG = { timeout: 240_000 }

const BROWSER_FLAGS = [
  // Desktop Chromium gives a sandboxed frame its own process. The headless shell does so only with this flag.
  '--site-per-process',
  // A runaway answer fills a heap this small before the page stops it for taking too long.
  '--js-flags=--max-old-space-size=256',
]

const COURSE = {
  files: {
    'course.yaml':
      'id: small\ntitle: A small course\nassignments:\n  hw1:\n    exercises: [chat, store-durable]\n',
    'lessons/01-order.md': '---\ntitle: Order\nunit: Tools\nminutes: 5\nsources: []\n---\n\nSome words.\n',
    'exercises/01-chat/hidden/private.test.ts': `import { test } from 'vitest'
import { talk, write } from './cluster.ts'
test('${PRIVATE_NAME}', { meta: { rung: 1, points: 3, expected: 'marmalade', why: 'marmalade', hints: ['a marmalade hint'] } }, () => void write(talk(), 'ann', 'marmalade'))\n`,
  },
  copies: { 'exercises/01-chat': 'exercises/02-vector-clock', 'exercises/shared': 'exercises/shared' },
}
const site = useSite(COURSE, BROWSER_FLAGS)

const read = (path: string): string => readFileSync(join(packageRoot(), path), 'utf8')
const STARTER = read('exercises/02-vector-clock/start.ts')
const SOLUTION = read('exercises/02-vector-clock/hidden/solution.ts')
const scratch = (...path: string[]): string => join(dirname(site.folder), ...path)

function splitbrain(...words: string[]) {
  const all = [
    join(packageRoot(), 'cli/splitbrain.cjs'),
    '--course',
    scratch('course'),
    '--workspace',
    scratch('own'),
    ...words,
  ]
  return spawnSync(process.execPath, all, { cwd: scratch(), encoding: 'utf8' })
}

const editorOf = (page: Page, file = 'start.ts') =>
  page.getByRole('textbox', { name: `Your answer, ${file}` })
const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).click()
const showPane = (page: Page, name: string) => page.getByRole('tab', { name }).click()

async function replaceText(page: Page, text: string, file?: string): Promise<void> {
  await editorOf(page, file).press('ControlOrMeta+a')
  await page.keyboard.insertText(text)
}

async function check(page: Page): Promise<string> {
  await press(page, 'Check')
  await page.locator('.score', { hasText: /passed, for|compile$/ }).waitFor({ timeout: LONG.timeout })
  return page.getByRole('tabpanel', { name: 'Results' }).innerText()
}

async function download(page: Page, name: string, file: string): Promise<string> {
  const [saved] = await Promise.all([page.waitForEvent('download'), press(page, name)])
  await saved.saveAs(scratch(file))
  return scratch(file)
}

test('every tab has one top-level heading', LONG, async () => {
  const page = await site.open('exercise-chat.html')
  const headings = page.getByRole('heading', { level: 1 })
  await showPane(page, 'Task')
  const title = await headings.innerText()
  for (const name of ['Results', 'Task', 'Hand in']) {
    await showPane(page, name)
    expect(await headings.allTextContents(), name).toEqual([title])
  }
})

test('a failure lists each function once, and the slider describes any other step', LONG, async () => {
  const page = await site.open('exercise-chat.html')
  const exercise = loadExercises().find(({ id }) => id === 'vector-clock')!
  await replaceText(page, (await knownAnswerText(exercise, 'a-sum-for-all'))!)
  await page.getByRole('heading', { name: 'Start here' }).waitFor()
  expect(await check(page)).toMatch(/is marked.*Expected.*ran at step.*\d+ ┃.*= step \d+/s)
  const places = await page.locator('.functions h3 button').allTextContents()
  expect([places.length > 1, places]).toEqual([true, [...new Set(places)]])
  await page.getByRole('slider').press('ArrowLeft')
  await page.getByText(/^Step \d+ of \d+$/).waitFor()
  expect(await seriousViolations(page)).toEqual([])
})

test(
  "a failure's diagram marks the wrong step, and draws the message that it didn't wait for",
  LONG,
  async () => {
    const page = await site.open('exercise-chat.html')
    const exercise = loadExercises().find(({ id }) => id === 'vector-clock')!
    await replaceText(page, (await knownAnswerText(exercise, 'at-once'))!)
    await check(page)
    expect(await page.locator('.trace .sd-wide .sd-note.h-bad').textContent()).toContain('shows')
    expect(await page.locator('.trace .sd-wide .sd-dashed').count()).toBe(1)
    expect(await page.locator('.trace .sd-wide').textContent()).toMatch(/\(your\s*code\)/)
  },
)

test('a student solves an exercise, and hands in the file that submit writes', {
  ...LONG,
  tags: 'ci',
}, async () => {
  const page = await site.open('exercise-chat.html')
  expect(await editorOf(page).innerText()).toMatch(/^\/\*\* Vector clock: your answer\. \*\//)
  const loaded = await page.evaluate('Object.keys(self.splitbrain)')
  for (const large of ['compilerData', 'typesWorker', 'checkWorker']) expect(loaded).not.toContain(large)
  await page.getByRole('link', { name: 'Reference for ctx' }).click()
  await page.getByText('ctx.disk.sync()').waitFor()

  expect(await check(page)).toMatch(
    /0 of \d+ checks passed.*Step \d+ of \d+ is marked.*Expected.*start\.ts.*ran at step.*\d+ ┃/s,
  )
  expect(await page.locator('.cm-marked').allInnerTexts()).toContainEqual(
    expect.stringContaining('ctx.broadcast'),
  )
  await press(page, /^Show (?:a )?hint/)
  expect(await page.locator('.hints li').count()).toBe(1)
  expect(await seriousViolations(page)).toEqual([])

  let failures = ''
  for (const failed of await page.locator('.checks button').all()) {
    await failed.click()
    failures += await page.locator('.failure > dl').first().innerHTML()
  }
  expect([failures.includes('`'), failures.includes('<code>')]).toEqual([false, true])

  await replaceText(page, SOLUTION.replace('ctx.broadcast({', 'ctx.broadcst({'))
  await page.locator('.cm-lintRange-error', { hasText: 'broadcst' }).dblclick()
  await page.keyboard.type('broa')
  await page.getByRole('option', { name: 'broadcast' }).click()
  const [, earned] = /(\d+) of \1 points/.exec(await check(page))!

  await press(page, 'Watch your cluster')
  await page.getByRole('tabpanel', { name: 'Cluster' }).getByText('carl').first().waitFor()

  await showPane(page, 'Hand in')
  const submission = await download(page, 'Download hw1.zip', 'class/ann.zip')
  expect(await seriousViolations(page)).toEqual([])
  expect(
    splitbrain('progress', 'import', await download(page, 'Download my work', 'work.zip')).stdout,
  ).toMatch(/Imported 1 answer.*1 exercise passed/s)
  expect(readFileSync(scratch('own/courses/small/answers/chat/start.ts'), 'utf8')).toBe(SOLUTION)
  splitbrain('submit', 'hw1')
  expect(readFileSync(submission).equals(readFileSync(scratch('hw1.zip')))).toBe(true)
  splitbrain('grade', 'class', '--assignment', 'hw1', '-o', 'grades')
  // The private check adds its 3 points.
  expect(readFileSync(scratch('grades/grades.csv'), 'utf8')).toMatch(
    new RegExp(`ann,.*\\b${Number(earned) + 3}\\b`),
  )
})

test('an answer that relies on insertion order passes, as it does in grading', LONG, async () => {
  const page = await site.open('exercise-chat.html')
  await replaceText(page, withCanary(SOLUTION, 'isSorted') + BUILT_IN_CODE)
  const [, earned] = /(\d+) of \1 points/.exec(await check(page))!
  await showPane(page, 'Hand in')
  await download(page, 'Download hw1.zip', 'ordered/bob.zip')
  splitbrain('grade', 'ordered', '--assignment', 'hw1', '-o', 'ordered-grades')
  expect(readFileSync(scratch('ordered-grades/grades.csv'), 'utf8')).toMatch(
    new RegExp(`bob,.*\\b${Number(earned) + 3}\\b`),
  )
})

test('a mistake, an endless loop and runaway memory are reported, and the page survives', LONG, async () => {
  const page = await site.open('exercise-chat.html')
  const checkWith = async (code: string): Promise<string> => {
    await replaceText(page, STARTER.replace('// Show it here', `${code} //`))
    return check(page)
  }
  expect(await checkWith('const a = (1 +;')).toMatch(/doesn't compile.*start\.ts:25:21.*25 ✗ +const a/s)
  expect(await checkWith('while (true) {}')).toMatch(/1,000,000 loop iterations.*start\.ts:25:7/s)

  const runaway = 'const all = []; while (true) all.push(new Array(100_000).fill(1.5))'
  await replaceText(page, STARTER.replace('// Show it here', `${runaway} //`))
  // Playwright mistakes the frame's crash for the page's and gives up on it, so the rest goes to Chromium directly.
  const session = await page.context().newCDPSession(page)
  const evaluate = async (expression) => (await session.send('Runtime.evaluate', { expression })).result.value
  await Promise.all([page.waitForEvent('crash'), press(page, 'Check')])
  const results = (): Promise<string> =>
    evaluate(
      `/passed, for/.test(document.querySelector('.score')?.textContent) ? document.body.innerText : ''`,
    )
  await expect.poll(results, { timeout: 55_000 }).toMatch(/write.* was stopped: it ran out of memory/)
  await evaluate(`{
    const { view } = document.querySelector('.cm-content').cmTile
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: ${JSON.stringify(STARTER)} } })
    document.querySelector('.toolbar .primary').click()
  }`)
  await expect.poll(results, { timeout: 55_000 }).toContain('is marked')
})

test(
  'ordinary code is not underlined, and a check right after typing is not called stale',
  LONG,
  async () => {
    const page = await site.open('exercise-chat.html')
    await replaceText(page, `${ORDINARY_CODE}${BUILT_IN_CODE}Math.flor(1)`)
    const underlined = page.locator('.cm-lintRange-error')
    await underlined.getByText('flor').waitFor()
    expect(await underlined.allInnerTexts()).toEqual(['flor'])

    const score = page.locator('.score', { hasText: /passed, for|compile$/ })
    const stale = page.getByText('You have edited your answer since')
    await check(page)
    // The check starts while the edit is still being saved.
    await page.evaluate(`document.querySelector('.cm-content').cmTile.view.dispatch({ changes: { from: 0, insert: ' ' } })
    document.querySelector('.toolbar .primary').click()`)
    await score.waitFor()
    expect(await stale.isVisible()).toBe(false)
    await editorOf(page).press('Space')
    await stale.waitFor()
  },
)

test('a stage of the final project is checked with all of its files', LONG, async () => {
  const page = await site.open('exercise-store-durable.html', {
    viewport: { width: 400, height: 800 },
    colorScheme: 'dark',
  })
  // A busy Chromium can dismiss a real dialog before the test has answered it.
  await page.evaluate("void (window.prompt = () => 'server.ts')")
  await replaceText(page, "export * from './server.ts'")
  await press(page, 'Add a file')
  await replaceText(
    page,
    designSource('oneServer').find(({ name }) => name === 'start.ts')!.text,
    'server.ts',
  )
  expect(await check(page)).toMatch(/^(\d+) of \1 checks passed/)
  expect(await seriousViolations(page)).toEqual([])
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(400)
})

test(
  'an answer survives a reload, a conflict between tabs, and an import from the terminal',
  LONG,
  async () => {
    const first = await site.open('exercise-chat.html')
    const shows = (page: Page, text: string) => editorOf(page).getByText(text).waitFor()
    await replaceText(first, '// one')
    await first.getByText('Saved in this browser').waitFor()
    const second = await first.context().newPage()
    // This tab misses every notification, as a frozen one would.
    await second.addInitScript(
      "BroadcastChannel.prototype.addEventListener = () => {}; addEventListener('focus', (e) => e.stopImmediatePropagation())",
    )
    await second.goto(first.url())
    await shows(second, '// one')
    await replaceText(first, '// two')
    await first.getByText('Saved in this browser').waitFor()
    await first.reload()
    await shows(first, '// two')
    await replaceText(second, '// three')
    await press(second, "Keep this tab's version")
    await shows(first, '// three')

    const workspace = ['--workspace', scratch('other')]
    splitbrain(...workspace, 'reset', 'chat')
    writeFileSync(scratch('other/courses/small/answers/chat/start.ts'), '// four')
    expect(splitbrain(...workspace, 'progress', 'export', 'four.zip').stdout).toContain('1 answer')
    await showPane(first, 'Hand in')
    await first.getByLabel('Import a file').setInputFiles(scratch('course/course.yaml'))
    await first.getByText('Nothing was imported from course.yaml').waitFor()
    await first.getByLabel('Import a file').setInputFiles(scratch('four.zip'))
    await shows(first, '// four')
    await first.getByRole('button', { name: 'Restore' }).nth(1).click()
    await shows(first, '// two')

    const { stderr } = splitbrain(
      ...workspace,
      'progress',
      'import',
      await download(first, 'Download my work', 'two.zip'),
    )
    expect(
      readFileSync(/ is now (.+)\.\n/.exec(stderr)![1]!.replace(/^(?!\/)/, `${scratch()}/`), 'utf8'),
    ).toBe('// four')
  },
)

test.each([
  [
    "doesn't let the page store",
    "IDBFactory.prototype.open = () => { throw new DOMException('', 'SecurityError') }",
  ],
  [
    'storage is full',
    "IDBObjectStore.prototype.put = () => { throw new DOMException('', 'QuotaExceededError') }",
  ],
])('"%s" is reported, and the download still has the answer', async (sentence, script) => {
  const page = await site.open('glossary.html')
  await page.addInitScript(script)
  await page.goto(page.url().replace('glossary', 'exercise-chat'))
  await replaceText(page, '// only in memory')
  await page.getByRole('alert').getByText(sentence).waitFor()
  await press(page, 'Your work')
  const { answers } = readWork(readFileSync(await download(page, 'Download my work', 'memory.zip')))
  expect(answers.get('answers/chat')).toEqual({ 'start.ts': '// only in memory' })
})

test('neither the course nor its handout exports a solution, known answer or private check', LONG, () => {
  const made = splitbrain('handout', 'handout')
  expect(made.status, made.stdout + made.stderr).toBe(0)
  expect(readFileSync(scratch('handout/exercises/01-chat/task.md'), 'utf8')).toContain('](../../ctx.md)')
  expect(readFileSync(scratch('handout/ctx.md'), 'utf8')).toContain(CONTEXT_REFERENCE)
  expect(splitbrain('--course', 'handout', 'export', '--all', '-o', 'handout site').status).toBe(0)
  // String literals and property names survive any compiler.
  const hidden = 'exercises/02-vector-clock/hidden'
  const secrets = [
    ...[
      'marmalade',
      'state.stamps.set(',
      'isDeliverable',
      'sourceMappingURL=data:application/json;base64,ey',
    ],
    ...['wrong.md', 'right.md'].flatMap(
      (name) => read(`${hidden}/${name}`).match(/(?<=^\+ *)\S.{50,}/gm) ?? [],
    ),
    ...storeSource('raft').flatMap(({ name, text }) =>
      name === 'contract.ts' ? [] : (text.match(/(?<=^ *)if \(.{60,}/gm) ?? []),
    ),
  ]
  const starters =
    STARTER +
    storeSource('start')
      .map(({ text }) => text)
      .join()
  for (const folder of [site.folder, scratch('handout site')]) {
    const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile())
    const texts = new Map(
      files.map(({ parentPath, name }) => [
        join(parentPath, name),
        readFileSync(join(parentPath, name), 'latin1'),
      ]),
    )
    expect(texts.get(join(folder, 'web/checks/chat.js'))).toContain('was asked to compare')
    const leaks = [...texts].flatMap(([file, text]) =>
      secrets.filter((one) => text.includes(one) && !starters.includes(one)).map((one) => `${file}: ${one}`),
    )
    expect(leaks).toEqual([])
  }
})

test('the reference for ctx has every member of Context and NodeDisk', () => {
  const source = read('src/core/node/node.ts')
  for (const [type, prefix] of [
    ['Context', 'ctx'],
    ['NodeDisk', 'ctx.disk'],
  ]) {
    const body = new RegExp(`export interface ${type}\\b.*?\\n}`, 's').exec(source)![0]
    const members = [...body.matchAll(/^ {2}(?:readonly )?(\w+)[:(<]/gm)].map(
      ([, name]) => `\`${prefix}.${name}`,
    )
    expect(members.length).toBeGreaterThan(10)
    expect(members.filter((name) => !CONTEXT_REFERENCE.includes(name))).toEqual([])
  }
})
