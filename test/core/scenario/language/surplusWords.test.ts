/** Tests that no command ignores a word, and that the lines which 1.5 has stored still do. */
import { expect, test } from 'vitest'
import { newSession } from '../../../../cli/course/kernels/newSession.ts'
import { commands } from '../../../../src/core/scenario/commands/index.ts'
import { ScenarioProblem } from '../../../../src/core/scenario/problem.ts'
import { migrateSavedLines } from '../../../../src/migrations/scenario/savedLines.ts'
import { migrateLines } from '../../../../src/migrations/scenario/surplusWords.ts'

const BEGUN = ['cluster two-phase-commit', 'request ann tm begin', 'step', 'save a']

/** For each command, a complete line, after the lines that it needs. Null marks a command whose last words are free. */
const LINES: { [command: string]: string[] | null } = {
  // Any word may be the name of a node.
  cluster: null,
  protocols: ['protocols raft'],
  settings: ['settings votes'],
  'NAME=VALUE': ['seed=3'],
  VERB: ['begin t2 b'],
  send: ['send begin t2 b'],
  request: ['request bob tm begin tx=t2'],
  client: ['reset', 'client bob tm begin tx=t2'],
  situation: ['cluster raft-log', 'situation split vote'],
  history: ['history ann write x=1'],
  deliver: ['deliver prepare to rm1 from tm'],
  drop: ['drop prepare to rm1 from tm'],
  dup: ['dup prepare to rm1 from tm'],
  delay: ['delay prepare rm1 by 5ms'],
  corrupt: ['corrupt prepare rm1 row=b'],
  crash: ['crash tm after decision for 2s'],
  restart: ['crash tm', 'restart tm'],
  wipe: ['wipe tm'],
  pause: ['pause tm for 2s'],
  resume: ['pause tm', 'resume tm'],
  partition: ['partition tm | rm1 rm2'],
  slow: ['slow tm 20ms'],
  heal: ['isolate tm', 'heal'],
  clock: ['clock tm +20ms'],
  byzantine: ['byzantine tm withhold'],
  'NODE FAULT': ['tm crashes'],
  run: ['run until decide within 1s'],
  step: ['step 2'],
  watch: ['watch 1s'],
  fire: ['fire tm votes t1'],
  undo: ['undo 1'],
  back: ['back 1'],
  goto: ['goto 1'],
  reset: ['reset'],
  branch: ['branch b 1'],
  save: ['save b'],
  load: ['load a'],
  compare: ['compare tm with a'],
  replay: ['cluster deposit', 'break 1', 'find', 'replay'],
  show: ['show timeline'],
  LOOK: ['status'],
  why: ['why tm'],
  check: ['check AC1'],
  expect: ['expect sent prepare to rm1'],
  judge: ['history ann write x=1', 'judge Linearizable'],
  break: ['break 1'],
  fix: ['break 1', 'fix'],
  find: ['cluster deposit', 'break 1', 'find'],
  explore: ['explore AC1 crashes=0'],
  fuzz: ['fuzz AC1 seeds=1'],
  simulate: ['simulate until=5ms'],
  concurrency: ['cluster three-phase-commit', 'send begin', 'concurrency phase'],
  token: ['token'],
  help: ['help run'],
  // Only a screen or a challenge has these.
  edit: null,
  hint: null,
  solution: null,
}

test.each(commands.map(({ name }) => name).filter((name) => LINES[name] !== null))(
  'a word after a complete %s is an error that changes nothing',
  (name) => {
    const session = newSession()
    const line = LINES[name]!.at(-1)!
    for (const earlier of [...BEGUN, ...LINES[name]!.slice(0, -1)]) session.execute(earlier)
    expect(session.copy().execute(line).command?.name).toBe(name)
    const { run, script, written } = session
    const [steps, saved] = [run!.moments.length, [...session.saved]]
    expect(() => session.execute(`${line} zzjunk`)).toThrow(ScenarioProblem)
    expect([session.run === run, session.script, session.written]).toEqual([true, script, written])
    expect([run!.moments.length, [...session.saved]]).toEqual([steps, saved])
  },
)

test.each([
  ['heal n1 n2', 'heal'],
  ['run 2 seconds', 'run 2'],
  ['pause n1 for 2s', 'pause n1'],
  ['restart n1 n2', 'restart n1'],
  ['deliver all vote', 'deliver all'],
  ['drop vote tm from rm1 twice', 'drop vote tm from rm1'],
  ['show log n1', 'show log'],
  ['run until decide within 1s', 'run until decide within 1s'],
])('the stored line %s stays %s', (stored, meant) => {
  expect(migrateLines(stored).split('  #')[0]).toBe(meant)
})

test("a lesson's saved work is migrated once, and its TypeScript never", () => {
  const changed = [
    { language: 'scenario', text: 'heal n1 n2' },
    { language: 'ts', text: 'heal n1 n2' },
  ]
  const saved = migrateSavedLines({ changed, moves: { lost: ['pause n1 for 2s'] } })
  expect(saved.changed.map(({ text }) => text)).toEqual([
    'heal  # ignored when this was saved: n1 n2',
    'heal n1 n2',
  ])
  expect(saved.moves.lost[0]).toMatch(/^pause n1 +#/)
  expect(migrateSavedLines({ ...saved, changed }).changed).toEqual(changed)
})
