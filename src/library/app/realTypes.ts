/** The types of `splitbrain/app/real`. */
import type { CheckOptions, Invariants } from '../../core/app/check/checkOptions.ts'

/** The options of `createPostgres` and `createMysql`. */
export interface SqlOptions {
  /** The size of the returned pool. Default: 10. */
  readonly max?: number
  /** The server's default. */
  readonly isolation?: 'read committed' | 'repeatable read' | 'serializable'
}

/** `url` is all that the application needs. */
export type WithUrl<Client> = Client & { readonly url: string }

/** Functions by name. Each gets its copy of the application. */
export type RealActors<App> = { readonly [name: string]: (app: App) => unknown }

type Results<Requests extends RealActors<never>> = {
  readonly [Name in keyof Requests]: Awaited<ReturnType<Requests[Name]>> | Error
}

type SharedOption =
  'faults' | 'clientRetries' | 'processes' | 'startWithinMs' | 'fastCalls' | 'expect' | 'maxSchedules'

/** The options of `checkApp` for an unchanged application. */
export interface RealCheckOptions<App, Requests extends RealActors<App>, Later extends RealActors<App>>
  extends Pick<CheckOptions, SharedOption> {
  /** Returns a new copy of the application, with its own memory and connections. Each request of each run gets one. */
  readonly app?: () => App | Promise<App>
  /** Is called for each copy after its run, unless it has crashed. */
  readonly close?: (app: App) => unknown
  /** Rejects if a pass has a warning, such as that no earlier check has shown that its invariant can fail. */
  readonly failOnWarning?: boolean
  /** Stops the check, which then rejects. Pass the test's own signal, so that the check ends with its test. */
  readonly signal?: AbortSignal
  /** Runs first, without faults. */
  readonly setup?: (app: App) => unknown
  /** Each runs once, and may start at any time. */
  readonly requests: Requests
  /** Each runs again and again in a copy of its own, and restarts after a crash. */
  readonly workers?: RealActors<App>
  /** These start once the requests have ended and the workers have nothing to do. */
  readonly afterwards?: { readonly requests?: Later; readonly workers?: RealActors<App> }
  /** These must hold after every step. A request's result is undefined until it ends. */
  readonly always?: Invariants<Partial<Results<Requests & Later>>>
  /** These must hold once all requests have ended and the workers have nothing to do. */
  readonly atEnd?: Invariants<Results<Requests & Later>>
}
