/** Finds the marks for which a figure's picture has no row, so that they can be drawn below it. */
import type { FigureRun } from '../../base/views/figure.ts'
import type { Scene } from '../../base/views/scene.ts'
import type { NodeMark } from '../../base/views/statePicture.ts'
import { hasVariables } from '../shown/variableRows.ts'

/** `name` is empty for a violation that is no node's event. */
export interface LooseMark {
  readonly name: string
  readonly mark: NodeMark
}

type Pictured = Pick<FigureRun, 'picture'> & { readonly spaceTime?: FigureRun['spaceTime'] }

export function looseMarks(run: Pictured, scene: Scene): LooseMark[] {
  if (run.spaceTime || run.picture === 'levels') return []
  const all: LooseMark[] = scene.nodes.flatMap(({ name, marks = [] }) =>
    marks.map((mark) => ({ name, mark })),
  )
  if (scene.isViolated && !all.some(({ mark }) => mark === 'violation'))
    all.push({ name: '', mark: 'violation' })
  // The name of a node that the picture lacks would only puzzle the reader.
  const isNamed = ({ mark }: LooseMark): boolean => mark !== 'violation' || run.picture === 'stage'
  return all
    .filter((one) => !isDrawn(one, run, scene))
    .map((one) => (isNamed(one) ? one : { ...one, name: '' }))
}

function isDrawn({ name, mark }: LooseMark, { picture }: Pictured, scene: Scene): boolean {
  if (picture === 'stage') return mark !== 'violation'
  if (picture === 'lanes' && mark !== 'violation') return true
  const node = scene.nodes.find((one) => one.name === name)
  if (picture === 'logs') return Boolean(node?.log)
  if (picture === 'variables' || hasVariables(scene)) return node !== undefined
  const idea = scene.ideaPicture
  // A crowd has too many nodes to list.
  if (idea?.shape === 'crowds') return mark !== 'violation'
  return idea?.shape === 'grid' && idea.rows.some((row) => row.name.text === name)
}
