/** Tests what a figure's red verdict says, and the options of `# Draw:` that shorten a diagram. */
import { describe, expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../../cli/course/kernels/newSession.ts'
import { cellsOf, type ScenarioCell } from '../../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../../src/lessons/format/parseLesson.ts'
import { damageWords } from '../../../../src/lessons/run/figure/damageWords.ts'
import { allVerdicts } from '../../../../src/lessons/run/figure/figureWords.ts'
import { recordFigure } from '../../../../src/lessons/run/figure/recordFigure.ts'
import { describeRun } from '../../../../src/teaching/figure/describeRun.ts'

function record(source: string, setting: readonly string[] = []) {
  const fence = '```'
  const text = `---\ntitle: T\nunit: A\n---\n\n${fence}scenario id=it\n# Figure: A run\n${source}\n${fence}\n`
  const lesson = parseLesson('09-t.md', text)
  const cell = cellsOf(lesson)[0] as ScenarioCell
  const run = recordFigure(lesson, cell, setting, SESSION_INPUT)
  return { cell, run, damages: allVerdicts(run).map((verdict) => damageWords(cell, run, verdict)) }
}

const VOTE = `# Controls: rule.forceVote, crashes=1|2
cluster two-phase-commit tm rm1 rm2 open=t1 rule.forceVote=never
request client tm begin tx=t1
explore AC1 crashes=1 timeouts=0`
const OWN_MESSAGE = 't1 was committed by one process and aborted by another.'

describe('the damage', { tags: 'full' }, () => {
  test("is the violation's own message, on the website too", () => {
    const { cell, run, damages } = record(VOTE, ['never', '1'])
    expect(damages).toEqual([OWN_MESSAGE])
    const [verdict] = describeRun(cell, run, { title: '' }).verdicts
    expect(verdict).toMatchObject({ headline: OWN_MESSAGE, detail: expect.stringContaining('(AC1)') })
  })

  test("is the author's only in the setting that it was written for", () => {
    const source = `# Damage: Half is gone.\n${VOTE}`
    expect(record(source, ['never', '1']).damages).toEqual(['Half is gone.'])
    expect(record(source, ['never', '2']).damages).toEqual([OWN_MESSAGE])
    expect(record(`# Damage(2): Twice.\n${source}`, ['never', '2']).damages).toEqual(['Twice.'])
  })

  test('never replaces a verdict that holds', () => {
    expect(record(`# Damage(correct): Wrong.\n${VOTE}`, ['correct', '1']).damages).toEqual([null])
  })
})

describe('# Draw:', () => {
  const ELECTION = 'cluster raft-election n1 n2 n3\n\nfire n1 election\ndeliver all'
  const notesOf = (options: string) => record(`# Draw: down${options}\n${ELECTION}`).run.spaceTime!.notes

  test('no timers leaves out the timers and the waits', () => {
    const isTime = ({ kind }: { kind: string }): boolean => kind === 'timer' || kind === 'wait'
    expect(notesOf('').some(isTime)).toBe(true)
    expect(notesOf(', no timers')).toEqual(notesOf('').filter((note) => !isTime(note)))
  })

  test('no status leaves out the roles', () => {
    expect(notesOf('').some(({ isTerm }) => isTerm)).toBe(true)
    expect(notesOf(', no status').some(({ isTerm }) => isTerm)).toBe(false)
  })

  test('long labels spell out a chain of signatures', () => {
    const run = 'cluster signed-messages c l1 l2\n\nrun 1ms\ntraitor l1 tells l2 value=retreat\nrun 30ms'
    const labelsOf = (options: string) =>
      record(`# Draw: down${options}\n${run}`).run.spaceTime!.arrows.map(({ label }) => label.text)
    expect(labelsOf('')).toContain('retreat forged as c')
    expect(new Set(labelsOf(', long labels'))).toEqual(
      new Set(['attack signed by c', 'attack signed by c and l2', 'retreat forged as c, signed by l1']),
    )
  })
})
