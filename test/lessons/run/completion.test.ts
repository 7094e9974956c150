/** Tests tab completion of commands and TypeScript names at the prompt. */
import { describe, expect, test } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { completeLine } from '../../../src/lessons/run/completion.ts'

describe('completion', () => {
  const session = newSession()
  for (const line of ['cluster two-phase-commit tm rm1 rm2', 'request client tm begin tx=t1'])
    session.execute(line)

  test.each([
    ['cra', ['crash']],
    ['crash r', ['rm1', 'rm2']],
    ['deliver b', ['begin']],
    ['request client tm begin t', ['tx=t1']],
    ['no', ['nodes', 'now']],
    ['nodes.r', ['nodes.rm1', 'nodes.rm2']],
    ['1 + nodes.tm.coll', ['nodes.tm.collecting']],
    ['nodes.tm.collecting.g', ['nodes.tm.collecting.get']],
    ['bars(wire[0].t', ['bars(wire[0].type', 'bars(wire[0].tx', 'bars(wire[0].to']],
    ['wire.fil', ['wire.filter']],
    ['JS', ['JSON']],
    ['lea', ['leader']],
    ['nodes.nobody.x', []],
  ])('of %s', (head, words) => {
    expect(completeLine(session, head, ['leader']).toSorted()).toEqual(words.toSorted())
  })
})
