/** The entry point of a server's process. Standard output is its log, and standard error says why it stopped. */

import { Console } from 'node:console'
import { writeSync } from 'node:fs'
import type { Order, Report } from './cluster/control.ts'
import { MIB } from './limits.ts'
import { pipedProgram } from './lockstep/pipedProgram.ts'
import { loadProgram } from './node/handlerProgram.ts'
import { Problem } from './problem.ts'
import { Server } from './server.ts'

let server: Server | null = null

globalThis.console = new Console(process.stdout)
process.setSourceMapsEnabled(true)
process.on('disconnect', () => process.exit())
// Exiting at once discards the messages that were waiting for a commit, so nothing unsafe is acknowledged.
process.on('uncaughtException', (error) => {
  const lines = error instanceof Problem ? [error.message, error.next ?? ''] : [error?.stack ?? String(error)]
  writeSync(2, `${lines.join('\n')}\n`)
  process.exit(1)
})
process.on('message', obey)

async function obey(order: Order): Promise<void> {
  switch (order.kind) {
    case 'start': {
      const { settings, store } = order
      const program =
        store.kind === 'module' ? await loadProgram(store.bundle) : pipedProgram(store.settings, print)
      server = new Server(settings, program, print)
      return report({ kind: 'listening', peerPort: await server.start() })
    }
    case 'peers':
      return server!.setPeerPorts(order.ports)
    case 'status':
      if (order.shouldProbe) server!.probe()
      return report({ kind: 'status', status: server!.status })
  }
}

function report(message: Report): void {
  process.send?.(message)
}

function print(text: string): void {
  if (process.stdout.writableLength < MIB) process.stdout.write(`${text}\n`)
}
