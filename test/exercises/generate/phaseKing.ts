/** The phase king algorithm for five nodes, of which one may be Byzantine. */
import { type Context, defineNode, defineProtocol, type Flaw, property } from 'splitbrain'

const rules = {
  phases: (): number => 2,
  keeps: (votes: number): boolean => votes >= 4,
  isKing: (from: string, phase: number): boolean => from === `n${phase}`,
  isNew: (hasVoted: boolean): boolean => !hasVoted,
}

type In =
  | { type: 'propose'; value: number }
  | { type: 'vote'; phase: number; value: number }
  | { type: 'king'; phase: number; value: number }
type Vote = { from: string; phase: number; value: number }
type State = { phase: number; value: number; support: number; votes: Vote[]; kings: Record<string, number> }

function general(rule: typeof rules) {
  function vote(state: State, ctx: Context): void {
    state.phase += 1
    const { phase, value } = state
    state.votes.push({ from: ctx.self, phase, value })
    ctx.broadcast({ type: 'vote', phase, value })
    ctx.arm('count', 50)
  }
  return defineNode<State, In>({
    start: () => ({ phase: 0, value: 0, support: 0, votes: [], kings: {} }),
    on: {
      propose(state, request, ctx) {
        if (ctx.peers.includes(request.from)) return
        state.value = request.body.value
        ctx.reply(request, { type: 'propose_ok' })
        vote(state, ctx)
      },
      vote({ votes }, { from, body: { phase, value } }) {
        if (rule.isNew(votes.some((one) => one.from === from && one.phase === phase)))
          votes.push({ from, phase, value })
      },
      king({ kings }, { from, body }) {
        if (rule.isKing(from, body.phase)) kings[body.phase] ??= body.value
      },
    },
    timers: {
      count(state, ctx) {
        const { phase } = state
        const votesFor = (value: number) =>
          state.votes.filter((one) => one.phase === phase && one.value === value).length
        state.value = votesFor(1) > votesFor(0) ? 1 : 0
        state.support = votesFor(state.value)
        if (ctx.self === `n${phase}`) ctx.broadcast({ type: 'king', phase, value: state.value })
        ctx.arm('obey', 50)
      },
      obey(state, ctx) {
        if (!rule.keeps(state.support)) state.value = state.kings[state.phase] ?? state.value
        if (state.phase < rule.phases()) vote(state, ctx)
        else ctx.output({ type: 'decide', value: state.value })
      },
    },
    picture: ({ phase, value }) => ({ values: { phase, value } }),
  })
}

type Fold = { traitors: string[]; proposed: Record<string, number>; decided: Record<string, number> }

function requirement(
  name: string,
  kind: 'always' | 'atRest',
  holds: (proposed: number[], decided: number[]) => boolean,
) {
  const correct = ({ traitors }: Fold, values: Record<string, number>) =>
    Object.entries(values).flatMap(([node, value]) => (traitors.includes(node) ? [] : value))
  return property<Fold>({
    name,
    first: { traitors: [], proposed: {}, decided: {} },
    see(fold, seen) {
      if (seen.kind === 'traitor') return { ...fold, traitors: [...fold.traitors, seen.node] }
      if (seen.kind === 'invoke')
        return { ...fold, proposed: { ...fold.proposed, [seen.to]: Number(seen.body.value) } }
      if (seen.kind !== 'output') return fold
      return { ...fold, decided: { ...fold.decided, [seen.node]: Number(seen.body.value) } }
    },
    judge: {
      kind,
      broken: (fold) =>
        holds(correct(fold, fold.proposed), correct(fold, fold.decided))
          ? null
          : `the correct nodes decide ${correct(fold, fold.decided).join(', ')}`,
    },
  })
}

export const phaseKing = defineProtocol({
  name: 'phase-king',
  cluster: ['n1', 'n2', 'n3', 'n4', 'n5'],
  timing: 'synchronous',
  rules,
  roles: (rule) => ({ general: general(rule) }),
  requests: {
    propose: {
      to: 'general',
      fields: { value: 0 },
      inputs: [{ value: 0 }, { value: 1 }],
      says: 'gives a node its input',
    },
  },
  properties: [
    requirement('Agreement', 'always', (_, decided) => new Set(decided).size <= 1),
    requirement('Validity', 'always', (proposed, decided) =>
      decided.every((value) => proposed.includes(value)),
    ),
    requirement('Termination', 'atRest', (proposed, decided) => proposed.length === decided.length),
  ],
  tolerates: [{ faults: ['byzantine'] }],
})

export const flaws: Flaw<typeof phaseKing>[] = [
  { rule: 'phases', name: 'one', says: 'there is only one phase', is: () => 1 },
  { rule: 'keeps', name: 'majority', says: 'a majority overrules the king', is: (votes) => votes >= 3 },
  { rule: 'keeps', name: 'all', says: 'only unanimity overrules the king', is: (votes) => votes >= 5 },
  { rule: 'isKing', name: 'anyone', says: 'anyone may speak as the king', is: () => true },
  { rule: 'isNew', name: 'always', says: 'a repeated vote counts again', is: () => true },
]
