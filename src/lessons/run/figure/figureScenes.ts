/** Adds to a figure's scenes what its picture needs, and the marks for faults and for the violation. */

import type { FigurePicture, FigureStep } from '../../../core/base/views/figure.ts'
import type { Scene, SceneClient } from '../../../core/base/views/scene.ts'
import type { NodeMark, VotesPicture } from '../../../core/base/views/statePicture.ts'
import { withStoppedAsDown } from '../../../core/draw/figure/sceneAt.ts'
import { alignGrids } from '../../../core/draw/idea/alignGrids.ts'
import type { RecordedRun } from '../../../core/draw/pictures/recordedRun.ts'
import { withoutIdleNodes } from '../../../core/draw/shown/shownScene.ts'
import { hasVariables } from '../../../core/draw/shown/variableRows.ts'
import { ideaOf } from '../../../core/ideas/ideaOf.ts'
import { actorOf } from '../../../core/world/actors.ts'
import type { Subject } from './figureSubject.ts'
import type { Culprit } from './figureVerdicts.ts'

/** A run that has been divided into the steps of a figure. */
export interface SteppedRun {
  readonly run: RecordedRun
  readonly steps: readonly FigureStep[]
  readonly scenes: readonly Scene[]
}

/** Returns the index of the figure's step that includes the run's step `at`, or else of its last step. */
export function stepIndexAt(steps: readonly FigureStep[], at: number): number {
  const index = steps.findIndex((step) => step.at >= at)
  return index < 0 ? steps.length - 1 : index
}

export function figureScenes(
  stepped: SteppedRun,
  picture: FigurePicture,
  subject: Subject,
  violation: Culprit | null,
): readonly Scene[] {
  let scenes: readonly Scene[] = stepped.scenes.map(withStoppedAsDown)
  if (picture === 'levels') return withLevels({ ...stepped, scenes: withNodeMarks(stepped, null) }, subject)
  if (picture === 'idea') scenes = withIdeas({ ...stepped, scenes })
  scenes = withNodeMarks({ ...stepped, scenes }, violation)
  if (picture !== 'stage' && picture !== 'logs' && (picture === 'variables' || scenes.some(hasVariables)))
    scenes = withoutIdleNodes(scenes)
  return violation === null ? scenes : withClientMarked({ ...stepped, scenes }, violation.at)
}

/** Only the scenes in which a step ends get the picture of the protocol's idea. */
function withIdeas({ run, steps, scenes }: SteppedRun): Scene[] {
  const ideas = steps.map(({ at }) => ideaOf(run, at)?.picture)
  const pictures = ideas.every((idea) => idea?.shape === 'grid') ? alignGrids(ideas) : ideas
  return scenes.map((scene, index) => {
    const ideaPicture = pictures[steps.findIndex((step) => step.scene === index)]
    return ideaPicture ? { ...scene, ideaPicture } : scene
  })
}

function withNodeMarks({ run, steps, scenes }: SteppedRun, violation: Culprit | null): Scene[] {
  const firstViolating = violation === null ? steps.length : stepIndexAt(steps, violation.at)
  return scenes.map((scene, i) => {
    const index = steps.findIndex((step) => step.scene === i)
    if (index < 0) return scene
    const isViolated = index >= firstViolating && !marksViolation(scene)
    // A violation recalls every restart, because its cause may be what the node lost.
    const since = index >= firstViolating ? 0 : Math.max(0, index - 1)
    const passed = run.worlds.slice(steps[since]!.at, steps[index]!.at)
    const nodes = scene.nodes.map((node) => {
      const marks: NodeMark[] = []
      if (node.mood === 'down') marks.push('down')
      else if (passed.some((state) => state.nodes[node.name]?.up === false)) marks.push('restarted')
      if (isViolated && violation?.node === node.name) marks.push('violation')
      return marks.length === 0 ? node : { ...node, marks }
    })
    // The round that will be blamed may exist before the check fails.
    const votes = violation !== null && index < firstViolating && scene.votes && unblamed(scene.votes)
    return withRowsMarked({ ...scene, ...(votes && { votes }), nodes, ...(isViolated && { isViolated }) })
  })
}

function unblamed(votes: VotesPicture): VotesPicture {
  return { ...votes, violates: null, rounds: votes.rounds.map((round) => ({ ...round, isWrong: false })) }
}

function marksViolation({ votes, ideaPicture: idea }: Scene): boolean {
  return idea?.shape === 'tree'
    ? idea.violates !== null
    : (votes?.rounds.some(({ isWrong }) => isWrong) ?? false)
}

/** Copies the marks of each node to its row of a grid. */
function withRowsMarked(scene: Scene): Scene {
  const { ideaPicture: idea, nodes } = scene
  if (idea?.shape !== 'grid' || hasVariables(scene)) return scene
  const rows = idea.rows.map((row) => ({
    ...row,
    marks: nodes.find(({ name }) => name === row.name.text)?.marks,
  }))
  return { ...scene, ideaPicture: { ...idea, rows } }
}

/** After `n` steps of its run, a breadth-first search has reached level `n`. The last scene shows all levels. */
function withLevels({ steps, scenes }: SteppedRun, { search, counterexample }: Subject): readonly Scene[] {
  if (search?.result.levels === undefined) return scenes
  const counts = search.result.levels
  const deepest = counts.length - 1
  const isViolated = counterexample?.steps === deepest
  return scenes.map((scene, index) => {
    const taken = steps.find((step) => step.scene >= index)!.at - search.steps
    const reached = index === scenes.length - 1 ? deepest : Math.max(0, taken)
    return { ...scene, levels: { counts, reached, isViolated } }
  })
}

/** Colors the client that got a reply in the run's step `at`, for as long as it shows that reply. */
function withClientMarked({ run, steps, scenes }: SteppedRun, at: number): readonly Scene[] {
  const violating = run.moments[at - 1]
  if (violating === undefined) return scenes
  const firstScene = steps[stepIndexAt(steps, at)]!.scene
  const client = scenes[firstScene]?.clients.find(({ name }) => name === actorOf(violating.choice))
  if (client === undefined) return scenes

  const mark = (other: SceneClient): SceneClient =>
    JSON.stringify(other) === JSON.stringify(client) ? { ...client, hue: 'bad' } : other
  return scenes.map((scene, index) =>
    index < firstScene ? scene : { ...scene, clients: scene.clients.map(mark) },
  )
}
