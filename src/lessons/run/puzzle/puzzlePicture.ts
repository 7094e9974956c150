/** Draws the positions of a puzzle in the look that it has borrowed from a figure. */
import type { Scene, SceneValue } from '../../../core/base/views/scene.ts'
import type { SpaceTime } from '../../../core/base/views/spaceTime.ts'
import { messageTypes, select } from '../../../core/draw/shown/selection.ts'
import { DISK } from '../../../core/draw/shown/variables.ts'
import { recordSpaceTime } from '../../../core/draw/spaceTime/recordSpaceTime.ts'
import { saySpaceTime } from '../../../core/draw/spaceTime/spaceTimeWords.ts'
import type { Run } from '../../../core/scenario/session.ts'
import type { PuzzleLook, PuzzlePosition } from './puzzle.ts'

/** The diagram is laid out again after every move, so it has only the latest steps, and gives up on a flood of messages. */
const MAX = { steps: 30, arrows: 60, lanes: 7 }

export interface PuzzlePicture {
  /** Gives a scene the figure's names for its values, and the figure's order of nodes. */
  restyle(scene: Scene): Scene
  diagram(run: Run): PuzzlePosition['diagram']
}

/** `solved` is the run of the solution, whose lanes every position has, so that they don't move. */
export function puzzlePicture(look: PuzzleLook | undefined, solved: Run, start: number): PuzzlePicture {
  if (look === undefined) return { restyle: (scene) => scene, diagram: () => null }
  const record = (run: Run, lanes: readonly string[]): SpaceTime => {
    const to = run.moments.length
    const { selection } = select(run, look.items, 'stage', [], true)
    return recordSpaceTime(run, {
      from: Math.max(Math.min(start, to), to - MAX.steps),
      to,
      // Unlike a figure, a puzzle draws every message and timer, because each one is a move.
      hasAllTimers: true,
      selection: selection && { ...selection, sent: messageTypes(run), hasClients: true },
      options: { form: 'down', lanes, refused: [], phases: [] },
    })
  }
  const ordersAllNodes = solved.model.cluster.names.every((name) => look.lanes.includes(name))
  const { lanes } = record(solved, ordersAllNodes ? look.lanes : [])
  // Beside a key on disk, a figure's names tell memory from disk, as in "in memory". A tile's value may be in either.
  const names = look.items.some(({ name }) => name.startsWith(DISK)) ? [] : look.items
  const renamed = (node: string, value: SceneValue): SceneValue => {
    const column = names.find(
      ({ name, nodes = [node] }) => name === value.column && nodes.includes(node),
    )?.heading
    return column ? { ...value, column, isKey: true } : value
  }
  return {
    restyle: (scene) => ({
      ...scene,
      nodes: scene.nodes
        .map((node) => ({ ...node, values: node.values.map((value) => renamed(node.name, value)) }))
        .sort((a, b) => lanes.indexOf(a.name) - lanes.indexOf(b.name)),
    }),
    diagram(run) {
      const diagram = record(run, lanes)
      const all = [...new Set([...lanes, ...diagram.lanes])]
      if (all.length > MAX.lanes || diagram.arrows.length > MAX.arrows) return null
      return { ...saySpaceTime(diagram), lanes: all, at: run.moments.length }
    },
  }
}
