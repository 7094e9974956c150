/** Tests how a label is shortened, and what stands in for a missing one. */
import { expect, test } from 'vitest'
import { fullLabel, labelOf } from '../../../src/core/draw/labels.ts'
import type { Model } from '../../../src/core/world/model.ts'

const modelWith = (label?: (body) => unknown) => ({ protocol: { label } }) as Model
const REQUEST = modelWith(() => ['RequestVote', 'term 2', false, 'lastLogTerm 1', '', 'lastLogIndex 3'])
const body = { type: 'ask' }

test('drops whole parts from the right, and keeps them in the full form', () => {
  expect(labelOf(REQUEST, body)).toBe('RequestVote term 2')
  expect(fullLabel(REQUEST, body)).toBe('RequestVote term 2, lastLogTerm 1, lastLogIndex 3')
})

test('keeps the first part, however long it is', () => {
  const model = modelWith(() => ['promise', 'ballot 1, voted A in ballot 0', 'slot 1'])
  expect(labelOf(model, body)).toBe('promise ballot 1, voted A in ballot 0')
})

test('keeps the parts before the divider, and no others', () => {
  const long = ['PRE-PREPARE', 'a long command', 'seq 1', 'view 0']
  expect(
    labelOf(
      modelWith(() => [...long, '|', 'signed']),
      body,
    ),
  ).toBe('PRE-PREPARE a long command, seq 1, view 0')
  expect(
    labelOf(
      modelWith(() => ['a very long name of a message', '|', 't1']),
      body,
    ),
  ).toBe('a very long name of a message')
})

test('shows a plain string as it is', () => {
  const text = 'a label of my own, with commas, and more than 27 characters'
  expect(
    labelOf(
      modelWith(() => text),
      body,
    ),
  ).toBe(text)
})

test('shows the fields of a message without a label, and its short lists in full', () => {
  const order = { type: 'order', chain: ['c', 'l1'], log: Array(30).fill(7) }
  expect(labelOf(modelWith(), order)).toBe('order chain=[c l1]')
  expect(fullLabel(modelWith(), order)).toBe('order chain=[c l1], log=[30 items]')
})

test.each([
  [{ type: 'ack', term: 1, index: 2 }, 'T1 ok 2'],
  [{ type: 'ack', term: 1 }, 'ack term=1'],
  [{ type: 'ack', index: 2 }, 'ack index=2'],
  [{ type: 'ack', term: 1, index: 'undefined' }, 'T1 ok undefined'],
])('labels %j as %s', (message, text) => {
  expect(
    labelOf(
      modelWith(({ term, index }) => `T${term} ok ${index}`),
      message,
    ),
  ).toBe(text)
})

test('shows the fields if the label throws, as it may on a message of a learner', () => {
  expect(
    labelOf(
      modelWith(({ log }) => log.join()),
      { type: 'copy', log: 3 },
    ),
  ).toBe('copy log=3')
})
