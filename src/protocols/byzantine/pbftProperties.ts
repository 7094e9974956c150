/** The properties that correct PBFT replicas guarantee, regardless of what Byzantine replicas do. */
import { property } from '../../world/property.ts'

type History = {
  /** The executed commands, keyed by `NODE INDEX`. */
  readonly executed: { readonly [place: string]: string }
  readonly traitors: readonly string[]
}

function executedByCorrect({
  executed,
  traitors,
}: History): readonly (readonly [node: string, index: string, command: string])[] {
  return Object.entries(executed).flatMap(([place, command]) => {
    const [node = '', index = ''] = place.split(' ')
    return traitors.includes(node) ? [] : [[node, index, command] as const]
  })
}

/**
 * Requires correct replicas to agree on the command at each sequence number. Replicas must emit an `execute {
 * index, command }` output for each command that they execute.
 */
export const loyalAgreement = property<History>({
  name: 'Agreement',
  says: 'Agreement: no two loyal replicas execute different commands at the same place',
  first: { executed: {}, traitors: [] },
  see(fold, seen) {
    if (seen.kind === 'traitor') return { ...fold, traitors: [...fold.traitors, seen.node].sort() }
    if (seen.kind !== 'output' || seen.body.type !== 'execute') return fold
    const place = `${seen.node} ${String(seen.body['index'])}`
    return { ...fold, executed: { ...fold.executed, [place]: String(seen.body['command']) } }
  },
  judge: {
    kind: 'always',
    broken(fold) {
      const loyal = executedByCorrect(fold)
      for (const [node, index, command] of loyal)
        for (const [other, place, another] of loyal)
          if (index === place && command !== another)
            return `${node} executed ${command} at place ${index}, and ${other} executed ${another}`
      return null
    },
  },
})

/**
 * Requires that at least one run executes a command. This keeps a search from passing vacuously, since
 * replicas that execute nothing never disagree.
 */
export const loyalExecutes = property<boolean>({
  name: 'SomeExecute',
  says: 'Some execute: in some run a replica executes a command',
  first: false,
  see: (fold, seen) => fold || (seen.kind === 'output' && seen.body.type === 'execute'),
  judge: { kind: 'sometimes', shown: (fold) => fold },
})

type PendingRequests = {
  /** Each client's pending request. A client that sends a new request has abandoned the previous one. */
  readonly open: { readonly [client: string]: { readonly n: number; readonly node: string } }
  readonly traitors: readonly string[]
}

/**
 * Correct replicas eventually reply. Unlike `Answered`, this is required even after Byzantine behavior or
 * message loss. Requests that were pending during a crash are exempt.
 */
export const loyalAnswers = property<PendingRequests>({
  name: 'AnswersInTheEnd',
  says: 'Answers: once all is repaired, every loyal replica answers its clients',
  byName: true,
  first: { open: {}, traitors: [] },
  see(fold, seen) {
    if (seen.kind === 'traitor') return { ...fold, traitors: [...fold.traitors, seen.node] }
    if (seen.kind === 'disturbance' && seen.what === 'crash') return { ...fold, open: {} }
    if (seen.kind !== 'invoke' && seen.kind !== 'return') return fold
    const { client, n } = seen.op
    if (seen.kind === 'invoke') return { ...fold, open: { ...fold.open, [client]: { n, node: seen.to } } }
    if (fold.open[client]?.n !== n) return fold
    const { [client]: _, ...open } = fold.open
    return { ...fold, open }
  },
  judge: {
    kind: 'afterRepair',
    open: ({ open, traitors }) =>
      Object.entries(open)
        .filter(([, { node }]) => !traitors.includes(node))
        .map(([client, { n, node }]) => ({
          node,
          what: `${client}.${n} is answered`,
          why: `${client} asked ${node}, and no answer can come any more`,
          state: 'owes an answer',
        })),
  },
})
