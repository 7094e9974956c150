/** Runs with long values, many waiting reads, a long series of reads and large terms. */
import { type Body, expecting, type ScriptedRun } from 'splitbrain/checks'
import {
  type Dimension,
  failLarge,
  HUNDREDS,
  LARGE_NUMBERS,
  type LargeRun,
  LONG_STRINGS,
  lengthen,
  MANY_ITEMS,
  playLarge,
  quote,
  repeat,
} from '../../shared/largeInputs.ts'
import { elect, exchange, get, led, put } from './cluster.ts'
import { rules, specification } from './specification.ts'

/** The time within which a read is answered while nothing fails. */
const PROMPT_MS = 200
const SERVERS = ['n1', 'n2', 'n3']

function awaitReply(run: ScriptedRun, server: string, client: string): Body | undefined {
  const first = run.moments.length
  const findReply = () =>
    run.moments
      .slice(first)
      .flatMap(({ sent }) => sent)
      .find(({ to }) => to === client)
  get(run, server, client)
  for (let ms = 0; ms < PROMPT_MS && findReply() === undefined; ms += 4) run.wait(4)
  return findReply()?.body
}

function expectValue(
  run: ScriptedRun,
  server: string,
  client: string,
  value: string,
  dimension: Dimension,
): void {
  const reply = awaitReply(run, server, client)
  if (reply?.type !== 'get_ok')
    failLarge(
      run,
      dimension,
      `${client} sent get to ${server}, and got no get_ok within 200 ms`,
      rules.prompt,
    )
  if (reply['value'] !== value)
    failLarge(
      run,
      dimension,
      `${client} read ${quote(reply['value'])} instead of ${quote(value)}`,
      rules.committed,
    )
}

/** The checks in this file judge each reply themselves, because a long history is slow to linearize. */
const start = (): ScriptedRun => led({ properties: [] })

function readsLongValues(): void {
  const run = start()
  for (const value of ['A', 'B'].map(lengthen)) {
    run.receive('n1', 'writer', { type: 'put', value }).wait(100)
    for (const server of SERVERS) expectValue(run, server, 'ann', value, LONG_STRINGS)
  }
}

function readsInLargeTerms(): void {
  for (const term of [2 ** 16, 2 ** 32]) {
    const run = start()
    run.receive('n1', 'n3', { type: 'RequestVote', term, lastLogTerm: 0, lastLogIndex: 0 })
    put(run.take({ kind: 'fire', node: 'n1', timer: 'election', arg: null }).wait(60), 'n1', `v${term}`).wait(
      60,
    )
    for (const server of SERVERS) expectValue(run, server, 'ann', `v${term}`, LARGE_NUMBERS)
  }
}

/** A counter of reads that wraps around would let an old confirmation pass for a new one. */
function ignoresOldConfirmationsAfterManyReads(): void {
  const run = put(start(), 'n1', 'old').wait(100)
  const first = run.moments.length
  for (let n = 1; n <= HUNDREDS; n++) expectValue(run, n % 50 === 0 ? 'n2' : 'n1', 'ann', 'old', MANY_ITEMS)
  const sent = run.moments.slice(first).flatMap((step) => step.sent)
  const confirmations = sent.filter(({ from, to }) => from === 'n3' && to === 'n1')
  elect(run.drop({}), 'n2', ['n3'])
  exchange(put(exchange(run, 'n2', 'n3'), 'n2', 'new'), 'n2', 'n3')
  get(run, 'n1', 'bob')
  for (const { from, to, body, op } of confirmations) {
    run.drop({ from: 'n1' }).take({ kind: 'deliver', parcel: { from, to, body, op }, injected: true })
    if (run.moments.at(-1)!.sent.some((one) => one.to === 'bob' && one.body['value'] === 'old'))
      failLarge(
        run,
        MANY_ITEMS,
        'stale read: n1 took a confirmation of a much earlier read for a new one',
        rules.fresh,
      )
  }
}

/** A single server needs no messages, so its reads pile up cheaply while a write waits to be applied. */
function servesACrowd(run: LargeRun): void {
  run.wait(400).receive('writer', { type: 'put', value: 'a' })
  const clients = repeat(HUNDREDS, (n) => `c${n}`)
  run.receiveAll(clients.map((from) => [from, { type: 'get' }])).wait(PROMPT_MS)
  for (const to of clients) run.expect({ type: 'get_ok', to }, rules.prompt)
}

export function expectRulesAtScale(): void {
  expecting(LONG_STRINGS.expected, readsLongValues)
  expecting(LARGE_NUMBERS.expected, readsInLargeTerms)
  expecting(MANY_ITEMS.expected, ignoresOldConfirmationsAfterManyReads)
  const single = { self: 'n1', peers: [], config: { electionMs: 150, heartbeatMs: 50 } }
  playLarge(MANY_ITEMS, specification(), single, servesACrowd)
}
