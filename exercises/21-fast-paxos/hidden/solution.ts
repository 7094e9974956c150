/** The coordinator of Fast Paxos: counts votes, and recovers from a collision with a classic ballot. */
import { type Context, defineNode } from 'splitbrain'

type Vote = { vballot: number; vval: string }

type ToCoordinator =
  | { type: 'accepted'; ballot: number; value: string }
  | { type: 'promise'; ballot: number; vballot: number | null; vval: string | null }

/** The fields of ctx.config. */
type Config = {
  /** The size of a quorum in the fast ballot, number 0. */
  fast: number
  /** The size of a quorum in every other ballot. */
  classic: number
}

interface State {
  /** The acceptors that have voted, by ballot and value. */
  votes: Map<string, string[]>
  ballot: number
  /** The promises for this ballot and the votes that they report, or null once accept has been sent. */
  promises: Map<string, Vote | null> | null
  /** The value of the first vote that arrived. */
  firstValue: string | null
  decided: boolean
}

const RETRY_MS = 400

/** Returns the value that may be chosen, or else any reported value, or null if there is none. */
function safeValue(reports: (Vote | null)[], ctx: Context<Config>): string | null {
  const votes = reports.filter((vote) => vote !== null)
  const last = Math.max(...votes.map(({ vballot }) => vballot))
  const values = votes.filter(({ vballot }) => vballot === last).map(({ vval }) => vval)
  // The acceptors that haven't replied may have voted for any value.
  const silent = ctx.peers.length - reports.length
  const count = (value: string) => values.filter((other) => other === value).length
  const chosen = values.find((value) => count(value) + silent >= ctx.config.fast)
  return chosen ?? values[0] ?? null
}

export const coordinator = defineNode<State, ToCoordinator, Config>({
  start: () => ({ votes: new Map(), ballot: 0, promises: null, firstValue: null, decided: false }),
  on: {
    accepted(state, { from, body: { ballot, value } }, ctx) {
      if (state.decided) return
      if (state.firstValue === null) ctx.arm('retry', RETRY_MS)
      state.firstValue ??= value
      const key = `${ballot} ${value}`
      const voters = state.votes.get(key) ?? []
      if (!voters.includes(from)) voters.push(from)
      state.votes.set(key, voters)
      if (voters.length < ctx.config[ballot === 0 ? 'fast' : 'classic']) return
      state.decided = true
      ctx.disarm('retry')
      ctx.output({ type: 'decide', value })
    },
    promise(state, { from, body: { ballot, vballot, vval } }, ctx) {
      if (ballot !== state.ballot || state.promises === null) return
      state.promises.set(from, vballot === null || vval === null ? null : { vballot, vval })
      if (state.promises.size < ctx.config.classic) return
      const value = safeValue([...state.promises.values()], ctx) ?? state.firstValue
      state.promises = null
      ctx.broadcast({ type: 'accept', ballot, value })
    },
  },
  timers: {
    retry(state, ctx) {
      state.ballot += 1
      state.promises = new Map()
      ctx.broadcast({ type: 'prepare', ballot: state.ballot })
      ctx.arm('retry', RETRY_MS)
    },
  },
})
