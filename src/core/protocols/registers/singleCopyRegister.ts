/**
 * A register on a single server, modeled on Stateright's example. Every linearizable register must behave
 * like this one.
 */
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { available, linearizableRegister } from '../shared/clients.ts'
import { labelBy } from '../shared/labels.ts'

type Request = { readonly type: 'put'; readonly value: string } | { readonly type: 'get' }

const server = defineNode<{ value: string | null }, Request>({
  start: () => ({ value: null }),
  on: {
    put(state, message, ctx) {
      state.value = message.body.value
      ctx.reply(message, { type: 'put_ok' })
    },
    get: (state, message, ctx) => ctx.reply(message, { type: 'get_ok', value: state.value }),
  },
  picture: ({ value }) => ({ values: { value: value ?? EMPTY_TEXT } }),
})

export const singleCopyRegister = defineProtocol({
  name: 'single-copy-register',
  source: 'the example single-copy-register of Stateright, github.com/stateright/stateright',
  says: 'one server, one value',
  cluster: ['s1'],
  rules: {},
  roles: () => ({ server }),
  requests: {
    put: { to: 'server', fields: { value: 'A' }, says: 'writes the value' },
    get: { to: 'server', fields: {}, says: 'reads the value' },
  },
  properties: [linearizableRegister, available],
  tolerates: [
    // The value is held in memory, and a duplicate write is executed again.
    { faults: ['pause', 'drift', 'delay'] },
  ],
  refusals: 'stay',
  label: labelBy({}),
})
