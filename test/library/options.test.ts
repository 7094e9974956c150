/** The public functions reject options that they would otherwise ignore. */
import { expect, test } from 'vitest'
import { begin, explore, fuzz, makeModel, shrink, simulate } from '../../src/index.ts'
import { byHand } from '../../src/library/byHand.ts'
import { explored } from '../../src/library/explored.ts'
import { simulated } from '../../src/library/simulated.ts'
import { ask, grant, modelWith, once, protocol, serverWith } from './grant.ts'

const model = modelWith()
/** Passes a value as JavaScript would, without a type check. */
const js = (value: unknown): never => value as never
const stray = { atMs: 0, client: 'ann', to: 'srever', body: ask.body }
const withJudge = (judge: object) => makeModel(protocol, { properties: [js({ ...once, judge })] })

test.each<[string, () => unknown]>([
  [
    'explored: unknown option "crash" in budgets. Did you mean "crashes"?',
    () => explored(model, js({ budgets: { crash: 1 } })),
  ],
  ['Did you mean "budgets"?', () => explore(model, js({ budget: {} }))],
  ['Did you mean "budgets: { crashes }"?', () => explored(model, js({ crashes: 1 }))],
  ['Did you mean "drops"?', () => explore(model, js({ budgets: { loss: 1 } }))],
  ['explored: unknown option "from"', () => explored(model, js({ from: begin(model).world }))],
  [
    'no property "once" (in properties[0]). Did you mean "Once"?',
    () => explored(model, { properties: ['once'] }),
  ],
  ['maxDepth must be a number of at least 0, but got "5"', () => explore(model, js({ maxDepth: '5' }))],
  ['the model must be the result of makeModel', () => explored(js(protocol))],
  [
    'simulate: unknown option "drops" in faults. Did you mean "loss"?',
    () => simulate(model, js({ faults: { untilMs: 9, drops: 1 } })),
  ],
  [
    'faults.untilMs must be the time at which faults end',
    () => simulate(model, js({ faults: { crashes: 1 } })),
  ],
  ['faults.loss must be a probability', () => simulate(model, { faults: { untilMs: 9, loss: 10 } })],
  [
    'no node "sever" (in faults.mayCrash[0])',
    () => simulate(model, { faults: { untilMs: 9, mayCrash: ['sever'] } }),
  ],
  [
    'no node "srever" (in requests[0].to). Did you mean "server"?',
    () => simulate(model, { requests: [stray] }),
  ],
  ['fuzz: there is no node "srever"', () => fuzz(model, { requests: [stray] })],
  ['"crash" in limits. Did you mean "crashes"?', () => fuzz(model, js({ limits: { crash: 0 } }))],
  ['no strategy "round" (in strategy). Did you mean "rounds"?', () => fuzz(model, js({ strategy: 'round' }))],
  ['simulated: there is no strategy "deep"', () => simulated(model, js({ strategy: 'deep' }))],
  ['use "seeds" for the number of runs', () => fuzz(model, js({ runs: 5 }))],
  ['Did you mean "maxReplays"?', () => shrink(model, begin(model).world, [], 'Once', js({ maxReplay: 1 }))],
  ['simulated: unknown option "seeds". Did you mean "runs"?', () => simulated(model, js({ seeds: 5 }))],
  [
    '"crash" in run(1).faults',
    () => simulated(model, { run: (n) => js(n === 1 ? { faults: { untilMs: 9, crash: 1 } } : {}) }),
  ],
  ['only labels the result', () => simulated(model, { faults: ['crashes'] })],
  ['byHand: unknown option "strikt"', () => byHand(model, js({ strikt: true }))],
  ['byHand: there is no node "srever"', () => byHand(model).branch().request('srever', ask.body)],
  ['Did you mean "clients"?', () => makeModel(protocol, js({ client: {} }))],
  ['Did you mean "options: { wire }"?', () => makeModel(protocol, js({ wire: 'fifo' }))],
  ['Did you mean "lose-all"?', () => makeModel(protocol, js({ options: { disk: 'loseall' } }))],
  ['options.delayMs must be a range', () => makeModel(protocol, js({ options: { delayMs: 5 } }))],
  ['no node "sever" (in overrides)', () => makeModel(protocol, { overrides: { sever: {} } })],
  [
    'no node "srever" (in clients.ann[0].to)',
    () => makeModel(protocol, { clients: { ann: [{ ...ask, to: 'srever' }] } }),
  ],
  ['clients.ann must be an array', () => makeModel(protocol, js({ clients: { ann: ask } }))],
  [
    'no kind of judge "invariant" (in Once.judge.kind). Did you mean "always"?',
    () => withJudge({ kind: 'invariant' }),
  ],
  ['Once.judge.broken must be a function', () => withJudge({ kind: 'atRest' })],
  [
    'the protocol grant has an unknown field "wrie". Did you mean "wire"?',
    () => makeModel(js({ ...protocol, wrie: 'fifo' })),
  ],
  [
    'the role server has an unknown field "veiw"',
    () => makeModel({ ...protocol, roles: () => ({ server: { ...serverWith(grant), veiw: 1 } }) }),
  ],
])('%s', (message, call) => expect(call).toThrow(message))

test('an option that is undefined counts as absent', () => {
  expect(makeModel({ ...protocol, wire: 'fifo' }, js({ options: { wire: undefined } })).options.wire).toBe(
    'fifo',
  )
  expect(explore(model, js({ budgets: undefined, maxWorlds: undefined })).verdicts[0]?.kind).toBe('held')
})
