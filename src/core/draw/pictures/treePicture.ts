/** Flattens the tree that a protocol declares for a node, folding the branches that agree or repeat. */

import type { TreePicture, TreeRow } from '../../base/views/statePicture.ts'
import { judgeState } from '../../run/explore/evaluateProperties.ts'
import { recipientOf } from '../../world/actors.ts'
import type { Tree } from '../../world/pictures.ts'
import {
  callDeclaration,
  nodeStepOf,
  PictureProblem,
  propertiesOf,
  type RecordedRun,
  snapshotOf,
  violationOf,
} from './recordedRun.ts'

/** Without `node`, draws the node that violated a property, or else the first correct node that has a tree. */
export function treePicture(run: RecordedRun, node?: string, isFolded = true): TreePicture {
  const { protocol, cluster } = run.model
  if (protocol.pictures?.tree === undefined) throw new PictureProblem(`${protocol.name} has no tree to show`)
  const { traitors, nodes } = run.worlds[run.moments.length]!
  const violation = blameOf(run)
  const rank = (name: string): number =>
    traitors.includes(name) ? 2 : violation?.nodes.includes(name) ? 0 : 1
  for (const name of node === undefined ? cluster.names.toSorted((a, b) => rank(a) - rank(b)) : [node]) {
    const tree = treeOf(run, name)
    if (tree === null) continue
    const violates = rank(name) === 0 ? violation!.property : null
    return { shape: 'tree', rows: rowsOf([tree], 0, traitors, isFolded), violates }
  }
  if (node === undefined) throw new PictureProblem('no running node has a tree')
  throw new PictureProblem(nodes[node]!.up ? `${node} has no tree` : `${node} is down, so it has no tree`)
}

/** Returns a violated property and its culprits: the node that took the step, or those that the verdict names. */
function blameOf(run: RecordedRun): { readonly property: string; readonly nodes: readonly string[] } | null {
  const violation = violationOf(run)
  if (violation !== null) return { property: violation.property, nodes: [violation.actor ?? ''] }
  for (const property of propertiesOf(run).filter(({ judge }) => judge.kind === 'atRest')) {
    const { kind, why } = judgeState(run.model, run.worlds[run.moments.length]!, property)
    if (kind === 'broken') return { property: property.name, nodes: why?.split(/[^\w-]+/) ?? [] }
  }
  return null
}

function treeOf(run: RecordedRun, node: string): Tree | null {
  const { model, moments } = run
  const state = run.worlds[run.moments.length]!
  if (!state.nodes[node]!.up) return null
  const steps = moments.flatMap((record, i) =>
    recipientOf(record.choice) === node ? (nodeStepOf(run, i + 1) ?? []) : [],
  )
  return callDeclaration(`the tree of ${node}`, () =>
    model.protocol.pictures!.tree!(snapshotOf(model, state, node), steps),
  )
}

function rowsOf(
  siblings: readonly Tree[],
  depth: number,
  traitors: readonly string[],
  isFolded: boolean,
): TreeRow[] {
  const seen = new Map<string, Tree>()
  return siblings.flatMap((tree) => {
    const { label, value = '', note = '', from = '', children = [] } = tree
    const row = { depth, label, value, note, isByzantine: traitors.includes(from) }
    if (isFolded && depth > 0 && value !== '' && children.length > 1) {
      if (children.every((child) => isUniform(child, value)))
        return [{ ...row, note: `all ${children.length} agree` }]
      const twin = seen.get(shapeOf(tree))
      if (twin !== undefined) return [{ ...row, note: `like ${twin.from ?? twin.label}` }]
      seen.set(shapeOf(tree), tree)
    }
    return [row, ...rowsOf(children, depth + 1, traitors, isFolded)]
  })
}

function isUniform({ value, children = [] }: Tree, wanted: string): boolean {
  return value === wanted && children.every((child) => isUniform(child, wanted))
}

/** Serializes a tree's values, ignoring its labels and the order of its branches. */
function shapeOf({ value = '', children = [] }: Tree): string {
  return `${JSON.stringify(value)}(${children.map(shapeOf).sort().join()})`
}
