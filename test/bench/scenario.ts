/** The cost of `splitbrain run` on 8,000 lines beside 800, for several kinds of scenario. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import process from 'node:process'
import type { Figures } from './measure.ts'

const PROGRAM = join(import.meta.dirname, '../cli/splitbrain.cjs')
/** Preloaded into the program, which then writes its resource usage to file descriptor 3 as it exits. */
const REPORTER = `data:text/javascript,import{writeSync}from'node:fs';process.on('exit',()=>writeSync(3,JSON.stringify(process.resourceUsage())))`

const transaction = (i: number) => [`request client tm begin tx=t${i}`, 'deliver all']

const SHAPES: { readonly [name: string]: readonly [first: string, round: (i: number) => string[]] } = {
  transactions: ['cluster two-phase-commit', transaction],
  'with expect and check': [
    'cluster two-phase-commit',
    (i) => [...transaction(i), `expect sent vote from rm1 tx=t${i}`, 'check AC1'],
  ],
  requests: ['cluster single-copy-register', (i) => [`request c${i % 2} s1 put value=v${i}`, 'deliver all']],
  timers: ['cluster raft-key-value', () => ['run 20ms']],
}

export const scenarioRows: { readonly [name: string]: () => Figures } = {
  'scenario: 8,000 lines beside 800'() {
    const figures = Object.entries(SHAPES).flatMap(([name, [first, round]]) => {
      const lines = [first]
      for (let i = 0; lines.length < 8000; i++) lines.push(...round(i))
      const [short, long] = [costOf(lines.slice(0, 800)), costOf(lines.slice(0, 8000))]
      return [
        [`${name}: CPU s, MB at 800`, `${short.seconds.toFixed(2)}, ${short.megabytes}`],
        [`${name}: CPU s, MB at 8,000 (400)`, `${long.seconds.toFixed(2)}, ${long.megabytes}`],
        [`${name}: CPU ratio (11)`, long.seconds / short.seconds],
      ]
    })
    return Object.fromEntries(figures)
  },
}

function costOf(lines: readonly string[]): { readonly seconds: number; readonly megabytes: number } {
  const { status, stderr, output } = spawnSync(
    process.execPath,
    ['--import', REPORTER, PROGRAM, 'run', '-'],
    {
      input: lines.join('\n'),
      encoding: 'utf8',
      stdio: ['pipe', 'ignore', 'pipe', 'pipe'],
    },
  )
  if (status !== 0) throw new Error(`the scenario exited with ${status}: ${stderr}`)
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(output[3]!) as NodeJS.ResourceUsage
  return { seconds: (userCPUTime + systemCPUTime) / 1e6, megabytes: Math.round(maxRSS / 1024) }
}
