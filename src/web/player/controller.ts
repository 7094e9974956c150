/** Holds what the player shows, and asks the engine for a frame whenever the browser can paint one. */
import { useSyncExternalStore } from 'react'
import { EngineClient } from './engineClient.ts'
import type {
  Action,
  Connection,
  Motion,
  PlayerReply,
  PlayerRequest,
  PlayerScene,
  Start,
} from './messages.ts'
import { WORDS } from './words.ts'

export interface PlayerState {
  readonly scene: PlayerScene | null
  /** The run that was opened, until the visitor changes the run. */
  readonly start: Start | null
  /** How often the visitor has changed the run. */
  readonly changes: number
  readonly preview: NonNullable<PlayerReply['preview']>
  readonly isPlaying: boolean
  readonly speed: number
  readonly problem: string | null
  /** The request that may take long, and that `stop` ends. */
  readonly busyWith: 'open' | 'execute' | 'search' | null
}

/** A slow frame doesn't make the run jump by more than this. */
const MAX_FRAME_MS = 100
/** With reduced motion, the run jumps from event to event at this interval. */
const JUMP_MS = 1_200

export class Controller {
  state: PlayerState = {
    scene: null,
    start: null,
    changes: 0,
    preview: [],
    isPlaying: false,
    speed: 1,
    problem: null,
    busyWith: null,
  }
  motion: Motion = { timeUs: 0, position: 0, progress: [] }
  /** Playback rests while the player is scrolled out of view. */
  isVisible = true
  /** Returns true if it has handled an action in place of the engine. */
  intercepts: (action: Action) => boolean = () => false
  private readonly engine: EngineClient
  private readonly listeners = new Set<() => void>()
  /** Identifies the current playback loop. */
  private loop = 0
  /** Counts the long requests, so that one that was replaced doesn't clear `busyWith`. */
  private works = 0
  /** The position to which the visitor is scrubbing. */
  private wanted: number | null = null
  /** The run before the latest long request. */
  private checkpoint: string | undefined

  constructor(connect: () => Connection) {
    this.engine = new EngineClient(connect)
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }

  /** Sends a request that leaves the run alone. */
  ask(request: PlayerRequest): Promise<PlayerReply> {
    return this.engine.ask(request)
  }

  async open(start: Start, autoplay: boolean): Promise<void> {
    if (this.state.busyWith !== null) this.engine.reset()
    this.pause()
    // With reduced motion, a step of a tour shows its result at once.
    const isStill = start.play !== undefined && prefersStillness()
    this.set({ start })
    const reply = await this.work({ kind: 'open', start: isStill ? { ...start, at: 'end' } : start })
    if (reply.scene === undefined && reply.problem !== undefined) this.set({ scene: null })
    if (reply.scene !== undefined && autoplay && !prefersStillness()) this.play()
  }

  /** Opens a run that the visitor had changed before a reload. Opens `otherwise` if that no longer replays. */
  async resume(token: string, otherwise: Start): Promise<void> {
    const start: Start = { token, ...(otherwise.ignored && { ignored: otherwise.ignored }) }
    await this.open(start, false)
    if (this.state.start !== start) return
    if (this.state.problem === null) this.set({ start: null })
    else await this.open(otherwise, otherwise.token === undefined)
  }

  play(): void {
    const loop = ++this.loop
    this.set({ isPlaying: true })
    void this.run(loop)
  }

  pause(): void {
    this.loop++
    this.set({ isPlaying: false })
  }

  setSpeed(speed: number): void {
    this.set({ speed })
  }

  step(by: 1 | -1): void {
    this.pause()
    void this.send({ kind: 'step', by })
  }

  /** While the engine is seeking, only the latest further position is kept. */
  async seek(position: number): Promise<void> {
    const isSeeking = this.wanted !== null
    this.wanted = position
    this.pause()
    if (isSeeking) return
    for (let sent: number | null = null; sent !== this.wanted;) {
      sent = this.wanted
      await this.send({ kind: 'seek', position: sent })
    }
    this.wanted = null
  }

  async replay(): Promise<void> {
    await this.seek(0)
    this.play()
  }

  /** Acts, and plays on to show the consequences. */
  async act(action: Action): Promise<void> {
    if (this.intercepts(action)) return
    this.set({ problem: null, start: null })
    const { problem, stop } = await this.send({ kind: 'act', action })
    this.set({ changes: this.state.changes + 1 })
    if (problem === undefined && stop === undefined && !this.state.isPlaying) this.play()
  }

  /** Sends a command or a search, which `stop` can end. */
  async attempt(request: PlayerRequest & { kind: 'execute' | 'search' }): Promise<PlayerReply> {
    this.pause()
    this.checkpoint = (await this.ask({ kind: 'share' })).token
    const reply = await this.work(request)
    if (request.kind === 'execute')
      this.set({ problem: null, ...(reply.preview && { start: null, changes: this.state.changes + 1 }) })
    return reply
  }

  stop(): void {
    this.engine.reset({ problem: WORDS.stopped })
    if (this.checkpoint !== undefined) void this.send({ kind: 'open', start: { token: this.checkpoint } })
  }

  close(): void {
    this.pause()
    this.engine.reset()
    this.set({ scene: null, problem: null })
  }

  private async work(request: PlayerRequest & { kind: PlayerState['busyWith'] }): Promise<PlayerReply> {
    const work = ++this.works
    this.set({ busyWith: request.kind, problem: null })
    const reply = await this.send(request)
    if (work === this.works) this.set({ busyWith: null })
    return reply
  }

  private async run(loop: number): Promise<void> {
    let last = performance.now()
    while (loop === this.loop) {
      const now = await new Promise<number>(requestAnimationFrame)
      const { speed } = this.state
      const jumps = prefersStillness()
      if (loop !== this.loop || !this.isVisible || (jumps && now - last < JUMP_MS / speed)) continue
      const ms = Math.max(1, Math.min(MAX_FRAME_MS, now - last))
      last = now
      const { problem } = await this.send(jumps ? { kind: 'skip' } : { kind: 'advance', ms, speed })
      if (loop === this.loop && problem !== undefined) this.pause()
    }
  }

  private async send(request: PlayerRequest): Promise<PlayerReply> {
    const reply = await this.engine.ask(request)
    const { motion, scene, stop, problem = stop === 'limit' ? WORDS.atLimit : undefined } = reply
    this.motion = motion ?? this.motion
    if (scene !== undefined)
      this.state = { ...this.state, scene, preview: reply.preview ?? this.state.preview }
    if (problem !== undefined) this.state = { ...this.state, problem }
    if (stop === undefined) this.notify()
    else this.pause()
    return reply
  }

  private set(change: Partial<PlayerState>): void {
    this.state = { ...this.state, ...change }
    this.notify()
  }

  private notify(): void {
    for (const listener of this.listeners) listener()
  }
}

function prefersStillness(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches
}

export function usePlayerState(controller: Controller): PlayerState {
  return useSyncExternalStore(controller.subscribe, () => controller.state)
}

/** Only the components that call this are rendered in every frame. */
export function useMotion(controller: Controller): Motion {
  return useSyncExternalStore(controller.subscribe, () => controller.motion)
}
