/** Tests that no view gives a crashed node a state that only its restart would create. */
import { expect, test } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import type { ClusterView } from '../../../src/core/base/views/view.ts'
import { pictureOf } from '../../../src/core/draw/clusterView.ts'
import { sceneAt } from '../../../src/core/draw/figure/sceneAt.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { statesOf } from '../../../src/core/ideas/nodesOf.ts'
import { protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { galleryFile } from '../../../src/lessons/gallery/galleryFile.ts'

function after(commands: string): Session {
  const session = newSession()
  for (const line of commands.split(';')) session.execute(line.trim())
  return session
}

const clusterViewOf = (session: Session) => session.execute('show cluster').view as ClusterView
const valuesOf = (session: Session, node: string) =>
  Object.fromEntries(clusterViewOf(session).nodes.find(({ name }) => name === node)!.values)

/** A restart would cancel the transaction. */
const TRYING = 'cluster tcc tm shop bank; request ann tm begin tx=t1; deliver begin; crash tm'

test('a decision that only a restart would make appears in no view', () => {
  const session = after(TRYING)
  const run = session.current
  const views = [
    viewText(clusterViewOf(session)),
    sceneAt(run, run.moments.length),
    statesOf(run, 'coordinator').map(([, state]) => state),
  ]
  const expanded = (_: string, value: unknown) => (value instanceof Map ? [...value] : value)
  expect(JSON.stringify(views, expanded)).not.toContain('cancel')
  session.execute('restart tm')
  expect(valuesOf(session, 'tm').t1).toBe('cancel')
})

test('what a node has on disk stays, even if it crashed in the handler that wrote it', () => {
  const session = after('cluster deposit shop bank; request ann shop pay id=o1; deliver pay')
  session.execute('deliver add crash=3')
  expect(valuesOf(session, 'bank')).toMatchObject({ balance: '10' })
  session.execute('clock bank +5ms')
  expect(valuesOf(session, 'bank')).toMatchObject({ balance: '10' })
})

test('a node whose `start` throws is drawn as down after a step elsewhere', () => {
  const protocol = protocols.find(({ name }) => name === 'two-phase-commit')!
  const start = (): never => {
    throw new Error('no disk')
  }
  const roles: typeof protocol.roles = (...args) => {
    const all = protocol.roles(...args)
    return { ...all, participant: { ...all['participant']!, start } }
  }
  const session = new Session({ protocols: [{ ...protocol, roles }], alternatives: [], commands })
  session.execute('cluster two-phase-commit tm rm1')
  session.execute('pause tm')
  expect(clusterViewOf(session).nodes.map(({ up }) => up)).toEqual([true, false])
})

test('in the first run of every tour, a node that crashes shows only values that it had', {
  tags: 'full',
}, () => {
  const invented = Object.entries(galleryFile()).flatMap(([name, { cluster = '', steps }]) => {
    const commands = [
      `cluster ${name} ${cluster} ${steps[0]!.with ?? ''}`,
      steps[0]!.setup ?? [],
      steps[0]!.play.flatMap((one) => one.do),
    ]
    const session = after(commands.flat().join(';'))
    const { model } = session.current
    return model.cluster.names.flatMap((node) => {
      if (!session.world.nodes[node]!.up) return []
      const had = pictureOf(model, session.world, node).values ?? {}
      session.execute(`crash ${node}`)
      return Object.entries(pictureOf(model, session.world, node).values ?? {})
        .filter(([column, value]) => value !== null && value !== had[column])
        .map(([column, value]) => `${name}: ${node} shows ${column} ${value}`)
    })
  })
  expect(invented).toEqual([])
})
