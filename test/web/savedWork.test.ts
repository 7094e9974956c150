/** Opens the browser's storage of earlier releases, also while it fails, and moves it through archives. */
// @module-tag long
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { buildSync } from 'esbuild'
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { progress } from '../../cli/commands/workspace/progress.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { readZip } from '../../src/learner/archive/readZip.ts'
import { writeZip } from '../../src/learner/archive/writeZip.ts'
import { ResultsFile } from '../../src/learner/workspace/resultsFile.ts'
import { quietIo } from '../cli/quietIo.ts'
import { readText } from '../house/source.ts'
import { useSite } from './site.ts'
import { SMALL_COURSE } from './smallLesson.ts'

const site = useSite({
  files: {
    'course.yaml': 'id: small\ntitle: A small course\nassignments:\n  hw1:\n    exercises: [chat]\n',
    'lessons/01-commit.md': SMALL_COURSE.files!['lessons/01-commit.md']!,
  },
  copies: {
    'exercises/01-chat': 'exercises/02-vector-clock',
    'exercises/shared': 'exercises/shared',
    'lessons/incidents/charged-twice.md': 'lessons/incidents/charged-twice.md',
  },
})

const LONG = { timeout: 240_000 }
const STORAGE = readText('test/compatible/fourth/browser-storage.json')
const [LESSON, EXERCISE] = ['01-commit.html', 'exercise-chat.html']
const scratch = (path: string): string => join(dirname(site.folder), path)
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
const editorOf = (page: Page) => page.getByRole('textbox', { name: 'Your answer, start.ts' })
const visit = (page: Page, name: string) => page.goto(new URL(name, page.url()).href)

/** Defines `restore`, which resets the database to the fixture. */
const RESTORE = `async function restore({ name, version, store, records } = ${STORAGE}) {
  const request = indexedDB.open(name, version)
  request.onupgradeneeded = () => request.result.createObjectStore(store)
  await new Promise((resolve) => (request.onsuccess = resolve))
  const transaction = request.result.transaction(store, 'readwrite')
  transaction.objectStore(store).clear()
  for (const [key, value] of Object.entries(records)) transaction.objectStore(store).put(value, key)
  await new Promise((resolve) => (transaction.oncomplete = resolve))
}`

/** Makes the operations for which `self.fails()` is true fail, as they do on a closed or aborted connection. */
const FAULTS = `for (const [type, names] of [
  [IDBFactory, ['open']],
  [IDBDatabase, ['transaction']],
  [IDBObjectStore, ['get', 'getAll', 'getAllKeys', 'put']],
])
  for (const name of names) {
    const real = type.prototype[name]
    type.prototype[name] = function (...args) {
      if (!self.fails?.()) return real.apply(this, args)
      if (name === 'open') throw new DOMException('', 'UnknownError')
      this.close?.()
      const request = real.apply(this, args)
      this.transaction.abort()
      return request
    }
  }`

async function openRestored(storage = STORAGE): Promise<Page> {
  const page = await site.open('glossary.html')
  await page.evaluate(`(${RESTORE})(${storage})`)
  return page
}

async function expectLesson(page: Page): Promise<void> {
  await visit(page, LESSON)
  await page.getByText('You have finished this lesson').waitFor()
  expect(await page.locator('.option[aria-pressed=true]').textContent()).toBe('Never')
  expect(await page.locator('#run-verdict').getByRole('textbox').innerText()).toBe('check AC2')
  await press(page, 'Play the challenge')
  await page.getByText('Solved in 3 steps').waitFor()
  for (const name of ['More', 'Commands'])
    await page.locator('#run-durable').getByRole('button', { name }).click()
  await page.locator('#run-durable').getByRole('button', { name: 'Edit the protocol' }).click()
  await page.getByRole('dialog').getByText('// My participant').waitFor()
}

async function expectFixture(page: Page): Promise<void> {
  await expectLesson(page)
  await visit(page, EXERCISE)
  await editorOf(page).getByText('// 我的答案').waitFor()
  await page.getByRole('tab', { name: 'Hand in' }).click()
  await press(page, 'Restore')
  await editorOf(page).getByText('// My first attempt').waitFor()
}

async function download(page: Page, file: string): Promise<void> {
  const [saved] = await Promise.all([page.waitForEvent('download'), press(page, 'Download my work')])
  await saved.saveAs(scratch(file))
}

async function openWorkPane(page: Page): Promise<void> {
  await visit(page, EXERCISE)
  await page.getByRole('tab', { name: 'Hand in' }).click()
}

test("the fourth release's storage opens intact", LONG, async () => {
  await expectFixture(await openRestored())
})

test("the fifth release's storage opens intact, with its half-finished incident", {
  ...LONG,
  tags: 'ci',
}, async () => {
  const page = await openRestored(readText('test/compatible/fifth/browser-storage.json'))
  await expectFixture(page)
  await visit(page, 'incident-charged-twice.html')
  await page.locator('.suspects').getByText('billing:837').waitFor()
  expect(await page.locator('header .facts').textContent()).toContain('--seed 3')
})

test('an edited protocol keeps the other files that it began with', LONG, async () => {
  const storage = JSON.parse(STORAGE)
  const file = 'commit/atomicCommit.ts'
  storage.records['lesson/commit'].copies = { 'two-phase-commit': { [file]: '// An earlier release' } }
  const page = await openRestored(JSON.stringify(storage))
  await visit(page, LESSON)
  for (const name of ['More', 'Commands', 'Edit the protocol'])
    await page.locator('#run-durable').getByRole('button', { name }).click()
  await page.getByRole('dialog').getByLabel('File').selectOption(file)
  await page.getByRole('dialog').getByText('// An earlier release').waitFor()
})

test('the storage of release 1.5.0 opens intact', { ...LONG, tags: 'ci' }, async () => {
  const page = await openRestored(readText('test/compatible/v1.5.0/browser-storage.json'))
  await expectLesson(page)
  await visit(page, EXERCISE)
  await editorOf(page).getByText('// 我的答案').waitFor()
  await visit(page, 'incident-charged-twice.html')
  await page.locator('.suspects').getByText('orders:122').waitFor()
})

test('edits to a cell and a protocol that the lesson no longer has are shown at its end', LONG, async () => {
  const storage = JSON.parse(STORAGE)
  const work = storage.records['lesson/commit']
  work.changed.push({ id: 'cut', language: 'scenario', source: 'run 1ms', text: 'run <b>2ms' })
  work.edits = { ...work.edits, gossip: { 'gossip.ts': '// mine' } }
  const page = await openRestored(JSON.stringify(storage))
  await visit(page, LESSON)
  await page.getByText('You have finished this lesson').waitFor()
  const edits = page.getByRole('region', { name: 'Your earlier edits' }).locator('pre')
  expect(await edits.allTextContents()).toEqual(['run <b>2ms', '// mine'])
  for (const name of ['Delete your edit of gossip.ts', 'Undo', 'Delete your edit of cut'])
    await page.getByRole('button', { name }).click()
  await page.getByText('run <b>2ms').waitFor({ state: 'detached' })
  await expectFixture(page)
  await visit(page, LESSON)
  await edits.first().waitFor()
  expect(await edits.allTextContents()).toEqual(['// mine'])
})

test('no outage loses stored work, and changes are saved once it ends', LONG, async () => {
  const contents = `export { CourseStorage } from './src/web/storage/courseStorage.ts'
    export { OpenAnswer } from './src/web/storage/openAnswer.ts'
    export { withLesson } from './src/learner/workspace/progress.ts'`
  const stdin = { contents, resolveDir: packageRoot() }
  const [bundle] = buildSync({ stdin, bundle: true, write: false, globalName: 'app' }).outputFiles
  const page = await site.open('glossary.html')
  const losses = await page.evaluate(`(async () => {
    ${bundle!.text};${RESTORE};${FAULTS}
    const losses = []
    for (const length of [1, 4, 100])
      for (let first = 1, count = 1; count >= first - 1; first++) {
        await restore()
        count = 0
        self.fails = () => ++count >= first && count < first + length
        let warning = null
        const storage = new app.CourseStorage('small', (sentence) => (warning = sentence))
        const answer = new app.OpenAnswer(storage, 'answers/chat', { 'start.ts': 'starter' })
        await answer.refresh()
        const hasSeen = answer.isStored
        for (const text of ['one', 'two', 'three', 'four', 'typed']) {
          answer.type({ 'start.ts': text })
          await answer.settled()
        }
        await storage.record((all) => app.withLesson(all, 'new', { finished: true }))
        await storage.changeLesson('commit', (work) => ({ ...work, added: true }))
        if (storage.hasUnsaved && warning === null) losses.push([first, length, 'no warning'])
        self.fails = null
        await answer.refresh()
        if (warning !== null || answer.files['start.ts'] !== 'typed') losses.push([first, length, 'the tab'])
        const fresh = new app.CourseStorage('small', () => {})
        const stored = JSON.stringify([await fresh.progress(), [...(await fresh.answers())], await fresh.lesson('commit')])
        const wanted = ['zeppelin-guess', 'My first attempt', 'check AC2', '"typed"', '"new"', '"added"']
        for (const text of [...wanted, ...(hasSeen ? [] : ['我的答案'])])
          if (!stored.includes(text)) losses.push([first, length, text])
        // The next round's changes must not reach this tab.
        for (const one of [storage, fresh]) one.tabs.close()
      }
    return losses
  })()`)
  expect(losses).toEqual([])
})

test(
  "a page that couldn't read the storage says so, and replaces nothing that it didn't show",
  LONG,
  async () => {
    const page = await openRestored()
    await page.addInitScript(`${FAULTS}; self.fails = () => location.search === '?failing'`)
    await visit(page, `${LESSON}?failing`)
    await page.getByText("storage isn't responding").waitFor()
    await page.getByText('0 of 3 done').waitFor()
    await page.evaluate('self.fails = null')
    await press(page, 'Play the challenge')
    await page.getByText('0 of 4 steps').waitFor()
    await visit(page, `${EXERCISE}?failing`)
    await page.getByRole('tab', { name: 'Hand in' }).click()
    await download(page, 'partial.zip')
    await page.getByText('is missing from the download').waitFor()
    await expectFixture(page)
  },
)

/** Keeps IndexedDB busy until the page ends, so that none of its writes can finish. */
const STALL = `new Promise((resolve) => {
  const request = indexedDB.open('splitbrain/small')
  request.onsuccess = () => {
    const store = request.result.transaction('records', 'readwrite').objectStore('records')
    const spin = () => resolve(void (store.get('').onsuccess = spin))
    spin()
  }
})`

const EDITORS = {
  answer: [EXERCISE, async (page: Page) => editorOf(page)],
  cell: [LESSON, async (page: Page) => page.locator('#run-verdict').getByRole('textbox')],
  protocol: [
    LESSON,
    async (page: Page) => {
      for (const name of ['More', 'Commands', 'Edit the protocol'])
        await page.locator('#run-durable').getByRole('button', { name }).click()
      return page.getByRole('dialog').getByRole('textbox')
    },
  ],
} as const

test.each(Object.entries(EDITORS))(
  'the editor of the %s keeps the last keystroke across a reload and a closed tab',
  LONG,
  async (_, [name, open]) => {
    let page = await openRestored()
    page.context().on('dialog', (dialog) => void dialog.accept())
    await visit(page, name)
    const url = page.url()
    let editor = await open(page)
    for (const word of ['reloaded', 'closed']) {
      await editor.press('ControlOrMeta+End')
      await page.evaluate(STALL)
      await page.keyboard.type(` ${word}`)
      if (word === 'closed') {
        await Promise.all([page.waitForEvent('close'), page.close({ runBeforeUnload: true })])
        page = await page.context().newPage()
        await page.goto(url)
      } else await page.reload()
      editor = await open(page)
      await editor.getByText(word).waitFor()
    }
    expect(await editor.innerText()).toContain('reloaded closed')
    await page.waitForFunction('localStorage.length === 0')
  },
)

test('the last keystroke survives a page that ends without pagehide', LONG, async () => {
  const page = await openRestored()
  page.on('dialog', (dialog) => void dialog.accept())
  await page.addInitScript(`addEventListener('pagehide', (event) => event.stopImmediatePropagation())`)
  await visit(page, EXERCISE)
  await editorOf(page).press('ControlOrMeta+End')
  await page.evaluate(STALL)
  await page.keyboard.type(' killed')
  await page.reload()
  await editorOf(page).getByText('killed').waitFor()
})

test('an open tab shows the draft that a closing one leaves', LONG, async () => {
  const page = await openRestored()
  await visit(page, EXERCISE)
  await editorOf(page).getByText('// 我的答案').waitFor()
  const folder = 'answers/chat'
  const { files } = JSON.parse(STORAGE).records[`answer/${folder}`]
  const typed = { id: 'other', at: 1, files: { 'start.ts': '// left behind' } }
  const drafts = JSON.stringify([{ folder, bases: [files], typed }])
  await page.evaluate(`localStorage.setItem('splitbrain/small drafts 1', ${JSON.stringify(drafts)})
    dispatchEvent(new Event('storage'))`)
  await editorOf(page).getByText('// left behind').waitFor()
})

test('all work reaches the terminal, and another browser after it was zipped again', {
  ...LONG,
  tags: 'ci',
}, async () => {
  const first = await openRestored()
  await openWorkPane(first)
  await download(first, 'first.zip')
  const io = quietIo(scratch('own'))
  progress.run(io, ['import', scratch('first.zip')], {})
  expect(new ResultsFile(io.workspace, 'commit').read().changed).toMatchObject([{ text: 'check AC2' }])
  expect(
    readFileSync(scratch('own/protocols/two-phase-commit/commit/twoPhaseCommitParticipant.ts'), 'utf8'),
  ).toBe('// My participant\n')

  const added = {
    'answers/chat/mine.scenario': 'mine',
    'project/store.py': 'python',
    'stories/a.story': 'story',
  }
  for (const [path, text] of Object.entries(added)) {
    mkdirSync(dirname(scratch(`own/${path}`)), { recursive: true })
    writeFileSync(scratch(`own/${path}`), text)
  }
  progress.run(io, ['export', scratch('terminal.zip')], {})
  const contentsOf = (file: string): [string, string][] =>
    readZip(readFileSync(scratch(file))).map(({ path, read }) => [path, Buffer.from(read()).toString()])
  const buffer = Buffer.from(
    writeZip(Object.fromEntries(contentsOf('terminal.zip').map(([path, text]) => [`work\\${path}`, text]))),
  )

  const second = await site.open(EXERCISE)
  await openWorkPane(second)
  await second
    .getByLabel('Import a file')
    .setInputFiles({ name: 'work.zip', mimeType: 'application/zip', buffer })
  await second.getByText('are kept for your next download').waitFor()
  await download(second, 'second.zip')
  expect(contentsOf('second.zip')).toEqual(contentsOf('terminal.zip'))
  expect(Object.fromEntries(contentsOf('second.zip'))).toMatchObject(added)
  await expectFixture(second)
})
