/** The cluster that answers run in: the learner's breaker, and a service of ours. */
import { type AnyProperty, answer, byHand, defineNode, defineProtocol, formatValue, labelBy, type Model, makeModel, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'
import { rules } from './specification.ts'

export interface Options {
  readonly calls?: number
  readonly percent?: number
  readonly probes?: number
  readonly timeoutMs?: number
  readonly waitMs?: number
  /** How the service answers: `works`, `fails`, `either` of them, or it is `silent`. */
  readonly service?: 'works' | 'fails' | 'either' | 'silent'
  readonly clients?: Model['clients']
  readonly delayMs?: readonly [number, number]
  readonly properties?: readonly AnyProperty[]
}

type Call = { readonly type: 'call'; readonly id: string }

const service = defineNode<object, Call>({
  start: () => ({}),
  on: {
    call(_state, { from, body: { id } }, ctx) {
      const how = String(ctx.config['service'])
      const ok = how === 'either' ? ctx.pick([true, false]) : how === 'works'
      ctx.output({ type: ok ? 'worked' : 'did not work', id })
      if (how !== 'silent') ctx.send(from, { type: 'result', id, ok })
    },
  },
})

/** The answer's breaker, and a service of ours. */
export function protocol(): Protocol {
  const { breaker } = answer('breaker')
  return defineProtocol({
    name: 'circuit-breaker',
    says: 'a circuit breaker in front of a failing service',
    cluster: ['breaker', 'service'],
    roles: () => ({ breaker, service }),
    params: {
      calls: { default: 4, says: 'the size of the sliding window' },
      percent: { default: 50, says: 'the percentage of failures that opens the breaker' },
      probes: { default: 2, says: 'how many calls are forwarded while it is half-open' },
      timeoutMs: { default: 100, says: 'the timeout of a call' },
      waitMs: { default: 1000, says: 'how long the breaker stays open' },
      service: { default: 'works', says: 'works, fails, either, or silent' },
    },
    assign: ([own = 'breaker', other = 'service'], { service: how = 'works', ...config }) => ({
      [own]: { role: 'breaker', peers: [other], config },
      [other]: { role: 'service', peers: [own], config: { service: how } },
    }),
    requests: {
      call: { to: 'breaker', fields: { id: 'a1' }, says: 'calls the service through the breaker' },
    },
label: labelBy({
result: ({ id, ok }) => [ok ? 'succeeded' : 'failed', formatValue(id)],
}, ({ type, id }) => [type.replace('_', ' '), id !== undefined && formatValue(id)]),
    properties: [answered, honest],
  })
}

export function cluster({ clients, delayMs, properties, ...params }: Options = {}): Model {
  return makeModel(protocol(), {
    params,
    ...(clients !== undefined && { clients }),
    ...(delayMs !== undefined && { options: { delayMs } }),
    ...(properties !== undefined && { properties }),
  })
}

type Asked = { readonly [client: string]: string }

/** Every caller gets an answer. */
export const answered = property<Asked>({
  name: 'Answered',
  says: 'every caller gets a reply',
  first: {},
  see(asked, seen) {
    if (seen.kind === 'invoke' && seen.body.type === 'call')
      return { ...asked, [seen.op.client]: String(seen.body['id']) }
    if (seen.kind !== 'return') return asked
    const { [seen.op.client]: _, ...others } = asked
    return others
  },
  judge: {
    kind: 'atRest',
    broken(asked) {
      const [first] = Object.entries(asked)
      return first === undefined ? null : `${first[0]} never gets a reply to the call ${first[1]}`
    },
  },
})

type Ends = {
  readonly worked: readonly string[]
  readonly got: readonly string[]
  readonly why: string | null
}

/** Every response to a caller is accurate. */
export const honest = property<Ends & { readonly asked: Asked }>({
  name: 'Honest',
  says: 'call_ok means that the call succeeded, and call_refused that the service never received it',
  first: { worked: [], got: [], why: null, asked: {} },
  see(fold, seen) {
    if (seen.kind === 'invoke')
      return {
        ...fold,
        asked: { ...fold.asked, [`${seen.op.client}.${seen.op.n}`]: String(seen.body['id']) },
      }
    if (seen.kind === 'output') {
      const id = String(seen.body['id'])
      const add = (list: readonly string[]) => [...new Set([...list, id])].sort()
      return {
        ...fold,
        got: add(fold.got),
        worked: seen.body.type === 'worked' ? add(fold.worked) : fold.worked,
      }
    }
    if (seen.kind !== 'return') return fold
    const id = fold.asked[`${seen.op.client}.${seen.op.n}`]!
    if (seen.body.type === 'call_ok' && !fold.worked.includes(id))
      return { ...fold, why: `the caller of ${id} got call_ok, but the call did not succeed` }
    if (seen.body.type === 'call_refused' && fold.got.includes(id))
      return { ...fold, why: `the caller of ${id} got call_refused, but the service had received the call` }
    return fold
  },
  judge: { kind: 'always', broken: ({ why }) => why },
})

/** Calls whose id begins with `calm` come long after the last fault. */
export const calmSucceeds = property<{ readonly asked: Asked; readonly why: string | null }>({
  name: 'Recovers',
  says: 'once the faults have stopped, calls eventually succeed again',
  first: { asked: {}, why: null },
  see(fold, seen) {
    if (seen.kind === 'invoke')
      return { ...fold, asked: { ...fold.asked, [seen.op.client]: String(seen.body['id']) } }
    if (seen.kind !== 'return' || seen.body.type === 'call_ok') return fold
    const id = fold.asked[seen.op.client] ?? ''
    return id.startsWith('calm')
      ? { ...fold, why: `3 s after the last fault, the caller of ${id} got ${seen.body.type}` }
      : fold
  },
  judge: { kind: 'always', broken: ({ why }) => why },
})

/** A run in which the service says nothing: a check says how each call ends. */
export function start(options: Options = {}): ScriptedRun {
  return byHand(cluster({ service: 'silent', properties: [], ...options }))
}

/** A caller of its own asks for this, and the breaker gets it. */
export function call(run: ScriptedRun, id: string): ScriptedRun {
  return run
    .request('breaker', { type: 'call', id }, callerOf(id))
    .deliver({ to: 'breaker', type: 'call', id })
}

export const callerOf = (id: string) => `caller-${id || 'of-empty'}`

export function end(run: ScriptedRun, id: string, ok: boolean): ScriptedRun {
  return run.receive('breaker', 'service', { type: 'result', id, ok })
}

export function isPassedOn(run: ScriptedRun, id: string): boolean {
  return run.sent.some(({ from, to, body }) => from === 'breaker' && to === 'service' && body['id'] === id)
}

/** The responses that this call's client received, oldest first. */
export function told(run: ScriptedRun, id: string): readonly string[] {
  return run.sent.filter(({ to }) => to === callerOf(id)).map(({ body }) => body.type)
}

/** Calls that end like this, one after the other: `S` is a success and `F` a failure. */
export function play(run: ScriptedRun, ends: string, name: string): ScriptedRun {
  for (const [i, one] of [...ends].entries()) {
    const id = `${name}${i + 1}`
    if (!isPassedOn(call(run, id), id))
      run.fail(
        `${id} was not forwarded${i === 0 ? '' : ` after ${ends.slice(0, i).replaceAll('S', '').length} of the last ${i} calls had failed`}`,
      )
    end(run, id, one === 'S')
  }
  return run
}

/** True if the breaker refuses this call. */
export function isRefused(run: ScriptedRun, id: string): boolean {
  call(run, id)
  const isOut = isPassedOn(run, id)
  const answers = told(run, id)
  if (isOut === answers.includes('call_refused') || answers.length > 1)
    run.fail(
      `${id} was ${isOut ? '' : 'not '}forwarded, and its caller got ${answers.join(' and ') || 'no reply'}`,
      rules.decide,
    )
  return !isOut
}
