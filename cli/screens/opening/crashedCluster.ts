/** The welcome page's cluster after its leader has crashed, in which the visitor crashes and restarts servers. */
import type { LiveView } from '../../../src/core/base/views/liveView.ts'
import { newestLeader } from '../../../src/core/draw/live/liveActions.ts'
import { playFrame } from '../../../src/core/draw/live/playFrame.ts'
import { newSession } from '../../course/kernels/newSession.ts'
import { Store } from '../../hooks/store.ts'
import { ELECTED } from '../../lines/map/firstStart.ts'
import type { AfterCrash } from '../../lines/map/openingLines.ts'
import { snapshotOf } from './snapshotOf.ts'

export class CrashedCluster extends Store implements AfterCrash {
  readonly #session = newSession()
  #timeUs: number = ELECTED.view.timeUs
  lastMove: AfterCrash['lastMove'] = { node: '', leader: undefined }
  hasSettledOnce = false

  /** Without motion, every move leads straight to its outcome. */
  constructor(private readonly hasMotion: boolean) {
    super()
    for (const command of ELECTED.commands) this.#session.execute(command)
    this.toggle(this.leader!)
  }

  get view(): LiveView {
    return snapshotOf(this.#session.current, this.#timeUs).view
  }

  get votedFor(): AfterCrash['votedFor'] {
    return snapshotOf(this.#session.current).votedFor
  }

  get leader(): string | undefined {
    const { model, worlds } = this.#session.current
    return newestLeader(model, worlds.at(-1)!, 'server')
  }

  get hasMajority(): boolean {
    const { nodes } = this.view
    return 2 * nodes.filter(({ mood }) => mood === 'down').length < nodes.length
  }

  /** Whether running on would only repeat heartbeats, or elections that can't succeed. */
  get isSettled(): boolean {
    const running = this.view.nodes.filter(({ mood }) => mood !== 'down')
    if (!this.hasMajority) return running.every(({ status }) => status !== 'follower')
    const leader = running.find(({ name }) => name === this.leader)
    if (leader === undefined) return false
    return running.every(({ status, term }) => status !== 'candidate' && term?.number === leader.term?.number)
  }

  /** Crashes a server, or restarts it if it is down. */
  toggle(node: string): void {
    const isDown = this.view.nodes.some(({ name, mood }) => name === node && mood === 'down')
    this.lastMove = { node, leader: this.leader }
    this.#session.execute(`${isDown ? 'restart' : 'crash'} ${node}`)
    while (!this.hasMotion && !this.isSettled) this.advance()
    this.changed()
  }

  /** Plays one frame. */
  advance(): void {
    const { model, worlds } = this.#session.current
    const frame = playFrame(model, worlds.at(-1)!, this.view, 1)
    for (const { world, moment } of frame?.steps ?? []) this.#session.push(world, moment)
    this.#timeUs = frame?.timeUs ?? this.#timeUs
    this.hasSettledOnce ||= this.isSettled
    this.changed()
  }
}
