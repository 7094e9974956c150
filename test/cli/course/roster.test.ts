/** Tests the layouts that a roster may have, and the line and cause that are named for the others. */
import { createHmac } from 'node:crypto'
import { expect, test } from 'vitest'
import { parseRoster } from '../../../cli/course/incidents/parseRoster.ts'
import { rosterOf } from '../../../cli/course/incidents/roster.ts'
import { NESTED_ALIASES } from '../../lessons/format/nestedAliases.ts'

const SECRET = 'abcdefghijklmnopqrst'
const read = (students: string, head = `secret: ${SECRET}`) =>
  rosterOf(parseRoster('roster.yaml', `${head}\n${students}\n`, 'NEW'))

test.each([
  ['students: [ann, [007, Bob Li]]', [['ann'], ['007', 'Bob Li']]],
  ['students:\n\t- ann\n\t- bob', [['ann'], ['bob']]],
  ['Students:\u00a0[ann,\u00a0bob]', [['ann'], ['bob']]],
  ['students：[ann]', [['ann']]],
  ['students:\n  - s1042: Bob Li', [['s1042', 'Bob Li']]],
  ['students:\n  ann\n  s1042\tBob Li', [['ann'], ['s1042', 'Bob Li']]],
  ['students: ["Li, Bob"]', [['Li, Bob']]],
  ['bob: &bob [s1, Bob]\nstudents: [*bob]', [['s1', 'Bob']]],
  ['students: | # pasted\n  ann\n  s1042\tBob Li', [['ann'], ['s1042', 'Bob Li']]],
  ['students: |2\n  ann\n  bob', [['ann'], ['bob']]],
  ['students: >2- # pasted\r\n  ann\r\n\r\n  bob\r\n# the end', [['ann'], ['bob']]],
  ['students: "ann"', [['ann']]],
  ["students: 'O''Neil'", [["O'Neil"]]],
  ['students: "ann\\ns1042\\tBob Li"', [['ann'], ['s1042', 'Bob Li']]],
  ['students: "ann\n  s1042\tBob Li"', [['ann'], ['s1042', 'Bob Li']]],
  ['students:\n  - | # pasted\n    ann\n  - bob', [['ann'], ['bob']]],
])('accepts %j', (text, students) => {
  expect(read(text)).toMatchObject({ students, warnings: [] })
})

test.each([
  ['students: [张三，李四，王五]', 2, '张三，李四，王五'],
  ['students: [张三、李四]', 2, '张三、李四'],
  ['students: [\n  ann\n  bob\n  ]', 3, 'ann bob'],
  ['students:\n  - s1042, Bob Li', 3, 's1042, Bob Li'],
])('%j stays one student, with a warning', (text, line, name) => {
  expect(read(text)).toMatchObject({
    students: [[name]],
    warnings: [expect.stringContaining(`roster.yaml:${line}: "${name}" is read as one name`)],
  })
})

test.each([
  ['students: [ann, bob', /^roster.yaml:2: .*\]/],
  ['students:\n  - ann\n  -\n  - bob', /^roster.yaml:4: this name has no letter/],
  ['students:\n  - ann\n  - [bob, ANN]', /^roster.yaml:4: two students are called "ANN"/],
  ['students: []', /^roster.yaml:2: it needs a list of students/],
  ['students: | # pasted\n  ann\n\n  ANN', /^roster.yaml:5: two students are called "ANN"/],
  ['students: "ann\n\n  ANN"', /^roster.yaml:4: two students are called "ANN"/],
  ['students:\n  - *ann', /^roster.yaml:3: \*ann refers to no &ann/],
  ['students: &all\n  - ann\n  - *all', /^roster.yaml:4: \*all is inside the value that it repeats/],
  [`${NESTED_ALIASES}students: *i`, /^roster.yaml:6: \*d repeats too much/],
])('refuses %j without offering another secret', (text, message) => {
  expect(() => read(text)).toThrow(
    expect.objectContaining({
      message: expect.stringMatching(message),
      next: expect.not.stringContaining('NEW'),
    }),
  )
})

test("a short secret is refused, and the guide's gets a warning", () => {
  expect(() => read('students: [ann]', 'secret: short')).toThrow('roster.yaml:1: it needs a secret')
  expect(read('students: [ann]', 'secret: at least 16 random characters').warnings).toEqual([
    expect.stringContaining("roster.yaml:1: the secret is the guide's example"),
  ])
})

test('only names that would collide are told apart by their spelling', () => {
  const { seedOf, identityOf } = read('students: [राम, रमा, a.nn@x.edu, an.n@x.edu, Bob Li]')
  expect(new Set(['राम', 'रमा', 'a.nn@x.edu', 'an.n@x.edu'].map((name) => seedOf('i', name))).size).toBe(4)
  expect(identityOf('A.NN@x.edu')).toBe('a.nn@x.edu')
  const released = createHmac('sha256', SECRET).update('i/bobli').digest().readUIntBE(0, 6)
  expect(seedOf('i', 'bob_li')).toBe(released)
})
