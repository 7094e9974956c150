/** Runs the built program to its end, without a terminal. */
import { type SpawnSyncOptions, type SpawnSyncReturns, spawnSync } from 'node:child_process'
import { PROGRAM } from './terminal.ts'

/** `options.env` adds to the test's environment, and a variable that is undefined there is removed. */
export function runCli(words: readonly string[], options: SpawnSyncOptions = {}): SpawnSyncReturns<string> {
  const env = { ...process.env, ...options.env }
  return spawnSync(process.execPath, [PROGRAM, ...words], { ...options, env, encoding: 'utf8' })
}
