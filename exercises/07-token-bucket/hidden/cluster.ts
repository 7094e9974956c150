/** The cluster that answers run in: the learner's limiter alone. Everybody else is a customer. */
import {
  answer,
  byHand,
  defineProtocol,
  type Model,
  makeModel,
  type Protocol,
  property,
  type ScriptedRun,
} from 'splitbrain/checks'
import { rules } from './specification.ts'

export interface Options {
  readonly burst?: number
  readonly everyMs?: number
  readonly clients?: Model['clients']
}

type Answers = { readonly [customer: string]: readonly string[] }

/** For a bucket that holds one token, as long as no new one comes. */
const firstCallOnly = property<Answers>({
  name: 'FirstCallOnly',
  says: 'the first call of each customer is admitted, and the second is refused',
  first: {},
  see: (answers, seen) =>
    seen.kind === 'return'
      ? { ...answers, [seen.op.client]: [...(answers[seen.op.client] ?? []), seen.body.type] }
      : answers,
  judge: {
    kind: 'always',
    broken(answers) {
      for (const [customer, all] of Object.entries(answers))
        for (const [i, answer] of all.entries())
          if (answer !== (i === 0 ? 'call_ok' : 'call_refused'))
            return `${customer} got ${answer} for call ${i + 1}, although the bucket holds one token and hasn't refilled`
      return null
    },
  },
})

export function protocol(): Protocol {
  const { limiter } = answer('limiter')
  return defineProtocol({
    name: 'token-bucket',
    says: 'a rate limiter with a token bucket for each customer',
    cluster: ['limiter'],
    roles: () => ({ limiter }),
    params: {
      burst: { default: 2, says: 'how many tokens a bucket holds' },
      everyMs: { default: 100, says: 'the interval at which it gains a token' },
    },
    assign: (names, config) =>
      Object.fromEntries(names.map((name) => [name, { role: 'limiter', peers: [], config }])),
    requests: { call: { to: 'limiter', fields: {}, says: 'asks to be admitted' } },
    properties: [],
  })
}

export function cluster({ clients, ...params }: Options): Model {
  return makeModel(protocol(), {
    params,
    properties: [firstCallOnly],
    ...(clients !== undefined && { clients }),
  })
}

/** A run in which messages take no time: only `wait` lets it pass. */
export function start(options: Options = {}): ScriptedRun {
  const { clients: _, ...params } = options
  return byHand(makeModel(protocol(), { params, properties: [], options: { delayMs: [0, 0] } }))
}

/** True if this call is let in. */
export function isLetIn(run: ScriptedRun, customer = 'ann'): boolean {
  run.request('limiter', { type: 'call' }, customer).deliver({ to: 'limiter', type: 'call' })
  const answers = run.moments
    .at(-1)!
    .sent.filter(({ to }) => to === customer)
    .map(({ body }) => body.type)
  if (answers.length !== 1 || !['call_ok', 'call_refused'].includes(answers[0]!))
    run.fail(
      `${customer} called and got ${answers.join(' and ') || 'no reply'} instead of one call_ok or call_refused`,
      rules.reply,
    )
  return answers[0] === 'call_ok'
}

/** How many of so many calls at the same time are let in. */
export function letIn(run: ScriptedRun, calls: number, customer = 'ann'): number {
  return Array.from({ length: calls }, () => isLetIn(run, customer)).filter(Boolean).length
}

export function setClock(run: ScriptedRun, ms: number): ScriptedRun {
  return run.take({ kind: 'clock', node: 'limiter', stepUs: ms * 1000, rate: null })
}
