/** Measures the CPU time and peak memory of one run of the program, across all of its threads. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import process from 'node:process'

/** Preloaded into the program, which then writes its resource usage to file descriptor 3 as it exits. */
const REPORTER = `data:text/javascript,import{writeSync}from'node:fs';process.on('exit',()=>writeSync(3,JSON.stringify(process.resourceUsage())))`

/** Runs the program in the folder `root`, which is this checkout by default. Throws if it has another exit code. */
export function programCost(
  args: readonly string[],
  input = '',
  root = join(import.meta.dirname, '..'),
  exitCode = 0,
): { readonly seconds: number; readonly megabytes: number } {
  const program = join(root, 'cli', 'splitbrain.cjs')
  const { status, stderr, output } = spawnSync(process.execPath, ['--import', REPORTER, program, ...args], {
    input,
    encoding: 'utf8',
    stdio: ['pipe', 'ignore', 'pipe', 'pipe'],
  })
  if (status !== exitCode) throw new Error(`splitbrain ${args.join(' ')} exited with ${status}: ${stderr}`)
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(output[3]!) as NodeJS.ResourceUsage
  return { seconds: (userCPUTime + systemCPUTime) / 1e6, megabytes: Math.round(maxRSS / 1024) }
}
