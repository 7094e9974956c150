/** Checks that the default faults for real processes find the bugs that they are meant for. Needs an idle machine. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { runCli } from '../e2e/runCli.ts'
import { plantedBugs } from '../project/stores.ts'
import { scratch } from '../systems/runtime/scratch.ts'
import { copyStore } from '../systems/runtime/stores.ts'

const RUNS = 10
const LONG = { timeout: 1_800_000 }

function json(...words: string[]) {
  return JSON.parse(runCli([...words, '--json']).stdout)
}

/** Returns the verdicts of default runs on the Raft store, with `files` replaced. */
function chaosVerdicts(files: { [name: string]: string }): { kind: string; why?: string }[] {
  const workspace = scratch()
  copyStore('raft', join(workspace, 'project'), { ...files, 'project.json': '{ "reference": true }' })
  return Array.from({ length: RUNS }, () => json('--workspace', workspace, 'project', 'chaos').verdict)
}

test('project chaos catches follower-never-syncs in nine of ten runs', LONG, () => {
  const bug = plantedBugs().find(({ name }) => name === 'raft/follower-never-syncs')!
  const verdicts = chaosVerdicts(Object.fromEntries(bug.source().map(({ name, text }) => [name, text])))
  const caught = verdicts.filter(({ why }) => why?.includes("isn't linearizable")).length
  console.log(`caught in ${caught} of ${RUNS} runs`)
  expect(caught).toBeGreaterThanOrEqual(9)
})

test('project chaos passes the finished store in every run', LONG, () => {
  expect(chaosVerdicts({})).toEqual(Array(RUNS).fill({ kind: 'held' }))
})

test.each(['partition', 'one-way'])('only the long faults of %s reach an unsafe failover', LONG, (faults) => {
  const command = `"${process.execPath}" "${join(import.meta.dirname, '../systems/maelstrom/nodes/failover.mjs')}"`
  const words = ['simulate', '--exec', command, '--workload', 'lin-kv', '--faults', faults]
  expect(json(...words, '--long-fault', '0').verdict).toBe('held')
  expect(json(...words)).toMatchObject({ verdict: 'broken', property: 'Linearizable', longestFaultMs: 5000 })
})
