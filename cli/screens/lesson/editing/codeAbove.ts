/** Finds the code that a text continues, and plays it on the screen's thread, for completions and hints. */
import { attempt } from '../../../../src/core/base/errors.ts'
import { effectOf, type Session } from '../../../../src/core/scenario/session.ts'
import type { Lesson, ScenarioCell } from '../../../../src/lessons/format/lesson.ts'
import { cellsInEffect } from '../../../../src/lessons/notebook/cellsInEffect.ts'
import { newSession, SESSION_INPUT } from '../../../course/kernels/newSession.ts'
import { declaredIn } from '../../../lines/exchange.ts'
import { cellsDownTo } from '../../../lines/lesson/pieces.ts'

export interface CodeAbove {
  /** The commands of each scenario that leads to the run. */
  readonly commands: readonly (readonly string[])[]
  /** The last of those scenarios. */
  readonly last: ScenarioCell | null
  /** The names that TypeScript cells declare. */
  readonly declared: readonly string[]
}

/** Reads the cells above the piece `id`, or down to and including the piece `below`. */
export function readAbove(lesson: Lesson, id: string, below: string | null = null): CodeAbove {
  const above = cellsDownTo(lesson, below ?? id).filter((cell) => cell.id !== id)
  const scenarios = cellsInEffect(lesson, above, SESSION_INPUT.commands).filter(
    (cell) => cell.kind === 'scenario',
  )
  return {
    commands: scenarios.map(({ commands }) => commands.map(({ text }) => text)),
    last: scenarios.at(-1) ?? null,
    declared: listNamesAbove(lesson, id, below),
  }
}

export function listNamesAbove(lesson: Lesson, id: string, below: string | null): string[] {
  const code = cellsDownTo(lesson, below ?? id).filter((cell) => cell.kind === 'ts' && !cell.isApp)
  return declaredIn(code.map(({ source }) => ({ line: source, problem: null })))
}

/** Remembers its last session, so that a further line costs only its own steps. */
export class SessionCache {
  #lines: readonly string[] = []
  #session: Session | null = null

  /** Skips searches, simulations and lines with mistakes. */
  play(lines: readonly string[]): Session {
    const continues = this.#lines.every((line, i) => line === lines[i])
    if (this.#session !== null && continues && lines.length === this.#lines.length) return this.#session
    const earlier = continues ? this.#session : null
    const session = earlier?.copy() ?? newSession()
    for (const line of lines.slice(earlier === null ? 0 : this.#lines.length))
      if (effectOf(line, session) === 'changes') attempt(() => session.execute(line), null)
    this.#lines = lines
    this.#session = session
    return session
  }
}
