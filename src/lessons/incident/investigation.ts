/** Tracks a learner's work on one incident, and words every response. Both front ends only display it. */
import { phrase, sayLabel, t, tn } from '../../core/base/text/language.ts'
import type { PuzzlePosition } from '../run/puzzle/puzzle.ts'
import {
  type Alibis,
  type IncidentWork,
  NEW_WORK,
  nightsOf,
  overrules,
  resumeNight,
  type WorkChange,
} from './incidentWork.ts'
import {
  type Evidence,
  editionOf,
  type FixOutcome,
  isAlibi,
  isCure,
  LETTERS,
  type LogLine,
  RESTART_LINE,
  type Truth,
} from './mystery.ts'

export const ALIBI_RULE = phrase(
  'Exactly one suspect is guilty, and all other code is correct. Clear each of the others with an alibi: a log line that would be different or missing if that suspect were guilty. If its bug would have added a line, cite the line before the gap. Go by the order of the lines in a log, not by their times.',
)

export const ACCUSATION_RULE = phrase('You get one accusation a night, and no alibi is judged before it.')

type Phase = 'clear' | 'reproduce' | 'fix' | 'debrief'

export interface Feedback {
  readonly tone: 'good' | 'bad' | 'plain'
  readonly text: string
}

/** A suspect or a fix. */
export interface Item {
  readonly name: string
  readonly says: string
  readonly status: Feedback | null
}

export class Investigation {
  work: IncidentWork
  /** Says that saved work was set aside because the night has changed, or null. */
  readonly notice: string | null

  /** `truth` is null for an assigned incident, which records answers and judges none. */
  constructor(
    readonly evidence: Evidence,
    private readonly truth: Truth | null,
    owner: Pick<IncidentWork, 'seed' | 'student'>,
    saved: IncidentWork | undefined,
    private readonly save: (change: WorkChange) => void,
  ) {
    const edition = editionOf(evidence)
    const all = saved === undefined ? [] : nightsOf(saved)
    const isBegun = all.some(({ seed, student }) => seed === owner.seed && student === owner.student)
    this.work = resumeNight(saved, { ...NEW_WORK, ...owner, edition, earlier: [] })
    this.notice =
      isBegun && !all.some((one) => one.edition === edition)
        ? t('This incident has changed, so it starts over. Your earlier work stays in your saved progress.')
        : null
  }

  get isAssigned(): boolean {
    return this.truth === null
  }

  /** The line that the learner has cited for each suspect. */
  get alibis(): Alibis {
    const { cited, noted, accused } = this.work
    return accused === undefined ? { ...noted, ...cited } : cited
  }

  /** The suspect that can be accused now, because only it has no alibi, or null. */
  get accusable(): string | null {
    const left = this.without(this.alibis)
    return !this.isAssigned && this.phase === 'clear' && left.length === 1 ? left[0]! : null
  }

  /** Announces the accusation that is possible now, or is null. */
  get warning(): string | null {
    const name = this.accusable
    return name && t('Only {name} has no alibi. You get one accusation a night.', { name })
  }

  /** Whether the accusation has failed, so that this night can't be solved any more. */
  get isLost(): boolean {
    return this.work.accused !== undefined && this.without(this.work.cited).length > 1
  }

  /** Whether the right fix solves the incident, which it doesn't after a failed accusation or a shown solution. */
  get isSolvable(): boolean {
    return !this.isLost && this.work.revealed !== true
  }

  /** The guilty suspect, once the learner may know it. */
  get cause(): Item | null {
    return this.phase === 'clear' ? null : this.suspects[this.truth!.cause]!
  }

  /** Says whether the accusation was right, and then explains each of its alibis. Empty before it. */
  get verdict(): readonly Feedback[] {
    const { accused: name, noted = {} } = this.work
    if (name === undefined) return []
    const cause = this.cause!.name
    const mistake =
      name === cause
        ? t("Not quite. {name} is the cause, but your alibis don't prove it.", { name })
        : t('Not quite. You accused {name}, but the cause is {cause}.', { name, cause })
    const headline: Feedback = this.isLost
      ? { tone: 'bad', text: mistake }
      : { tone: 'good', text: t('Right. {name} is the cause.', { name }) }
    const names = Object.keys(noted).sort()
    return [headline, ...names.map((one) => this.judge(one, noted[one]!))]
  }

  get phase(): Phase {
    const { accused, cited } = this.work
    if (this.isAssigned || (accused === undefined && this.without(cited).length > 1)) return 'clear'
    if (!this.work.reproduced) return 'reproduce'
    return Object.values(this.work.tested).some(isCure) ? 'debrief' : 'fix'
  }

  /** Says what to do now. */
  get task(): string {
    const rule = t(ALIBI_RULE)
    if (this.isAssigned)
      return `${rule} ${t('Then choose a fix. Nothing is judged until your work is graded.')}`
    const { misses, hints } = this.work
    const hinted = Object.values(hints).reduce((sum, n) => sum + n, 0)
    if (this.isLost && this.phase !== 'fix')
      return this.phase === 'reproduce'
        ? t('Solving this incident takes another night. You can still reproduce this failure and fix it.')
        : t('Fixed, but your accusation failed. To solve this incident, investigate another night.')
    if (!this.isSolvable && this.phase === 'debrief')
      return t('Fixed, but the reproduction was shown. To solve this incident, investigate another night.')
    return {
      clear: `${rule} ${t(ACCUSATION_RULE)}`,
      reproduce: t('You have found the cause. Now reproduce the failure on a small cluster.'),
      fix: t('Choose a fix. It is tested on the same night, and then by a search of every schedule.'),
      debrief: t('Solved, with {misses} and {hints}. Try the other fixes to see how they fare.', {
        misses: tn(misses, '{n} wrong alibi', '{n} wrong alibis'),
        hints: tn(hinted, '{n} hint', '{n} hints'),
      }),
    }[this.phase]
  }

  get suspects(): readonly Item[] {
    const { alibis, phase, truth } = this
    const isLast = this.without(alibis).length === 1
    const statusOf = (name: string, index: number): Feedback | null => {
      const place = alibis[name]
      if (place !== undefined)
        return truth !== null && name in this.work.cited
          ? { tone: 'good', text: t('cleared by {place}', { place }) }
          : { tone: 'plain', text: t('your alibi: {place}', { place }) }
      if (phase !== 'clear') return index === truth!.cause ? { tone: 'plain', text: t('the cause') } : null
      return isLast
        ? { tone: 'plain', text: truth === null ? t('you accuse this one') : t('no alibi') }
        : null
    }
    return this.evidence.suspects.map((says, i) => ({
      name: LETTERS[i]!,
      says,
      status: statusOf(LETTERS[i]!, i),
    }))
  }

  get fixes(): readonly Item[] {
    return this.evidence.fixes.map((says, i) => {
      const outcome = this.work.tested[i + 1]
      const chosen: Feedback | null =
        this.isAssigned && this.work.fix === i + 1 ? { tone: 'plain', text: t('your choice') } : null
      return {
        name: String(i + 1),
        says,
        status: outcome && this.truth ? outcomeWords(outcome, noteOn(this.truth, i)) : chosen,
      }
    })
  }

  /** Keeps the lines that contain `filter`, and the restarts between them, which have no id but often matter. */
  logs(filter = ''): Evidence['logs'] {
    const matches = ({ text }: LogLine): boolean =>
      `${text}\n${sayLabel(text)}`.toLowerCase().includes(filter.trim().toLowerCase())
    return this.evidence.logs.map(({ node, lines }) => {
      const [first, last] = [lines.findIndex(matches), lines.findLastIndex(matches)]
      return {
        node,
        lines: lines.filter(
          (line, i) => matches(line) || (line.text === RESTART_LINE && first < i && i < last),
        ),
      }
    })
  }

  /** Notes an alibi without judging it. Once the cause is known, it only explains the line. */
  cite(letter: string, place: string): Feedback {
    const name = letter.toUpperCase()
    const words = { name, place }
    if (!this.without({}).includes(name))
      return { tone: 'bad', text: t('There is no suspect {name}.', words) }
    if (this.logWith(place) === undefined) {
      const example = this.evidence.logs[0]!.lines[0]!.place
      return {
        tone: 'bad',
        text: t('There is no line {place}. Name a node and a line, as in {example}.', { place, example }),
      }
    }
    if (this.phase !== 'clear') return this.judge(name, place)
    const refusal: Feedback = {
      tone: 'bad',
      text: t('One suspect is guilty. To clear {name}, withdraw another alibi first.', words),
    }
    if (name === this.accusable) return refusal
    if (!this.isAssigned && name in this.work.cited)
      return { tone: 'plain', text: t('Suspect {name} is already cleared.', words) }
    this.changeAlibis((alibis) => ({ ...alibis, [name]: place }))
    // Saving may have brought in the alibis of another window.
    if (this.alibis[name] !== place) return refusal
    return { tone: 'plain', text: t('{place} is noted as the alibi of {name}.', words) }
  }

  withdraw(letter: string): Feedback {
    const name = letter.toUpperCase()
    if (this.openAlibis[name] === undefined)
      return { tone: 'bad', text: t('Suspect {name} has no alibi to withdraw.', { name }) }
    this.changeAlibis(({ [name]: _, ...others }) => others)
    return { tone: 'plain', text: t('The alibi of {name} is withdrawn.', { name }) }
  }

  /** Cites a line, or withdraws it if it is the suspect's alibi already. */
  toggle(letter: string, place: string): Feedback {
    return this.openAlibis[letter.toUpperCase()] === place ? this.withdraw(letter) : this.cite(letter, place)
  }

  /** The alibis that can still be withdrawn. */
  get openAlibis(): Alibis {
    return this.isAssigned ? this.work.cited : this.phase === 'clear' ? (this.work.noted ?? {}) : {}
  }

  /** Accuses the suspect that is `accusable`, if there is one, and judges all alibis. */
  accuse(): void {
    const { accusable: accused, work } = this
    if (accused === null) return
    const noted = Object.entries(work.noted ?? {})
    const valid = noted.filter(([name, place]) => isAlibi(this.truth!, LETTERS.indexOf(name), place))
    const misses = work.misses + noted.length - valid.length
    const cited = { ...work.cited, ...Object.fromEntries(valid) }
    this.update(() => ({ accused, misses, cited, noted: work.noted }))
  }

  /** Takes over the stored work, which includes that of other windows. */
  catchUp(stored: IncidentWork | undefined): void {
    this.work = resumeNight(stored, this.work)
  }

  private changeAlibis(change: (alibis: Alibis) => Alibis): void {
    this.update(({ cited, noted = {} }) => {
      if (this.isAssigned) return { cited: change(cited) }
      const clearsAll = this.without({ ...change(noted), ...cited }).length === 0
      return clearsAll ? {} : { noted: change(noted) }
    })
  }

  /** Returns the letters of the suspects that have none of these alibis. */
  private without(alibis: Alibis): string[] {
    return [...LETTERS.slice(0, this.evidence.suspects.length)].filter((name) => !alibis[name])
  }

  private logWith(place: string): Evidence['logs'][number] | undefined {
    return this.evidence.logs.find(({ lines }) => lines.some((line) => line.place === place))
  }

  private judge(name: string, place: string): Feedback {
    const [truth, log, index] = [this.truth!, this.logWith(place), LETTERS.indexOf(name)]
    const refuse = (reason: string): Feedback => ({
      tone: 'bad',
      text: t("{place} doesn't clear {name}. {reason}", { place, name, reason }),
    })
    if (log === undefined || !this.without({}).includes(name)) return refuse('')
    if (isAlibi(truth, index, place)) {
      // Such a line shows the guilty suspect's bug, so it says nothing about this suspect's code.
      const clearsAll = truth.suspects.every((_, i) => i === truth.cause || isAlibi(truth, i, place))
      const who = { cause: LETTERS[truth.cause]!, name }
      const reason =
        clearsAll && truth.suspects.length > 2
          ? t(
              'Only {cause} explains this line: if {name} were guilty, it would be different or missing.',
              who,
            )
          : t('With its bug, {instead}', { instead: truth.instead[index]![place]! })
      const line = sayLabel(log.lines.find((one) => one.place === place)!.text)
      return {
        tone: 'good',
        text: t('Suspect {name} is cleared by {place}, “{line}”. {reason}', { name, place, line, reason }),
      }
    }
    if (!log.lines.some((line) => truth.alibis.flat(2).includes(line.place)))
      return refuse(t('Every suspect could have written the whole log of {node}.', { node: log.node }))
    const step = truth.steps.findIndex((places) => places.includes(place))
    const lines = log.lines
      .filter((line) => truth.steps[step]!.includes(line.place))
      .map(({ text }) => sayLabel(text))
      .join('; ')
    const how = { lines, trigger: truth.triggers[step]! }
    return refuse(t('After the lines above, {trigger} makes its code log the same: “{lines}”.', how))
  }

  /** Gives the next of three hints for the first innocent suspect without an alibi, whether or not the others hold. */
  hint(): Feedback {
    const { truth, work } = this
    if (truth === null) return { tone: 'plain', text: t('An assigned incident has no hints.') }
    if (this.phase !== 'clear') return { tone: 'plain', text: this.task }
    if (this.accusable !== null) return { tone: 'plain', text: t('For a hint, withdraw an alibi first.') }
    const name = this.without(this.alibis).find((one) => one !== LETTERS[truth.cause])!
    const index = LETTERS.indexOf(name)
    const place = truth.alibis[index]![0]!.at(-1)!
    const { note } = truth.suspects[index]!
    const hints = [
      ...(note === '' ? [] : [t('Suspect {name}: {note}', { name, note })]),
      t('The log of {node} has an alibi for {name}.', { name, node: place.split(':')[0]! }),
      t('Could suspect {name} have written {place}, and the line above it?', { name, place }),
    ]
    const given = Math.min(hints.length, (work.hints[name] ?? 0) + 1)
    this.update((night) => ({ hints: { ...night.hints, [name]: Math.max(given, night.hints[name] ?? 0) } }))
    return { tone: 'plain', text: hints[given - 1]! }
  }

  /** `isSolution` says that the position is the solution's, which never replaces the learner's own moves. */
  recordPosition(position: PuzzlePosition, isSolution = false): PuzzlePosition {
    this.update(({ reproduced }) => ({
      reproduced: reproduced || position.done,
      ...(isSolution ? !reproduced && { revealed: true } : { moves: position.moves }),
    }))
    return { ...position, isRevealed: isSolution || this.work.revealed === true }
  }

  /** `outcome` is null in an assigned incident. */
  recordFix(index: number, outcome: FixOutcome | null): void {
    const tested = outcome && {
      [index + 1]: { survivesNight: outcome.survivesNight, verdict: outcome.verdict },
    }
    const solves = outcome !== null && isCure(outcome) && this.isSolvable
    this.update((night) => ({
      fix: index + 1,
      tested: { ...night.tested, ...tested },
      solved: night.solved || solves,
    }))
  }

  /** Applies a change to this window's work, and to the stored work, unless that has another accusation. */
  private update(change: (night: IncidentWork) => Partial<IncidentWork>): void {
    const seen = this.work
    this.work = { ...seen, ...change(seen) }
    this.save((stored) => {
      const night = resumeNight(stored, seen)
      return overrules(night, seen) ? night : { ...night, ...change(night) }
    })
  }
}

function noteOn({ fixes, suspects, cause }: Truth, fix: number): string {
  const { note, cases } = fixes[fix]!
  return cases.find(({ causes }) => causes.includes(suspects[cause]!.id))?.note ?? note
}

function outcomeWords(outcome: FixOutcome, note: string): Feedback {
  const verdict = !outcome.survivesNight
    ? t('The same night fails again.')
    : {
        held: t('It survives the night, and the search finds no counterexample.'),
        broken: t('It survives the night, but the search finds a counterexample.'),
        gaveUp: t('It survives the night, but the search ended without a verdict.'),
      }[outcome.verdict]
  return { tone: isCure(outcome) ? 'good' : 'bad', text: `${verdict} ${note}`.trim() }
}
