/** Parses a cell's `# Draw:` lines, which choose and arrange its space-time diagram. */
import type { DrawOptions } from '../../../core/base/views/spaceTime.ts'
import type { RunCell } from '../lesson.ts'
import { figureComments } from './figureComments.ts'
import type { ControlProblem } from './parseControls.ts'

const ITEM =
  /^(?:(?<form>down|across|cards)|(?<shape>votes|spans|idea)|(?<bare>no algorithm)|no (?<omitted>timers|status|idle lanes)|(?<long>long labels)|lanes (?<lanes>.+)|refused (?<refused>.+)|(?<types>.+?) as (?<name>.+))$/

interface ParsedDraw extends DrawOptions {
  /** False for a run about something that the lesson's algorithm card omits. */
  readonly hasAlgorithm: boolean
  /** The picture of a `show` command, for a cell that doesn't print it. */
  readonly shape: string | null
  readonly problems: readonly ControlProblem[]
}

/** An invalid item is left out, because any comment is valid; `audit` reports it. */
export function parseDraw(cell: RunCell): ParsedDraw {
  let hasAlgorithm = true
  let shape: string | null = null
  let options: DrawOptions = { form: null, lanes: [], refused: [], phases: [] }
  const problems: ControlProblem[] = []
  for (const { text, line } of cell.kind === 'scenario' ? figureComments(cell.source).draws : [])
    for (const item of text.split(',').map((one) => one.trim().replace(/\s+/g, ' '))) {
      const {
        form,
        shape: named,
        bare,
        omitted,
        long,
        lanes,
        refused,
        types,
        name = '',
      } = ITEM.exec(item)?.groups ?? {}
      if (form && options.form === null) options = { ...options, form: form as DrawOptions['form'] }
      else if (named) shape = named
      else if (bare) hasAlgorithm = false
      else if (omitted) options = { ...options, omitted: [...(options.omitted ?? []), omitted] }
      else if (long) options = { ...options, hasLongLabels: true }
      else if (lanes) options = { ...options, lanes: [...options.lanes, ...lanes.split(' ')] }
      else if (refused) options = { ...options, refused: [...options.refused, ...refused.split(' ')] }
      else if (types) options = { ...options, phases: [...options.phases, { name, types: types.split(' ') }] }
      else
        problems.push({
          line: cell.line + line,
          message: `"${item}" in "# Draw:" ${form ? `contradicts "${options.form}"` : 'is not an option'}`,
          remedy:
            'use one of down, across, cards, votes, spans and idea, and any of: lanes NAME..., refused TYPE..., TYPE... as PHASE, long labels, no timers, no status, no idle lanes, no algorithm',
        })
    }
  return { ...options, hasAlgorithm, shape, problems }
}
