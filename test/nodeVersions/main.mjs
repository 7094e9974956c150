/**
 * `npm run test:nodes` checks that the same seeds give the same traces and counts on the oldest and the latest
 * supported Node. It installs the other versions into a temporary folder, or into `SPLITBRAIN_NODES` if that
 * is set, and runs the build under each.
 */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { freshen } from '../../cli/build/build.mjs'

const OTHER_LINES = ['26.0', 'latest']
const runs = fileURLToPath(new URL('runs.mjs', import.meta.url))

const kept = process.env['SPLITBRAIN_NODES']
const folder = kept ?? mkdtempSync(join(tmpdir(), 'splitbrain-nodes-'))
try {
  await freshen()
  const nodes = [process.execPath, ...OTHER_LINES.map((line) => installed(line))]
  const versions = nodes.map((node) => output(node, ['--version']).trim())
  const results = nodes.map((node) => lines(output(node, [runs])))
  console.log(`${versions.join(', ')}: ${results[0]?.length} runs each`)
  process.exitCode = compare(nodes, versions, results) ? 0 : 1
} finally {
  if (kept === undefined) rmSync(folder, { recursive: true, force: true })
}

/**
 * Prints each run's hash until one differs between versions, and then prints that run's first differing
 * event.
 * @param {string[]} nodes
 * @param {string[]} versions
 * @param {string[][]} results
 */
function compare(nodes, versions, results) {
  const [ours = [], ...others] = results
  for (const [i, line] of ours.entries()) {
    const other = others.findIndex((result) => result[i] !== line)
    console.log(line)
    if (other < 0) continue
    const name = line.slice(line.indexOf(' ') + 1)
    console.log(`${others[other]?.[i]} <- differs on ${versions[other + 1]}`)
    const [a = [], b = []] = [nodes[0], nodes[other + 1]].map((node) =>
      lines(output(node ?? '', [runs, name])),
    )
    const at = a.findIndex((event, n) => event !== b[n])
    console.log(
      `first difference, event ${at + 1}:\n  ${versions[0]}: ${a[at]}\n  ${versions[other + 1]}: ${b[at]}`,
    )
    return false
  }
  return true
}

/**
 * Installs a version of Node from the `node` package, and returns its binary.
 * @param {string} line
 */
function installed(line) {
  const home = join(folder, line)
  const node = join(home, 'node_modules', 'node', 'bin', 'node')
  if (existsSync(node)) return node
  mkdirSync(home, { recursive: true })
  // The package fetches its binary in an install script, which npm runs for packages named here only.
  writeFileSync(join(home, 'package.json'), '{ "private": true, "allowScripts": { "node": true } }\n')
  console.log(`installing node@${line}`)
  const words = ['install', `node@${line}`, '--no-audit', '--no-fund', '--loglevel=error']
  execFileSync('npm', words, { cwd: home, stdio: ['ignore', 'ignore', 'inherit'] })
  return node
}

/**
 * @param {string} node
 * @param {string[]} words
 */
function output(node, words) {
  return execFileSync(node, words, { encoding: 'utf8', maxBuffer: 1 << 28 })
}

/** @param {string} text */
function lines(text) {
  return text.split('\n').filter((line) => line !== '')
}
