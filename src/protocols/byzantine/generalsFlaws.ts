/** Faulty variants of the oral-message and signed-message algorithms. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { DEFAULT_ORDER } from './generals.ts'
import { oralMessages } from './oralMessages.ts'
import { signedMessages } from './signedMessages.ts'

const oral = overrideOf(oralMessages)
const signed = overrideOf(signedMessages)

export const flawedGenerals: readonly RuleOverride[] = [
  oral(
    'rounds',
    'm',
    'there are only m rounds, so lieutenants do not learn what the others received last',
    (m) => m,
  ),
  oral('mayBelieve', 'any', 'a lieutenant believes the sender that a message names', () => true),
  oral(
    'relay',
    'default',
    'a lieutenant passes on the default order instead of the received one',
    () => DEFAULT_ORDER,
  ),
  oral('absent', 'nothing', 'an order that does not arrive is not counted', () => null),
  oral(
    'counted',
    'others',
    'an order that came directly from its general is not counted',
    (_own, others) => others,
  ),
  signed('rounds', 'm', 'there are only m rounds, so a late order reaches only some lieutenants', (m) => m),
  signed('mayBelieve', 'any', 'signatures are not checked', () => true),
  signed('mayBelieve', 'last', 'only the last signature is checked', (order, chain, verify) => {
    const { by, signature } = chain.at(-1)!
    return verify(by, { order, chain: chain.slice(0, -1).map((one) => ({ ...one })) }, signature)
  }),
  signed('mayHaveSigned', 'anybody', 'a chain may have several signatures of the same general', () => true),
  signed(
    'inTime',
    'always',
    'an order counts whenever it arrives, with any number of signatures',
    () => true,
  ),
  signed('keep', 'each', 'an order counts as often as it arrives', (orders, order) =>
    [...orders, order].sort(),
  ),
  signed('mustRelay', 'first', 'only the first order is passed on', (orders) => orders.length === 0),
  signed('mustRelay', 'never', 'no order is passed on', () => false),
]
