/** Executes the lines of one lab on real servers. */
import type { Mark, TimelineRow, View } from '../../core/base/views/view.ts'
import { judgedResult } from '../../core/scenario/commands/judgeHistory.ts'
import { ScenarioProblem } from '../../core/scenario/problem.ts'
import { NOTHING, type Result } from '../../core/scenario/session.ts'
import { Cluster, type Member } from './host/cluster.ts'
import type { Host } from './host/host.ts'
import { LIMIT_MS, poll } from './host/poll.ts'
import { LabClients, type Reply } from './labClients.ts'
import {
  LAB_COMMANDS,
  type LabStep,
  type Names,
  namesAfter,
  parseLabLine,
  SETUP,
  type ServerAction,
} from './labScript.ts'
import { describeMissing } from './serverKind.ts'
import type { Kinds } from './servers/kinds.ts'

type State = 'running' | 'down' | 'paused'

/** The states in which each fault applies, the state that it leads to, and its text in the timeline. */
const FAULTS: {
  readonly [fault in ServerAction]: readonly [from: readonly State[], to: State, text: string]
} = {
  crash: [['running', 'paused'], 'down', 'crashes'],
  restart: [['down'], 'running', 'restarts'],
  pause: [['running'], 'paused', 'pauses'],
  resume: [['paused'], 'running', 'resumes'],
}

export class Lab {
  names: Names
  /** The products and versions of the servers, in the order in which they were started. */
  readonly versions = new Set<string>()
  readonly #cluster: Cluster
  readonly #clients: LabClients
  readonly #states = new Map<string, State>()
  readonly #rows: TimelineRow[] = []
  /** The events of the current line, for the prompt. */
  #notes: string[] = []

  constructor(
    host: Host,
    private readonly kinds: Kinds,
  ) {
    this.names = { kinds: kinds.names, servers: [], clients: [] }
    this.#cluster = new Cluster(host)
    this.#clients = new LabClients(
      this.#cluster,
      (name) => this.#stateOf(name) === 'paused',
      (client, mark, reply) => {
        this.#mark(client, mark, reply.text)
        this.#notes.push(`${client}: ${fullText(reply)}`)
      },
    )
  }

  /** Runs a line. Throws `ScenarioProblem` if it is invalid or a server fails. */
  async execute(line: string): Promise<Result> {
    const step = parseLabLine(line, this.names)
    if (step === null) return NOTHING
    this.#notes = []
    const result = await this.#perform(step)
    this.names = namesAfter(this.names, step)
    if (result !== null) return result
    await this.#clients.settle()
    return { ...NOTHING, note: this.#notes.join(' · ') || null }
  }

  async close(): Promise<void> {
    this.#clients.disconnect()
    await this.#cluster.close()
  }

  async #perform(step: LabStep): Promise<Result | null> {
    switch (step.command) {
      case 'show':
        return { ...NOTHING, view: this.#timeline() }
      case 'judge':
        return judgedResult(this.#clients.history.judge(step.properties))
      case 'help':
        return { ...NOTHING, view: HELP, note: 'A line that starts with "cluster" stops the servers.' }
      case 'servers':
        await this.#start(step.kind, step.names)
        break
      case 'ask':
        this.#ask(step.client, step.server, step.text)
        break
      case 'setup':
        await this.#setup(this.#running(step.server), step.text)
        break
      case 'until':
        await this.#until(this.#running(step.server), step.text, step.reply)
        break
      case 'partition':
        this.#partition(step.sides, step.isNoticed)
        break
      case 'heal':
        this.#cluster.network.heal()
        this.#note('heal')
        break
      default:
        await this.#fault(step.command, step.name)
    }
    return null
  }

  async #start(name: string, names: readonly string[]): Promise<void> {
    const kind = this.kinds.load(name)
    const version = await kind.version(this.#cluster.tools)
    if (version === null) throw new ScenarioProblem(0, describeMissing(name))
    await this.#cluster.add(kind, names)
    this.versions.add(version)
    this.#notes.push(`started ${names.join(', ')} (${version}); help lists the commands of a lab`)
  }

  #ask(client: string, server: string, text: string): void {
    this.#require(client, ['running'])
    if (this.#clients.isWaiting(client))
      throw new ScenarioProblem(0, `${client} is still waiting for a reply; continue with another client`)
    this.#mark(client, 'ask', this.names.servers.length > 1 ? `${server}: ${text}` : text)
    this.#clients.ask(client, this.#cluster.member(server)!, text)
  }

  async #setup(member: Member, text: string): Promise<void> {
    const record = this.#clients.history.invoke(SETUP, member.kind, text, member.name)
    const reply = await poll(() => this.#clients.send(SETUP, member, text))
    if (reply === null) await this.#clients.crash(SETUP)
    else record(reply.text)
    if (reply === null || reply.text.startsWith('error '))
      throw new ScenarioProblem(0, `setup failed: ${reply === null ? 'no reply' : fullText(reply)}`)
    this.#notes.push(reply.text)
  }

  async #until(member: Member, text: string, wanted: string): Promise<void> {
    let last = 'none'
    this.#clients.history.repeat(member.kind, text, member.name)
    const isReached = await poll(async () => {
      const reply = await this.#clients.send(SETUP, member, text)
      last = fullText(reply)
      return reply.text === wanted
    })
    if (isReached !== null) return this.#note(`until ${member.name}: ${text} is ${wanted}`)
    await this.#clients.crash(SETUP)
    throw new ScenarioProblem(
      0,
      `the reply wasn't "${wanted}" after ${LIMIT_MS / 1000} s; the last was: ${last}`,
    )
  }

  #partition(names: readonly (readonly string[])[], isNoticed: boolean): void {
    const { network } = this.#cluster
    const sides = names.map((side) => side.map((name) => this.#cluster.member(name)!.server))
    if (!network.connects(sides))
      throw new ScenarioProblem(0, "these servers don't talk to each other; use crash or pause instead")
    network.cut(sides, isNoticed)
    this.#note(`partition ${names.map((side) => side.join(' ')).join(' | ')}`)
  }

  async #fault(fault: ServerAction, name: string): Promise<void> {
    const [from, to, text] = FAULTS[fault]
    this.#require(name, from)
    const member = this.#cluster.member(name)
    const isPause = fault === 'pause' || fault === 'resume'
    if (member === undefined) {
      if (isPause) this.#clients.pause(name, fault === 'pause')
      else if (fault === 'crash') await this.#clients.crash(name)
      this.#mark(name, fault, text)
      this.#notes.push(`${name} ${text}`)
    } else {
      if (isPause) await this.#cluster.pause(member, fault === 'pause')
      else {
        if (fault === 'crash') await this.#cluster.kill(member)
        this.#clients.disconnect(member)
        if (fault === 'restart') await this.#cluster.start([member])
      }
      this.#note(`${name} ${text}${fault === 'crash' ? ' (kill -9)' : ''}`)
    }
    this.#states.set(name, to)
  }

  #stateOf(name: string): State {
    const running = this.#cluster.member(name)?.running
    return running?.isAlive === false ? 'down' : (this.#states.get(name) ?? 'running')
  }

  #require(name: string, states: readonly State[]): void {
    const state = this.#stateOf(name)
    if (states.includes(state)) return
    const remedy = { running: '', down: `; restart ${name} first`, paused: `; resume ${name} first` }[state]
    throw new ScenarioProblem(0, `${name} is ${state}${remedy}`)
  }

  #running(server: string): Member {
    this.#require(server, ['running'])
    return this.#cluster.member(server)!
  }

  #mark(lane: string, mark: Mark, text: string): void {
    this.#rows.push({ label: '', step: this.#rows.length, what: { kind: 'mark', lane, mark, text } })
  }

  #note(text: string): void {
    this.#rows.push({ label: '', step: this.#rows.length, what: { kind: 'note', text } })
    this.#notes.push(text)
  }

  #timeline(): View {
    return { kind: 'timeline', lanes: this.names.clients, rows: [...this.#rows], wraps: true }
  }
}

const HELP: View = {
  kind: 'table',
  columns: ['command', 'does'],
  rows: Object.values(LAB_COMMANDS).map(([usage, says]) => [{ text: usage, tone: 'strong' }, { text: says }]),
}

function fullText({ text, detail }: Reply): string {
  return detail === '' ? text : `${text} (${detail})`
}
