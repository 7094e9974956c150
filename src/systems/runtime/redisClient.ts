/** A small Redis client for the load of `chaos` and `bench`. It never retries, so every outcome is the server's. */
import { connect, type Socket } from 'node:net'
import { GIVE_UP_MS } from './standalone/limits.ts'
import { LOOPBACK } from './standalone/network/listen.ts'
import { bulk } from './standalone/redis/replies.ts'

export type RedisValue = string | number | null

/** The server replied with an error. */
export class ErrorReply extends Error {}

export class RedisClient {
  #input = ''
  #pending: { resolve(value: RedisValue): void; reject(error: Error): void } | null = null

  static connect(port: number): Promise<RedisClient> {
    return new Promise((resolve, reject) => {
      const socket = connect({ port, host: LOOPBACK, noDelay: true }, () => resolve(new RedisClient(socket)))
      socket.on('error', reject)
    })
  }

  private constructor(private readonly socket: Socket) {
    socket.on('data', (chunk: Buffer) => this.#read(chunk.toString('latin1')))
    // A server that is stuck in a handler doesn't even report a timeout.
    socket.setTimeout(2 * GIVE_UP_MS, () => socket.destroy())
    socket.on('close', () => this.#pending?.reject(new Error('the connection was closed')))
  }

  /** Sends one command. The last one must have finished. */
  call(...words: readonly string[]): Promise<RedisValue> {
    return new Promise((resolve, reject) => {
      if (this.socket.destroyed) return reject(new Error('the connection was closed'))
      this.#pending = { resolve, reject }
      this.socket.write(`*${words.length}\r\n${words.map(bulk).join('')}`, 'latin1')
    })
  }

  close(): void {
    this.socket.destroy()
  }

  #read(chunk: string): void {
    this.#input += chunk
    const input = this.#input
    const end = input.indexOf('\r\n')
    if (end < 0) return
    const [type, text] = [input[0], input.slice(1, end)]
    const length = type === '$' ? Number(text) : -1
    if (length >= 0 && input.length < end + length + 4) return
    this.#input = ''
    if (type === '-') this.#pending?.reject(new ErrorReply(text))
    else if (type === '$') this.#pending?.resolve(length < 0 ? null : input.slice(end + 2, end + 2 + length))
    else this.#pending?.resolve(type === ':' ? Number(text) : text)
  }
}
