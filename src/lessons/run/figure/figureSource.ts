/** Collects what a figure is made from: the run that it shows, its twins, and the cell's sorted output. */
import type { RecordedRun } from '../../../core/draw/pictures/recordedRun.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { initialSetting } from '../../format/figure/controls.ts'
import { figureComments, type Narration } from '../../format/figure/figureComments.ts'
import { figureSpecOf } from '../../format/figure/figureSpec.ts'
import { parseDraw } from '../../format/figure/parseDraw.ts'
import { parseShow } from '../../format/figure/parseShow.ts'
import type { AlgorithmCell, ScenarioCell } from '../../format/lesson.ts'
import { failingSchedule } from './failingSchedule.ts'
import { aboutCommands } from './figureMarks.ts'
import { type Outputs, requestedPicture, sortOutputs } from './figureOutputs.ts'
import { type Subject, subjectOf } from './figureSubject.ts'
import { forkOf, type Twin, twinsOf } from './fork.ts'
import type { Variation } from './narratedSteps.ts'
import type { PlayedCell } from './playCell.ts'

/** A cell that has just been played. */
export interface FigureInput {
  readonly cell: ScenarioCell
  /** The lesson's algorithm card for the cell's protocol. */
  readonly card: AlgorithmCell | null
  readonly played: PlayedCell
  /** Null if the controls are as written. */
  readonly variation: Variation | null
}

export interface FigureSource extends FigureInput {
  readonly subject: Subject
  /** The subject's run, limited to the properties that the cell is about. */
  readonly run: RecordedRun
  readonly twins: readonly Twin[]
  readonly outputs: Outputs
}

/** Returns null if the cell has no run to show, as when it only prints code or a chart. */
export function figureSource(input: FigureInput, session: Session): FigureSource | null {
  const { cell, played } = input
  const { subject, twins } = subjectWithTwins(input, session)
  if (subject === null) return null
  const { narration, caption } = figureComments(cell.source)
  const asksForRun = narration.length > 0 || parseShow(cell).items.length > 0 || parseDraw(cell).form !== null
  const outputs = sortOutputs(played.commands, subject, asksForRun || caption !== null)
  if (!outputs.showsRun && !asksForRun) return null
  return { ...input, subject, twins, outputs, run: aboutCommands(subject.session.current, played.commands) }
}

/** If the subject is an example that follows the counterexample of one twin, that is its only twin. */
function subjectWithTwins(
  { cell, played: { commands }, variation }: FigureInput,
  session: Session,
): { subject: Subject | null; twins: readonly Twin[] } {
  const { narration } = figureComments(cell.source)
  const { controls } = figureSpecOf(cell)
  const setting = variation?.setting ?? initialSetting(controls)
  let twins = twinsOf(controls, setting, session.run)
  const subject = subjectOf(session, commands, {
    schedule() {
      const found = failingSchedule(cell, setting, session, variation?.asWritten ?? null)
      if (found !== null) twins = [found.twin]
      return found?.choices ?? null
    },
    isSparse: requestedPicture(commands) === 'quorums',
    isFixed: variation === null && narration.length > 0,
    lastNarrated: (search) => lastNumberedStep(narration, commands.indexOf(search)),
    awaitsRule(example) {
      const [twin] = twins
      return twin !== undefined && forkOf(example, controls, twin) === null
    },
  })
  return { subject, twins }
}

/** Returns 4 if the sentences about the command at this index are `#2:` and `#4:`, and 0 if none has a number. */
function lastNumberedStep(narration: readonly Narration[], index: number): number {
  const own = narration.filter(({ command }) => command === index)
  return Math.max(0, ...own.map(({ steps }) => steps ?? 0))
}
