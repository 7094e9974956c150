/** Rewrites the commands of a cell for one setting of its controls. */
import type { ScenarioCell } from '../lesson.ts'
import type { Setting } from './controls.ts'
import { figureSpecOf } from './figureSpec.ts'
import { CORRECT, nodeNames, wordsOf } from './parseControls.ts'

export function commandsAt(cell: ScenarioCell, setting: Setting): ScenarioCell['commands'] {
  const changes = figureSpecOf(cell)
    .controls.map(({ name, initial }, i) => ({ name, initial, value: setting[i] ?? initial }))
    .filter(({ initial, value }) => value !== initial)
  return cell.commands.map((command) => {
    const words = wordsOf(command.text)
    const changed = changes.reduce((all, { name, value }) => withValue(all, name, value), words)
    return changed.join(' ') === words.join(' ') ? command : { ...command, text: changed.join(' ') }
  })
}

function withValue(words: string[], name: string, value: string): string[] {
  const isCluster = words[0] === 'cluster'
  if (name === 'nodes') return isCluster ? withSize(words, Number(value)) : words
  const isOwn = (word: string): boolean => word.startsWith(`${name}=`)
  if (!name.startsWith('rule.')) return words.map((word) => (isOwn(word) ? `${name}=${value}` : word))
  if (!isCluster) return words
  return [...words.filter((word) => !isOwn(word)), ...(value === CORRECT ? [] : [`${name}=${value}`])]
}

/** Removes nodes from the end, or counts on from the last one. */
function withSize(cluster: readonly string[], size: number): string[] {
  const names = nodeNames(cluster)
  const nameAt = (i: number): string =>
    names[i] ?? names.at(-1)!.replace(/\d+$/, (last) => String(Number(last) + i + 1 - names.length))
  return [
    ...cluster.slice(0, 2),
    ...Array.from({ length: size }, (_, i) => nameAt(i)),
    ...cluster.slice(2).filter((word) => word.includes('=')),
  ]
}
