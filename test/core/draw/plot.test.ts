/** Tests the numbers, the options and the drawing of `plot`. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Value } from '../../../src/core/base/canonical.ts'
import { isValidView } from '../../../src/core/base/views/validateView.ts'
import type { BarsView, CurveView, View } from '../../../src/core/base/views/view.ts'
import { layOutCurve } from '../../../src/core/draw/charts/curveLayout.ts'
import { sharedFormat } from '../../../src/core/draw/charts/sharedFormat.ts'
import { adviceIn } from '../../../src/core/draw/records/advice.ts'
import { dataBehind, datasetCsv } from '../../../src/core/draw/records/dataset.ts'
import { plot } from '../../../src/core/draw/records/plot.ts'
import { percentileOf, samplesOf } from '../../../src/core/draw/records/sample.ts'
import { fittedSvg } from '../../../src/core/draw/svg/svg.ts'
import { renderView, viewText } from '../../../src/core/draw/text.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'

const NO_TRIALS = { hasTimedOut: () => false, stopAfter: (commands: string) => commands }
const plotted = (rows: Value, options: Value) => plot(rows, options, null, NO_TRIALS)
const chartOf = <Chart extends View>(rows: Value, options: Value) => plotted(rows, options).views[0] as Chart
const rowsOf = (values: readonly Value[], settings = {}) => values.map((ms) => ({ ...settings, ms }))

const ROWS = [
  ...rowsOf([10, 20, 30, null, null], { protocol: 'raft', loss: 0 }),
  ...rowsOf([40, null, null, null, null], { protocol: 'raft', loss: 10 }),
  ...rowsOf([50, 60, 70, 80, 90], { protocol: 'raft', loss: 20 }),
  ...rowsOf([15, 25, 35, 45, 55], { protocol: '多数派协议', loss: 0 }),
]
const CDF = { as: 'cdf', x: 'ms', by: 'protocol' }
const LINES = { as: 'lines', x: 'loss', y: 'ms', by: 'protocol' }
const BARS = { ...LINES, as: 'bars' }

describe('unfinished trials', () => {
  test('rank last in every percentile, which otherwise interpolates linearly', () => {
    const values = fc.array(fc.option(fc.integer({ min: -1000, max: 1000 })), { minLength: 1 })
    fc.assert(
      fc.property(values, fc.nat(100), (all, percent) => {
        const sorted = all.map((value) => value ?? Number.MAX_VALUE).sort((a, b) => a - b)
        const rank = ((all.length - 1) * percent) / 100
        const [below, above] = [sorted[Math.floor(rank)]!, sorted[Math.ceil(rank)]!]
        const result = percentileOf(samplesOf(rowsOf(all), [], 'ms', Number.isFinite)[0]!, percent)
        if (above === Number.MAX_VALUE) expect(result).toBeNull()
        else expect(result).toBeCloseTo(below + (above - below) * (rank % 1), 6)
      }),
    )
  })

  test('count in a median only with as, and the figure counts them either way', () => {
    const firstBar = (as: object) =>
      chartOf<BarsView>(ROWS, { x: 'loss', y: 'ms', by: 'protocol', ...as }).bars[0]
    expect(firstBar({})).toMatchObject({ value: 20, remarks: [{ text: '3 of 5 have a value' }] })
    expect(firstBar({ as: 'bars' })).toMatchObject({ value: 30, remarks: [{ text: '3 of 5 finished' }] })
  })

  test('end a CDF below 100%', () => {
    const view = chartOf<CurveView>([...ROWS, { protocol: 'slow', ms: 130 }], CDF)
    const [raft, other] = view.series
    expect(layOutCurve(view, 5).lines[0]!.segments.at(-1)![1]).toEqual([1, 0.6])
    expect([raft!.points.at(-1), other!.points.at(-1)]).toEqual([
      [90, 60],
      [55, 100],
    ])
    expect(raft!.cells!.map(({ text }) => text)).toEqual(['80', 'unfinished', '9/15'])
  })

  test('interrupt a line, rather than let it pass over them', () => {
    const view = chartOf<CurveView>(ROWS, LINES)
    expect(view.series[0]).toMatchObject({ name: 'raft p50', gaps: [10] })
    expect(layOutCurve(view, 5).lines[0]).toMatchObject({ segments: [], dots: { length: 2 } })
  })

  test('are given as the reason why a series has no line', () => {
    const view = chartOf([...ROWS, { protocol: 'stuck', ms: null }], CDF)
    for (const text of [viewText(view), fittedSvg(view, '', 700).svg])
      expect(text).toContain('stuck has no line, because too few trials finished (0/1)')
  })

  test('are not true in a percentage', () => {
    expect(chartOf<BarsView>(rowsOf([true, false, null, null]), { as: 'bars', y: 'ms' }).bars[0]!.value).toBe(
      25,
    )
  })
})

test.each([{}, { as: 'bars' }])('a column that mixes numbers and booleans gets a warning, with %o', (as) => {
  expect(adviceIn(plotted(rowsOf([12, 14, false]), { y: 'ms', ...as }))).toHaveLength(1)
  expect(adviceIn(plotted(rowsOf([12, 14, null]), { y: 'ms', ...as }))).toEqual([])
})

test.each([
  [[100001], '100,001'],
  [[123457, 123456.5], '123,457.0 123,456.5'],
  [[0.9999, 0.99995, 1], '0.99990 0.99995 1.00000'],
  [[99.996, 50], '99.996 50.000'],
  [[1510.3, 163.2], '1,510 163'],
  [[-78.00000000000001, 12], '-78 12'],
  [[0.1 + 0.2, 0.3], '0.3 0.3'],
])('%j share one precision', (values, text) => {
  expect(values.map(sharedFormat(values)).join(' ')).toBe(text)
})

test('zero and whole counts have no decimals', () => {
  const cellsOf = (values: number[]) =>
    chartOf<CurveView>(rowsOf(values), { as: 'cdf', x: 'ms', percentiles: [0, 50, 95] })
      .series[0]!.cells!.slice(0, 3)
      .map(({ text }) => text)
  expect(cellsOf([0, 1, 2])).toEqual(['0', '1', '1.9'])
  expect(cellsOf([0, 1, 1.5])).toEqual(['0', '1.00', '1.45'])
})

test('bars state a label and a shared count once, and each group has its color', () => {
  const view = chartOf(ROWS, { ...BARS, labels: { loss: 'Loss (%)' } })
  const text = viewText(view)
  expect(text).toMatch(/^ms for each protocol and Loss \(%\): median and range \(5 rows each\)\nraft\n {2}0 /)
  expect(text.match(/Loss|\d of 5 finished/g)).toEqual(['Loss', '3 of 5 finished', '1 of 5 finished'])
  const bars = renderView(view, { width: 80 }).flatMap((line) =>
    line.filter((span) => span.text.includes('█')),
  )
  expect(bars.map(({ tone }) => tone)).toEqual(['accent', 'accent', 'warn'])
  expect(fittedSvg(view, '', 700).svg).toContain('<rect class="series1"')
})

test.each([1, 2, 3, 4, 5, 6, 7, 8])('a chart of %i lines fits a notebook at 80×24', (count) => {
  const rows = Array.from({ length: count * 4 }, (_, i) => ({
    protocol: i % count,
    loss: Math.floor(i / count),
    ms: i,
  }))
  for (const options of [CDF, { ...LINES, percentiles: [50] }])
    expect(viewText(chartOf(rows, options), { width: 75 }).split('\n').length).toBeLessThanOrEqual(20)
})

test('axes have round ticks', () => {
  const ticksOf = (log: boolean) =>
    layOutCurve(chartOf<CurveView>(rowsOf([102.6, 1968]), { as: 'cdf', x: 'ms', log }), 4).x.ticks.map(
      ({ text }) => text,
    )
  expect(ticksOf(false)).toEqual(['0', '500', '1,000', '1,500', '2,000'])
  expect(ticksOf(true)).toEqual(['100', '200', '500', '1,000', '2,000'])
})

describe.each([CDF, LINES, BARS])('as $as', (options) => {
  const view = chartOf(ROWS, { ...options, labels: { ms: 'Time until the first commit (ms)' } })

  test.each([32, 48, 76, 120])('loses no name and no number in %i columns', (width) => {
    const text = viewText(view, { width })
    expect(Math.max(...text.split('\n').map(textWidth))).toBeLessThanOrEqual(width)
    expect(text).not.toContain('…')
    for (const part of ['多数派协议', 'unfinished', '35', '(ms)']) expect(text).toContain(part)
  })

  test('fits a phone, has an ASCII form, and survives being stored', () => {
    expect(fittedSvg(view, '', 370).width).toBeLessThanOrEqual(370)
    expect(viewText(view, { width: 80, ascii: true }).replaceAll('多数派协议', '')).toMatch(/^[ -~\n]+$/)
    expect(isValidView(JSON.parse(JSON.stringify(view)))).toBe(true)
  })

  test('gives a screen reader its numbers, and no drawing', () => {
    const text = viewText(view, { width: 1000, sentences: true })
    expect(text).toMatch(/raft.*unfinished/)
    expect(text).toMatch(/多数派协议.*35/)
    expect(text).not.toMatch(/[─-▟]/)
  })

  test('keeps its raw rows', () => {
    expect(dataBehind(view)!.rows).toEqual(ROWS.map(Object.values))
  })
})

test.each([
  [{ ...CDF, as: 'scatter' }, 'not scatter'],
  [{ ...CDF, colour: 'red' }, '"colour"'],
  [{ ...CDF, y: 'ms' }, 'no y'],
  [{ ...CDF, percentiles: [0.5, 0.95] }, '0 to 100'],
  [{ ...CDF, labels: { msec: 'Time' } }, '"msec"'],
  [{ ...CDF, x: 'loss', log: true }, 'above 0'],
  [{ ...BARS, log: true }, 'log scale'],
  [{ ...LINES, x: 'protocol' }, 'numbers as x'],
  [{ x: 'loss', y: 'ms', percentiles: [95] }, 'option as'],
])('%j is refused', (options, says) => {
  expect(() => plotted(ROWS, options)).toThrow(says)
})

test('CSV keeps every digit, and keeps text as text in a spreadsheet', () => {
  const rows = [
    ['=1+1', -0.1 - 0.2, null],
    ['150-155', 1e-7, true],
    ['a,"b"', 3, false],
  ]
  expect(datasetCsv({ columns: ['name', 'ms', 'ok'], rows }).split('\r\n')).toEqual([
    'name,ms,ok',
    "'=1+1,-0.30000000000000004,",
    "'150-155,1e-7,true",
    '"a,""b""",3,false',
    '',
  ])
  expect(datasetCsv({ columns: ['a\u202eb'], rows: [['\u200f=1']] })).toBe("ab\r\n'=1\r\n")
  expect(datasetCsv({ columns: ['延迟'], rows: [] })).toBe('\ufeff延迟\r\n')
})
