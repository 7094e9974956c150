/** Names the messages of the commit protocols. */
import type { Label } from '../../base/label.ts'
import type { Body } from '../../node/node.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { commitLabel } from './atomicCommit.ts'

/** Names a message by its type and, if it has one, its transaction. */
export function labelByTransaction({ type, tx }: Body): Label {
  return tx === undefined ? type : [type, '|', formatValue(tx)]
}

export function labelOutcome({ decision, tx }: Body): Label {
  return [
    'reply',
    decision === 'commit' ? 'committed' : decision === 'abort' ? 'aborted' : formatValue(decision),
    formatValue(tx),
  ]
}

/** For a protocol that runs a single transaction, whose messages don't name it. */
export const oneCommitLabel = labelBy(
  {
    vote: (body) => [commitLabel(body)],
    decision: ({ decision }) => [formatValue(decision)],
    inquire: ['inquire'],
  },
  (body) => commitLabel(body) ?? body.type,
)

export const twoPhaseLabel = labelBy(
  {
    vote: (body) => [commitLabel(body), '|', `on ${formatValue(body['tx'])}`],
    decision: ({ decision, tx }) => [formatValue(decision), '|', formatValue(tx)],
    inquire: ({ tx }) => ['inquire', '|', `about ${formatValue(tx)}`],
    begin_ok: labelOutcome,
  },
  (body) => commitLabel(body) ?? labelByTransaction(body),
)

export const threePhaseLabel = labelBy(
  {
    decision: ({ decision }) => [decision === 'commit' ? 'doCommit' : formatValue(decision)],
    down: ({ who }) => ['detector:', `${who} is down`],
    stateRequest: ['state request'],
    state: ({ phase }) => ['state report:', formatValue(phase)],
    // The diagram already shows the `stop` timer.
    stop: '',
  },
  oneCommitLabel,
)

const XA_CODES: { readonly [outcome: string]: string } = {
  ok: 'XA_OK',
  unknown: 'XAER_NOTA',
  'commit by hand': 'XA_HEURCOM',
  'abort by hand': 'XA_HEURRB',
}

export function labelXaCall({ type, tx }: Body): Label {
  return [`xa_${type}`, '|', tx !== undefined && formatValue(tx)]
}

export function labelXaAnswer({ call, outcome, tx }: Body): Label {
  return [XA_CODES[String(outcome)] ?? formatValue(outcome), `for xa_${call}`, formatValue(tx)]
}

export const xaLabel = labelBy(
  {
    start: labelXaCall,
    end: labelXaCall,
    prepare: labelXaCall,
    commit: labelXaCall,
    rollback: labelXaCall,
    forget: labelXaCall,
    recover: labelXaCall,
    answer: labelXaAnswer,
    list: ({ branches }) => ['in doubt:', formatValue(branches)],
    vote: ({ yes }) => (yes ? 'votes yes' : 'votes no'),
    decide: ({ decision, byHand }) => (byHand ? `${decision} by hand` : `${decision}`),
    erase: 'erases record',
    report: ({ at }) => `damage at ${at}`,
  },
  oneCommitLabel,
)
