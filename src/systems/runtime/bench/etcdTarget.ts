/** An etcd cluster as a target, with a minimal gRPC client. Its JSON gateway would cost etcd extra processor time. */
import { get } from 'node:http'
import { type ClientHttp2Session, connect } from 'node:http2'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { freePorts } from '../standalone/cluster/freePorts.ts'
import { LOOPBACK } from '../standalone/network/listen.ts'
import { startServers } from './serverProgram.ts'
import type { Target } from './target.ts'

const CALL_TIMEOUT_MS = 10_000

/** Clients connect to the leader, and share one HTTP/2 connection as the users of an etcd client do. */
export async function etcdTarget(program: string, folder: string, size: number): Promise<Target> {
  const first = await freePorts(0, 2 * size)
  const members = Array.from({ length: size }, (_, i) => ({
    name: `e${i + 1}`,
    clientUrl: `http://${LOOPBACK}:${first + i}`,
    peerUrl: `http://${LOOPBACK}:${first + size + i}`,
  }))
  const argumentLists = members.map(({ name, clientUrl, peerUrl }) => [
    `--name=${name}`,
    `--data-dir=${join(folder, name)}`,
    `--initial-cluster=${members.map((member) => `${member.name}=${member.peerUrl}`).join(',')}`,
    `--listen-client-urls=${clientUrl}`,
    `--advertise-client-urls=${clientUrl}`,
    `--listen-peer-urls=${peerUrl}`,
    `--initial-advertise-peer-urls=${peerUrl}`,
  ])
  const { pids, ready, stop } = await startServers(program, argumentLists, () =>
    Promise.any(members.map(({ clientUrl }) => ifLeader(clientUrl))),
  )
  const session = connect(ready).on('error', () => {})
  return {
    pids,
    connect: async () => ({
      write: (key, value) => call(session, 'Put', [key, value]),
      read: (key) => call(session, 'Range', [key]),
      close() {},
    }),
    stop() {
      session.destroy()
      return stop()
    },
  }
}

async function ifLeader(url: string): Promise<string> {
  const metrics = await new Promise<string>((resolve, reject) => {
    const options = { agent: false, signal: AbortSignal.timeout(1000) }
    get(`${url}/metrics`, options, (response) => resolve(text(response))).on('error', reject)
  })
  if (!/^etcd_server_is_leader 1$/m.test(metrics)) throw new Error('not the leader')
  return url
}

/** Sends a Protocol Buffers message whose fields 1, 2, … are the given short strings. */
function call(session: ClientHttp2Session, method: string, fields: readonly string[]): Promise<void> {
  const message = fields
    .map((field, i) => String.fromCharCode(((i + 1) << 3) | 2, field.length) + field)
    .join('')
  const frame = Buffer.from(`\0\0\0\0${String.fromCharCode(message.length)}${message}`, 'latin1')
  return new Promise((resolve, reject) => {
    const stream = session.request({
      ':method': 'POST',
      ':path': `/etcdserverpb.KV/${method}`,
      'content-type': 'application/grpc',
      te: 'trailers',
    })
    let isOk = false
    stream.setTimeout(CALL_TIMEOUT_MS, () => stream.destroy())
    stream.on('trailers', (trailers) => {
      isOk = trailers['grpc-status'] === '0'
    })
    stream.on('close', () => (isOk ? resolve() : reject(new Error(`a ${method} request failed`))))
    stream.on('error', reject).resume().end(frame)
  })
}
