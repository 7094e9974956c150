/** Plays a part of a tour, and narrates its steps as a figure would. */
import type { FigureStep } from '../../core/base/views/figure.ts'
import type { SpaceTime } from '../../core/base/views/spaceTime.ts'
import { figureSteps } from '../../core/draw/figure/figureSteps.ts'
import { narrate } from '../../core/draw/figure/narrate.ts'
import { readingMs } from '../../core/draw/figure/pace.ts'
import { recordSpaceTime } from '../../core/draw/spaceTime/recordSpaceTime.ts'
import type { Run, Session } from '../../core/scenario/session.ts'
import type { TourScript } from './galleryEntry.ts'

export interface PlayedPart {
  /** The number of steps that the run had taken before the part. */
  readonly from: number
  /** One for each step of the part, for the time before it is taken. */
  readonly cues: readonly Cue[]
  readonly diagram: SpaceTime | null
}

export interface Cue {
  readonly sentence: string
  /** The number of steps that had been taken before the sentence began. */
  readonly since: number
  /** How long the cue lasts at normal speed. */
  readonly ms: number
}

/** A sentence, and the number of steps that the run has taken when it ends. */
interface Told {
  readonly at: number
  readonly sentence: string
}

/** A message that crosses the stage faster can't be followed, but a sentence may cover hundreds. */
const MIN_FLIGHT_MS = 300
const MAX_FLIGHTS_MS = 3_000

/** Continues the session's run. */
export function playPart(session: Session, { play, narration = [], diagram = [] }: TourScript): PlayedPart {
  const ends = [session.current.moments.length]
  for (const line of play) {
    session.execute(line)
    ends.push(session.current.moments.length)
  }
  const [run, from] = [session.current, ends[0]!]
  const written = narration.map(({ after, sentence }) => ({ at: ends[after]!, sentence }))
  return {
    from,
    cues: cuesOf(run, from, written.length > 0 ? written : derived(run, from)),
    diagram: diagram.length === 0 ? null : diagramOf(run, from, diagram),
  }
}

function derived(run: Run, from: number): Told[] {
  const { steps } = figureSteps(run, {
    from,
    to: run.moments.length,
    opening: null,
    written: [],
    closing: null,
    fork: null,
    restsAt: run.moments.length,
    kept: [],
    isMinimal: false,
    isBrief: true,
    hasVotes: false,
    selection: null,
  })
  const all = steps.slice(1)
  const told = all.filter((step) => !isRoutine(run, step))
  return (told.length > 0 ? told : all).map(({ at, facts }) => ({ at, sentence: narrate(facts) }))
}

/** A ping that changes nothing is background in a run that serves clients. In any other, it is the subject. */
function isRoutine({ moments }: Run, { at, facts }: FigureStep): boolean {
  const { envelope, choice } = moments[at - 1]!
  const name = choice.kind === 'fire' ? choice.timer : (envelope?.body.type ?? '')
  const isPing = ['ping', 'pong', 'heartbeat'].includes(name)
  const changesNothing = facts.every(({ verb }) => ['fires', 'receives', 'sends'].includes(verb))
  return isPing && changesNothing && moments.some((one) => one.choice.kind === 'request')
}

/** A sentence appears with its first step, and stays until it can have been read. The part's own text ends it. */
function cuesOf({ worlds, moments }: Run, from: number, all: readonly Told[]): Cue[] {
  const cues: Cue[] = []
  for (const [i, { at, sentence }] of all.entries()) {
    const first = from + cues.length
    const last = i === all.length - 1 ? moments.length - 1 : Math.min(at, moments.length - 1)
    for (let step = first; step <= last; step++) {
      // Half of the time goes to the last state, which shows all that the sentence says.
      const share = first === last ? 1 : step === last ? 0.5 : 0.5 / (last - first)
      const least =
        worlds[step + 1]!.timeUs > worlds[step]!.timeUs
          ? Math.min(MIN_FLIGHT_MS, MAX_FLIGHTS_MS / (last - first))
          : 0
      cues.push({ sentence, since: all[i - 1]?.at ?? from, ms: Math.max(least, share * readingMs(sentence)) })
    }
  }
  return cues
}

function diagramOf(run: Run, from: number, types: readonly string[]): SpaceTime {
  const options = { form: 'across', lanes: [], refused: [], phases: [{ name: '', types }] } as const
  const whole = recordSpaceTime(run, { from, to: run.moments.length, options })
  const arrows = whole.arrows.flatMap(({ phase, ...arrow }) => (phase === undefined ? [] : [arrow]))
  return {
    ...whole,
    lanes: whole.lanes.filter((lane) => arrows.some((arrow) => arrow.from === lane || arrow.to === lane)),
    // The sentences explain the nodes' state and who lies, and the outputs show what comes of it.
    notes: whole.notes.filter(({ kind, mark }) => kind !== 'value' && mark !== 'lie'),
    periods: whole.periods.filter(({ kind }) => kind !== 'waits'),
    arrows,
  }
}
