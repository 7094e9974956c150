/** The `concurrency` command, which lists the local states that can coexist (Skeen's concurrency sets). */

import { byText } from '../../base/canonical.ts'
import { counted, data, label, listed, sentence } from '../../base/text/localizableText.ts'
import { visitedStates } from '../../base/verdict.ts'
import { linesView, type TableCell, toned } from '../../base/views/view.ts'
import { brief } from '../../draw/state.ts'
import { everyState } from '../../run/explore/everyState.ts'
import type { Budgets } from '../../world/budgets.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { type Command, NOTHING, type Session } from '../session.ts'
import { positional } from '../warnings.ts'
import { endOf, nearest, setting } from '../words.ts'
import { BUDGET_WORDS, readBudget } from './budgets.ts'
import { fieldsOf, shownState } from './fields.ts'

export const concurrency: Command = {
  name: 'concurrency',
  effect: 'observes',
  usage: 'concurrency FIELD [both=VALUE,VALUE] [crashes=N] [drops=N] [dups=N] [timeouts=N|any]',
  says: 'Explores every schedule and lists the concurrency set of each value of a state field: the values that other nodes can have at the same time. With both=, marks the rows that contain both values.',
  example: 'concurrency phase both=commit,abort',
  ignores: (words) => positional(words).slice(1),
  run(session, words) {
    const { model, budgets } = session.current
    const field = fieldOf(session, words)
    const { both, limits } = readSettings(words, budgets)
    const sets = new Map<string, Set<string>>()
    const { worlds, whole } = everyState(model, { from: session.world, budgets: limits }, (state) => {
      const values = model.cluster.names.flatMap((name) => {
        const shown = shownState(model, name, state.nodes[name]!)
        return shown !== null && Object.hasOwn(shown, field) ? [brief(shown[field]!)] : []
      })
      values.forEach((value, i) => {
        const others = sets.get(value) ?? new Set<string>()
        sets.set(value, others)
        values.forEach((other, j) => void (i !== j && others.add(other)))
      })
    })
    const rows = [...sets]
      .sort(([a], [b]) => byText(a, b))
      .map(([value, others]): TableCell[] => {
        const marked = both.length > 0 && both.every((one) => others.has(one) || one === value)
        return [
          { ...data(value), tone: 'strong' },
          others.size === 0 ? label('nothing') : data([...others].sort(byText).join(', ')),
          { text: marked ? '<- both' : '', tone: 'bad' },
        ]
      })
    const seen = whole
      ? sentence`in ${visitedStates(worlds, false)}`
      : sentence`in the first ${counted(worlds, 'state')}, not all`
    return {
      ...NOTHING,
      view: {
        kind: 'stack',
        views: [
          { kind: 'table', prose: 'laterHeadings', columns: [field, 'others may be', ''], rows },
          linesView(toned('dim', seen)),
        ],
      },
    }
  },
  complete: (session, before) =>
    session.run === null
      ? []
      : before.length === 0
        ? fieldsOf(session.run.model, session.world)
        : ['both=', 'crashes=1', 'timeouts=any'],
}

function fieldOf(session: Session, words: readonly Word[]): string {
  const word = words.find((one) => setting(one) === null)
  const known = fieldsOf(session.current.model, session.world)
  if (word === undefined)
    throw new ScenarioProblem(
      endOf(words),
      sentence`expected a field of a state: ${known.join(', ') || sentence`there is none`}`,
      known[0] ?? null,
    )
  // An unknown name is rejected only if it looks like a typo, because some fields, such as those of a
  // transaction, appear only later in a run.
  const near = known.includes(word.text) ? null : nearest(word.text, known)
  if (near !== null)
    throw new ScenarioProblem(
      word.column,
      sentence`no field of a state is called "${word.text}"; there is ${listed(known)}`,
      near,
    )
  return word.text
}

function readSettings(
  words: readonly Word[],
  inherited: Partial<Budgets>,
): { readonly both: readonly string[]; readonly limits: Partial<Budgets> } {
  let both: readonly string[] = []
  const limits = { ...inherited }
  for (const word of words) {
    const set = setting(word)
    if (set === null || readBudget(set.name, set.value, limits)) continue
    if (set.name !== 'both')
      throw new ScenarioProblem(
        word.column,
        sentence`concurrency has no setting "${set.name}"; it has both, ${listed(BUDGET_WORDS)}`,
        nearest(set.name, ['both', ...BUDGET_WORDS]),
      )
    both = set.value.text.split(',')
  }
  return { both, limits }
}
