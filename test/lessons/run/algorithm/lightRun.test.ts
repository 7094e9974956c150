/** Tests which lines of an algorithm card the steps of a figure light. */
import { expect, test } from 'vitest'
import { alternatives, protocols } from '../../../../src/core/protocols/index.ts'
import { commands } from '../../../../src/core/scenario/commands/index.ts'
import { COMMIT_CARD, litTexts } from './cards.ts'

const INPUT = { protocols, alternatives, commands }
const begin = (settings = '') => [
  `cluster two-phase-commit tm rm1 rm2 ${settings}`,
  'request client tm begin',
  'deliver begin',
]
const lit = (rows: string[], ...setting: string[]) => litTexts(INPUT, COMMIT_CARD, rows, ...setting)

test('a step lights what its nodes did, and a line without evidence lights with the next', () => {
  expect(
    lit([
      ...begin(),
      '#: Both vote.',
      'deliver prepare rm2',
      'deliver prepare rm1',
      '#: A vote.',
      'deliver vote from rm1',
    ]),
  ).toEqual([['On PREPARE', 'lock', 'log', 'fsync', 'vote'].map((text) => `${text} @rm2,rm1`), []])
})

test('a rule is decisive in both settings of its switch, but its line runs in only one', () => {
  const rows = [
    '# Controls: rule.forceVote',
    ...begin('rule.forceVote=never'),
    '#: A vote.',
    'deliver prepare rm1',
  ]
  expect(lit(rows, 'never')[0]).toEqual([
    'On PREPARE @rm1',
    'lock @rm1',
    'log @rm1',
    'fsync !rm1',
    'vote @rm1',
  ])
  expect(lit(rows, 'correct')[0]).toContain('fsync @rm1 !rm1')
})

test('a faulty rule is not decisive in a call that it leaves as it was', () => {
  const rows = [
    ...begin('rule.forceVote=never'),
    'dup prepare rm1',
    'deliver prepare rm1',
    '#: Again.',
    'deliver prepare rm1',
  ]
  expect(lit(rows)).toEqual([['On PREPARE @rm1', 'repeat @rm1']])
})

test('a crash inside a handler leaves the rest of its lines dark', () => {
  const votes = [
    ...begin(),
    'deliver prepare rm1',
    'deliver prepare rm2',
    'deliver vote from rm1',
    '#: A crash.',
  ]
  expect(lit([...votes, 'deliver vote crash=1'])).toEqual([['To decide @tm', 'record @tm']])
})

test('a derived step is kept if it lights a new line, although it changes nothing', () => {
  const card = '```algorithm id=card protocol=raft-log\n# Title: R\nHeartbeat | timers.heartbeat\n```'
  const busy = Array.from({ length: 4 }, (_, i) => [`request ann n1 submit command=c${i}`, 'run 4ms']).flat()
  const steps = litTexts(INPUT, card, [
    'cluster raft-log',
    'fire n1 election',
    'run 5ms',
    ...busy,
    'run 200ms',
    'show timeline',
  ])
  expect(steps.flat()).toEqual(['Heartbeat @n1'])
})

test('one call of a layered handler lights a block for each layer', () => {
  const card = `\`\`\`algorithm id=card protocol=raft-log
# Title: Raft
On a later term | server, set currentTerm
  adopt         | write vote, sync
On entries      | on.AppendEntries
  truncate      | truncate log
  append        | append log
  fsync         | sync
\`\`\``
  const elected = ['cluster raft-log', 'partition n1 n2 | n3', 'fire n1 election', 'run 10ms', 'heal']
  const heartbeat = [...elected, 'fire n1 heartbeat', '#: No entries.', 'deliver AppendEntries n3']
  expect(litTexts(INPUT, card, heartbeat)).toEqual([['On a later term @n3', 'adopt @n3', 'On entries @n3']])
  const entry = [
    ...elected,
    'request ann n1 submit',
    'deliver submit',
    '#: One entry.',
    'deliver AppendEntries n3',
  ]
  expect(litTexts(INPUT, card, entry)[0].slice(2)).toEqual(['On entries @n3', 'append @n3', 'fsync @n3'])
})
