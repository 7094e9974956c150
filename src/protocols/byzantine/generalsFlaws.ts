/** Flawed rules for the two algorithms of the Byzantine generals. */
import type { RuleOverride } from '../../world/model.ts'
import { DEFAULT_ORDER } from './generals.ts'
import type { OralMessagesRules } from './oralMessages.ts'
import type { SignedMessagesRules } from './signedMessages.ts'

function oral<Name extends keyof OralMessagesRules & string>(
  rule: Name,
  name: string,
  is: OralMessagesRules[Name],
  says: string,
): RuleOverride {
  return { protocol: 'oral-messages', rule, name, says, is }
}

function signed<Name extends keyof SignedMessagesRules & string>(
  rule: Name,
  name: string,
  is: SignedMessagesRules[Name],
  says: string,
): RuleOverride {
  return { protocol: 'signed-messages', rule, name, says, is }
}

export const flawedGenerals: readonly RuleOverride[] = [
  oral(
    'rounds',
    'm',
    (m) => m,
    'there are only m rounds, so lieutenants do not learn what the others received last',
  ),
  oral('mayBelieve', 'any', () => true, 'a lieutenant believes the sender that a message names'),
  oral(
    'relay',
    'default',
    () => DEFAULT_ORDER,
    'a lieutenant passes on the default order instead of the received one',
  ),
  oral('absent', 'nothing', () => null, 'an order that does not arrive is not counted'),
  oral(
    'counted',
    'others',
    (_own, others) => others,
    'an order that came directly from its general is not counted',
  ),
  signed('rounds', 'm', (m) => m, 'there are only m rounds, so a late order reaches only some lieutenants'),
  signed('mayBelieve', 'any', () => true, 'signatures are not checked'),
  signed(
    'mayBelieve',
    'last',
    (order, chain, verify) => {
      const { by, signature } = chain.at(-1)!
      return verify(by, { order, chain: chain.slice(0, -1).map((one) => ({ ...one })) }, signature)
    },
    'only the last signature is checked',
  ),
  signed('mayHaveSigned', 'anybody', () => true, 'a chain may have several signatures of the same general'),
  signed(
    'inTime',
    'always',
    () => true,
    'an order counts whenever it arrives, with any number of signatures',
  ),
  signed(
    'keep',
    'each',
    (orders, order) => [...orders, order].sort(),
    'an order counts as often as it arrives',
  ),
  signed('mustRelay', 'first', (orders) => orders.length === 0, 'only the first order is passed on'),
  signed('mustRelay', 'never', () => false, 'no order is passed on'),
]
