/** Steers a run along the simulation's counterexample. That is only a hint, because the simulation's moves differ. */
import type { RaceEvent } from '../../../core/base/app/race.ts'
import { findLoss } from '../../../core/draw/race/missedWrites.ts'
import type { Chooser, Option, OptionKind } from '../run/choice.ts'

/** A move to look for among the options. */
interface Hint {
  readonly kind: OptionKind
  readonly actor: string | null
  readonly ms?: number
}

/** An actor may need these moves before the one that a hint names. */
const PREPARATIONS: readonly OptionKind[] = ['start', 'commit', 'receive', 'wake']
/** A hint that still can't be followed after this many preparations is skipped. */
const MAX_PREPARATIONS = 4
/** How much shorter than the simulation's pause ours may be. */
const SLACK_MS = 200

export class HintChooser implements Chooser {
  readonly isNew = true
  /** The number of options at each choice of a value or a victim so far, which the hints don't cover. */
  readonly counts: number[] = []
  private readonly hints: Hint[]
  private preparations = 0

  /** `simulated` names the servers that aren't real. `picks` answers the first choices of a value or a victim. */
  constructor(
    events: readonly RaceEvent[],
    simulated: ReadonlySet<string>,
    private readonly picks: readonly number[],
  ) {
    this.hints = events.flatMap((_, i) => translate(events, i, simulated))
  }

  choose(options: readonly Option[]): number {
    const [{ kind, actor, detail }] = options as [Option]
    // `Actors.chooseCrashBeforeResponse` marks its choice with this detail. It looks like a value, but has a hint.
    if (detail === 'responds') return this.takeCrash(actor)
    if (kind === 'value' || kind === 'victim') return this.picks[this.counts.push(options.length) - 1] ?? 0
    for (let hint = this.hints[0]; hint !== undefined; hint = this.hints[0]) {
      const index = findOption(options, hint)
      // Our workers may have more rounds to run before the phase ends.
      if (index < 0 && hint.kind === 'end') return 0
      const preparation = options.findIndex(
        (one) => one.actor === hint.actor && PREPARATIONS.includes(one.kind),
      )
      if (index < 0 && preparation >= 0 && hint.kind !== 'commit' && this.preparations++ < MAX_PREPARATIONS)
        return preparation
      this.hints.shift()
      this.preparations = 0
      if (index >= 0) return index
    }
    return 0
  }

  /** Answers whether an actor crashes instead of responding: 1 if its next hint is a crash, and otherwise 0. */
  private takeCrash(actor: string | null): number {
    const at = this.hints.findIndex(
      (hint) => hint.actor === actor && hint.kind !== 'commit' && hint.kind !== 'receive',
    )
    if (this.hints[at]?.kind !== 'crash') return 0
    this.hints.splice(at, 1)
    return 1
  }
}

function findOption(options: readonly Option[], { kind, actor, ms = 0 }: Hint): number {
  const isMatch = (option: Option): boolean => option.kind === kind && option.actor === actor
  if (kind !== 'pause') return options.findIndex(isMatch)
  // The simulation's pause ends just after a deadline.
  const index = options.findIndex((option) => isMatch(option) && option.ms! >= ms - SLACK_MS)
  return index < 0 ? options.findLastIndex(isMatch) : index
}

/** Returns the moves that should reproduce one event of the simulation's trace. */
function translate(events: readonly RaceEvent[], index: number, simulated: ReadonlySet<string>): Hint[] {
  const event = events[index]!
  const { actor } = event
  const hint = (...kinds: OptionKind[]): Hint[] => kinds.map((kind) => ({ kind, actor }))
  const next = events.slice(index + 1).find((one) => one.actor === actor)
  const arrives = events.some((one, i) => one.kind === 'send' && one.isLate && findLoss(events, i) === index)
  switch (event.kind) {
    case 'start':
      return event.matters ? hint('start') : []
    case 'send':
      if (event.isLate) return simulated.has(event.call.server) ? hint('arrive') : []
      return events.some((one) => one.kind === 'resend' && one.step === event.step) ? [] : hint('send')
    case 'answer':
      return next?.kind === 'resend' ? [] : hint('commit')
    case 'receive':
    case 'resend':
    case 'wake':
      return hint(event.kind)
    // In the simulation, a call may arrive long after its sender has timed out or crashed. We can't delay one to a real
    // server like that, so if it ever arrives, we let it take effect before the fault. That may not reproduce the bug.
    case 'timeout':
      if (!arrives || simulated.has(event.call.server)) return hint('loseRequest')
      return event.call.isSql && event.call.role === undefined ? hint('send', 'loseReply') : hint('loseReply')
    case 'crash':
      return arrives && !simulated.has(event.call!.server) ? hint('send', 'commit', 'crash') : hint('crash')
    case 'time':
      return [{ kind: event.isPause ? 'pause' : 'wait', actor, ms: event.ms }]
    case 'redeliver':
      return hint('duplicate')
    case 'afterwards':
      return hint('end')
    default:
      return []
  }
}
