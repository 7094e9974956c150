/** The `protocols` command, which lists the protocols that `cluster` can start. */

import { sentence } from '../../base/text/localizableText.ts'
import { linesView, toned, type View } from '../../base/views/view.ts'
import type { Protocol } from '../../world/model.ts'
import { ScenarioProblem } from '../problem.ts'
import { type Command, NOTHING } from '../session.ts'
import { nearest } from '../words.ts'

export const protocols: Command = {
  name: 'protocols',
  effect: 'observes',
  usage: 'protocols [WORD]',
  says: 'Lists the protocols, or describes those whose name or description contains a word.',
  example: 'protocols raft',
  reads: () => 1,
  run(session, [word]) {
    const names = session.protocols.map(({ name }) => name)
    if (word === undefined) {
      const advice = '"protocols WORD" describes the matching ones, and "cluster NAME" starts one.'
      return { ...NOTHING, view: linesView(toned('dim', advice), names.toSorted().join(', ')) }
    }
    const wanted = word.text.toLowerCase()
    const named = session.protocols.filter(({ name, says = '' }) =>
      `${name} ${says}`.toLowerCase().includes(wanted),
    )
    const hasParameter = ({ params = {} }: Protocol): boolean =>
      Object.keys(params).some((name) => name.toLowerCase() === wanted.replaceAll('-', ''))
    const rows = (named.length > 0 ? named : session.protocols.filter(hasParameter)).map(
      ({ name, says = '' }) => [{ text: name, tone: 'strong' as const }, { text: says }],
    )
    if (rows.length === 0)
      throw new ScenarioProblem(
        word.column,
        sentence`no protocol mentions "${word.text}"; type protocols for all of them`,
        nearest(word.text, names),
      )
    const view: View = { kind: 'table', columns: ['protocol', 'description'], rows }
    return { ...NOTHING, view, note: 'help NAME lists the parameters of a protocol' }
  },
  complete: (session, before) => (before.length === 0 ? session.protocols.map(({ name }) => name) : []),
}
