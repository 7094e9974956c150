/** Starts one private server with the labs' launcher. */
import { Cluster } from '../../src/systems/lab/host/cluster.ts'
import { Host } from '../../src/systems/lab/host/host.ts'
import { HOST, type ServerKind } from '../../src/systems/lab/serverKind.ts'

export async function startServer(kind: ServerKind) {
  const host = new Host()
  const cluster = new Cluster(host)
  const stop = async () => {
    await cluster.close()
    await host.close()
  }
  try {
    const version = await kind.version(cluster.tools)
    if (version === null) throw new Error(`install ${kind.install.apt} to run this test`)
    await cluster.add(kind, ['server'])
    const { port, password } = cluster.members[0]!.server
    return { address: { host: HOST, port, password }, version, stop }
  } catch (error) {
    await stop()
    throw error
  }
}
