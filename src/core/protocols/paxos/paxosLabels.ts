/** Names the messages of Paxos and its relatives. */

import type { Label } from '../../base/label.ts'
import type { Body } from '../../node/node.ts'
import { formatValue, labelBy, valuePart } from '../shared/labels.ts'

/** The dueling proposers have no values, and the register's proposals wrap theirs. */
function labelProposal({ type, ballot, value, proposal }: Body): Label {
  const shown = (proposal as Body | undefined)?.['value'] ?? value
  return [type, shown !== undefined && valuePart(shown), `ballot ${ballot}`, '|']
}

export const paxosLabel = labelBy({
  propose: ({ value }) => ['propose', valuePart(value)],
  propose_ok: ({ value }) => ['reply', `chosen ${valuePart(value)}`],
  prepare: ({ ballot }) => ['prepare', `ballot ${ballot}`],
  promise: ({ ballot, vval = null, vballot }) =>
    vval === null
      ? ['promise', `ballot ${ballot}`]
      : ['promise', `ballot ${ballot}, voted ${valuePart(vval)} in ballot ${vballot}`],
  accept: labelProposal,
  accepted: labelProposal,
  decided: labelProposal,
  any: ({ ballot }) => ['accept', `any value, ballot ${ballot}`],
  beaten: ({ ballot }) => ['rejected', `ballot ${ballot}`],
  refused: ({ ballot }) => ['rejected', `ballot ${ballot}`],
  decide: ({ value }) => `decide ${value}`,
})

/** The exercise calls a value `command`, and a vote's ballot `ballot`. */
function readValue({ value, vval, command }: Body): string {
  const found = [value, vval, command].find((one) => one !== undefined)
  return found === null ? 'no-op' : formatValue(found)
}

export const multiPaxosLabel = labelBy(
  {
    submit: (body) => ['submit', readValue(body)],
    submit_ok: ({ index }) => ['reply', `applied at slot ${index}`],
    prepare: ({ ballot, from }) => ['prepare', `ballot ${ballot}`, from !== undefined && `from slot ${from}`],
    promise({ ballot, votes }) {
      const all = (votes as Body[]).map(
        (one) => `${readValue(one)} in slot ${one['slot']} from ballot ${one['vballot'] ?? one['ballot']}`,
      )
      if (all.length === 1) return ['promise', `ballot ${ballot}, voted ${all[0]}`]
      return [
        'promise',
        `ballot ${ballot}`,
        all.length === 0 ? 'no votes' : `${all.length} votes`,
        all.join(' and '),
      ]
    },
    accept: (body) => ['accept', `${readValue(body)}, slot ${body['slot']}`, `ballot ${body['ballot']}`, '|'],
    accepted: ({ slot, ballot }) => ['accepted', `slot ${slot}`, `ballot ${ballot}`, '|'],
    chosen: (body) => ['chosen', `${readValue(body)}, slot ${body['slot']}`],
    heartbeat: ({ ballot, applied }) => [
      'heartbeat',
      '|',
      `ballot ${ballot}`,
      `applied up to slot ${applied}`,
    ],
    ask: ({ from }) => ['catch up', `from slot ${from}`],
    lead: ({ ballot }) => ['lead', `ballot ${ballot}`],
    elected: ({ ballot }) => `leads ballot ${ballot}`,
    apply: (body) => `apply ${readValue(body)}, slot ${body['index']}`,
  },
  paxosLabel,
)
