/** Pins the state that each verb leads to, because saved files contain verbs. A change here needs a migration. */
// @module-tag full
import { expect, test } from 'vitest'
import { protocols } from '../../../../src/core/protocols/index.ts'
import { stateHash } from '../../../../src/core/run/trace/stateHash.ts'
import { Typist } from '../prompt/typist.ts'
import RELEASED from './verbStates.json' with { type: 'json' }

const PINNED: { [protocol: string]: string[][] } = RELEASED

test.each(protocols.filter(({ requests }) => requests).map(({ name }) => name))('%s', (name) => {
  const typist = new Typist(name)
  const reached = PINNED[name]!.map(([line]) => {
    typist.type(line!)
    return [line, stateHash(typist.session.world)]
  })
  expect(reached).toEqual(PINNED[name])
})
