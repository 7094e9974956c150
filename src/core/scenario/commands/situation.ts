/** The `situation` command, which advances to a named state where the protocol is known to be fragile. */
import { sentence } from '../../base/text/localizableText.ts'
import { enter } from '../../world/situation.ts'
import { ScenarioProblem } from '../problem.ts'
import { type Command, NOTHING, type Session } from '../session.ts'
import { endOf, nearest, textsOf } from '../words.ts'

export const situation: Command = {
  name: 'situation',
  usage: 'situation NAME',
  says: 'Drives a new cluster into a state that is known to be difficult for its protocol. fuzz also starts from these states.',
  example: 'situation duelling proposers',
  run(session, words) {
    const { model, moments } = session.current
    const known = model.protocol.situations ?? []
    const names = known.map(({ name }) => name)
    const column = words[0]?.column ?? 'situation '.length
    const name = textsOf(words).join(' ')
    const found = known.find((each) => each.name === name)
    if (found === undefined)
      throw new ScenarioProblem(
        column,
        names.length === 0
          ? sentence`${model.protocol.name} has no situations; explore and fuzz start from the current state`
          : sentence`expected a situation of ${model.protocol.name}: ${names.join(', ')}`,
        name === '' ? (names[0] ?? null) : nearest(name, names),
      )
    if (moments.length > 0)
      throw new ScenarioProblem(
        endOf(words),
        sentence`a situation must start from the initial state, and this run has ${moments.length}; begin a new cluster, or go back with goto 0`,
        'goto 0',
      )
    const entered = enter(model, session.world, found)
    if (entered === null)
      throw new ScenarioProblem(
        column,
        sentence`${model.cluster.names.join(' ')} cannot get there; ${model.protocol.cluster.join(' ')} can, with the default settings of ${model.protocol.name}`,
      )
    for (const choice of entered.trace) session.take(choice)
    return { ...NOTHING, note: `${found.says}; at step ${entered.trace.length}` }
  },
  complete: (session: Session, before) => {
    const names = (session.run?.model.protocol.situations ?? []).map(({ name }) => name.split(' '))
    const matching = names.filter((words) => before.every((word, i) => words[i] === word))
    return [...new Set(matching.flatMap((words) => words[before.length] ?? []))]
  },
}
