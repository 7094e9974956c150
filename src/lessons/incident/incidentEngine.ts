/** Does everything for one incident and seed that needs the engine. Its results are plain data. */

import { once } from '../../core/base/once.ts'
import { say, t } from '../../core/base/text/language.ts'
import { Session, type SessionInput } from '../../core/scenario/session.ts'
import type { Incident } from '../format/incident/incident.ts'
import { openPuzzle } from '../run/puzzle/openPuzzle.ts'
import type { PuzzlePosition } from '../run/puzzle/puzzle.ts'
import { type FixResult, type PlayedFigure, replaySchedule, testFix } from './experiments.ts'
import { generateMystery } from './generateMystery.ts'
import type { Mystery } from './mystery.ts'
import { reproductionJudge, reproductionPuzzle } from './reproduction.ts'

export interface Reproduction {
  /** The cause and the task are plain text. */
  readonly cause: string
  readonly task: string
  readonly hints: readonly string[]
  readonly solution: readonly string[]
}

export class IncidentEngine {
  readonly mystery: Mystery
  /** Holds the position of the puzzle. */
  readonly session: Session
  readonly #openPuzzle = once(() => {
    const { suspects, cause } = this.mystery.truth
    const puzzle = reproductionPuzzle(this.incident, suspects[cause]!.words, this.input)
    const play = openPuzzle(this.session, puzzle, reproductionJudge(this.incident, puzzle))
    return { solution: puzzle.solution, play }
  })

  constructor(
    readonly incident: Incident,
    readonly seed: number,
    private readonly input: SessionInput,
  ) {
    this.mystery = generateMystery(incident, seed, input)
    this.session = new Session(input)
  }

  reproduction(): Reproduction {
    const { evidence, truth } = this.mystery
    const { solution } = this.#openPuzzle()
    const { says } = this.session.current.model.properties.find(({ name }) => name === this.incident.symptom)!
    return {
      cause: evidence.suspects[truth.cause]!,
      task: t('Make this cluster violate “{property}”.', { property: say(says) }),
      hints: [t('This is what happened that night. {episode}', { episode: this.replay().caption })],
      solution,
    }
  }

  position(lines: readonly string[]): PuzzlePosition {
    return this.#openPuzzle().play(lines)
  }

  fix(index: number): FixResult {
    return testFix(this.incident, this.mystery.truth, index, this.input)
  }

  replay(): PlayedFigure {
    return replaySchedule(this.incident, this.mystery.truth, this.input)
  }
}
