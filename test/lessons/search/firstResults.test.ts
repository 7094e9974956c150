/** Tests the queries that must have a particular first result in the built-in course, or none. */
// @module-tag full
import { afterAll, describe, expect, test } from 'vitest'
import { setPhrases } from '../../../src/core/base/text/language.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { setTranslator } from '../../../src/lessons/format/language/translator.ts'
import { openSearch } from '../../../src/lessons/search/openSearch.ts'
import { useLanguage } from '../../../src/lessons/translate/useLanguage.ts'

const courses = ['en', 'zh-CN'].map((language) => {
  if (language !== 'en') useLanguage(language, packageRoot())
  const { lessons } = loadCourse('lessons')
  return { language, lessons, course: openSearch({ lessons, exercises: [] }) }
})

afterAll(() => {
  setTranslator(null)
  setPhrases('en', {})
})

describe.each(courses)('$language', ({ lessons, course }) => {
  const first = (query: string) => course.search(query).results[0]?.entry

  test("a lesson's title finds that lesson", () => {
    expect(lessons.map(({ title }) => first(title)?.id)).toEqual(lessons.map(({ id }) => id))
  })

  test.each([
    ['2pc', 'two-phase-commit'],
    ['3PC', 'three-phase-commit'],
    ['pbft', 'pbft'],
    ['tcc', 'tcc'],
  ])('the abbreviation %s finds the start of its lesson', (query, id) => {
    expect(first(query)).toMatchObject({ id, section: '' })
  })

  test.each(['split brain', '脑裂'])('%s finds the lesson with the term in its title', (query) => {
    expect(first(query)?.id).toBe('failover')
  })

  test.each([
    '分布式事务有哪些方案',
    'which distributed transaction scheme should I use',
    '2PC vs TCC vs saga',
    '柔性事务',
  ])('%s finds the comparison', (query) => {
    expect(first(query)).toMatchObject({ id: 'saga', section: expect.stringMatching(/2PC.*TCC/) })
  })

  test.each(['what is a distributed transaction', '什么是分布式事务', '分布式事务的死锁有哪些解决方案'])(
    '%s does not ask for the comparison',
    (query) => {
      expect(first(query)?.id).toBe('two-phase-commit')
    },
  )

  test.each(['Dubbo', 'Debian', 'Quartz', 'Impala', 'Pastry', 'tiger', 'Yarn', 'Tars'])(
    '%s is reported as not found',
    (word) => {
      expect(course.search(word)).toMatchObject({ results: [], corrected: null, unmatched: [word] })
      expect(course.search(`${word} Raft`)).toMatchObject({ corrected: null, unmatched: [word] })
    },
  )

  test.each([
    'intervention',
    'interventions',
    'compilation',
    'petition',
    'ejection',
    'lender',
    'cat',
    'prim',
  ])('the English word %s is not replaced', (word) => {
    expect(course.search(`${word} Raft`).corrected).toBeNull()
  })

  test.each([
    ['is the commit phase of PBFT really necessary', /^pbft/],
    ['what happens in Raft when the coordinator crashes', /raft/i],
    ['Percolator two-phase commit', /^percolator/],
    ['PBFT 的协调者崩溃了怎么办', /^pbft/],
  ])('%s finds the protocol that it names', (query, name) => {
    expect(`${first(query)?.id} ${first(query)?.section}`).toMatch(name)
  })

  test.each([
    ['rfat', 'raft'],
    ['quorom', 'quorum'],
    ['gosip', 'gossip'],
    ['paxoss', 'paxos'],
    ['kafks', 'kafka'],
    ['linearizabilty', 'linearizability'],
    ['idempotnet', 'idempotent'],
  ])('%s is corrected to %s', (typed, meant) => {
    expect(course.search(typed).corrected).toBe(meant)
  })
})
