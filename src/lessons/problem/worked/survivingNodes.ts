/** Works out what 3PC's termination protocol can decide, if at most one participant fails. */
import { type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import { type Named, namesOf, no, nodesOf, table, type WorkedProblem, yes } from './workedProblem.ts'

interface Node {
  readonly phase: string
}

export const survivingNodes: WorkedProblem = {
  facts: (session) =>
    table(
      ['', 'its state'],
      nodesOf<Node>(session, '').map((node) => [node.name, stateOf(node)]),
    ),

  solve(session, outcome) {
    const ready = nodesOf<Node>(session, 'p').filter(({ phase }) => phase === 'preCommitted')
    const [first, second] = ready
    if (outcome === 'commit') {
      if (first)
        return yes(sentence`They can commit: ${first.name} is pre-committed, and may survive to report that.`)
      return nodesOf<Node>(session, 'c')[0]!.phase === 'preCommitted'
        ? no(sentence`They can't commit: no participant is pre-committed, and they can't see c's state.`)
        : no(sentence`They can't commit: no participant is pre-committed.`)
    }
    if (first === undefined) return yes(sentence`They can abort: no participant is pre-committed.`)
    if (second === undefined)
      return yes(
        sentence`They can abort: ${first.name} is the only pre-committed participant, and may fail before anyone learns that.`,
      )
    return no(
      sentence`They can't abort: ${namesOf(ready)} are pre-committed, and at most one of them can fail.`,
    )
  },
}

function stateOf({ name, phase }: Named<Node>): LocalizableText {
  if (phase === 'preCommitted') return sentence`is pre-committed`
  if (name === 'c') return sentence`is collecting votes`
  return phase === 'wait' ? sentence`has voted Yes, and waits` : sentence`hasn't voted yet`
}
