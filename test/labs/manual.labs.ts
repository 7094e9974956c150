/** Runs the examples of the manual's pages on labs. */
import { test } from 'vitest'
import { followReleasedPage } from '../compatible/releasedManual.ts'
import { checkPage } from '../manual/checkPage.ts'

test.each(['learn/labs', 'write/lab'])('%s works as written', { timeout: 300_000 }, (page) => {
  checkPage(`cli/manual/${page}.md`)
})

test.each(['learn/labs.md', 'write/lab.md', 'app/real-servers.md'])(
  '%s of release 1.5.0 has the same exit codes',
  { timeout: 300_000, tags: 'long' },
  (page) => followReleasedPage(page),
)
