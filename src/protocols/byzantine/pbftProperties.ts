/** What loyal replicas promise, whatever the others say. */
import { property } from '../../world/property.ts'

type History = {
  /** What each replica has executed, by `NODE INDEX`. */
  readonly executed: { readonly [place: string]: string }
  readonly traitors: readonly string[]
}

function loyalOf({
  executed,
  traitors,
}: History): readonly (readonly [node: string, index: string, command: string])[] {
  return Object.entries(executed).flatMap(([place, command]) => {
    const [node = '', index = ''] = place.split(' ')
    return traitors.includes(node) ? [] : [[node, index, command] as const]
  })
}

/** Replicas announce `execute { index, command }`. */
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
      const loyal = loyalOf(fold)
      for (const [node, index, command] of loyal)
        for (const [other, place, another] of loyal)
          if (index === place && command !== another)
            return `${node} executed ${command} at place ${index}, and ${other} executed ${another}`
      return null
    },
  },
})

/** For searches: a replica that never executes anything agrees with everybody. */
export const loyalExecutes = property<boolean>({
  name: 'SomeExecute',
  says: 'Some execute: in some run a replica executes a command',
  first: false,
  see: (fold, seen) => fold || (seen.kind === 'output' && seen.body.type === 'execute'),
  judge: { kind: 'sometimes', shown: (fold) => fold },
})

type Waiting = {
  /** The last request of each client, while it has no answer. Before a client asks again, it has given up the one before. */
  readonly open: { readonly [client: string]: { readonly n: number; readonly node: string } }
  readonly traitors: readonly string[]
}

/** Unlike `Answered`, it excuses no lie and no lost message. A replica that crashes may forget what it was asked. */
export const loyalAnswers = property<Waiting>({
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
