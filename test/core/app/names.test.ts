/** Tests that the names of actors, slots and channels can be read back, and that only one module spells their marks. */
import { expect, test } from 'vitest'
import {
  countCallDepth,
  findChannelSlot,
  findConnection,
  findRootActor,
  findService,
  findSlotService,
  isOrphan,
  nameCallee,
  nameChannel,
  nameOrphan,
  nameProcess,
  nameSharedSlot,
  SHARED_SLOT,
  stripOrphanMarks,
} from '../../../src/core/base/app/names.ts'
import { codeFiles, readText } from '../../house/source.ts'

test('a callee keeps its root and its service, however many others there are', () => {
  const taken = ['ann›orders›stock', 'ann›orders›stock#2']
  const callee = nameCallee('ann›orders', 'stock', (name) => taken.includes(name))
  expect(callee).toBe('ann›orders›stock#3')
  expect([findRootActor(callee), findService(callee), countCallDepth(callee)]).toEqual(['ann', 'stock', 2])
  expect([findRootActor('ann'), findService('ann'), countCallDepth('ann')]).toEqual(['ann', undefined, 0])
})

test('requests share one slot, and the callees of each service another', () => {
  expect(nameSharedSlot('ann')).toBe(SHARED_SLOT)
  expect(nameSharedSlot('ann›stock#2')).toBe(nameSharedSlot('bob›stock'))
  const slots = [SHARED_SLOT, 'ann', nameSharedSlot('ann›stock'), 'ann›stock#2']
  expect(slots.map(findSlotService)).toEqual([undefined, undefined, 'stock', 'stock'])
})

test('a channel belongs to one process, and not to its successors', () => {
  const channel = nameChannel(nameProcess('ann', 1), 'c0')
  expect(findChannelSlot(channel)).toBe('ann')
  expect([1, 10].map((n) => findConnection(channel, nameProcess('ann', n)))).toEqual(['c0', undefined])
})

test('two orphans of one channel differ, and both lead back to it', () => {
  const first = nameOrphan('ann~0/c0', () => false)
  const second = nameOrphan('ann~0/c0', (name) => name === first)
  expect(second).not.toBe(first)
  expect(['ann~0/c0', first, second].map(isOrphan)).toEqual([false, true, true])
  expect([first, second].map(stripOrphanMarks)).toEqual(['ann~0/c0', 'ann~0/c0'])
})

test('no other code of the checker spells the marks of callees and orphans', () => {
  const files = ['src/core/app', 'src/core/base/app', 'src/systems/app'].flatMap(codeFiles)
  const stripComments = (text) => text.replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, '')
  expect(files.filter((file) => /[›†]/.test(stripComments(readText(file))))).toEqual([
    'src/core/base/app/names.ts',
  ])
})
