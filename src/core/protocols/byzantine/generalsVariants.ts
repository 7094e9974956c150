/** Faulty variants of the oral-message and signed-message algorithms. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { DEFAULT_ORDER } from './generals.ts'
import { oralMessages } from './oralMessages.ts'
import { signedMessages } from './signedMessages.ts'

const oral = overrideOf(oralMessages)
const signed = overrideOf(signedMessages)

export const generalsVariants: readonly RuleOverride[] = [
  oral('rounds', 'm', 'there are only m rounds, so the last orders received are never relayed', (m) => m),
  oral('mayBelieve', 'any', 'a lieutenant trusts the sender named in a message', () => true),
  oral(
    'relay',
    'default',
    'a lieutenant relays the default order instead of the one it received',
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
  signed('mayHaveSigned', 'anybody', 'the same general may sign a chain several times', () => true),
  signed(
    'inTime',
    'always',
    'an order counts whenever it arrives, with any number of signatures',
    () => true,
  ),
  signed('keep', 'each', 'an order counts as often as it arrives', (orders, order) =>
    [...orders, order].sort(),
  ),
  signed('mustRelay', 'first', 'only the first order is relayed', (orders) => orders.length === 0),
  signed('mustRelay', 'never', 'no order is relayed', () => false),
  oral(
    'counted',
    'direct-twice',
    'an order that came directly from its general counts twice',
    (own, others) => [...own, ...own, ...others],
  ),
  signed(
    'inTime',
    'one-fewer',
    'an order needs only r - 1 signatures in round r',
    (signatures, round) => signatures >= round - 1,
  ),
  signed.safe('rounds', 'm-plus-two', 'there are m + 2 rounds (safe)', (m) => m + 2),
  signed.safe('decide', 'prefer-attack', 'a lieutenant that holds both orders attacks (safe)', (orders) =>
    orders.includes('attack') ? 'attack' : DEFAULT_ORDER,
  ),
]
