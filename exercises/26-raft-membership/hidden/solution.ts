/** Raft membership changes, one server at a time. */
import { defineNode } from 'splitbrain'

interface Configuration {
  index: number
  members: readonly string[]
}

type Request =
  | { type: 'groups'; configurations: readonly Configuration[]; commitIndex: number }
  | { type: 'mayLead'; configurations: readonly Configuration[]; commitIndex: number }
  | {
      type: 'next'
      configurations: readonly Configuration[]
      commitIndex: number
      term: number
      committedTerm: number
      matchIndex: { readonly [server: string]: number }
      wanted: readonly string[]
    }

export const membership = defineNode<object, Request>({
  start: () => ({}),

  on: {
    /** The latest configuration is in effect, whether it is committed or not. */
    groups(_state, message, ctx) {
      const latest = message.body.configurations.at(-1)!
      ctx.reply(message, { type: 'groups_ok', groups: [latest.members] })
    },

    /** A server may lead until its removal is committed. */
    mayLead(_state, message, ctx) {
      const { configurations, commitIndex } = message.body
      const committed = configurations.findLastIndex(({ index }) => index <= commitIndex)
      const may = configurations.slice(committed).some(({ members }) => members.includes(ctx.self))
      ctx.reply(message, { type: 'mayLead_ok', may })
    },

    next(_state, message, ctx) {
      const { configurations, commitIndex, term, committedTerm, matchIndex, wanted } = message.body
      const { index, members } = configurations.at(-1)!
      const reply = (next: readonly string[] | null) => ctx.reply(message, { type: 'next_ok', members: next })
      if (index > commitIndex) return reply(null)
      if (committedTerm !== term) return reply(null)
      const added = wanted.filter((name) => !members.includes(name))
      if (added.length > 0) {
        const ready = added.find((name) => matchIndex[name]! >= commitIndex)
        return reply(ready === undefined ? null : [...members, ready])
      }
      const removed = members.filter((name) => !wanted.includes(name))
      if (removed.length === 0) return reply(null)
      // The leader goes last, because no other server knows the wanted members.
      const first = removed.find((name) => name !== ctx.self) ?? ctx.self
      reply(members.filter((name) => name !== first))
    },
  },
})
