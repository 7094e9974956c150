/** Tests the defaults and validation of `defineProtocol`. */
import { expect, test } from 'vitest'
import { defineNode } from '../../src/node/node.ts'
import { defineProtocol, makeModel, variant } from '../../src/world/protocol.ts'

const node = defineNode<object, { type: 'hello' }>({ start: () => ({}), on: {} })
const smallest = defineProtocol({
  name: 'smallest',
  cluster: ['n1', 'n2', 'n3'],
  roles: () => ({ node }),
  properties: [],
})

test('without "assign" every node has the only role, and all others are its peers', () => {
  expect(makeModel(smallest).assignment).toEqual({
    n1: { role: 'node', peers: ['n2', 'n3'], config: {} },
    n2: { role: 'node', peers: ['n1', 'n3'], config: {} },
    n3: { role: 'node', peers: ['n1', 'n2'], config: {} },
  })
  expect(makeModel(smallest, { names: ['a'] }).assignment).toEqual({
    a: { role: 'node', peers: [], config: {} },
  })
})

test('without "rules" a protocol has none to replace', () => {
  expect(() => variant(smallest, 'other', { decide: () => true })).toThrow(
    'smallest has no rule "decide"; it has none',
  )
})

test('two roles need "assign"', () => {
  const both = defineProtocol({
    name: 'both',
    cluster: ['n1', 'n2'],
    roles: () => ({ server: node, client: node }),
    properties: [],
  })
  expect(() => makeModel(both)).toThrow(
    'both has 2 roles (server, client): give it "assign", which says who has which',
  )
})

test('explicit fields override the defaults', () => {
  const given = { source: 'a book', says: 'does it', rules: { one: () => 1 } }
  expect(defineProtocol({ ...smallest, ...given })).toMatchObject(given)
})
