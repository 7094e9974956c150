/** The TCP links between servers. Like the simulator's network they may lose messages, so nothing piles up. */
import { connect, createServer, type Socket } from 'node:net'
import { MAX_BACKLOG_BYTES, MAX_MESSAGE_BYTES, MIB } from '../limits.ts'
import type { JsonText } from '../node/jsonText.ts'
import { decodeEnvelope, type Envelope, encodeEnvelope, hostOf } from './envelope.ts'
import { LineReader } from './lineReader.ts'
import { LOOPBACK, listen } from './listen.ts'

/** The ports of the servers that are running and on this side of any partition. */
export type PeerPorts = { readonly [server: string]: number }

const RECONNECT_MS = 50
const GREETING_MS = 5000
const MAX_GREETING_LENGTH = 100
const MAX_INCOMING = 64

export interface PeerOptions {
  readonly self: string
  /** A link begins with the line `SECRET SERVER`, so that stray input never reaches a handler. */
  readonly secret: string
  receive(envelope: Envelope): void
  warn(text: string): void
}

export class Peers {
  readonly #server = createServer((socket) => this.#accept(socket))
  readonly #links = new Map<string, Socket>()
  #ports = new Map<string, number>()

  constructor(private readonly options: PeerOptions) {
    this.#server.maxConnections = MAX_INCOMING
  }

  /** Resolves with the port on which the other servers reach this one. */
  listen(): Promise<number> {
    return listen(this.#server, 0)
  }

  setPorts(ports: PeerPorts): void {
    const before = this.#ports
    this.#ports = new Map(Object.entries(ports))
    for (const [name, link] of this.#links) if (this.#ports.get(name) !== before.get(name)) link.destroy()
  }

  /** Sends the messages for each server in one write. */
  send(envelopes: readonly Envelope<JsonText>[]): void {
    const texts = new Map<Socket, string>()
    for (const envelope of envelopes) {
      const link = this.#linkTo(hostOf(envelope.to))
      if (link === null) continue
      const [text, line] = [texts.get(link) ?? '', encodeEnvelope(envelope)]
      if (line.length > MAX_MESSAGE_BYTES)
        this.options.warn(`dropped a message to ${envelope.to} of more than ${MAX_MESSAGE_BYTES / MIB} MiB`)
      else if (link.writableLength + text.length < MAX_BACKLOG_BYTES) texts.set(link, text + line)
    }
    for (const [link, text] of texts) link.write(text)
  }

  /** The amount of data that the peers haven't read yet. */
  get backlogBytes(): number {
    return [...this.#links.values()].reduce((sum, link) => sum + link.writableLength, 0)
  }

  close(): void {
    this.setPorts({})
    this.#server.close()
  }

  #linkTo(name: string): Socket | null {
    const port = this.#ports.get(name)
    if (port === undefined) return null
    const known = this.#links.get(name)
    if (known !== undefined) return known.writable ? known : null
    const link = connect({ port, host: LOOPBACK, noDelay: true })
    link.on('error', () => {}).resume()
    link.on('close', () => setTimeout(() => this.#links.delete(name), RECONNECT_MS))
    link.write(`${this.options.secret} ${this.options.self}\n`)
    this.#links.set(name, link)
    return link
  }

  #accept(socket: Socket): void {
    const lines = new LineReader(MAX_GREETING_LENGTH)
    const deadline = setTimeout(() => socket.destroy(), GREETING_MS)
    let peer: string | null = null
    const onLine = (line: string): void => {
      if (socket.destroyed) return
      if (peer !== null) {
        const envelope = decodeEnvelope(line)
        if (envelope === null) socket.destroy()
        else if (this.#ports.has(peer)) this.options.receive(envelope)
      } else if (line.startsWith(`${this.options.secret} `)) {
        peer = line.slice(this.options.secret.length + 1)
        lines.maxLength = MAX_MESSAGE_BYTES
        clearTimeout(deadline)
      } else socket.destroy()
    }
    socket.setEncoding('utf8')
    socket.on('data', (chunk: string) => lines.read(chunk, onLine) || socket.destroy())
    socket.on('error', () => {})
    socket.on('close', () => clearTimeout(deadline))
  }
}
