/** Opens a port that only this machine can reach. */
import type { AddressInfo, Server } from 'node:net'
import { codeOf, Problem } from '../problem.ts'

export const LOOPBACK = '127.0.0.1'

/** Resolves with the port, which the system chooses if `port` is 0. */
export function listen(server: Server, port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    // The listener stays, so that a later failure to accept a connection doesn't end the process.
    server.on('error', (error) => {
      const why = codeOf(error) === 'EADDRINUSE' ? 'is in use' : `can't be opened (${codeOf(error)})`
      reject(
        new Problem(
          `port ${port} ${why}`,
          'choose other ports with --port N, or any free ones with --port 0',
        ),
      )
    })
    server.listen(port, LOOPBACK, () => resolve((server.address() as AddressInfo).port))
  })
}
