/** Flawed rules for the replicated register and for the cart. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { laterCart } from './cart.ts'
import type { Copy } from './replicatedRegister.ts'

export const flawedReplication: readonly RuleOverride[] = [
  overrideOf('replicated-register')(
    'place',
    'here',
    'every server answers from its own copy, whatever the client wants',
    () => 'here',
  ),
  overrideOf('replicated-register')(
    'place',
    'primary',
    'every request goes to the primary (safe, but a server that is cut off answers nobody)',
    () => 'primary',
  ),
  overrideOf('replicated-register')(
    'mayAnswer',
    'always',
    'a server ignores which version the client has seen',
    () => true,
  ),
  overrideOf('replicated-register')(
    'keep',
    'last-arrived',
    'the copy that arrives last stays, even if it is older',
    (_own: Copy, arrived: Copy) => arrived,
  ),
  overrideOf('cart')('merge', 'last-writer-wins', 'only the later of two carts stays', laterCart),
]
