/** Sends messages from a fork, or from a browser's worker, to its host. */
import type { ReportedEnding } from './ending.ts'
import { nodeModule } from './nodeModule.ts'

/** The file descriptor of the channel to the host, which carries newline-delimited JSON. */
export const CHANNEL = 4

export interface HostChannel {
  /** Sends synchronously, so that the message arrives even if the code that follows never returns. */
  send(json: string): void
  /** Ends this process or worker. */
  end(): void
}

let channel: HostChannel = {
  send(json) {
    const bytes = Buffer.from(`${json}\n`)
    for (let at = 0; at < bytes.length;)
      try {
        at += nodeModule!('node:fs').writeSync(CHANNEL, bytes, at)
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error
      }
  },
  end: () => process.kill(process.pid, 'SIGKILL'),
}

/** Replaces the channel of a fork with that of a browser's worker. */
export function connectHost(own: HostChannel): void {
  channel = own
}

export function sendToHost<Message extends { readonly kind: string }>(message: Message): void {
  channel.send(JSON.stringify(message))
}

/** Reports the exit reason to the host and kills this process immediately. */
export function endFork(ending: ReportedEnding): never {
  sendToHost({ kind: 'ended', ending })
  channel.end()
  throw new Error('a process that was killed goes on')
}
