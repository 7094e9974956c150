/** Reports a Raft candidate that wins without a majority. */
import type { ScriptedRun } from 'splitbrain/checks'
import { countSenders } from './countSenders.ts'

/** Fails if any server has been elected, and says how many votes it had, including its own. */
export function expectNotElected(run: ScriptedRun): void {
  const elected = run.outputs.find(({ body }) => body.type === 'elected')
  if (elected === undefined) return
  const term = Number(elected.body['term'])
  const steps = run.moments.slice(0, run.moments.findIndex(({ outputs }) => outputs.includes(elected)) + 1)
  const votes = 1 + countSenders(steps, elected.node, { type: 'RequestVoteResult', term, voteGranted: true })
  run.fail(
    `${elected.node} was elected in term ${term} with the votes of ${votes} of ${run.model.cluster.names.length} servers`,
    undefined,
    { node: elected.node, type: 'elected', term },
  )
}
