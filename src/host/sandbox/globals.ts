/** Lists the globals available to an answer, which are the deterministic subset of JavaScript. */

/** The file name of the answer's code in stack traces. */
export const ANSWER_FILE = 'splitbrain-answer.cjs'

/** The constructors whose values live outside the heap. */
export const BINARY: readonly string[] = [
  'ArrayBuffer',
  'BigInt64Array',
  'BigUint64Array',
  'Float32Array',
  'Float64Array',
  'Int8Array',
  'Int16Array',
  'Int32Array',
  'Uint8Array',
  'Uint8ClampedArray',
  'Uint16Array',
  'Uint32Array',
]

/** The allowed built-ins. This excludes anything that is asynchronous or nondeterministic. */
export const LANGUAGE: readonly string[] = [
  ...BINARY,
  'AggregateError',
  'Array',
  'BigInt',
  'Boolean',
  'DataView',
  'Error',
  'EvalError',
  'Iterator',
  'JSON',
  'Map',
  'Number',
  'Object',
  'Proxy',
  'RangeError',
  'ReferenceError',
  'Reflect',
  'RegExp',
  'Set',
  'String',
  'Symbol',
  'SyntaxError',
  'TextDecoder',
  'TextEncoder',
  'TypeError',
  'URIError',
  'WeakMap',
  'WeakSet',
  'atob',
  'btoa',
  'decodeURI',
  'decodeURIComponent',
  'encodeURI',
  'encodeURIComponent',
  'escape',
  'isFinite',
  'isNaN',
  'parseFloat',
  'parseInt',
  'structuredClone',
  'unescape',
]

/** The methods of `console` that log their arguments as one line. */
export const LOG_METHODS: readonly string[] = [
  'log',
  'info',
  'warn',
  'error',
  'debug',
  'table',
  'dir',
  'trace',
]

export const RANDOM_ADVICE = 'choose at random with ctx.pick(list), so that a run can be replayed'
const CLOCK = 'read the time with ctx.now(), so that a run can be replayed'
export const EVAL_ADVICE = 'write the code out'
const STATE = 'keep what you need in the state: nodes share nothing'
const TIMER = 'arm a timer: ctx.arm(name, milliseconds)'
const WAIT = 'a handler cannot wait: send a message or arm a timer, and go on in the next handler'

/** Unavailable names that learners commonly try, each with advice on what to use instead. */
export const UNAVAILABLE: { readonly [name: string]: string } = {
  process: 'a node has no process: it sees its state, its messages and ctx',
  require: "import from 'splitbrain' only",
  setTimeout: TIMER,
  setInterval: `${TIMER}, and arm it again in its handler`,
  setImmediate: 'arm a timer: ctx.arm(name, 0)',
  clearTimeout: 'disarm a timer: ctx.disarm(name)',
  clearInterval: 'disarm a timer: ctx.disarm(name)',
  queueMicrotask: 'a handler does one step: send a message or arm a timer',
  Date: CLOCK,
  Temporal: CLOCK,
  performance: CLOCK,
  Promise: WAIT,
  fetch: 'send a message: ctx.send(to, body)',
  WebSocket: 'send a message: ctx.send(to, body)',
  crypto: RANDOM_ADVICE,
  Buffer: 'use a Uint8Array, with TextEncoder and TextDecoder for text',
  SharedArrayBuffer: STATE,
  Atomics: STATE,
  Intl: 'compare and join strings yourself: a locale differs from machine to machine',
  WeakRef: STATE,
  FinalizationRegistry: STATE,
  Function: EVAL_ADVICE,
  WebAssembly: EVAL_ADVICE,
  Compartment: EVAL_ADVICE,
  globalThis: STATE,
  global: STATE,
  window: STATE,
  self: `the name of this node is ctx.self`,
}

/** All names that the code's wrapper function takes as parameters. */
export const NAMES: readonly string[] = [
  ...new Set(['module', 'exports', 'console', 'Math', ...LANGUAGE, ...Object.keys(UNAVAILABLE)]),
]

/** The label for an answer's top-level code, which runs when the file is loaded. */
export const OUTSIDE = 'the code outside any handler'

export function throwUnavailable(name: string, advice: string): never {
  throw new ReferenceError(`${name} is not available here: ${advice}`)
}
