/** Types random lines and offers at every protocol's prompt. No offer may fail, and the saved commands must replay. */
import { expect, test } from 'vitest'
import { protocols } from '../../src/core/protocols/index.ts'
import { ScenarioProblem } from '../../src/core/scenario/problem.ts'
import { shardOf } from '../content/parts.ts'
import { Typist } from '../core/scenario/prompt/typist.ts'

const LINES_PER_SESSION = 40
const PHRASES =
  `set x 1, get x, incr A, kill A, kill leader, restart all, isolate A, reconnect A, disconnect A B, crash A for 50ms,
  pause A, resume, wait 20 ms, step 3, drop next, dup next, deliver A->B, delay next 5ms, drop all, messages, A, why, why A,
  leader, state, term, history, undo, undo 2, reset, break 1, fix, timeout A, lock A, A vote no, crsh, skew A +1s, help`.split(
    /,\s+/,
  )

test.each(shardOf(protocols.map(({ name }) => name)))('%s', { timeout: 300_000 }, (name) => {
  const typist = new Typist(name)
  let seed = [...name].reduce((sum, letter) => sum + letter.charCodeAt(0), 0)
  const pick = <T>(from: readonly T[]): T => {
    seed = (seed * 48_271) % 2_147_483_647
    return from[seed % from.length]!
  }
  const typed: string[] = []
  const type = (line: string) => {
    typed.push(line)
    typist.type(line)
  }
  // The searches have their own suite, and only a terminal answers `settings`.
  const isQuick = (line: string) => !/^(?:find|settings|check|simulate)/.test(line)
  for (let i = 0; i < LINES_PER_SESSION; i++) {
    const { names } = typist.session.current.model.cluster
    let offers: string[]
    try {
      type(pick(PHRASES).replace(/\b[AB]\b/g, () => pick(names)))
      offers = typist.offers
    } catch (problem) {
      if (!(problem instanceof ScenarioProblem)) throw new Error(typed.join('; '), { cause: problem })
      offers = problem.offers.map(({ line }) => line)
      expect(offers, typed.join('; ')).not.toEqual([])
    }
    const offer = pick(offers)
    if (isQuick(offer)) expect(() => type(offer), `${typed.join('; ')}; ${offer}`).not.toThrow()
  }
  expect(typist.replay(), typed.join('; ')).toEqual(typist.session.world)
})
