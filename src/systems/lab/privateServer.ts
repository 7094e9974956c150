/** Starts one private server with the labs' launcher, for a process that talks to it itself. */
import process from 'node:process'
import { ScenarioProblem } from '../../core/scenario/problem.ts'
import { Cluster } from './host/cluster.ts'
import { Host } from './host/host.ts'
import { describeMissing, HOST } from './serverKind.ts'
import { mysql } from './servers/mysql.ts'
import { OWN_LOGIN, postgres } from './servers/postgres.ts'
import { redis } from './servers/redis.ts'

export { HOST, OWN_LOGIN }

const KINDS = { postgres, mysql, redis }

export interface PrivateServer {
  readonly address: { readonly host: string; readonly port: number; readonly password: string }
  /** Such as `PostgreSQL 15.18`. */
  readonly version: string
}

let cluster: Cluster | undefined

/** The server ends with this process, however that ends, and doesn't keep it running. Throws `ScenarioProblem`. */
export async function startPrivateServer(name: keyof typeof KINDS): Promise<PrivateServer> {
  if (process.platform === 'win32') throw new ScenarioProblem(0, 'labs need Linux or macOS; try WSL')
  cluster ??= new Cluster(new Host({ keepsAlive: false }))
  const kind = KINDS[name]
  const version = await kind.version(cluster.tools)
  if (version === null) throw new ScenarioProblem(0, describeMissing(name))
  // A lab's `ready` leaves a connection open, which would keep this process running.
  const ready: typeof kind.ready = async (server) => {
    const connection = await kind.connect(server)
    connection.close()
    return true
  }
  await cluster.add({ ...kind, ready }, [name])
  const { port, password } = cluster.members.at(-1)!.server
  return { address: { host: HOST, port, password }, version }
}
