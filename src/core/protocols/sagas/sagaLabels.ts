/** Names the messages of sagas and of TCC. */
import { commitLabel } from '../commit/atomicCommit.ts'
import { labelByTransaction } from '../commit/commitLabels.ts'
import { formatValue, labelBy } from '../shared/labels.ts'

export const sagaLabel = labelBy({
  begin: ({ saga }) => ['begin', '|', `saga ${formatValue(saga)}`],
  do: ({ saga }) => ['do step', '|', `in saga ${formatValue(saga)}`],
  done: ({ saga }) => ['done', '|', `in saga ${formatValue(saga)}`],
  refused: ({ saga }) => ['refused', '|', `in saga ${formatValue(saga)}`],
  undo: ({ saga }) => ['compensate', '|', `in saga ${formatValue(saga)}`],
  undone: ({ saga }) => ['compensated', '|', `in saga ${formatValue(saga)}`],
  heard: ({ what, saga }) => ['ack', `of ${what} event`, `saga ${saga}`],
  begin_ok: ({ outcome, saga }) => ['reply', formatValue(outcome), `saga ${formatValue(saga)}`],
  restock: ({ amount }) => ['restock', `amount ${amount}`],
  spend: ({ amount }) => ['spend', `amount ${amount}`],
  spend_ok: ({ taken }) => ['spent', `amount ${taken}`],
  step: ({ times }) => (times === 0 ? '' : times === 1 ? 'step done' : `step done ${times} times`),
  saga: ({ outcome }) => `${outcome}`,
  recovered: '',
})

export const tccLabel = labelBy(
  {
    try: ({ tx, amount }) => ['Try', '|', formatValue(tx), amount !== undefined && `amount ${amount}`],
    confirm: ({ tx }) => ['Confirm', '|', formatValue(tx)],
    cancel: ({ tx }) => ['Cancel', '|', formatValue(tx)],
    begin_ok: ({ phase, outcome = phase!, tx }) => [
      'reply',
      outcome === 'confirm' ? 'confirmed' : outcome === 'cancel' ? 'canceled' : formatValue(outcome),
      formatValue(tx),
    ],
    read_ok: ({ available }) => ['returns', `${available} available`],
    buy: ({ amount }) => ['buy', `for amount ${amount}`],
    buy_ok: ({ paid }) => ['reply', paid ? 'paid' : 'refused'],
    account: ({ available, has }) =>
      has === undefined ? `${available} available` : `${available} of ${has} available`,
    vote: ({ yes }) => (yes ? '' : 'refuses'),
    decide: ({ decision }) => (decision === 'commit' ? 'confirm' : 'cancel'),
  },
  labelBy({ effect: (body) => commitLabel(body)! }, labelByTransaction),
)
