/** Loads a compiled application into the sandbox. */
import { getGlobals, listShared } from '../../core/app/process/globals.ts'
import { HOOKS } from '../../core/app/process/hooks.ts'
import type { Program } from '../../core/app/process/program.ts'
import { Refusal } from '../../core/app/refusal.ts'
import { grouped, sentence, type Worded } from '../../core/base/worded.ts'
import type { CompiledCode } from '../compiler/compiledCode.ts'
import { AnswerLog } from '../sandbox/answerLog.ts'
import { ANSWER_FILE } from '../sandbox/globals.ts'
import { DEFAULT_LIMITS } from '../sandbox/limits.ts'
import { type FuelStop, OutOfFuel, Realm } from '../sandbox/realm.ts'
import { labelNumber } from '../sandbox/watchdog.ts'

/** `file` is the entry's name among the sources. */
export function loadApp({ code, appSites = [] }: CompiledCode, file: string): Program {
  const realm = new Realm(DEFAULT_LIMITS, new AnswerLog(DEFAULT_LIMITS))
  realm.isReused = true
  realm.file = labelNumber(file)
  harden(listShared())
  const engine = realm.add(code, ANSWER_FILE, getGlobals())
  engine.watch(HOOKS)
  const label = labelNumber('the code between two awaits')
  return {
    file,
    sites: appSites,
    evaluate: () => void Reflect.apply(engine.run, undefined, []),
    enter(run) {
      try {
        realm.enter(label, run)
      } catch (error) {
        throw error instanceof OutOfFuel ? new Refusal('invalid', describeStop(error.stop)) : error
      }
    },
  }
}

function describeStop({ limit, max }: FuelStop): Worded {
  return limit === 'depth'
    ? sentence`functions called each other ${grouped(max)} deep, and none returned`
    : sentence`this code ran ${grouped(max)} loop iterations and calls without waiting for a server or a timer`
}
