/** Describes one step of a failed trace: what its node received, and what it then changed, wrote and sent. */
import { say, t } from '../../core/base/text/language.ts'
import { type Line, lineText, plain, toned } from '../../core/base/views/view.ts'
import { cutLine, wrapSpans } from '../../core/draw/wrap.ts'
import type { StateChange } from '../../library/kit/failure/readableState.ts'
import type { WalkthroughStep } from '../../library/kit/failure/walkthrough.ts'
import type { CheckResult } from '../format/exercise.ts'

const MAX_ROWS = { input: 2, effects: 4 }

/** Returns no lines if no node took the step. */
export function stepNote({ scene }: CheckResult, at: number, width: number, indent = 0): Line[] {
  const described = scene?.steps[at - scene.first]
  if (!described?.node) return []
  const { node, received } = described
  const step = described.handler?.step ?? at
  const rest = plain(' '.repeat(indent + 2))
  const fitted = (line: Line, first: Line, maxRows: number): Line[] => {
    const rows = wrapSpans(line, width, { first, rest })
    if (rows.length <= maxRows) return rows
    const last = rows[maxRows - 1]!
    const ellipsis = lineText(last).endsWith('…') ? [] : toned('dim', ' …')
    return [...rows.slice(0, maxRows - 1), cutLine([...last, ...ellipsis], width)]
  }
  const sign = toned('dim', `${' '.repeat(indent)}= `)
  const effects = plain(effectsOf(described).join(' · '))
  if (received === undefined) {
    const heading = toned('dim', `${t('step {step}, {node}:', { step, node })} `)
    return fitted([...heading, ...effects], sign, MAX_ROWS.effects)
  }
  const input = t('step {step}, {node} gets {message} from {from}', { step, node, ...received })
  return [...fitted(toned('dim', input), sign, MAX_ROWS.input), ...fitted(effects, rest, MAX_ROWS.effects)]
}

/** If a step changed nothing, the state that it kept is what explains it. */
function effectsOf({ changes, did, unchanged }: WalkthroughStep): string[] {
  const actions = did.length === 0 ? [t('no write, message or timer')] : did.map(say)
  if (changes.length > 0) return [...changes.map(changeText), ...actions]
  if (unchanged.length === 0) return actions
  return [...actions, t('its state is still {state}', { state: unchanged.join(', ') })]
}

function changeText({ name, before, after }: StateChange): string {
  if (after === null) return t('deletes {name}', { name })
  return before === null ? `${name} = ${after}` : `${name} ${before} → ${after}`
}
