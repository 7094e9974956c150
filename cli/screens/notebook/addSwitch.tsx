/** Offers the settings of a cell's cluster that have two values, and writes the chosen one as a `# Controls:` line. */
import { say, t } from '../../../src/core/base/text/language.ts'
import { toned } from '../../../src/core/base/views/view.ts'
import { figureSpecOf } from '../../../src/lessons/format/figure/figureSpec.ts'
import { CORRECT, wordsOf } from '../../../src/lessons/format/figure/parseControls.ts'
import type { ScenarioCell } from '../../../src/lessons/format/lesson.ts'
import { SESSION_INPUT } from '../../course/kernels/newSession.ts'
import type { Navigation } from '../../hooks/navigation.ts'
import { Choose } from '../Choose.tsx'
import type { NotebookModel } from './notebookModel.ts'

interface Switch {
  readonly name: string
  readonly values: string
  readonly says: string
  /** The word that the `cluster` line needs, so that the switch has something to replace. */
  readonly word: string | null
}

export function addSwitch(show: Navigation['show'], notebook: NotebookModel, cell: ScenarioCell): void {
  const [cluster, target] = [wordsOf(cell.commands[0]?.text ?? ''), notebook.editable(cell.id)]
  if (cluster[0] !== 'cluster' || target === null)
    return notebook.notify(
      toned('warn', t('A switch changes the cluster, so add it to the cell that starts one.')),
    )
  const { controls } = figureSpecOf(cell)
  const switches = switchesOf(cluster).filter((one) => !controls.some(({ name }) => name === one.name))
  if (switches.length === 0)
    return notebook.notify(
      toned('warn', t('No setting is left to offer. For any other, write a line: # Controls: NAME=A|B')),
    )
  const choose = (index: number): void => {
    const { name, values, word } = switches[index]!
    const text = word === null ? target.text : target.text.replace(/^ *cluster [^#\n]*[^#\s]/m, `$& ${word}`)
    notebook.store(target, `# Controls: ${name}=${values}\n${text}`)
  }
  show(
    <Choose
      where={[t('Add a switch')]}
      says={t('Choose the setting that a digit key will flip.')}
      items={switches.map(({ name, values, says }) => `${name}=${values} · ${say(says)}`)}
      choose={choose}
    />,
  )
}

function switchesOf([, protocol, ...words]: readonly string[]): Switch[] {
  const { protocols, alternatives } = SESSION_INPUT
  const written = (name: string): string | undefined => words.find((word) => word.startsWith(`${name}=`))
  const params = Object.entries(protocols.find(({ name }) => name === protocol)?.params ?? {})
    .filter(([, one]) => typeof one.default === 'boolean')
    .map(([name, one]) => ({
      name,
      values: 'false|true',
      says: one.says,
      word: written(name) ? null : `${name}=${one.default}`,
    }))
  const rules = alternatives
    .filter((one) => one.protocol === protocol)
    .filter(({ rule, name }) => [undefined, `rule.${rule}=${name}`].includes(written(`rule.${rule}`)))
    .map(({ rule, name, says }) => ({ name: `rule.${rule}`, values: `${name}|${CORRECT}`, says, word: null }))
  return [...params, ...rules]
}
