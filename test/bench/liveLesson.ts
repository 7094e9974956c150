/** The website's lessons in Chromium: the script that a page loads by itself, and the speed of its figures and cells. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { gzipSync } from 'node:zlib'
import type { Browser, Page } from 'playwright-core'
import { newLessonRun } from '../../cli/course/kernels/newSession.ts'
import { findLesson, readLessons } from '../../cli/course/readLessons.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { trustBuiltIns } from '../../src/host/sandbox/builtInTrust.ts'
import { liveLesson } from '../../src/teaching/export/liveLesson.ts'
import { dataScript } from '../../src/teaching/export/siteScripts.ts'
import { htmlWriter } from '../../src/teaching/html/htmlWriter.ts'
import { launchChromium } from '../e2e/launchChromium.ts'
import { writeKernelPage } from '../web/kernelPage.ts'
import { type Figures, quantile, timed } from './measure.ts'

const kilobytes = (text: string | Buffer): number => gzipSync(text).length / 1000

async function inChromium(work: (browser: Browser, folder: string) => Promise<Figures>): Promise<Figures> {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  const browser = await launchChromium()
  try {
    return await work(browser, folder)
  } finally {
    await browser.close()
    rmSync(folder, { recursive: true, force: true })
  }
}

/** The lessons with the most elaborate figures, including a grid of verdicts. */
const LESSONS = ['cap', 'two-phase-commit']

/** Clicks each visible element. Returns the main thread's CPU ms per click, until the page is laid out again. */
async function timeClicks(page: Page, selector: string): Promise<number[]> {
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable')
  const threadMs = async (): Promise<number> =>
    (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ThreadTime')!.value *
    1000
  const count = await page.evaluate<number>(
    `(self.targets = [...document.querySelectorAll('${selector}')].filter((one) => one.checkVisibility())).length`,
  )
  const times: number[] = []
  for (let i = 0; i < count; i++) {
    const before = await threadMs()
    await page.evaluate(`targets[${i}].click(), document.body.offsetHeight`)
    times.push((await threadMs()) - before)
  }
  return times
}

/** Records the scripts that a lesson's page requests, and then clicks through every figure and control. */
async function firstScripts(browser: Browser, folder: string): Promise<Figures> {
  writeFileSync(join(folder, 'course.yaml'), `title: Bench\nlessons: [${LESSONS.join(', ')}]\n`)
  const program = join(packageRoot(), 'cli', 'splitbrain.cjs')
  execFileSync(
    process.execPath,
    [program, 'export', '--all', '--course', folder, '-o', join(folder, 'site')],
    {
      stdio: 'pipe',
    },
  )
  const page = await browser.newPage()
  const scripts: string[] = []
  page.on('request', (request) => request.resourceType() === 'script' && scripts.push(request.url()))
  const [steps, controls, data]: [number[], number[], number[]] = [[], [], []]
  let requestsWhilePlaying = 0
  for (const name of readdirSync(join(folder, 'site')).filter((one) => /^\d+-.*\.html$/.test(one))) {
    await page.goto(pathToFileURL(join(folder, 'site', name)).href, { waitUntil: 'networkidle' })
    await page.locator('.lesson-progress').waitFor()
    await page.evaluate(`for (const fold of document.querySelectorAll('.answer')) fold.open = true`)
    data.push(kilobytes((await page.locator('.fig > script').allTextContents()).join('')))
    const loaded = scripts.length
    for (const selector of ['.fig-back', '.fig-next']) steps.push(...(await timeClicks(page, selector)))
    controls.push(
      ...(await timeClicks(page, '.fig-grid button, .fig-controls :is(input, button), .fig-algo input')),
    )
    requestsWhilePlaying += scripts.length - loaded
  }
  const shared = [...new Set(scripts)]
    .filter((url) => !url.includes('/web/lessons/'))
    .reduce((sum, url) => sum + kilobytes(readFileSync(fileURLToPath(url))), 0)
  const cells = readLessons().lessons.map((lesson) =>
    kilobytes(dataScript(`lessons/${lesson.id}`, liveLesson({ lesson, cells: [] }, htmlWriter(), [])).text),
  )
  return {
    'gzipped KB, in the largest lesson [<= 60]': shared + Math.max(...cells),
    'of which shared by all lessons': shared,
    'figure data, in the larger page: gzipped KB': Math.max(...data),
    'a step: CPU ms at the 95th percentile [<= 50]': quantile(steps, 0.95),
    'a step: median CPU ms': quantile(steps, 0.5),
    'a control: CPU ms at the 95th percentile [<= 50]': quantile(controls, 0.95),
    'a control: median CPU ms': quantile(controls, 0.5),
    'scripts loaded by steps and controls [<= 0]': requestsWhilePlaying,
    'the kernel, on the first Run: gzipped KB': kilobytes(readFileSync(join(folder, 'site/web/kernel.js'))),
  }
}

/** Both sides start cold, with their code loaded. The browser's time is that of all its renderer processes. */
async function cellSpeed(name: string, browser: Browser, folder: string): Promise<Figures> {
  const lesson = findLesson(name)
  trustBuiltIns()
  const notebook = newLessonRun(lesson)
  const node = timed(() => notebook.runAll()).seconds
  writeKernelPage(folder, [lesson])
  const [page, session] = await Promise.all([browser.newPage(), browser.newBrowserCDPSession()])
  const seconds = async (): Promise<number> =>
    (await session.send('SystemInfo.getProcessInfo')).processInfo
      .filter(({ type }) => type === 'renderer')
      .reduce((sum, { cpuTime }) => sum + cpuTime, 0)
  await page.goto(pathToFileURL(join(folder, 'kernel.html')).href)
  await page.evaluate(`openLesson('${lesson.id}')`)
  const before = await seconds()
  await page.evaluate('runLesson().then(() => {})')
  const chromium = (await seconds()) - before
  return {
    "times Node's CPU time [<= 1.3]": chromium / node,
    'Chromium: CPU s': chromium,
    'Node: CPU s': node,
  }
}

export const liveLessonRows: { readonly [name: string]: () => Promise<Figures> } = {
  "website: a lesson's script before the first interaction, and its figures": () => inChromium(firstScripts),
  ...Object.fromEntries(
    ['exploring', 'paxos'].map((name) => [
      `website: the cells of ${name}`,
      () => inChromium((browser, folder) => cellSpeed(name, browser, folder)),
    ]),
  ),
}
