/** The quorums of ABD's reads, writes and write-backs, for `show votes`. A write's query has no row. */
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import type { NodeStep, Pictures, Vote } from '../../world/pictures.ts'

interface Copy {
  readonly value: string | null
}

interface Server {
  readonly copy: Copy
  readonly phase: {
    readonly kind: 'query' | 'record'
    readonly result?: string | null
    readonly answers?: { readonly [server: string]: Copy }
    readonly request: { readonly id: string; readonly client: string; readonly write: string | null }
  } | null
}

const shownValue = (value: unknown): string => (value === null ? EMPTY_TEXT : String(value))

export const abdPictures: Pictures = {
  votes(step: NodeStep<Server, { quorum(servers: number): number }>) {
    const { self, peers, rules, config, received, sent } = step
    const sizeOf = (name: 'r' | 'w'): number => Number(config[name] ?? rules.quorum(peers.length + 1))
    const quorum = sizeOf('w')
    const phase = phaseOf(step)
    const request = phase?.request
    const stored = sent.flatMap(({ to, body: { type, id, value } }): Vote[] => {
      if (type === 'query' && typeof request?.write === 'string')
        return [
          { round: `store ${request.id} at ${self}`, label: `put ${request.write}`, by: request.client },
        ]
      if (type !== 'record' && type !== 'recorded') return []
      const text = shownValue(type === 'record' ? value : received?.body['value'])
      const round = `store ${String(id)} at ${type === 'record' ? self : to}`
      const vote: Vote = { round, node: self, kind: 'stored', value: text, result: `${text} stored`, quorum }
      // If W is given, only the servers that the coordinator waited for belong to the quorum.
      if (type === 'recorded' && typeof config['w'] === 'number')
        return [{ round, node: self, kind: 'stored', value: text }]
      if (type === 'recorded' || request === undefined) return [vote]
      return [{ ...vote, label: request.write === null ? 'write back' : `put ${text}`, by: request.client }]
    })
    return [...readAnswers(step, phase, sizeOf('r')), ...stored, ...acknowledgment(step)]
  },
}

/** Counts a server toward the write quorum when the coordinator receives its acknowledgment. */
function acknowledgment({ self, received, before: { phase } }: NodeStep<Server>): Vote[] {
  if (phase?.kind !== 'record' || received?.body.type !== 'recorded') return []
  const { id } = phase.request
  if (received.body['id'] !== id) return []
  const result = `${shownValue(phase.result)} stored`
  return [{ round: `store ${id} at ${self}`, node: received.from, kind: 'stored', result }]
}

/** Returns the phase that a step belongs to. With R = 1, a query phase ends within its first step. */
function phaseOf({ self, received, sent, before, state }: NodeStep<Server>): Server['phase'] {
  const query = sent.find(({ body }) => body.type === 'query')
  if (query === undefined || received === null || state.phase?.kind === 'query')
    return before.phase ?? state.phase
  const { from: client, body } = received
  const write = body.type === 'put' ? String(body['value']) : null
  return {
    kind: 'query',
    answers: { [self]: before.copy },
    request: { id: String(query.body['id']), client, write },
  }
}

/** Returns the answers that a server has collected for a read. They count once the read has its result. */
function readAnswers(
  { self, received, sent }: NodeStep<Server>,
  phase: Server['phase'],
  quorum: number,
): Vote[] {
  if (phase?.kind !== 'query' || phase.request.write !== null) return []
  const { id, client } = phase.request
  const isAnswer = received?.body.type === 'queried' && received.body['id'] === id
  const answers: { readonly [server: string]: Copy } = {
    ...phase.answers,
    ...(isAnswer && { [received.from]: received.body as unknown as Copy }),
  }
  const ending =
    isAnswer || quorum === 1
      ? sent.find(({ body }) => body.type === 'get_ok' || body.type === 'record')
      : undefined
  return Object.entries(answers).map(([node, { value }]) => ({
    round: `read ${id} at ${self}`,
    label: 'get',
    by: client,
    node,
    kind: 'answered',
    value: shownValue(value),
    quorum,
    ...(ending && { result: `read ${shownValue(ending.body['value'])}` }),
  }))
}
