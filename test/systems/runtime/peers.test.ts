/** Tests the links between servers with garbage, partitions, and peers that are dead or don't read. */
import { once } from 'node:events'
import { connect, createServer, type Socket } from 'node:net'
import fc from 'fast-check'
import { expect, onTestFinished, test } from 'vitest'
import { MAX_BACKLOG_BYTES, MIB } from '../../../src/systems/runtime/standalone/limits.ts'
import {
  decodeEnvelope,
  type Envelope,
  encodeEnvelope,
} from '../../../src/systems/runtime/standalone/network/envelope.ts'
import { LineReader } from '../../../src/systems/runtime/standalone/network/lineReader.ts'
import { LOOPBACK, listen } from '../../../src/systems/runtime/standalone/network/listen.ts'
import { Peers } from '../../../src/systems/runtime/standalone/network/peers.ts'
import { until } from './scratch.ts'

async function open(self: string) {
  const received: Envelope[] = []
  const peers = new Peers({ self, secret: 'secret', receive: (one) => received.push(one), warn() {} })
  onTestFinished(() => peers.close())
  return { peers, received, port: await peers.listen() }
}

const note = (text: string) => ({
  from: 'n1',
  to: 'n2',
  op: null,
  body: JSON.stringify({ type: 'note', text }),
})

test('lines are the same however the stream is cut, up to the first long one', () => {
  fc.assert(
    fc.property(fc.array(fc.string({ unit: fc.constantFrom('a', 'b', '\n') })), (chunks) => {
      const [reader, lines] = [new LineReader(4), [] as string[]]
      const isShort = chunks.every((chunk) => reader.read(chunk, (line) => lines.push(line)))
      const all = chunks.join('').split('\n')
      const long = all.findIndex((line) => line.length > 4)
      expect([isShort, lines]).toEqual([long < 0, all.slice(0, long)])
    }),
  )
})

test('an envelope survives any text, and no other line decodes to a malformed one', () => {
  const unit = fc.oneof(fc.nat(127), fc.nat(0xffff)).map((code) => String.fromCharCode(code))
  fc.assert(
    fc.property(fc.string({ unit }), fc.array(fc.jsonValue({ maxDepth: 1 })), (text, junk) => {
      expect(decodeEnvelope(encodeEnvelope(note(text)))?.body).toEqual({ type: 'note', text })
      for (const line of [text, JSON.stringify(junk), JSON.stringify(['n1', 'n2', null, ...junk])])
        expect(decodeEnvelope(line)).toBeNull()
    }),
  )
})

test.each([
  ['a wrong secret', `guess n1\n${encodeEnvelope(note('forged'))}`],
  ['a greeting without an end', 'x'.repeat(1000)],
  ['a line that is not an envelope', `secret n1\n{]\n${encodeEnvelope(note('late'))}`],
])('%s closes the link', async (_, text) => {
  const { peers, port, received } = await open('n2')
  peers.setPorts({ n1: port })
  const socket = connect(port, LOOPBACK).on('error', () => {})
  socket.resume().write(text)
  await new Promise((resolve) => socket.on('close', resolve))
  expect(received).toEqual([])
})

test('messages from across a partition are dropped', async () => {
  const { peers, port, received } = await open('n2')
  peers.setPorts({ n3: port })
  for (const sender of ['n1', 'n3'])
    await once(
      connect(port, LOOPBACK)
        .resume()
        .end(`secret ${sender}\n${encodeEnvelope(note(sender))}`),
      'close',
    )
  expect(received.map(({ body }) => body['text'])).toEqual(['n3'])
})

test('a peer that does not read costs a bounded backlog', { tags: 'full' }, async () => {
  const sockets: Socket[] = []
  const deaf = createServer({ pauseOnConnect: true }, (socket) => sockets.push(socket))
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy()
    deaf.close()
  })
  const { peers } = await open('n1')
  peers.setPorts({ n2: await listen(deaf, 0) })
  const large = note('x'.repeat(MIB))
  for (let i = 0; i < 100; i++) {
    peers.send([large])
    await new Promise(setImmediate)
  }
  expect(peers.backlogBytes).toBeGreaterThan(MAX_BACKLOG_BYTES / 2)
  expect(peers.backlogBytes).toBeLessThan(MAX_BACKLOG_BYTES + 2 * MIB)
})

test('a link recovers after its peer has restarted', async () => {
  const [sender, first, second] = await Promise.all([open('n1'), open('n2'), open('n2')])
  for (const receiver of [first, second]) {
    receiver.peers.setPorts({ n1: sender.port })
    sender.peers.setPorts({ n2: receiver.port })
    await until(() => {
      sender.peers.send([note('hello')])
      return receiver.received.length > 0
    })
    receiver.peers.close()
  }
  expect(second.received[0]).toEqual({
    from: 'n1',
    to: 'n2',
    op: null,
    body: { type: 'note', text: 'hello' },
  })
})
