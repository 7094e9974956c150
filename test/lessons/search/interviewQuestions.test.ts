/** Tests that questions, as people word them, find their answers in the built-in course. */
// @module-tag full
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { setPhrases, t } from '../../../src/core/base/text/language.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { setTranslator } from '../../../src/lessons/format/language/translator.ts'
import { lessonEntries } from '../../../src/lessons/search/entries.ts'
import { openSearch } from '../../../src/lessons/search/openSearch.ts'
import { useLanguage } from '../../../src/lessons/translate/useLanguage.ts'

/** Each question has the lesson that answers it, and the English headings of the sections that do. */
const QUESTIONS: readonly (readonly [question: string, lesson: string, headings: RegExp])[] = [
  ['事务里删除缓存', 'caching', /order of the update/],
  ['Quorum NWR 机制能保证强一致吗', 'cap', /R \+ W|Quorums and|Choosing R/],
  ['多个主节点同时写入发生冲突了怎么办', 'base', /conflicts|Version vec/],
  ['Hystrix 线程池隔离和信号量隔离是怎么回事', 'staying-available', /ulkhead|Threads/],
  ['常见的负载均衡算法有哪些', 'staying-available', /Load balancing/],
  ['释放锁的时候为什么要用 Lua 脚本，怎么防止误删别人的锁', 'locks', /Safe release|implement a lock/],
  ['用数据库怎么实现分布式锁', 'locks', /Lock tables|database/],
  ['参与者挂了重启之后怎么知道事务该提交还是回滚', 'recovery', /recover after|Recovering from/],
  ['本地消息表是怎么保证最终一致性的？', 'outbox', /transactional outbox|publish a message atom/],
  ['为什么要使用消息队列？解耦有什么好处', 'outbox', /Decoupling/],
  ['TCC 和 XA 两阶段提交的区别是啥', 'tcc', /differ from 2PC/],
  ['Saga 的补偿操作失败了怎么办？', 'saga', /compensation fails|pivot/],
  ['Gossip 协议是怎么传播消息的，有什么优缺点', 'gossip', /gossip work|Push, pull|random peers/],
  ['一致性哈希算法的原理是什么，解决了什么问题', 'consistent-hashing', /consistent hashing|hash ring|modulo/],
  ['普通的哈希取模在扩容的时候有什么问题', 'consistent-hashing', /modulo|keys move/],
  ['Raft 是怎么选出 Leader 的？', 'raft-election', /elect a leader|Terms and roles/],
  ['日志落后的节点能不能当选 leader？', 'raft-election', /election restriction|elect a leader/],
  ['Raft 哪些状态需要持久化，commitIndex 要落盘吗', 'raft-log', /Durable state|persist/],
  ['ZAB 协议的崩溃恢复过程是怎样的', 'zab', /Crash recovery|leader crashes/],
  ['zk 的分布式锁为什么要用临时顺序节点，怎么避免羊群效应', 'zookeeper', /lock/],
  ['什么是拜占庭将军问题', 'oral-messages', /^$|yzantine|generals/],
  ['先更新数据库还是先删缓存？', 'caching', /order of the update|cache consistent/],
  ['删除缓存失败了怎么办，用 Canal 订阅 binlog 可以吗', 'caching', /binlog|cache consistent/],
  ['Redis 主备切换的时候为什么会丢数据', 'failover', /Sentinel|Asynchronous rep/],
  ['Redis 主从复制什么时候全量同步，什么时候增量同步', 'failover', /resynchronization/],
  ['如何保证消息的顺序性？', 'kafka', /message order/],
  ['消费者组什么时候会发生重平衡，怎么避免', 'kafka', /ebalanc/],
  ['MySQL 可重复读隔离级别完全解决幻读了吗？', 'serializability', /prevent phantoms|MySQL and Post/],
  ['为什么要分库分表？分片键怎么选', 'sharding', /shard key|When would you shard/],
  ['分库分表之后，id 主键如何处理？', 'ids-and-clocks', /unique IDs|ID schemes|Auto-inc/],
  ['美团 Leaf 的号段模式是怎么回事', 'ids-and-clocks', /segments|unique IDs/],
]

const load = () => loadCourse(join(packageRoot(), 'lessons')).lessons
const english = load()
useLanguage('zh-CN', packageRoot())
const chinese = load()
const search = openSearch({ lessons: chinese, exercises: [] })

afterAll(() => {
  setTranslator(null)
  setPhrases('en', {})
})

test('most Chinese questions find an answer among the first three results', () => {
  const missed = QUESTIONS.filter(([question, id, headings]) => {
    const [original = [], translated = []] = [english, chinese].map((lessons) =>
      lessonEntries(lessons.find((lesson) => lesson.id === id)!),
    )
    const answers = translated.filter((_, i) => headings.test(original[i]!.section))
    // An answer that was reworded, or whose translation is stale, says nothing about the search.
    if (answers.length === 0 || JSON.stringify(answers).includes(t('(not translated)'))) return false
    const found = search.search(question).results.slice(0, 3)
    return !found.some(
      ({ entry }) => entry.id === id && answers.some(({ section }) => section === entry.section),
    )
  })
  expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(4)
})

test('a Chinese question reports only an unknown Latin word as ignored', () => {
  expect(search.search('zk 的锁咋整，qqqxyz 呢').unmatched).toEqual(['qqqxyz'])
})

test('a question about a Raft variable finds the section on durable state', () => {
  const { results } = openSearch({ lessons: english, exercises: [] }).search(
    'why is lastApplied not persisted',
  )
  expect(results.slice(0, 3).map(({ entry }) => entry.section)).toContain('Durable state and replay')
})

test.each([
  [
    'if a majority elects the leader, how does a network partition give two leaders',
    /two leaders at the same/,
  ],
  ['is it safe to guard a read and then a write with a lock in Redis', /Redis lock enough/],
  ['the coordinator dies after the participants voted yes, what now', /coordinator crashes during 2PC/],
  ['what stops Paxos from deciding on two values', /choose two different values/],
  ['how do I swap out a broken machine in a Raft cluster of three', /replace a server/],
])('"%s" finds its interview question', (query, heading) => {
  const { results } = openSearch({ lessons: english, exercises: [] }).search(query)
  expect(results.slice(0, 3).map(({ entry }) => entry.section)).toContainEqual(expect.stringMatching(heading))
})
