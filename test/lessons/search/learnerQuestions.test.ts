/** Tests the search on real questions. With `MISSES=1`, it lists those whose answer isn't among the first results. */
// @module-tag full
import { readFileSync } from 'node:fs'
import { afterAll, describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { setPhrases } from '../../../src/core/base/text/language.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { setTranslator } from '../../../src/lessons/format/language/translator.ts'
import { lessonEntries } from '../../../src/lessons/search/entries.ts'
import { openSearch } from '../../../src/lessons/search/openSearch.ts'
import { isChinese } from '../../../src/lessons/search/words.ts'
import { useLanguage } from '../../../src/lessons/translate/useLanguage.ts'

const QUESTIONS = parse(readFileSync(new URL('learnerQuestions.yaml', import.meta.url), 'utf8'))
const nameOf = ({ id, section }) => `${id}: ${section}`.trim()

const editions = ['en', 'zh-CN'].map((language) => {
  if (language !== 'en') useLanguage(language, packageRoot())
  const { lessons } = loadCourse('lessons')
  const sections = lessons.flatMap((lesson) => lessonEntries(lesson)).map(nameOf)
  return { language, lessons, sections, search: openSearch({ lessons, exercises: [] }) }
})
const [english] = editions

afterAll(() => {
  setTranslator(null)
  setPhrases('en', {})
})

/** Returns the English names of the first three results. */
function firstResults(question) {
  const { search, sections } = editions[isChinese(question) ? 1 : 0]
  const names = search.search(question).results.map(({ entry }) => nameOf(entry))
  return names.slice(0, 3).map((name) => english.sections[sections.indexOf(name)] ?? name)
}

test('every question has an answer in the course, and every lesson answers one', () => {
  expect(QUESTIONS.filter(({ answers }) => answers.length === 0)).toEqual([])
  const labels = QUESTIONS.flatMap(({ answers }) => answers)
  expect(labels.filter((name) => !english.sections.includes(name))).toEqual([])
  const unused = english.lessons.filter(({ id }) => !labels.some((name) => name.startsWith(`${id}:`)))
  expect(unused.map(({ id }) => id)).toEqual([])
})

test.each([
  ['Is a majority counted among the live servers?', 'raft-election: One durable vote per term'],
  ['do dead servers count toward a majority, or only live ones?', 'raft-election: One durable vote per term'],
  ['when does a follower pass log entries to its state machine?', 'raft-log: Replicating an entry'],
  ['does too short an election timeout make Raft malfunction?', 'raft-election: Heartbeats'],
  [
    'more than half of my servers died, so what happens?',
    'raft-election: Why does Raft usually run on an odd number of servers?',
  ],
  [
    'having accepted one value, may a Paxos acceptor accept a different one?',
    'paxos: The two phases of a ballot',
  ],
  ['ZAB 协议的消息广播是怎样的过程', 'zab: How does Zab process a write?'],
  ['刚性事务和柔性事务分别是什么', 'saga: How would you keep data consistent across several services?'],
  ['下单扣库存时怎么避免超卖', 'locks: Locking in the database'],
  ['为什么一致性哈希是对 2^32 取模', 'consistent-hashing: The hash ring'],
  ['服务隔离是什么，如何防止服务雪崩', 'staying-available: Bulkheads'],
  ['微服务的弹性伸缩怎么做', 'staying-available: Autoscaling and placement'],
])('"%s" finds its answer among the first three results', (question, answer) => {
  expect(firstResults(question)).toContain(answer)
})

describe.each(['en', 'zh-CN'])('%s', (language) => {
  test('at least 85% of the questions find an answer among the first three results', () => {
    const asked = QUESTIONS.filter(({ question }) => isChinese(question) === (language !== 'en'))
    const misses = asked
      .map(({ question, answers }) => ({ question, answers, found: firstResults(question) }))
      .filter(({ answers, found }) => !found.some((name) => answers.includes(name)))
    if (process.env.MISSES) console.log(`${misses.length} of ${asked.length} are missed:`, misses)
    expect(misses.length / asked.length).toBeLessThanOrEqual(0.15)
  })
})

test('a result quotes the sentence that answers the question', () => {
  const [first] = english.search.search('Is a majority counted among the live servers?').results
  expect(first.snippet(140).text).toContain('not only the live ones')
})
