/** Runs the examples of every page of the manual. */
// @module-tag full
// @module-tag long
import { test } from 'vitest'
import { filesUnder } from '../house/source.ts'
import { checkPage } from './checkPage.ts'

/** The labs run the pages that need real servers. */
const NEEDS_SERVERS = /\/real-|\/(?:labs?|recipes)\.md$/
const PAGES = filesUnder('cli/manual').filter((file) => file.endsWith('.md') && !NEEDS_SERVERS.test(file))

/** `tutorial.test.ts` runs this page, because it goes on to test what the page has generated. */
const isTestedElsewhere = (page: string): boolean => page.endsWith('/write-a-lesson.md')

/** `.ci/run` follows the first pages of learners and engineers, and a few of the others. */
const CI_SAMPLE =
  /\/(?:app|design|learn)\/|\/(?:first-lesson|find-a-race|check-a-design|teach-a-course|challenge|claim)\.md$/

for (const page of PAGES.filter((one) => !isTestedElsewhere(one)))
  test(`${page} works as written`, { timeout: 600_000, tags: CI_SAMPLE.test(page) ? ['ci'] : [] }, () => {
    checkPage(page)
  })
