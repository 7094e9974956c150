/** Measures the reference store on the real runtime, with etcd and Redis as baselines. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { temporaryFolder } from '../../src/host/files/temporaryFolder.ts'
import { LOAD, runPhase } from '../../src/systems/runtime/bench/measure.ts'
import { processCost } from '../../src/systems/runtime/bench/processCost.ts'
import { storeTarget } from '../../src/systems/runtime/bench/redisTargets.ts'
import { runBench } from '../../src/systems/runtime/bench/runBench.ts'
import { compileStore } from '../../src/systems/runtime/compileStore.ts'
import { Cluster } from '../../src/systems/runtime/standalone/cluster/cluster.ts'
import { copyStore } from '../systems/runtime/stores.ts'
import type { Figures } from './measure.ts'

export const storeRows: { readonly [name: string]: () => Promise<Figures> } = {
  'project bench, the Raft store beside etcd and Redis': () =>
    withRaftCluster(async (cluster, folder) => {
      const results = await runBench(cluster, { seconds: 8, folder, onStart() {} })
      const figures = results.flatMap((result) =>
        result.kind === 'skipped'
          ? [[`${result.system}, not measured`, result.why]]
          : [
              [`${result.system}, writes per CPU second`, result.writes.perCpuSecond],
              [`${result.system}, reads per CPU second`, result.reads.perCpuSecond],
              [`${result.system}, writes per second`, result.writes.perSecond],
            ],
      )
      const [store, , etcd] = results.map(
        (result) => result.kind === 'measured' && result.writes.perCpuSecond,
      )
      if (store && etcd) figures.push(["times etcd's writes per CPU second (>= 2)", store / etcd])
      return Object.fromEntries(figures)
    }),

  'project run, a million writes to the Raft store': () =>
    withRaftCluster(async (cluster) => {
      const target = await storeTarget(cluster)
      const fifths: { memory: number; disk: number }[] = []
      for (let fifth = 0; fifth < 5; fifth++) {
        const peak = { memory: 0, disk: 0 }
        for (let sample = 0; sample < 40; sample++) {
          await runPhase(target, 'write', LOAD.clients, { operations: 5000 })
          const disk = cluster.members.reduce((sum, { status }) => sum + status!.diskBytes, 0)
          peak.memory = Math.max(peak.memory, processCost(target.pids).memoryBytes)
          peak.disk = Math.max(peak.disk, disk)
        }
        fifths.push(peak)
      }
      return Object.fromEntries(
        (['memory', 'disk'] as const).flatMap((what) => [
          [`peak ${what} in each fifth, MB`, fifths.map((peak) => Math.round(peak[what] / 1e6)).join(' ')],
          [`${what}, last fifth over second (<= 1.2)`, fifths[4]![what] / fifths[1]![what]],
        ]),
      )
    }),
}

async function withRaftCluster(
  use: (cluster: Cluster, folder: string) => Promise<Figures>,
): Promise<Figures> {
  const folder = temporaryFolder()
  const compiled = await compileStore(copyStore('raft', join(folder, 'project')), folder)
  const cluster = await Cluster.open({ ...compiled, servers: 3, port: 0, folder: join(folder, 'data') })
  try {
    return await use(cluster, folder)
  } finally {
    await cluster.stop()
    rmSync(folder, { recursive: true, force: true })
  }
}
