/** Renders the results of `project bench`, and says what makes the comparison unequal. */
import { say, sayLabel } from '../../../src/core/base/text/language.ts'
import { grouped } from '../../../src/core/base/text/localizableText.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { textWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { type BenchResult, LOAD, type Measurement, type Phase } from '../../../src/systems/runtime/index.ts'
import { wrapAfter } from '../wrapAfter.ts'
import { byteSize } from './byteSize.ts'

type Row = readonly [label: string, cell: (result: Measurement & { readonly servers: number }) => string]

const ROWS: readonly Row[] = [
  ['servers', ({ servers }) => String(servers)],
  ...phaseRows('writes'),
  ...phaseRows('reads'),
  ["one client's median write", ({ singleClientWrites }) => time(singleClientWrites.medianMs)],
  ['memory', ({ memoryBytes }) => byteSize(memoryBytes)],
]

const LABEL_WIDTH = 28
const CELL_WIDTH = 14

export function benchLines(
  results: readonly BenchResult[],
  caveats: readonly string[],
  width: number,
): Line[] {
  const measured = results.filter((result) => result.kind === 'measured')
  const row = (label: string, cells: readonly string[]): string =>
    sayLabel(label) +
    gap(LABEL_WIDTH, sayLabel(label)) +
    cells.map((cell) => gap(CELL_WIDTH, cell) + cell).join('')
  const names = measured.map(({ system }) => (system === 'store' ? say('your store') : system))
  const load = `${LOAD.clients} clients, ${grouped(LOAD.keys)} keys and ${LOAD.valueBytes}-byte values. CPU time and memory cover all servers.`
  const skipped = results.flatMap((result) =>
    result.kind === 'skipped' ? [`${result.system} wasn't measured: ${result.why}.`] : [],
  )
  return [
    [],
    toned('strong', row('', names)),
    ...ROWS.map(([label, cell]) => plain(row(label, measured.map(cell)))),
    [],
    ...[load, ...skipped].flatMap((text) => wrapSpans(plain(say(text)), width)),
    [],
    toned('strong', say('Before you compare')),
    ...caveats.flatMap((text) => wrapAfter('- ', plain(say(text)), width)),
  ]
}

export function caveatsOf(results: readonly BenchResult[], isDiskInMemory: boolean): string[] {
  const has = (name: string): boolean =>
    results.some(({ system, kind }) => system === name && kind === 'measured')
  return [
    has('redis-server') &&
      'Redis runs as one server with appendfsync always. It syncs, but it replicates nothing.',
    has('etcd') &&
      'etcd does more for each request: it speaks gRPC, keeps every revision for watches and transactions, and stores its data in a B+ tree on disk. Your store keeps only current values, in memory.',
    "The servers and the clients share one machine and one disk, with no network delay. Rates per second depend on its other work and on this program's clients, so compare the rates per CPU second.",
    process.platform === 'darwin' &&
      "On macOS, the systems differ in whether a sync flushes the drive's cache.",
    isDiskInMemory &&
      'The temporary folder is in memory, so syncs cost nothing. Set TMPDIR to a folder on a disk.',
  ].filter((text) => text !== false)
}

function gap(width: number, text: string): string {
  return ' '.repeat(Math.max(0, width - textWidth(text)))
}

function phaseRows(name: 'writes' | 'reads'): Row[] {
  const rate = (value: Phase['perCpuSecond']): string => (value === null ? '-' : grouped(value))
  return [
    [name === 'writes' ? 'writes per second' : 'reads per second', (result) => rate(result[name].perSecond)],
    ['  per CPU second', (result) => rate(result[name].perCpuSecond)],
    ['  median latency', (result) => time(result[name].medianMs)],
    ['  99th percentile', (result) => time(result[name].p99Ms)],
  ]
}

function time(ms: number): string {
  return `${ms.toFixed(ms < 1 ? 2 : 1)} ms`
}
