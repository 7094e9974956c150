// fails: follows every rule of the task
// first hint: oneChange
/** Joint consensus in which a new leader ends the joint phase at once, without waiting for it to commit. */
import { defineNode } from 'splitbrain'

type Names = readonly string[]
type Configuration = { index: number; members: Names; before?: Names }
type Log = { configurations: readonly Configuration[]; commitIndex: number }
type Next = { term: number; committedTerm: number; matchIndex: { [server: string]: number }; wanted: Names }
type Request = Log & ({ type: 'groups' } | { type: 'mayLead' } | ({ type: 'next' } & Next))

export const membership = defineNode<object, Request>({
  start: () => ({}),
  on: {
    groups(_state, message, ctx) {
      const { members, before } = message.body.configurations.at(-1)!
      ctx.reply(message, { type: 'groups_ok', groups: before ? [before, members] : [members] })
    },
    mayLead(_state, message, ctx) {
      const { configurations, commitIndex } = message.body
      const current = configurations.slice(configurations.findLastIndex(({ index }) => index <= commitIndex))
      const may = current.some(({ members, before = [] }) => [...before, ...members].includes(ctx.self))
      ctx.reply(message, { type: 'mayLead_ok', may })
    },
    next(_state, message, ctx) {
      const { configurations, commitIndex, term, committedTerm, matchIndex, wanted } = message.body
      const { index, members, before } = configurations.at(-1)!
      const [isCommitted, isNew] = [index <= commitIndex, committedTerm !== term]
      if (before)
        return ctx.reply(message, { type: 'next_ok', members: isCommitted || isNew ? members : null })
      const added = wanted.filter((name) => !members.includes(name))
      const isDone = added.length === 0 && wanted.length === members.length
      if (isDone || !isCommitted || isNew || added.some((name) => matchIndex[name]! < commitIndex))
        return ctx.reply(message, { type: 'next_ok', members: null })
      ctx.reply(message, { type: 'next_ok', members: wanted, before: members })
    },
  },
})
