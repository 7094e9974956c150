/**
 * Warms up the JIT by running typical checks on a built-in node while the fork awaits a response.
 *
 * This halves the time that the first checks take.
 */
import type { Model } from '../../../core/world/model.ts'
import { property } from '../../../core/world/property.ts'
import { defineProtocol, makeModel } from '../../../core/world/protocol.ts'
import type { GuestModule } from '../../../host/sandbox/guestModule.ts'
import { guestNode } from '../../../host/sandbox/guestNode.ts'
import type { CheckRun } from '../../../library/kit/checkRun.ts'
import { exploreFrom, simulateRuns } from '../../../library/kit/drivers.ts'
import { byHand } from '../../../library/kit/script/scriptedRun.ts'

const ROUNDS = 6

/** Lets a message from the host arrive. */
const pause = (): Promise<unknown> =>
  new Promise((resolve) => (globalThis.setImmediate ?? setTimeout)(resolve))

/**
 * Warms up until an answer is assigned, then resets `run`. Does nothing if the host sent no warm-up answer.
 */
export async function warmUpUntil(run: CheckRun): Promise<void> {
  const { openWarmUp } = run
  if (openWarmUp === null) return
  const load = (): Model => {
    const module = openWarmUp()
    module.load()
    return modelOf(module)
  }
  for (let round = 0; round < ROUNDS && !run.isAssigned; round++) {
    playByHand(load())
    await pause()
  }
  if (!run.isAssigned) runDrivers(load())
  run.reset()
}

function playByHand(model: Model): void {
  const run = byHand(model).request('n1', { type: 'begin', tx: 't1' }).deliver({ to: 'n1', type: 'begin' })
  run.branch().crash('n2').restart('n2').wait(20)
  run.branch().duplicateAll().deliverAll().wait(10)
  for (const order of run.branch().everyOrder()) order.wait(1)
  run.drop({ type: 'tell' }).wait(20)
}

function runDrivers(model: Model): void {
  const begin = { type: 'begin', tx: 't1' }
  exploreFrom(byHand(model).request('n1', begin), {
    budgets: { crashes: 1, timeouts: 1 },
    maxWorlds: 400,
  })
  simulateRuns(() => model, {
    runs: 3,
    run: () => ({ untilMs: 50, requests: [{ atMs: 1, client: 'client', to: 'n1', body: begin }] }),
    faults: [],
    sometimes: { type: 'heard' },
  })
}

function modelOf(module: GuestModule): Model {
  const node = guestNode(module, 'node')
  if ('kind' in node) throw new Error('the warm-up answer has no node')
  const protocol = defineProtocol({
    name: 'warm-up',
    says: 'it is not judged',
    cluster: ['n1', 'n2', 'n3'],
    roles: () => ({ node }),
    properties: [anything],
  })
  return makeModel(protocol)
}

const anything = property<{ readonly outputs: number }>({
  name: 'Anything',
  says: 'whatever happens is right',
  first: { outputs: 0 },
  see: (fold, seen) => (seen.kind === 'output' && fold.outputs < 3 ? { outputs: fold.outputs + 1 } : fold),
  judge: { kind: 'always', broken: () => null },
})
