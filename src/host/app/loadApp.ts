/** Loads a compiled application into the sandbox. */
import { getAnswerGlobals, getAnswerModules, guardExports } from '../../core/app/process/answerScope.ts'
import { getGlobals, getModules, listShared, makeRequire } from '../../core/app/process/globals.ts'
import { HOOKS } from '../../core/app/process/hooks.ts'
import type { Program } from '../../core/app/process/program.ts'
import { Refusal } from '../../core/app/refusal.ts'
import { grouped, type LocalizableText, sentence } from '../../core/base/text/localizableText.ts'
import type { CompiledCode } from '../compiler/compiledCode.ts'
import { AnswerLog } from '../sandbox/answerLog.ts'
import { ANSWER_FILE } from '../sandbox/globals.ts'
import { DEFAULT_LIMITS } from '../sandbox/limits.ts'
import { type FuelStop, OutOfFuel, Realm } from '../sandbox/realm.ts'
import { labelNumber } from '../sandbox/watchdog.ts'
import { ANSWER_IMPORT, PROVIDE_EXPORTS } from './exerciseNames.ts'

type Globals = { readonly [name: string]: unknown }

const ENTRY = 'start.ts'

/** `file` is the entry's name among the sources. */
export function loadApp({ code, appSites = [] }: CompiledCode, file: string): Program {
  const realm = makeRealm(file)
  const evaluate = addCode(realm, code, getGlobals(), HOOKS)
  return makeProgram(realm, { file, sites: appSites, evaluate })
}

/** Each half has globals of its own. The stages import the answer's exports, and nothing leads back. */
export function loadExerciseApp(answer: CompiledCode, stages: CompiledCode): Program {
  const realm = makeRealm(ENTRY)
  const [answerSites = [], stageSites = []] = [answer.appSites, stages.appSites]
  const offset = answerSites.length
  let exports: object = {}
  const provideExports = harden((provided: object = {}): void => {
    exports = guardExports(provided)
  })
  const require = harden((name: string) =>
    name === ANSWER_IMPORT ? exports : makeRequire(getModules())(name),
  )
  const answerGlobals = { ...harden(getAnswerGlobals()), [PROVIDE_EXPORTS]: provideExports }
  harden(getAnswerModules())
  const evaluateAnswer = addCode(realm, answer.code, answerGlobals, HOOKS)
  const evaluateStages = addCode(realm, stages.code, { ...getGlobals(), require }, shiftSites(offset))
  const shifted = stageSites.map(({ awaitsIn, ...site }) =>
    awaitsIn === undefined ? site : { ...site, awaitsIn: offset + awaitsIn },
  )
  return makeProgram(realm, {
    file: ENTRY,
    sites: [...answerSites, ...shifted],
    evaluate() {
      evaluateAnswer()
      evaluateStages()
    },
  })
}

function makeRealm(file: string): Realm {
  const realm = new Realm(DEFAULT_LIMITS, new AnswerLog(DEFAULT_LIMITS))
  realm.isReused = true
  realm.file = labelNumber(file)
  harden(listShared())
  return realm
}

/** Returns the function that evaluates the code afresh. */
function addCode(realm: Realm, code: string, globals: Globals, hooks: typeof HOOKS): () => void {
  const engine = realm.add(code, ANSWER_FILE, globals)
  engine.watch(hooks)
  return () => void Reflect.apply(engine.run, undefined, [])
}

/** Returns the hooks for code whose sites follow those of other code. */
function shiftSites(offset: number): typeof HOOKS {
  return {
    ...HOOKS,
    visit: (site) => HOOKS.visit(offset + site),
    compare: (site, ...comparison) => HOOKS.compare(offset + site, ...comparison),
  }
}

function makeProgram(realm: Realm, loaded: Omit<Program, 'enter'>): Program {
  const label = labelNumber('the code between two awaits')
  return {
    ...loaded,
    enter(run) {
      try {
        realm.enter(label, run)
      } catch (error) {
        throw error instanceof OutOfFuel ? new Refusal('invalid', describeStop(error.stop)) : error
      }
    },
  }
}

function describeStop({ limit, max }: FuelStop): LocalizableText {
  return limit === 'depth'
    ? sentence`functions called each other ${grouped(max)} deep, and none returned`
    : sentence`this code ran ${grouped(max)} loop iterations and calls without waiting for a server or a timer`
}
