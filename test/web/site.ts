/** Exports a course once for a test file, and opens its pages in one Chromium. */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect } from 'vitest'
import { launchChromium } from '../e2e/launchChromium.ts'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))

export interface CourseFiles {
  /** The text of each file, by its path in the course folder, such as `lessons/01-tickets.md`. */
  readonly files?: Readonly<Record<string, string>>
  /** Files or folders to copy: their path in the course folder, and their path in this repository. */
  readonly copies?: Readonly<Record<string, string>>
  /** Further arguments of `export --all`. */
  readonly flags?: readonly string[]
}

/** Writes a course into `folder`, exports it with the real program, and returns the folder of the site. */
export function exportCourse(folder: string, { files = {}, copies = {}, flags = [] }: CourseFiles): string {
  const [course, site] = [join(folder, 'course'), join(folder, 'a site')]
  for (const [name, text] of Object.entries({ 'course.yaml': 'title: A small course\n', ...files })) {
    mkdirSync(dirname(join(course, name)), { recursive: true })
    writeFileSync(join(course, name), text)
  }
  for (const [name, from] of Object.entries(copies))
    cpSync(join(ROOT, from), join(course, name), { recursive: true })
  const words = [join(ROOT, 'cli/splitbrain.cjs'), '--course', course, 'export', '--all', '--output', site]
  const { status, stderr } = spawnSync(process.execPath, [...words, ...flags], {
    cwd: folder,
    encoding: 'utf8',
  })
  expect(status, stderr).toBe(0)
  return site
}

export interface Site {
  /** The folder of the exported site. */
  readonly folder: string
  /** Opens a page, such as `index.html#run`, with empty storage, from `file:` or the address `base`. */
  open(name: string, options?: BrowserContextOptions, base?: string): Promise<Page>
}

/** Call this at the top of a test file. A test fails if a page throws, or requests anything outside the site. */
export function useSite(course: CourseFiles, browserFlags: readonly string[] = []): Site {
  const temporary = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  const problems: string[] = []
  let browser: Browser
  let folder: string
  beforeAll(async () => {
    folder = exportCourse(temporary, course)
    browser = await launchChromium(browserFlags)
  })
  afterEach(async () => {
    await Promise.all(browser.contexts().map((context) => context.close()))
    expect(problems.splice(0)).toEqual([])
  })
  afterAll(async () => {
    await browser?.close()
    rmSync(temporary, { recursive: true, force: true })
  })
  return {
    get folder() {
      return folder
    },
    async open(name, options, base = `${pathToFileURL(folder).href}/`) {
      const context = await browser.newContext({ viewport: { width: 1200, height: 800 }, ...options })
      context.setDefaultTimeout(55_000)
      context.on('weberror', (error) => problems.push(String(error.error())))
      context.on('request', (request) => {
        const url = request.url()
        if (!url.startsWith(base) && !/^(?:blob|data):/.test(url)) problems.push(`requested ${url}`)
      })
      const page = await context.newPage()
      await page.goto(base + name)
      return page
    },
  }
}

/** Returns the serious and critical violations that axe-core finds on the page as it is now. */
export async function seriousViolations(page: Page): Promise<string[]> {
  await page.evaluate(readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8'))
  return page.evaluate(`axe.run({ iframes: false, preload: false, resultTypes: ['violations'] }).then(({ violations }) =>
    violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      .flatMap(({ id, nodes }) => nodes.map(({ html, failureSummary }) => id + ': ' + html + ' ' + failureSummary)))`)
}
