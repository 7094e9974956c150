/** Finds consecutive free ports on the loopback interface. */
import { randomInt } from 'node:crypto'
import { createServer } from 'node:net'
import { listen } from '../network/listen.ts'
import { Problem } from '../problem.ts'

/** Below the ports that systems give to outgoing connections, which could take one while its server is down. */
const RANGE = [20_000, 32_000] as const
const ATTEMPTS = 20

/** Returns the first of `count` free ports: `first`, or any if that is 0. Throws a `Problem` if one is in use. */
export async function freePorts(first: number, count: number): Promise<number> {
  if (first + count > 65_536)
    throw new Problem(
      `${count} servers need the ports ${first} to ${first + count - 1}, but the last is 65535`,
    )
  for (let attempt = 1; ; attempt++) {
    const start = first === 0 ? randomInt(...RANGE) : first
    try {
      for (let port = start; port < start + count; port++) {
        const server = createServer((socket) => socket.destroy())
        await listen(server, port)
        await new Promise((resolve) => server.close(resolve))
      }
      return start
    } catch (error) {
      if (first !== 0 || attempt === ATTEMPTS) throw error
    }
  }
}
