/**
 * Totals the results of several Vitest runs. Each test counts once, and as skipped only if no run executed
 * it. Fails if that happens to a test tagged `full` or `long`, unless `--sample` is given and the test is outside
 * CI's sample. Also prints the slowest files.
 */
import { existsSync, readFileSync } from 'node:fs'
import { relative } from 'node:path'
import process from 'node:process'
import { parseArgs } from 'node:util'

const { values, positionals: reports } = parseArgs({
  options: { sample: { type: 'boolean' } },
  allowPositionals: true,
})

/** @typedef {'failed' | 'passed' | 'skipped'} Status */

/** @type {Map<string, Status>} */
const found = new Map()
/** The failures are repeated at the end, and then their names, because a long log may be cut off at the top. */
const failures = []
/** The tags of each test. @type {Map<string, string[]>} */
const tagsOf = new Map()
/** The seconds that each file's tests took, in all runs together. @type {Map<string, number>} */
const seconds = new Map()

for (const report of reports) {
  if (!existsSync(report)) {
    console.error(`${report} is missing: that run of the tests did not end`)
    add(report, 'failed')
    continue
  }
  /** @type {Map<string, number>} */
  const seen = new Map()
  const { testResults } = JSON.parse(readFileSync(report, 'utf8'))
  for (const { name: file, status, startTime, endTime, assertionResults: tests } of testResults) {
    seconds.set(file, (seconds.get(file) ?? 0) + (endTime - startTime) / 1000)
    // A file that fails to load has no tests, so it counts as one failure.
    if (status === 'failed' && tests.length === 0) {
      add(file, 'failed')
      failures.push(`FAILED ${file}`)
    }
    for (const test of tests) {
      // Two tests in a file may have the same name.
      const name = `${file} ${test.fullName}`
      if (test.status === 'failed')
        failures.push(`FAILED ${name}\n${test.failureMessages[0]?.slice(0, 1000)}`)
      seen.set(name, (seen.get(name) ?? 0) + 1)
      tagsOf.set(`${name} ${seen.get(name)}`, test.tags ?? [])
      add(
        `${name} ${seen.get(name)}`,
        test.status === 'failed' || test.status === 'passed' ? test.status : 'skipped',
      )
    }
  }
}

/**
 * Records a result. A failure overrides a pass, and a pass overrides a skip.
 * @param {string} test
 * @param {Status} status
 */
function add(test, status) {
  const before = found.get(test) ?? 'skipped'
  found.set(test, before === 'failed' || status === 'skipped' ? before : status)
}

let leftOut = 0
for (const [test, tags] of tagsOf) {
  if (found.get(test) !== 'skipped') continue
  if (values.sample && tags.includes('long') && !tags.includes('ci')) leftOut++
  else if (tags.includes('full') || tags.includes('long')) {
    add(test, 'failed')
    failures.push(`NEVER RAN ${test}\nWrite the tag 'full' in the test's own file.`)
    process.exitCode = 1
  }
}

console.log('The slowest files:')
for (const [file, time] of [...seconds].sort(([, a], [, b]) => b - a).slice(0, 10))
  console.log(`${time.toFixed(0).padStart(5)} s  ${relative('.', file)}`)

/** @param {Status} status */
const count = (status) => [...found.values()].filter((one) => one === status).length
for (const failure of failures.slice(0, 10)) console.log(failure)
for (const failure of failures.slice(0, 30)) console.log(failure.split('\n')[0]?.slice(0, 200))
if (values.sample)
  console.log(`This was a sample: ${leftOut} long tests were skipped. To run them too: .ci/run full`)
console.log(`${count('passed')} passed, ${count('failed')} failed, ${count('skipped')} skipped`)
