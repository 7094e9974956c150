/** timestampOracle: gives out times that only grow. A time is a number and says nothing about a clock. */
import { type Context, defineNode } from '../../node/node.ts'

export interface OracleRules {
  /** What the oracle does with a new time before it sends it. */
  forceTime(ctx: Context): void
}

export const oracleRules: OracleRules = { forceTime: (ctx) => ctx.disk.sync() }

/** The rows of a new database were written at the times 5 and 6. */
const LAST = 6

/** A question that comes twice gets the same answer, so that a search comes to an end. Real oracles give out a new time. */
export const timestampOracle = (rule: OracleRules) =>
  defineNode<object, { readonly type: 'time'; readonly id: string }>({
    start: () => ({}),
    on: {
      time(_state, { from, body: { id } }, ctx) {
        const question = `${from} ${id}`
        const times = ctx.disk.read<{ readonly [question: string]: number }>('times') ?? {}
        const time = times[question] ?? Math.max(LAST, ...Object.values(times)) + 1
        if (times[question] === undefined) {
          ctx.disk.write('times', { ...times, [question]: time })
          rule.forceTime(ctx)
        }
        ctx.send(from, { type: 'time', id, time })
      },
    },
  })
