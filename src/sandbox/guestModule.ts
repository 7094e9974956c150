/** GuestModule: an answer's file in its own realm, with its exports. */
import { types } from 'node:util'
import { defineNode } from '../node/node.ts'
import type { AnswerLog } from './answerLog.ts'
import { exposeToGuest } from './exposeToGuest.ts'
import { ANSWER_FILE, OUTSIDE, UNAVAILABLE } from './globals.ts'
import type { Limits } from './limits.ts'
import { type Engine, Realm, throwUnavailable } from './realm.ts'
import { labelNumber } from './watchdog.ts'

/** The module 'splitbrain' as an answer sees it. */
const KIT = guestKit({}, "import only defineNode and types from 'splitbrain'")

/** The module 'splitbrain' with `defineNode` and these names. Any other name throws, and the message gives this advice. */
export function guestKit(names: { readonly [name: string]: unknown }, advice: string): object {
  return Object.assign(Object.create(kitPrototype(advice)), {
    defineNode: exposeToGuest(defineNode),
    ...names,
  })
}

function kitPrototype(advice: string): object {
  return new Proxy(Object.freeze(Object.create(null)), {
    get(_target, name) {
      // The language and the compiler's own code look up these.
      if (typeof name === 'symbol' || ['__esModule', 'toJSON'].includes(name)) return undefined
      return throwUnavailable(name, advice)
    },
  })
}

export class GuestModule {
  readonly realm: Realm
  private readonly engine: Engine
  private readonly module = { exports: {} as { readonly [name: string]: unknown } }

  /** `code` comes from `compileAnswer`. It does not run yet. `kit` is what it imports as 'splitbrain'. */
  constructor(code: string, limits: Limits, log: AnswerLog, kit = KIT) {
    this.realm = new Realm(limits, log)
    Object.freeze(this.realm.globals)
    const require = harden((name: unknown): unknown =>
      name === 'splitbrain' ? harden(kit) : throwUnavailable('require', UNAVAILABLE['require']!),
    )
    const { module } = this
    this.engine = this.realm.add(code, ANSWER_FILE, { require, module, exports: module.exports })
  }

  /** Runs the file. Throws what `Realm.enter` throws. */
  load(): void {
    this.realm.enter(labelNumber(OUTSIDE), () => this.engine.run())
  }

  /** The names of all exports. Call it inside `realm.enter`. */
  names(): readonly string[] {
    return Object.keys(this.module.exports).map(String)
  }

  /** The export itself. Call it inside `realm.enter`, and take only copies out. */
  exportNamed(name: string): unknown {
    return this.module.exports[name]
  }

  /** The first few names of exports, sorted. Call it inside `realm.enter`. */
  get someNames(): readonly string[] {
    if (types.isProxy(this.module.exports)) return []
    return Object.keys(this.module.exports).filter(isShortName).sort().slice(0, MAX_NAMES)
  }
}

const MAX_NAMES = 3

function isShortName(name: string): boolean {
  return /^[A-Za-z_$][\w$]{0,39}$/.test(name)
}
