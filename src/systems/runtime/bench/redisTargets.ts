/** The targets that speak the Redis protocol: a store, and Redis itself. */
import { awaitAnswer } from '../awaitAnswer.ts'
import { RedisClient } from '../redisClient.ts'
import type { Cluster } from '../standalone/cluster/cluster.ts'
import { freePorts } from '../standalone/cluster/freePorts.ts'
import { LOOPBACK } from '../standalone/network/listen.ts'
import { startServers } from './serverProgram.ts'
import type { Target, TargetClient } from './target.ts'

/** Starts the cluster. Clients connect to the server that answers requests. */
export async function storeTarget(cluster: Cluster): Promise<Target> {
  const { port } = await awaitAnswer(cluster)
  return {
    pids: cluster.members.map(({ pid }) => pid!),
    connect: () => clientAt(port),
    stop: () => cluster.stop(),
  }
}

/** Starts one Redis server that syncs before it replies. */
export async function redisTarget(program: string, folder: string): Promise<Target> {
  const port = await freePorts(0, 1)
  const settings = { port, bind: LOOPBACK, dir: folder, save: '', appendonly: 'yes', appendfsync: 'always' }
  const args = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, String(value)])
  const { pids, stop } = await startServers(program, [args], async () => (await clientAt(port)).close())
  return { pids, stop, connect: () => clientAt(port) }
}

async function clientAt(port: number): Promise<TargetClient> {
  const client = await RedisClient.connect(port)
  return {
    write: (key, value) => client.call('SET', key, value),
    read: (key) => client.call('GET', key),
    close: () => client.close(),
  }
}
