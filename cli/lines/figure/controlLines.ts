/** Renders a figure's controls: switches and pickers in a row, and two ranges as a grid of verdicts. */

import { t } from '../../../src/core/base/text/language.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import { type Line, plain, type Tone, toned } from '../../../src/core/base/views/view.ts'
import type { FigureAlgorithm } from '../../../src/core/draw/algorithm/algorithmAtStep.ts'
import { beside, cell, groupToFit, padLine, widest } from '../../../src/core/draw/pictures/cells.ts'
import { lineWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { type Control, gridOf, optionsAt, type Setting } from '../../../src/lessons/format/figure/controls.ts'
import { allVerdicts } from '../../../src/lessons/run/figure/figureWords.ts'
import { packLines } from '../panes.ts'

export interface ControlPanel {
  readonly controls: readonly Control[]
  readonly setting: Setting
  /** Whether each control is labeled with the digit that changes it. */
  readonly hasDigits?: boolean
  /** Returns the recording for a setting, if there is one yet. */
  runAt(setting: Setting): FigureRun | undefined
}

export const VERDICT_SIGNS = {
  held: ['✓', 'good'],
  broken: ['✗', 'bad'],
  gaveUp: ['…', 'warn'],
} as const satisfies { readonly [kind: string]: readonly [string, Tone] }

const GAP = 3

/** Leaves out the switches that sit on the lines of `card`. */
export function controlLines(
  panel: ControlPanel,
  width: number,
  card: FigureAlgorithm | null = null,
): Line[] {
  const controls = panel.controls.flatMap((_, i) =>
    (card?.switches[i] ?? null) === null ? [controlRows(panel, i, width)] : [],
  )
  return groupToFit(controls, widest, GAP, width).flatMap((group) => beside(group, GAP))
}

/** Brackets mark a key, as in a question, so radio buttons use parentheses. */
export function digitOf({ hasDigits }: ControlPanel, index: number): Line {
  return hasDigits ? [...toned('code', `[${index + 1}]`), ...plain(' ')] : []
}

/** Renders `Sync: off` or `Timeouts: ( ) 0  (•) 1`, which need no color. An option stays with its button. */
function controlRows(panel: ControlPanel, index: number, width: number): Line[] {
  const { controls, setting } = panel
  const { kind, label, options } = controls[index]!
  const name = [...digitOf(panel, index), ...cell('plain', t('{text}:', { text: label }))]
  const [first = [], ...others] =
    kind === 'switch'
      ? [switchPosition(setting[index] === options[1]!.value)]
      : optionsAt(controls, setting, index).map(({ value, label: text }) =>
          value === setting[index] ? cell('strong', `(•) ${text}`) : cell('dim', `( ) ${text}`),
        )
  const rows = packLines([...packLines([name, first], plain(' '), width), ...others], plain('  '), width)
  return rows.flatMap((row) => (lineWidth(row) > width ? wrapSpans(row, width) : [row]))
}

/** Both positions take the same room, so that the other controls stay in place. */
function switchPosition(isOn: boolean): Line {
  const [on, off] = [toned('strong', t('on')), toned('strong', t('off'))]
  return padLine(isOn ? on : off, widest([on, off]))
}

/** Returns no lines if the controls form no grid. A dot stands for a verdict that is still being computed. */
export function gridLines({ controls, setting, runAt }: ControlPanel): Line[] {
  const grid = gridOf(controls)
  if (grid === null) return []
  const [down, across] = grid
  const heading = (index: number, value: string): Line =>
    cell(value === setting[index] ? 'strong' : 'dim', `${controls[index]!.label}=${value}`)
  const rows = optionsAt(controls, setting, down)
  const columns = optionsAt(controls, setting, across).map((column) => [
    heading(across, column.value),
    ...rows.map((row) => {
      const [sign, tone] = signOf(runAt(setting.with(down, row.value).with(across, column.value)))
      const isChosen = row.value === setting[down] && column.value === setting[across]
      return isChosen ? toned('go', `[${sign}]`) : toned(tone, ` ${sign} `)
    }),
  ])
  return beside([[[], ...rows.map(({ value }) => heading(down, value))], ...columns], 1)
}

function signOf(run: FigureRun | undefined): readonly [string, Tone] {
  if (run === undefined) return ['·', 'dim']
  const checked = allVerdicts(run)
  const verdict = run.verdicts[0] ?? checked.find(({ kind }) => kind !== 'held') ?? checked[0]
  return verdict === undefined || run.problem !== null ? ['–', 'dim'] : VERDICT_SIGNS[verdict.kind]
}
