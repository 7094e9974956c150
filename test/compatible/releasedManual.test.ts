/** Runs the examples of release 1.5.0's manual, apart from those that the labs run on real servers. */
// @module-tag full
// @module-tag long
import { expect, test } from 'vitest'
import { readText } from '../house/source.ts'
import { BREAKS, followReleasedPage, RELEASED_PAGES } from './releasedManual.ts'

const NEEDS_SERVERS = /^app\/(?:real-|recipes)|\/labs?\.md$/
const CI_SAMPLE = /^(?:learn\/prompt|reference\/scenario-language|teach\/moodle|design\/ci)\.md$/

for (const page of Object.keys(RELEASED_PAGES).filter((one) => !NEEDS_SERVERS.test(one)))
  test(`${page} has the same exit codes`, {
    timeout: 600_000,
    tags: CI_SAMPLE.test(page) ? ['ci'] : [],
  }, () => {
    followReleasedPage(page)
  })

test('each deliberate break names an example, and has an upgrade step', { tags: 'ci' }, () => {
  const guide = readText('cli/UPGRADING.md')
  const unexplained = BREAKS.filter(
    ({ page, command, upgradeStep }) =>
      !guide.includes(upgradeStep) || !RELEASED_PAGES[page]?.some((step) => step.command === command),
  )
  expect(unexplained).toEqual([])
})
