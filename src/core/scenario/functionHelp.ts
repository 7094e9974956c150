/** Explains the functions that TypeScript has at the prompt and in cells, each with an example that works as it is. */

import { data, type LocalizableText, sentence } from '../base/text/localizableText.ts'
import { type Line, linesView, plain, toned, type View } from '../base/views/view.ts'

export interface FunctionHelp {
  readonly usage: string
  /** The first sentence fits one row beside the name. */
  readonly says: readonly [LocalizableText, ...LocalizableText[]]
  /** The code that the example needs. */
  readonly exampleSetup?: string
  readonly example: string
  /** Markdown that replaces `says` in the manual, where no recording freezes it. */
  readonly details?: readonly string[]
  /** The fields of its options or its result, which the manual lists below `details`. */
  readonly manualEntries?: { readonly [name: string]: string }
  /** Replaces the example in the manual, which shows the output too. */
  readonly manualExample?: string
}

const EXAMPLE_ROWS = `const rows = sweep({ delay: [1, 20], seed: 30 }, ({ delay, seed }) => {
  const t = trial(\`cluster raft-election delay=\${delay} seed=\${seed}
    run 1s\`)
  return { firstMs: t.outputs.find((o) => o.type === 'elected')?.atMs }
})`

export const FUNCTIONS = {
  trial: {
    usage: 'trial(commands)',
    says: [
      sentence`runs commands on a new cluster, and returns the outcome`,
      sentence`Separate the commands with semicolons or line breaks. For random faults, such as lost messages, use simulate with its own seed=N. It injects them for the time that faults= gives.`,
      sentence`It returns the last nodes and now, outputs (atMs, node, type, body), requests (client, sentMs, latencyMs, outcome, reply), verdicts and timedOut. messages counts all messages, and sent counts each type.`,
      sentence`A request's outcome is ok, fail (refused) or unknown (no definite reply). Only an ok one has latencyMs. simulate sends a few requests to random nodes, and no client ever retries.`,
    ],
    example: `trial(\`cluster raft-election
  simulate seed=3 until=4s faults=4s loss=30%\`).outputs`,
    details: [
      'Runs scenario commands on a new cluster, and returns the outcome. Separate the commands with semicolons or line breaks. For random faults, such as lost messages, use `simulate` with its own `seed=N`. `simulate` also sends a few requests to random nodes, and no client ever retries. The result has these fields:',
    ],
    manualEntries: {
      nodes: 'The last state of each node, which is null if the node is down.',
      now: 'The simulated time at the end, in milliseconds.',
      timedOut: "Whether a `run until` reached its time limit, so that `now` isn't the time of the event.",
      outputs: 'The events that the nodes reported, each with `atMs`, `node`, `type` and `body`.',
      requests:
        "The clients' requests, each with `client`, `to`, `request`, `sentMs`, `outcome` and `reply`. The outcome is `ok`, `fail` (refused) or `unknown` (no definite reply). Only an `ok` request has `latencyMs`.",
      messages: 'The number of messages.',
      sent: 'The number of messages of each type.',
      steps: 'The number of steps.',
      verdicts: 'The verdict on each property that the commands checked, by its name.',
      commands: 'The commands, which repeat the run if you type them.',
    },
    manualExample: `const t = trial('cluster raft-election seed=3; run until elected')
t.outputs.at(-1)
t.sent`,
  },
  sweep: {
    usage: 'sweep(lists, f)',
    says: [
      sentence`calls f for each combination; seed: 30 means 1 to 30`,
      sentence`f returns a record, or a list of them. Each becomes a row, with its settings and its number. Return null in a field that a run has no value for.`,
      sentence`A cell or line runs at most 10,000 trials and 5,000,000 steps. Finished trials are kept, so repeating a sweep is fast.`,
    ],
    example: EXAMPLE_ROWS,
    details: [
      'Calls `f` for every combination of settings. `lists` has a list of values for each setting, and `seed: 30` is short for the seeds 1 to 30. `f` receives one combination, and returns a record of measurements, or a list of records. Each record becomes a row, together with its settings and its number. Return null in a field for which a run has no value.',
      'A cell or line runs at most 10,000 trials and 5,000,000 steps. Finished trials are cached, so repeating a sweep is fast.',
    ],
    manualExample: `sweep({ delay: [1, 20], seed: 2 }, ({ delay, seed }) => {
  const t = trial(\`cluster raft-election delay=\${delay} seed=\${seed}; run until elected\`)
  return { firstMs: t.timedOut ? null : t.now }
})`,
  },
  periods: {
    usage: 'periods(t, test)',
    says: [
      sentence`lists when test(nodes) held: fromMs, toMs, ms, ended`,
      sentence`A crashed node is null. The second argument of test lists the nodes that a partition cuts off from a majority, since such a leader still has its role.`,
    ],
    exampleSetup: "const t = trial('cluster raft-election; run 1s; partition leader; run 1s')",
    example: `periods(t, (nodes, cutOff) => !Object.keys(nodes).some((name) =>
  nodes[name]?.role === 'leader' && !cutOff.includes(name)))`,
    details: [
      'Lists the periods of the trial `t` during which `test` returned true. `test` receives the state of each node by name, which is null for a crashed node. Its second argument lists the nodes that a partition cuts off from a majority, because a leader among them still has its role. Each period has its start `fromMs`, its end `toMs` and its length `ms`. `ended` is false if the test still held when the trial stopped.',
      'This example finds the periods without a leader that can reach a majority:',
    ],
  },
  plot: {
    usage: 'plot(rows, opts)',
    says: [
      sentence`draws a column as bars, lines or a CDF`,
      sentence`as: 'bars' draws the median and range of y for each x, as: 'lines' its percentiles, and as: 'cdf' the distribution of x. by: 'NAME' gives each value of that column its own bars or line. If y is true or false, it draws the percentage that is true.`,
      sentence`A null is a trial that didn't finish, and ranks last. Without as, plot draws bars, and leaves nulls out.`,
      sentence`Further options are percentiles: [50, 99], log: true for the measured column, and labels, which has a text for each column.`,
    ],
    example: `plot(rows, { as: 'cdf', x: 'firstMs', by: 'delay',
  labels: { firstMs: 'First election (ms)' } })`,
    exampleSetup: EXAMPLE_ROWS,
    details: [
      "Draws a list of records, usually from `sweep`, as bars, lines or a cumulative distribution (CDF). A null is a trial that didn't finish, and ranks above every number. If the column `y` is true or false, the chart shows the percentage that is true. These are the options:",
    ],
    manualEntries: {
      as: "`'bars'` draws the median and range of `y` for each `x`, `'lines'` draws the percentiles of `y`, and `'cdf'` draws the cumulative distribution of `x`. Without `as`, you get bars that leave out nulls.",
      x: 'The column of the setting, or for a CDF the measured column.',
      y: 'The measured column, for bars and lines.',
      by: 'The column whose values get their own bars or lines.',
      percentiles:
        'The percentiles to show, such as `[50, 99]`. For lines and CDFs, the default is `[50, 95]`.',
      log: 'With `true`, the measured column gets a logarithmic axis, except with bars.',
      labels: "The text to show for each column, such as `{ firstMs: 'First election (ms)' }`.",
    },
  },
  open: {
    usage: 'open(rows, 7)',
    says: [
      sentence`makes row 7 the current run; in a notebook, press →`,
      sentence`It also takes a trial, or any one row, such as the highest. Then Ctrl-T steps through the run.`,
    ],
    example: 'open(rows.toSorted((a, b) => b.firstMs - a.firstMs)[0])',
    exampleSetup: EXAMPLE_ROWS,
    details: [
      'Makes the run behind a row of a sweep the current run, here that of row 7. It also takes a trial, or a single row. You can then inspect that run with scenario commands, or step through it with Ctrl-T. This example opens the run with the slowest election:',
    ],
  },
  table: {
    usage: 'table(rows)',
    says: [sentence`shows every record of a list as a row`],
    example: 'table([{ quorum: 2, ms: 12 }, { quorum: 3, ms: 31 }])',
  },
  bars: {
    usage: 'bars(title, values, unit?)',
    says: [sentence`draws one bar for each value`],
    example: "bars('Messages', { raft: 120, paxos: 180 })",
    details: [
      'Draws one bar for each value. `values` maps each label to a number, and `unit` is printed after each number.',
    ],
  },
  histogram: {
    usage: 'histogram(title, numbers, bins?, unit?)',
    says: [sentence`draws how numbers are distributed`],
    example: "histogram('Latency', [3, 4, 4, 5, 9], 4)",
    details: [
      'Draws how the numbers are distributed. `bins` is the largest number of bars, which is 10 by default. `unit` is that of the counts, such as `runs`, so put the unit of the numbers in the title.',
    ],
  },
  curve: {
    usage: 'curve(title, x, y, series)',
    says: [sentence`draws a line through the points of each series`],
    example: "curve('Terms', 'seconds', 'term', { raft: [[1, 6], [2, 11], [4, 19]] })",
    details: [
      "Draws a line through the points of each series. `x` and `y` name the axes, and `series` maps each line's name to a list of `[x, y]` points.",
    ],
  },
  ring: {
    usage: 'ring(title, points, keys?)',
    says: [sentence`draws a hash ring, with positions from 0 to 1`],
    example: "ring('Ring', [{ at: 0.2, owner: 'a' }, { at: 0.7, owner: 'b' }])",
    details: [
      'Draws a hash ring, on which positions go from 0 to 1. Each point is `{ at, owner }`. Each key is `{ at, name }`, and belongs to the owner of the next point clockwise.',
    ],
  },
} as const satisfies { readonly [name: string]: FunctionHelp }

export type FunctionName = keyof typeof FUNCTIONS

export const FUNCTION_NAMES = Object.keys(FUNCTIONS) as FunctionName[]

export function isFunctionName(word: string): word is FunctionName {
  return Object.hasOwn(FUNCTIONS, word)
}

const EXAMPLE_EXPERIMENT = `const rows = sweep({ delay: [1, 20], seed: 30 }, ({ delay, seed }) => {
  const t = trial(\`cluster raft-election delay=\${delay} seed=\${seed}
    run 1s; crash leader; run 1s\`)
  const gaps = periods(t, (nodes) =>
    !Object.values(nodes).some((n) => n?.role === 'leader'))
  const later = gaps.filter((p) => p.fromMs >= 1000) // skip the start
  return { gapMs: later.reduce((sum, p) => sum + p.ms, 0) }
})
plot(rows, { as: 'cdf', x: 'gapMs', by: 'delay' })`

/** Fits a screen of 80 by 24. */
export function experimentLines(): Line[] {
  const summaries = FUNCTION_NAMES.slice(0, 5).map((name) => [
    ...toned('code', data(FUNCTIONS[name].usage.padEnd(18))),
    ...plain(FUNCTIONS[name].says[0]),
  ])
  return [
    plain(sentence`How long is Raft without a leader after a crash?`),
    ...codeLines(EXAMPLE_EXPERIMENT),
    ...summaries,
    plain(sentence`help plot covers charts, and help trial random faults. Also see table.`),
  ]
}

/** Returns null unless `word` is `experiments` or the name of a function. */
export function functionHelp(word: string): View | null {
  if (word === 'experiments') return linesView(...experimentLines())
  if (!isFunctionName(word)) return null
  const {
    usage,
    says: [summary, ...details],
  }: FunctionHelp = FUNCTIONS[word]
  return linesView(
    [...toned('strong', data(usage)), ...plain(data(' · ')), ...plain(summary)],
    ...details.map(plain),
    toned('dim', sentence`For example:`),
    ...codeLines(exampleOf(word)),
  )
}

/** Returns code that shows how to call the function. */
export function exampleOf(name: FunctionName): string {
  const { exampleSetup, example }: FunctionHelp = FUNCTIONS[name]
  return exampleSetup === undefined ? example : `${exampleSetup}\n${example}`
}

function codeLines(code: string): Line[] {
  return code.split('\n').map((line) => toned('code', data(`  ${line}`)))
}
