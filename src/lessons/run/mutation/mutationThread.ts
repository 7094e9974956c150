/**
 * The thread that runs scenarios and random runs on protocols with a bug in them.
 *
 * It must never call `trustBuiltIns`. A trial's budget counts handler calls, so the correct protocol and the one
 * with the bug must both run every handler twice.
 */
import { parentPort, workerData } from 'node:worker_threads'
import { once } from '../../../core/base/once.ts'
import { linesView } from '../../../core/base/views/view.ts'
import { toleratedModel, toleratedRun } from '../../../core/run/fuzz/toleratedRuns.ts'
import { commands } from '../../../core/scenario/commands/index.ts'
import type { CodeViewer, SessionInput } from '../../../core/scenario/session.ts'
import type { Protocol, Rule } from '../../../core/world/model.ts'
import { linkModule } from '../../../host/protocolLoader/linkModule.ts'
import { ProtocolLoader, type Registry } from '../../../host/protocolLoader/protocolLoader.ts'
import { registerThread } from '../../../host/sandbox/watchedThread.ts'
import {
  type Job,
  type Jobs,
  type MutationStart,
  type Patch,
  ruleProbe,
  type ToleranceId,
} from './mutationJob.ts'
import { recordBaseline, repeatTrial } from './trial.ts'

/** The random runs of one configuration stop after this many seeds or steps, whichever comes first. */
const FUZZ_LIMITS = { seeds: 60, steps: 4000 }

const { sources, probed, guests } = workerData as MutationStart
/** A bug can make a loop endless, and the default limit would then cost seconds in every handler call. */
const MAX_ITERATIONS = 1_000_000
const loader = new ProtocolLoader(sources, (file, source) =>
  linkModule(file, source, { maxIterations: MAX_ITERATIONS }),
)
const sandbox =
  guests.length === 0 ? null : await import('../../../host/protocolLoader/addCourseProtocols.ts')
if (sandbox !== null) registerThread()

const triggered = new Set<string>()
const probe = {
  reach<T>(id: string, value: T): T {
    triggered.add(id)
    return value
  },
  compare<T>(id: string, mutated: () => T, value: T): T {
    if (!triggered.has(id) && mutated() !== value) triggered.add(id)
    return value
  },
}

function takeProbes(): readonly string[] {
  const ids = [...triggered]
  triggered.clear()
  return ids
}

/** Quoted code has no verdict, so a trial doesn't need it. */
const NO_CODE: CodeViewer = { code: () => linesView(), flaw: () => linesView() }

function inputOf(builtIn: Registry, codes: MutationStart['guests']): SessionInput {
  const own = codes.map((code) => sandbox!.loadInSandbox(code))
  return {
    protocols: [...builtIn.protocols, ...own.flatMap((one) => one.protocols.map(({ protocol }) => protocol))],
    alternatives: [...builtIn.alternatives, ...own.flatMap(({ flawed }) => flawed)],
    commands,
    code: NO_CODE,
  }
}

/** Returns the correct protocols, with probes in their source and around their rules. */
const correct = once((): SessionInput => {
  const builtIn = loader.load(probed, probe)
  const protocols = builtIn.protocols.map((protocol): Protocol => {
    const rules = Object.entries(protocol.rules).map(([name, rule]): [string, Rule] => {
      const id = ruleProbe(protocol.name, name)
      return [name, (...args) => probe.reach(id, rule(...args))]
    })
    return { ...protocol, rules: Object.fromEntries(rules) }
  })
  return inputOf({ ...builtIn, protocols }, guests)
})

/** The most recent patch, because consecutive jobs usually test the same bug. */
let latest: { readonly key: string; readonly input: SessionInput } | undefined

function applyPatch(patch: Patch): SessionInput {
  const key = JSON.stringify(patch)
  if (latest?.key === key) return latest.input
  const input = inputOf(loader.load(patch.sources), patch.guests ?? guests)
  const { protocol, rule, name } = patch.variant ?? {}
  const flaw = input.alternatives.find(
    (one) => one.protocol === protocol && one.rule === rule && one.name === name,
  )
  const protocols = input.protocols.map((one) =>
    flaw !== undefined && one.name === protocol
      ? { ...one, rules: { ...one.rules, [flaw.rule]: flaw.is } }
      : one,
  )
  latest = { key, input: { ...input, protocols } }
  return latest.input
}

/** Executes random runs until one violates a property, and returns the number that did not. */
function fuzz({ protocols }: SessionInput, { protocol, index }: ToleranceId, limits: typeof FUZZ_LIMITS) {
  const found = protocols.find(({ name }) => name === protocol)!
  const tolerance = found.tolerates![index]!
  const model = toleratedModel(found, tolerance)
  let [seeds, steps] = [0, 0]
  for (; seeds < limits.seeds && steps < limits.steps; seeds++) {
    const { broken, trace } = toleratedRun(model, tolerance, seeds + 1)
    if (broken !== null) return { seeds, broken }
    steps += trace.length
  }
  return { seeds, broken: null }
}

function execute({ kind, input }: Job): Jobs[keyof Jobs]['result'] {
  switch (kind) {
    case 'files':
      return loader.filesByProtocol()
    case 'baseline':
      return recordBaseline(correct(), input, takeProbes)
    case 'trial':
      return repeatTrial(applyPatch(input.patch), input.trial)
    case 'fuzzBaseline': {
      const protocols = correct()
      takeProbes()
      try {
        const { seeds, broken } = fuzz(protocols, input, FUZZ_LIMITS)
        const problem = broken && `seed ${seeds + 1} violates ${broken.property}: ${broken.why}`
        return { seeds, reached: takeProbes(), problem }
      } catch (error) {
        if (!(error instanceof RangeError || error instanceof TypeError)) throw error
        return { seeds: 0, reached: [], problem: error.message }
      }
    }
    case 'fuzz': {
      const { broken } = fuzz(applyPatch(input.patch), input, {
        seeds: input.seeds,
        steps: 3 * FUZZ_LIMITS.steps,
      })
      return broken && { property: broken.property, says: `${broken.property} is violated` }
    }
  }
}

parentPort!.on('message', (job: Job) => parentPort!.postMessage(execute(job)))
