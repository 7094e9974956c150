/** Tests that the Chinese which the program assembles has Chinese punctuation, and leaves messages' labels alone. */
// @module-tag full

import { afterAll, beforeAll, expect, test } from 'vitest'
import { setLanguage } from '../../../cli/course/chooseLanguage.ts'
import { say, t } from '../../../src/core/base/text/language.ts'
import { sentence } from '../../../src/core/draw/declared/drawingSentences.ts'
import { messageLabel } from '../../../src/core/draw/labels.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { translateView } from '../../../src/core/draw/translate/translateView.ts'
import { untriedNotes } from '../../../src/core/run/untriedFaults.ts'
import { happenedText } from '../../../src/exercises/check/report/reportWords.ts'
import { verdictLine, verdictWords } from '../../../src/lessons/run/figure/figureWords.ts'
import { FAMILIES } from '../../content/problems/builtInFamilies.ts'

beforeAll(() => setLanguage('zh-CN'))
afterAll(() => setLanguage('en'))

const spoken = (view) => viewText(view, { width: 80, sentences: true }).trim()

test.each(['has x', 'y=B, want x', 'ok T1 to 2'])('the message "%s" keeps its label', (text) => {
  expect(say(messageLabel({ protocol: { label: () => text } }, { type: 'digest', keys: ['x'] }))).toBe(text)
})

test("only the placeholder for an empty value is translated in a message's label", () => {
  const label = messageLabel({ protocol: { label: () => 'has (empty)' } }, { type: 'digest', keys: [] })
  expect(say(label)).toBe('has（空）')
})

test('a slot has spaces around a name, but not around a Chinese word', () => {
  const change = (name) => t('{name} changes from {was} to {text}', { name, was: 1, text: 2 })
  expect(['任期', 'votedFor'].map(change)).toEqual(['任期从 1 变为 2', 'votedFor 从 1 变为 2'])
})

test("a log's legend keeps the brackets and the space of an entry", () => {
  expect(say('[term entry] committed')).toBe('[任期 条目] 已提交')
  expect(say('(term entry) not known to be committed')).toBe('(任期 条目) 尚未确认提交')
})

test('sentences for a screen reader have full-width punctuation', () => {
  const what = { kind: 'mark', lane: 's2', mark: 'output', text: 'backup is ready' }
  const timeline = { kind: 'timeline', lanes: ['s2'], rows: [{ label: '', step: 0, what }] }
  expect(spoken(timeline)).toBe('s2：备份节点已就绪。')
  expect(sentence('已准备', '投票, 并持久化')).toBe('已准备：投票，并持久化。')
})

test("a table's heading is translated although it is a single word", () => {
  const table = { kind: 'table', columns: ['rejections'], rows: [[{ text: '2.5', tone: 'plain' }]] }
  expect(spoken(table)).toBe('拒绝次数：2.5。')
})

test('a search of one state says that nothing more can happen', () => {
  const bound = { driver: 'explore', worlds: 1, budgets: {} }
  const verdict = { kind: 'held', properties: [{ name: 'Agreement', says: '' }], bound }
  expect(verdictLine(verdict, [])).toContain('不会再发生')
})

test.each([
  ['at ring, n3 has 1681 keys, 1.68 times the mean', '1681 个键'],
  ['at ring, n3 has 4761 requests, 2.52 times the mean', '4761 个请求'],
  ['Stale read: ann read x=(empty), but ann had already written x=1', 'x=（空）'],
  ['m1 was acknowledged, but only b1 has it', '但只有 b1 存有它'],
  ['no account was announced; there was tried', '没有报告过 account'],
  [untriedNotes(['drops', 'crashes'])[0], /未经检验：消息丢失.节点崩溃/],
])('%j leaves no English word in its translation', (text, words) => {
  expect(say(text)).toMatch(words)
})

test('no space follows full-width punctuation', () => {
  const why = 'm1 was acknowledged, but only b1 has it'
  const verdict = { kind: 'broken', properties: [], steps: 1, why }
  expect(verdictWords(verdict, { owners: { m1: 'ann' } }).detail).toContain('m1（ann）已')
  expect(happenedText({ happened: why, cause: why, story: null })).toMatch(/。m1/i)
})

test("a failure's label for a rule's purpose isn't the word for a cause", () => {
  expect(t('Reason: {reason}', { reason: '' })).not.toContain(t('Why'))
})

test("a problem's table has Chinese headings and placeholders, and keeps its data", () => {
  const views = FAMILIES.flatMap(({ versions }) =>
    versions.flatMap(({ picture }) => translateView(picture, say).views),
  )
  const headings = views.flatMap(({ kind, nodes, keys = [], picture }) => {
    if (kind !== 'board') return picture?.points ?? []
    return nodes
      .flatMap(({ values }) => values.map(([column]) => column))
      .filter((one) => !keys.includes(one))
  })
  expect([...new Set(headings)].filter((heading) => !/\p{Script=Han}/u.test(heading))).toEqual([])
  const text = views.map((view) => viewText(view)).join('\n')
  expect(text).not.toMatch(/\(empty\)|no record|its state|in flight/)
  expect(text).toMatch(/currentEpoch.*\p{Script=Han}/u)
  expect(text).toMatch(/^ *rm1 +\p{Script=Han}/mu)
})
