/** Checks the working of every version of the course's problems. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { keyOf } from '../../../src/lessons/format/problem/family.ts'
import { drawState } from '../../../src/lessons/problem/drawState.ts'
import { ScriptRunner } from '../../../src/lessons/problem/scriptRunner.ts'
import { WORKED_PROBLEMS } from '../../../src/lessons/problem/worked/workedProblems.ts'
import { FAMILIES } from './builtInFamilies.ts'

const NODE_NAME = /\b(?:[a-z]{1,2}\d|ann|bob|carl|cy|dan|dora|joe|tm)\b/g

describe.each(FAMILIES)('$name', ({ lesson, family, versions }) => {
  test("the working reaches the model checker's key, and is recorded", () => {
    expect(versions).toHaveLength(12)
    for (const { seed, key, working } of versions) {
      const { session } = drawState(family, seed, SESSION_INPUT, new ScriptRunner())
      const solved = family.candidates.map((one) => WORKED_PROBLEMS[family.working].solve(session, one))
      expect(keyOf(solved.map(({ isYes }) => isYes)), `seed ${seed}`).toBe(key)
      expect(solved.map(({ says }) => says)).toEqual(working)
    }
  })

  test('the working names only nodes of the picture or the question, and has no gaps', () => {
    for (const { picture, working } of versions) {
      const shown = `${family.question} ${viewText(picture)}`.match(NODE_NAME)
      const text = working.map(({ text }) => text).join(' ')
      expect(shown, text).toEqual(expect.arrayContaining(text.match(NODE_NAME) ?? []))
      expect(text).not.toMatch(/undefined|null|NaN|\(\)| {2}| [,.]/)
    }
  })

  test("the lesson's second version doesn't repeat the question's premises", () => {
    const [first, ...later] = cellsOf(lesson).filter(({ generated }) => generated?.family.id === family.id)
    expect(first.question).toBe(family.question)
    for (const { question } of later) expect(question).toMatch(/^Another case\. /)
  })
})
