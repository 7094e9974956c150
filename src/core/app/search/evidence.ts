/** Gathers what a search has seen, from which a pass gets its results and its warnings. */
import type { FaultKind } from '../check/checkOptions.ts'
import { SETUP } from '../check/readCheck.ts'
import type { AppModel } from '../model/appModel.ts'
import type { ServerState } from '../model/cachedServer.ts'
import type { Edge } from '../model/snapshots.ts'
import type { AppState, Observer, UnusualChoice } from '../model/state.ts'
import type { StateFacts } from '../model/stateFacts.ts'
import type { Call } from '../process/program.ts'
import type { Settlement } from '../process/values.ts'

/** What one invariant has done, over all of its evaluations. */
export interface InvariantEvidence {
  readonly edges: Map<Edge, AnsweredCall | null>
  /** The encoded values that it has read. A field's key is its server's index and its name, as in `0 charges`. */
  readonly results: Map<string, Set<string>>
  readonly fields: Map<string, Set<string>>
}

export interface AnsweredCall {
  readonly call: Call
  readonly reply: Settlement
}

export class Evidence {
  /** Each edge taken outside invariants, setup included, with the reply that first led to it, or null if none did. */
  readonly edges = new Map<Edge, AnsweredCall | null>()
  readonly byInvariant = new Map<string, InvariantEvidence>()
  /** The kinds of fault, and the unusual choices, that were possible in some state. */
  readonly faults = new Set<FaultKind>()
  readonly choices = new Set<UnusualChoice>()
  /** The facts of each settled state, which include the results of the requests. */
  readonly finalFacts = new Set<StateFacts>()
  /** For each server, its states after the setup, and those in which a run has ended. */
  readonly serverStates: Set<ServerState>[]
  readonly finalServerStates: Set<ServerState>[]
  /** Whether any state had more than one move. */
  hasBranched = false
  readonly observer: Observer = trackEdges(this.edges)

  constructor({ servers }: AppModel) {
    this.serverStates = servers.map(() => new Set())
    this.finalServerStates = servers.map(() => new Set())
  }

  addState({ servers, facts }: AppState, isSettled: boolean): void {
    if (isSettled) this.finalFacts.add(facts)
    servers.forEach((state, i) => {
      this.serverStates[i]!.add(state)
      if (isSettled) this.finalServerStates[i]!.add(state)
    })
  }

  observeInvariant(name: string): Observer {
    if (!this.byInvariant.has(name))
      this.byInvariant.set(name, { edges: new Map(), results: new Map(), fields: new Map() })
    const { edges, results, fields } = this.byInvariant.get(name)!
    return {
      ...trackEdges(edges),
      readResult: (request, value) => addTo(results, request, value),
      readField: (server, field, value) => addTo(fields, `${server} ${field}`, value),
    }
  }

  /** Returns the distinct results that a request has in settled states. */
  listResults(request: string): Settlement[] {
    return [...new Set([...this.finalFacts].flatMap((facts) => facts.getResult(request) ?? []))]
  }

  /** Returns the sites that have run in any edge. Those that only invariants run aren't among them. */
  collectVisitedSites(): Set<number> {
    return new Set([...this.edges.keys()].flatMap(({ effects }) => [...effects.sites]))
  }

  /** Tells whether a process has ever had two timers at once, or an interval. */
  hasRivalTimers(): boolean {
    return this.edges.keys().some(({ to }) => {
      const timers = to.operations.filter(({ kind }) => kind !== 'call')
      return timers.length > 1 || timers[0]?.kind === 'interval'
    })
  }

  /** Lists the edges after the setup. */
  listRaceEdges(): Edge[] {
    return [...this.edges.keys()].filter(({ to }) => to.slot !== SETUP)
  }
}

function trackEdges(edges: Map<Edge, AnsweredCall | null>): Observer {
  return {
    ran(edge, call, reply) {
      if (!edges.has(edge)) edges.set(edge, call?.kind === 'call' ? { call, reply: reply! } : null)
    },
  }
}

function addTo(sets: Map<string, Set<string>>, key: string, value: string): void {
  sets.set(key, (sets.get(key) ?? new Set<string>()).add(value))
}
