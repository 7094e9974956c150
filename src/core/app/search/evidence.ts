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

/** What one invariant has looked at. */
export interface InvariantEvidence {
  readonly edges: Map<Edge, AnsweredCall | null>
  /** The values of each result and field. */
  readonly results: Map<string, Set<string>>
  readonly fields: Map<string, Set<string>>
}

export interface AnsweredCall {
  readonly call: Call
  readonly reply: Settlement
}

export class Evidence {
  /** Each stretch of the application's code that has run, with the reply that resumed it. */
  readonly edges = new Map<Edge, AnsweredCall | null>()
  readonly byInvariant = new Map<string, InvariantEvidence>()
  readonly faults = new Set<FaultKind>()
  readonly choices = new Set<UnusualChoice>()
  readonly finalFacts = new Set<StateFacts>()
  /** For each server, its states after the setup, and those in which a run has ended. */
  readonly serverStates: Set<ServerState>[]
  readonly finalServerStates: Set<ServerState>[]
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

  listResults(request: string): Settlement[] {
    return [...new Set([...this.finalFacts].flatMap((facts) => facts.getResult(request) ?? []))]
  }

  /** Returns the sites that have run in any edge. Those that only invariants run aren't among them. */
  collectVisitedSites(): Set<number> {
    return new Set([...this.edges.keys()].flatMap(({ effects }) => [...effects.sites]))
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
