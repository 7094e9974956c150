/** Loads a compiled answer into the cluster that its exercise's scenarios run on. */

import type { AnswerPicture } from '../../core/draw/observed/answerPicture.ts'
import { observe } from '../../core/draw/observed/observedTiles.ts'
import type { AnyNode, Context } from '../../core/node/node.ts'
import type { SessionInput } from '../../core/scenario/session.ts'
import type { Protocol } from '../../core/world/model.ts'
import { isSearchedByDefault } from '../../core/world/property.ts'
import { checkedPicture } from '../../host/protocolLoader/checkedPicture.ts'
import { AnswerLog } from '../../host/sandbox/answerLog.ts'
import { DEFAULT_LIMITS } from '../../host/sandbox/limits.ts'
import { DEFAULT_REQUEST } from '../../library/kit/checkMessages.ts'
import { CheckRun, currentRun, setCurrentRun } from '../../library/kit/checkRun.ts'
import { CheckFailed } from '../../library/kit/failure/checkFailure.ts'
import type { LockstepStore } from '../../systems/lockstep/index.ts'
import { stubModule, universalStub } from '../format/stubModule.ts'
import { answerCommands, OWN_PREFIX } from './answerCommands.ts'
import { defaultPicture } from './defaultPicture.ts'
import { meteredModule } from './meteredModule.ts'
import { pictureWorkload } from './pictureWorkload.ts'
import { AnswerMistake, explainNoCluster, type PortableProgram } from './portableProgram.ts'

/** What differs between the terminal and a browser. */
interface Platform {
  /** Evaluates a bundle of the course's own, trusted code, and returns its exports. */
  evaluate(code: string, vitest: unknown): { readonly [name: string]: unknown }
  pictureProblem(why: string): Error
  viewCode?(protocols: readonly Protocol[]): NonNullable<SessionInput['code']>
  /** Starts a store in another language. */
  readonly store?: (() => LockstepStore) | undefined
}

/** Lets the checks file load without running any check. */
const NO_VITEST = stubModule({ describe: () => {}, test: universalStub })

export interface LoadedAnswer {
  readonly input: SessionInput
  /** The line that starts the exercise's cluster. */
  readonly cluster: string
  readonly tip: string | null
  /** The property to suggest for a search, or null if the cluster has none. */
  readonly property: string | null
}

/**
 * Runs the answer's top-level code, which freezes this thread's built-in objects. `threw` is called after a command
 * in which a handler threw. Throws `AnswerMistake` or the platform's `pictureProblem` if there is no cluster to run.
 */
export function loadAnswer(
  program: PortableProgram,
  platform: Platform,
  threw: (message: string) => void = () => {},
): LoadedAnswer {
  const log = new AnswerLog(DEFAULT_LIMITS)
  const picture = pictureOf(program, platform)
  const originals = protocolsOf(program, platform, log)
  const protocols = originals.map((original): Protocol => {
    const roles: Protocol['roles'] = (rules) =>
      mapValues(original.roles(rules), (node) => (platform.store ? node : logging(node, log)))
    const properties = original.properties.map((one) =>
      picture?.byName?.includes(one.name) ? { ...one, byName: true } : one,
    )
    const protocol = {
      ...pictureWorkload(picture),
      ...original,
      name: `${OWN_PREFIX}${original.name}`,
      roles,
      properties,
    }
    observe(protocol, {
      picture: picture ?? defaultPicture(original),
      showsState: picture === null,
      validate: checkedPicture,
    })
    return protocol
  })
  return {
    input: {
      protocols,
      alternatives: [],
      commands: answerCommands(picture?.faults ?? '', threw),
      ...(platform.viewCode && { code: platform.viewCode(protocols) }),
    },
    cluster: `cluster ${originals[0]!.name} ${picture?.cluster ?? ''}`.trim(),
    tip: picture?.tip ?? null,
    property: protocols[0]!.properties.find(isSearchedByDefault)?.name ?? null,
  }
}

function protocolsOf(
  program: PortableProgram,
  { evaluate, store }: Platform,
  log: AnswerLog,
): readonly Protocol[] {
  const [before, run] = [currentRun(), new CheckRun()]
  before.store?.close()
  const request = { ...DEFAULT_REQUEST, keepsOrder: true }
  run.assign({ request, open: () => meteredModule(program, log), log, store: store?.() })
  setCurrentRun(run)
  try {
    evaluate(program.checks, NO_VITEST)
    const protocols = run.protocols?.() ?? []
    if (protocols.length === 0) throw explainNoCluster(program.exercise)
    // Checks may ask for the answer's nodes only here.
    for (const { roles, rules } of protocols) roles(rules)
    return protocols
  } catch (error) {
    setCurrentRun(before)
    throw error instanceof CheckFailed
      ? new AnswerMistake(`${program.file}: ${error.failure.happened}`)
      : error
  }
}

function pictureOf(
  { picture: code }: PortableProgram,
  { evaluate, pictureProblem: problem }: Platform,
): AnswerPicture | null {
  if (code === null) return null
  let picture: unknown
  try {
    picture = evaluate(code, NO_VITEST)['picture']
  } catch (error) {
    throw problem(`can't be loaded: ${(error as Error).message}`)
  }
  if (typeof picture !== 'object' || picture === null) throw problem('exports no picture')
  return picture
}

type Handler = (...args: unknown[]) => unknown

/** Turns what a handler prints with `console.log` into marks on the timeline. */
function logging(node: AnyNode, log: AnswerLog): AnyNode {
  const wrap =
    (contextAt: number) =>
    (handler: unknown): Handler =>
    (...args) => {
      log.take()
      const result = (handler as Handler)(...args)
      for (const line of log.take().lines) (args[contextAt] as Context).log(line)
      return result
    }
  return {
    ...node,
    start: wrap(0)(node.start),
    on: mapValues(node.on, wrap(2)),
    timers: mapValues(node.timers ?? {}, wrap(1)),
  }
}

function mapValues<From, To>(
  record: { readonly [key: string]: From },
  map: (value: From) => To,
): { readonly [key: string]: To } {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]))
}
