/** Extracts templates from source code, and translates finished text with them. */

import { expect, test } from 'vitest'
import { label } from '../../../src/core/base/text/localizableText.ts'
import type { View } from '../../../src/core/base/views/view.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { createTranslator } from '../../../src/core/draw/translate/createTranslator.ts'
import { Templates } from '../../../src/core/draw/translate/templates.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import { templatesIn } from '../../../src/lessons/translate/templatesIn.ts'
import { phrasesIn, runPhrases } from '../../../src/lessons/translate/useLanguage.ts'

/** The source is written with `#{…}` for `${…}`. */
const extracted = (source: string) =>
  templatesIn('a.ts', source.replaceAll('#{', '${'), { hasSummaries: true }).flatMap(({ texts }) => texts)

test.each([
  ['f(`#{tx} was aborted by #{node}`)', ['{1} was aborted by {2}']],
  [
    "f(`#{who} #{one ? 'is' : 'are'} down, so #{one ? 'it' : 'they'} lost`)",
    ['{1} is down, so it lost', '{1} are down, so they lost'],
  ],
  ['sentence`#{node} holds #{one ? a : b}`', ['{1} holds {2}']],
  ["label('synced'); data('not synced')", ['synced']],
  ["count(n, 'crash', 'crashes')", ['{n} crash', '{n} crashes']],
  [
    "f(`#{a} won, though #{b} led`.replace(/, though (\\S+) led$/, ' while $1 still led'))",
    ['{1} won while {2} still led'],
  ],
  [
    '/** Counts a vote. */\nfunction vote() {\n  // 1. Abort on\n  // a No.\n}',
    ['Counts a vote.', 'Abort on a No.'],
  ],
  [
    "if (x === 'in doubt') throw new Error('the index is corrupt'); ctx.disk.read(`decision #{tx}`); t('Try again')",
    [],
  ],
])('%s', (source, expected) => {
  expect(extracted(source)).toEqual(expected)
})

const templates = new Templates({
  'held in {1}': '在{1}中成立',
  'all {1} up to depth {2}': '深度 {2} 以内的全部 {1}',
  '{n} states': '{n} 个状态',
  '{n} crash': '{n} 次崩溃',
  '{1} in {2}': '{2} 里的 {1}',
  '{1} read {2} at {3}': '{1} 在 {3} 读到 {2}',
  'Send the vote.': '发送投票。',
  leader: '领导者',
})

test.each([
  [
    'Held in all 1,288 states up to depth 11; 1 crash.',
    '在深度 11 以内的全部 1,288 个状态中成立；1 次崩溃。',
  ],
  ['  5. Send the vote.', '  5. 发送投票。'],
  ['ann read "x at y" at s1', 'ann 在 s1 读到 "x at y"'],
  ['ann read id=x! at s1', 'ann 在 s1 读到 id=x!'],
  ['leader', 'leader'],
  ['several states', 'several states'],
  ['the key is not in the log', 'the key is not in the log'],
])('%s', (english, chinese) => {
  expect(templates.say(english)).toBe(chinese)
})

const translator = createTranslator(() => ({
  ...runPhrases('zh-CN', process.cwd(), ['commands', 'checks', 'runs']),
  ...phrasesIn('lessons/zh-CN/exercises/tcc.po', 'zh-CN', 'exercises'),
}))

const say = (text: string) => translator.say({ text })
const sayLabel = (text: string) => translator.say(label(text))

test('a status is translated although it is a single word', () => {
  expect(['primary', 'primary T2, paused'].map(sayLabel)).toEqual(['主节点', '主节点 T2，已暂停'])
  expect(say('primary')).toBe('primary')
})

test.each([
  'violated after 7 steps',
  'Expected ";" but found "order"',
  'gave up: 200000 states after a miracle',
  'orders was reworded, and t1 was aborted by tm',
])('a sentence that no template covers stays in English: %s', (english) => {
  expect(say(english)).toBe(english)
})

test.each([
  ['70 of 100', '70/100'],
  ['t1: 100 to 70', /^t1[:：] ?100 → 70$/],
  ['purchases in one second', 'purchases in one second'],
])('a preposition does not get the meaning that it has elsewhere: %s', (english, expected) => {
  expect(sayLabel(english)).toMatch(expected)
})

test.each([
  ['sends RequestVote T1 to n1, n3', '向 n1, n3 发送 RequestVote T1'],
  ['orders did not output decide tx=t1', 'orders 没有输出 decide tx=t1'],
  [
    'after start and first, second reads x=1, but x is off by then',
    /^在 start 和 first 之后，second .*x 已是 off$/,
  ],
  ['200000 states after a repair', '故障结束之后的 200000 个状态'],
  ['blue is not paused', 'blue 没有被暂停'],
  ['up to 2 traitors, lies up to 100%', '至多 2 个叛徒，撒谎概率至多 100%'],
  ['bob read door="closed", but no successful write stored that value', /^bob 读到 door="closed"，但/],
  ['9142 keys moved', '迁移了 9142 个键'],
  ['rm1 decides t1, rm2 decides t1', /^rm1 [^，]*决定[^，]*，rm2 对 t1 做出决定$/],
  [
    'After a late Try for 30, the bank replied reserved instead of refused.',
    /^金额为 30 的 Try 迟到之后，银行/,
  ],
])('a slot does not swallow the clauses after it: %s', (english, expected) => {
  expect(say(english)).toMatch(expected)
})

test.each([
  ['sends done to app', '向 app 发送 done'],
  ['Step 3: bank receives read from bob.', '第 3 步：bank 收到 bob 发来的 read。'],
  ['no refused was sent; there was cancel, done, reserved', /cancel.+done.+reserved$/],
  ['no refused was sent; there was cancel, done', /^没有发送过 refused；发送过的有 cancel.+done$/],
])('nodes and message types keep their names: %s', (english, expected) => {
  expect(sayLabel(english)).toMatch(expected)
})

test.each([
  [
    'no vote tx=t1 from rm1 to tm was sent; ann sent begin tx=t1 to tm, tm sent prepare to rm1, tm sent prepare to rm2',
    'rm1 没有向 tm 发送过 vote tx=t1；ann 向 tm 发送了 begin tx=t1，tm 向 rm1 发送了 prepare，tm 向 rm2 发送了 prepare',
  ],
  [
    'no publish from orders to broker was sent; orders sent pay_ok to ann',
    'orders 没有向 broker 发送过 publish；orders 向 ann 发送了 pay_ok',
  ],
  ['db receives apply 1 from c2', 'db 收到 c2 发来的 apply 1'],
  ['SET lock ann NX PX 100', 'SET lock ann NX PX 100'],
  ['partition primary | replica', '网络分区 primary | replica'],
  ['breaker open', '熔断器打开'],
  [
    'no grant from lock to ann was sent; ctl sent leader epoch=0 to b1',
    /^lock 没有向 ann .*ctl 向 b1 发送了 leader epoch=0$/,
  ],
  [
    'no serial order explains the reads: after start and t1, t2 reads ann=on, but ann is off by then',
    /在 start 和 t1 之后，t2 读到 ann=on，但那时 ann 已是 off$/,
  ],
  [
    "A server may vote only for a candidate whose log is at least as up to date as its own. This relies on your inspect. If the trace doesn't bear it out, a wrong inspect could be the cause.",
    /^服务器只能投票给日志至少和自己一样新的 Candidate。这个结论/,
  ],
  ['ctx.pick needs a non-empty list', 'ctx.pick 需要一个非空列表'],
])('names, negations and lists keep their meaning: %s', (english, expected) => {
  expect(sayLabel(english)).toMatch(expected)
})

test.each([
  [
    'project',
    "ann's incr x returned 2, but it can only be 1: nothing else has written that key.",
    'ann 的 incr x 返回了 2，但结果只可能是 1：没有其他请求写过该键。',
  ],
  [
    'project',
    'bob\'s get x returned null, but it can only be "1": earlier, ann\'s incr x returned 1.',
    'bob 的 get x 返回了 null，但结果只可能是 "1"：此前，ann 的 incr x 返回了 1。',
  ],
  [
    'project',
    "MoveHolds is violated at step 19: b1 applied op1's move #1 up to index 4, and so group 1 stopped serving shard 0, although every move of that shard had its result.",
    'MoveHolds 在第 19 步不成立：b1 应用了 op1 的 move #1',
  ],
  [
    'or-set',
    'n11 doesn\'t list "from n11", although it has seen an add of it that no known remove had seen.',
    'n11 没有列出“from n11”，尽管',
  ],
  [
    'key-slot',
    "The client computed slot 12182 for '{foo' instead of 15.",
    "客户端算出 '{foo' 的槽是 12182，而不是 15。",
  ],
  [
    'lease-server',
    'Nobody got put_ok one term after the restart, while carl sent a put every 200 ms.',
    '其间 carl 每 200 ms 发送一个 put',
  ],
  [
    'raft-log',
    'n1 replied error 11 to ann, whose command may still be applied.',
    'n1 向 ann 回复了错误 11，但其命令仍可能被应用。',
  ],
])('a failure of %s is translated as a whole: %s', { tags: 'full' }, (exercise, english, expected) => {
  const ofExercise = createTranslator(() => ({
    ...runPhrases('zh-CN', process.cwd(), ['commands', 'checks', 'runs']),
    ...phrasesIn(`lessons/zh-CN/exercises/${exercise}.po`, 'zh-CN', 'exercises'),
  }))
  expect(ofExercise.say({ text: english })).toContain(expected)
})

test('a line of a log is not taken for a list of statuses', () => {
  expect(sayLabel('now primary, with A')).toBe('成为主节点，持有 A')
})

test("a tree's labels are translated, unless they are the names under a path", () => {
  const labelsUnder = (root: string) => {
    const rows = [root, 'directly'].map((label, depth) => ({ depth, label, value: '', note: '' }))
    return JSON.stringify(translator.view({ kind: 'picture', picture: { shape: 'tree', rows } } as View))
  }
  expect(labelsUnder('l4 said')).toContain('直接')
  expect(labelsUnder('/lock')).toContain('directly')
})

test('a command is not taken for untranslated prose', () => {
  expect(say('a hint        npx splitbrain hint tcc')).toMatch(/^查看提示 +npx splitbrain hint tcc$/)
})

test('a text that fits a template in very many ways still ends', { tags: 'full' }, () => {
  expect(templates.say(`${'a read b at c in d, '.repeat(90)}e. 1 crash`)).toMatch(/1 次崩溃$/)
})

test('wide characters leave the lanes of a timeline in line', () => {
  const rows = [
    { kind: 'message', from: 'a', to: 'b', text: '一条很长很长很长很长的消息', fate: 'received' },
    { kind: 'mark', lane: 'a', mark: 'output', text: '已提交' },
  ].map((what, step) => ({ label: '', step, what }))
  const view = { kind: 'timeline', lanes: ['a', 'b', 'c'], rows } as View
  const lines = viewText(view, { width: 90 }).split('\n').map(textWidth)
  expect(lines).toEqual([69, 69, 69])
})
