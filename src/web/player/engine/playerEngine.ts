/** Answers the player's requests about one session. It runs in a worker, beside the protocols that it plays. */

import { messageOf } from '../../../core/base/errors.ts'
import { say, sayScene } from '../../../core/base/text/language.ts'
import { ellipsize } from '../../../core/base/text/text.ts'
import { toned } from '../../../core/base/views/view.ts'
import { previewOf } from '../../../core/draw/live/previewOf.ts'
import { storyOf } from '../../../core/run/trace/token.ts'
import { findCounterexample } from '../../../core/scenario/counterexample.ts'
import { joinEntries } from '../../../core/scenario/lines/script.ts'
import { findLastingForm } from '../../../core/scenario/play.ts'
import { type Offer, ScenarioProblem } from '../../../core/scenario/problem.ts'
import { answerLine } from '../../../core/scenario/prompt/answerLine.ts'
import { completePrompt } from '../../../core/scenario/prompt/completePrompt.ts'
import { listNextLines } from '../../../core/scenario/prompt/offers.ts'
import { selectCommand } from '../../../core/scenario/selectCommand.ts'
import { type Command, NOTHING, type Run, type Session } from '../../../core/scenario/session.ts'
import { type PlayedPart, playPart } from '../../../lessons/gallery/playPart.ts'
import type { Action, PlayerReply, PlayerRequest, PlayerScene, Start } from '../messages.ts'
import { WORDS } from '../words.ts'
import { choicesFor } from './choicesFor.ts'
import { findBug } from './findBug.ts'
import { checkSize, MAX_STEPS } from './limits.ts'
import { outputOf, panelOf } from './panels.ts'
import { Playhead } from './playhead.ts'
import { Recording } from './recording.ts'
import { addSteps, catchUp, foldScript, openStory, shareRun } from './runLines.ts'
import { sceneOf } from './sceneOf.ts'

/** The real time for which a cluster must be quiet before the engine sends another request. */
const QUIET_MS = 1_200
/** A wait, a heal and a cut. */
const MAX_STEPS_PER_ACTION = 3

export class PlayerEngine {
  private opened: Playhead | null = null
  private start: Start = {}
  /** The length of the run as it was opened, where playback pauses. Zero once the visitor has changed it. */
  private recorded = 0
  /** The same for all parts of a tour, so that its nodes stay in their places. */
  private tourPreview: PlayerReply['preview'] | null = null
  /** The part of a tour that is open, until the visitor changes the run. */
  private part: PlayedPart | null = null
  private requestsLeft = 0
  private quietMs = 0
  /** The last scene that was sent, and what it depended on. */
  private sent: { readonly scene: PlayerScene; readonly key: readonly unknown[] } | null = null

  constructor(private readonly session: Session) {}

  /** Never throws: a request that fails leaves the run as it was, and its reply has a `problem`. */
  handle(request: PlayerRequest): PlayerReply {
    try {
      return this.answer(request)
    } catch (error) {
      const hint =
        error instanceof ScenarioProblem && error.suggestion ? WORDS.suggestion(error.suggestion) : ''
      return {
        problem:
          ellipsize(
            say({
              text: messageOf(error),
              marking: error instanceof ScenarioProblem ? error.marking : undefined,
            }),
            600,
          ) + hint,
        ...(error instanceof ScenarioProblem &&
          error.offers.length > 0 && { offers: sayOffers(error.offers) }),
      }
    }
  }

  private answer(request: PlayerRequest): PlayerReply {
    switch (request.kind) {
      case 'open':
        return this.open(request.start)
      case 'advance':
        return this.play(request.ms * request.speed, () => this.advance(request.ms, request.speed))
      case 'skip':
        return this.skip()
      case 'step':
        if (request.by > 0) this.playhead.step()
        else this.playhead.seek(this.playhead.at - 1)
        return this.frame()
      case 'seek':
        this.playhead.seek(request.position)
        return this.frame()
      case 'act':
        checkSize([], this.playhead.at + MAX_STEPS_PER_ACTION)
        this.recorded = 0
        this.part = null
        if (request.action.kind === 'request' && this.requestsLeft > 0) this.requestsLeft--
        return this.watching(() => this.act(request.action))
      case 'execute':
        return this.execute(request.line, request.width)
      case 'complete':
        return this.complete(request.line)
      case 'panel':
        return panelOf(request.name, this.playhead, request.width)
      case 'search':
        return findBug(this.playhead.recording)
      case 'share':
        return { token: this.atPlayhead(() => shareRun(this.session, this.playhead.waitUntilNow())) }
    }
  }

  private get playhead(): Playhead {
    if (this.opened === null) throw new RangeError(WORDS.noRun)
    return this.opened
  }

  private open(start: Start): PlayerReply {
    const { session } = this
    let problem: string | null = null
    const parts = (start.tour ?? []).map((lines) => {
      for (const line of lines) session.execute(line)
      return session.current
    })
    if (start.token !== undefined) problem = openStory(session, storyOf(start.token))
    for (const line of start.lines ?? []) session.execute(line)
    const part = start.play === undefined ? null : playPart(session, { ...start, play: start.play })
    // The visitor hasn't typed a tour's lines, so they are one entry, which `undo` leaves alone.
    if (start.token === undefined) foldScript(session)
    this.start = start
    this.adoptRun(parts)
    this.part = part
    this.requestsLeft = start.requests ?? 0
    this.quietMs = QUIET_MS
    const { at = part?.from ?? 'end' } = start
    if (at !== 'end') this.playhead.seek(at === 'start' ? 0 : at)
    return { ...this.frame(), ...(problem !== null && { problem: ellipsize(say(problem), 600) }) }
  }

  private adoptRun(parts: readonly Run[] = []): void {
    const run = this.session.current
    checkSize(run.model.cluster.names, run.moments.length)
    const { properties = [], ignored } = this.start
    this.opened = new Playhead(new Recording(run, properties, ignored?.get(run.origin.program)))
    this.opened.seek(run.moments.length)
    this.recorded = run.moments.length
    this.part = null
    const alike = parts.filter(({ model }) => model.cluster.names.join() === run.model.cluster.names.join())
    this.tourPreview = alike.length === 0 ? null : alike.flatMap((part) => previewOf(part, false))
  }

  /**
   * Calls `work` while the session is at the playhead. If that doesn't change the run, the steps after the playhead stay.
   * Otherwise everything that it has done becomes one entry of the list of lines.
   */
  private atPlayhead<T>(work: () => T, rewinds = true): T {
    const { session, opened } = this
    if (opened === null) return work()
    catchUp(session, opened.recording, opened.at)
    const { run, script } = session
    if (rewinds && opened.at < session.current.moments.length) session.execute(`goto ${opened.at}`)
    const here = session.run
    try {
      return work()
    } finally {
      if (session.run === here) Object.assign(session, { run, script })
      else if (session.script.length > script.length)
        session.script = joinEntries(session.script, script.length)
    }
  }

  private act(action: Action): void {
    const { playhead, session } = this
    const choices = choicesFor(action, playhead)
    const wait = playhead.waitUntilNow()
    this.atPlayhead(() => {
      playhead.take(choices)
      addSteps(session, [...wait, ...choices])
    })
  }

  /** An empty line gets the offers instead. */
  private complete(line: string): PlayerReply {
    const session = this.session.copy()
    session.run = this.opened?.recording.upTo(this.opened.at) ?? null
    return line === ''
      ? { offers: sayOffers(listNextLines(session)) }
      : { completions: completePrompt(session, line).slice(0, 100) }
  }

  private execute(line: string, width: number): PlayerReply {
    const { session } = this
    const [{ answer, ...result }, offers] = this.atPlayhead(() => {
      const { run, script } = session
      const answered = answerLine(session, line)
      if (session.run !== run) this.adoptChange({ run, script })
      return [answered, answered.offers ?? listNextLines(session)] as const
    }, selectCommand<Session, Command>(session, line)?.command.name !== 'undo')
    const { view, note, marking } = answer === undefined ? result : { ...NOTHING, view: answer }
    const found = result.counterexample ?? findCounterexample(view)
    const lasting = findLastingForm(line, result)
    const output = [
      ...outputOf(view, width),
      ...(note === null ? [] : [{ lines: [toned('dim', say({ text: note, marking }))] }]),
    ]
    return {
      ...(this.opened && this.frame()),
      output,
      offers: sayOffers(offers),
      ...(found && { token: found.token, properties: [found.property] }),
      ...(lasting !== null && { line: lasting }),
    }
  }

  /** A run that is too large to play is refused, and the earlier one stays. */
  private adoptChange(before: Pick<Session, 'run' | 'script'>): void {
    try {
      this.adoptRun()
      this.requestsLeft = 0
    } catch (error) {
      Object.assign(this.session, before)
      throw error
    }
  }

  private advance(ms: number, speed: number): void {
    const cue = this.part?.cues[this.playhead.at - this.part.from]
    if (cue === undefined) this.playhead.advance(ms, speed)
    else this.playhead.glide((ms * speed) / cue.ms)
  }

  /** Stops if nothing worth reporting is left, or heartbeats would soon fill the recording. */
  private skip(): PlayerReply {
    let isOver = false
    const reply = this.play(QUIET_MS, () => {
      isOver = !this.playhead.skip() && this.playhead.isAtEnd && this.requestsLeft === 0
    })
    return isOver ? { stop: 'end', ...reply } : reply
  }

  private play(ms: number, move: () => void): PlayerReply {
    const { playhead } = this
    const from = playhead.at
    if (playhead.at >= MAX_STEPS) return { stop: 'limit' }
    const reply = this.watching(() => (this.isTimeForRequest(ms) ? this.sendRequest() : move()))
    return from < this.recorded && playhead.at >= this.recorded ? { stop: 'end', ...reply } : reply
  }

  /** Stops at a wrong result, except within a step of a tour. A blocked cluster's futile retries are worth seeing. */
  private watching(move: () => void): PlayerReply {
    const { playhead } = this
    const from = playhead.at
    move()
    const after = Math.max(from, this.start.play === undefined ? 0 : this.recorded)
    const stops = playhead.recording.violations.some(
      ({ step, isBlocking }) => step > after && step <= playhead.at && !isBlocking,
    )
    return { ...this.frame(), ...(stops && { stop: 'violation' }) }
  }

  private isTimeForRequest(ms: number): boolean {
    const scene = this.sent?.scene
    if (this.requestsLeft === 0 || !this.playhead.isAtEnd || !scene?.takesRequests) return false
    const isElecting =
      scene.nodes.some(({ log, term }) => log !== null && term !== null) &&
      scene.nodes.every(({ mood }) => mood !== 'leads')
    if (isElecting) this.quietMs = 0
    else if (this.start.requests === this.requestsLeft || scene.messages.every(({ isRepeat }) => isRepeat))
      this.quietMs += ms
    return this.quietMs >= QUIET_MS
  }

  private sendRequest(): void {
    this.requestsLeft--
    this.quietMs = 0
    this.playhead.take(choicesFor({ kind: 'request' }, this.playhead))
  }

  private frame(): PlayerReply {
    const { playhead } = this
    const { view, world, recording } = playhead
    // A lease can expire between two steps, which adds an event.
    const key = [playhead, world, recording.worlds.at(-1), view.nodes.map(({ mood }) => mood).join()]
    if (this.sent?.key.every((part, i) => part === key[i]))
      return { motion: playhead.motion(this.sent.scene.messages) }
    const scene = sceneOf(playhead, view, this.part)
    const isNewRun = this.sent?.key[0] !== playhead
    this.sent = { scene, key }
    return {
      scene,
      motion: playhead.motion(scene.messages),
      ...(isNewRun && { preview: (this.tourPreview ?? previewOf(recording)).map(sayScene) }),
    }
  }
}

function sayOffers(offers: readonly Offer[]): NonNullable<PlayerReply['offers']> {
  return offers.map(({ line, says }) => ({ line, says: say(says) }))
}
