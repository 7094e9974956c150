/** Starts one private server with the labs' launcher, for a process that talks to it itself. */
import process from 'node:process'
import { ScenarioProblem } from '../../core/scenario/problem.ts'
import { temporaryProblem } from '../../host/files/temporaryFolder.ts'
import { MachineProblem } from '../../host/sandbox/machineProblem.ts'
import { Cluster } from './host/cluster.ts'
import { Host } from './host/host.ts'
import { describeMissing, HOST } from './serverKind.ts'
import { mysql } from './servers/mysql.ts'
import { OWN_LOGIN, postgres } from './servers/postgres.ts'
import { redis } from './servers/redis.ts'

export { HOST, OWN_LOGIN }

const KINDS = { postgres, mysql, redis }
/** A reset between two schedules uses VACUUM's option PROCESS_TOAST. */
const MIN_POSTGRES = 14

export interface PrivateServer {
  readonly address: { readonly host: string; readonly port: number; readonly password: string }
  /** Such as `PostgreSQL 15.18`. */
  readonly version: string
}

let cluster: Cluster | undefined

/**
 * The server ends with this process, however that ends, and doesn't keep it running. Throws `ScenarioProblem`
 * or `MachineProblem`.
 */
export async function startPrivateServer(name: keyof typeof KINDS): Promise<PrivateServer> {
  try {
    return await start(name)
  } catch (error) {
    const { code, syscall, message } = error as NodeJS.ErrnoException
    if (syscall === 'mkdtemp') throw temporaryProblem(code!)
    // The message may be ours, or the end of a server's log.
    throw /no space left on device/i.test(message) ? temporaryProblem('ENOSPC') : error
  }
}

async function start(name: keyof typeof KINDS): Promise<PrivateServer> {
  if (process.platform === 'win32') throw new ScenarioProblem(0, 'labs need Linux or macOS; try WSL')
  cluster ??= new Cluster(new Host({ keepsAlive: false }))
  const kind = KINDS[name]
  const version = await kind.version(cluster.tools)
  if (version === null) throw new ScenarioProblem(0, describeMissing(name))
  if (name === 'postgres' && Number(/\d+/.exec(version)) < MIN_POSTGRES)
    throw new MachineProblem(
      'setup',
      `real checks need PostgreSQL ${MIN_POSTGRES} or later, but found ${version}`,
      'install a newer version, and put its bin folder first on the PATH',
    )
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
