/** Lays out made-up clusters that are larger, busier and wordier than those of the course. */
import { expect, test } from 'vitest'
import type { Scene, SceneMessage, SceneNode } from '../../../src/core/base/views/scene.ts'
import { surveyScenes } from '../../../src/teaching/html/figure/tileDiagram/survey.ts'
import { layOutTiles } from '../../../src/teaching/html/figure/tileDiagram/tileLayout.ts'
import { tileDiagramHtml } from '../../../src/teaching/html/figure/tileDiagramHtml.ts'
import { tileDiagramFlaws } from './tileDiagramFlaws.ts'

const node = (name: string, more: Partial<SceneNode> = {}): SceneNode => ({
  ...{ name, role: '', status: '', mood: 'plain', term: null, side: 0 },
  ...{ log: null, logStart: 1, hue: 'plain', values: [], ...more },
})
const sceneOf = (nodes: SceneNode[], sent: string[] = [], more: Partial<Scene> = {}): Scene => {
  const messages = sent.map((text, id): SceneMessage => {
    const [from, to, label, fate = 'arrives'] = text.split('|')
    return { id, from, to, label, fate, hue: 'plain' }
  })
  return { timeMs: 0, nodes, clients: [], cuts: [], messages, ...more }
}
const textOf = (scene: Scene): string => tileDiagramHtml([scene], 0).replace(/<[^>]*>/g, '|')

test.each([
  [1, 1],
  [2, 2],
  [5, 1],
  [8, 7],
  [12, 2],
  [32, 1],
])('%i nodes in %i roles fit a phone and a desktop', { tags: 'full' }, (count, roles) => {
  const values = ['value', '值'.repeat(20), 'a column with a long name'].map((column) => {
    return { column, text: column.repeat(4), hue: 'plain' as const }
  })
  const nodes = Array.from({ length: count }, (_, i) =>
    node(`node-${i}`, { role: `role ${i % roles}`, status: '正在等待协调者的决定', side: i % 2, values }),
  )
  const sent = nodes.flatMap(({ name }, i) =>
    [0, 1, 3].map((hop) => `${name}|${nodes[(i + hop) % count].name}|AppendEntries T${i} with entries`),
  )
  const clients = ['ann', 'bob', 'carl', 'dora'].map((name, i) => {
    return {
      name,
      to: nodes[i % count].name,
      request: 'put a long value',
      reply: null,
      hue: 'plain' as const,
    }
  })
  const cuts = count > 1 ? [{ from: 'node-0', to: 'node-1', isOneWay: false }] : []
  expect(tileDiagramFlaws([sceneOf(nodes, sent, { clients, cuts })], [0], [260, 320, 640])).toEqual([])
})

test('roles are columns on a desktop and rows on a phone', () => {
  const nodes = [
    node('tm', { role: 'coordinator' }),
    ...['rm1', 'rm2'].map((one) => node(one, { role: 'rm' })),
  ]
  const survey = surveyScenes([sceneOf(nodes, ['tm|rm1|prepare', 'tm|rm2|prepare'])])
  const tiers = [['tm'], ['rm1', 'rm2']]
  expect(layOutTiles(survey, 640)).toMatchObject({ tiers, isRows: false })
  expect(layOutTiles(survey, 320)).toMatchObject({ tiers, isRows: true })
})

test('messages on one link are counted', () => {
  const nodes = [node('a'), node('b')]
  expect(textOf(sceneOf(nodes, ['a|b|ping', 'a|b|ping', 'a|b|ping']))).toContain('|ping ×3|')
  const different = Array.from({ length: 20 }, (_, i) => `a|b|put ${i}`)
  expect(textOf(sceneOf(nodes, different))).toContain('|put 0 (+19)|')
  expect(textOf(sceneOf(nodes, ['a|stranger|hello']))).toContain('|+1 more message|')
})

test('a partition, a one-way partition and a single cut link each get a wall and a name', () => {
  const cut = (sides: number[], isOneWay: boolean): Scene =>
    sceneOf(
      sides.map((side, i) => node('abc'[i], { side })),
      ['a|b|beat|cut'],
      { cuts: [{ from: 'a', to: 'b', isOneWay }] },
    )
  const scenes = {
    partition: cut([0, 1], false),
    "a can't reach b": cut([0, 1], true),
    'a–b cut': cut([0, 0, 0], false),
  }
  for (const [name, scene] of Object.entries(scenes)) {
    expect(textOf(scene)).toContain(`|${name}|`)
    expect(tileDiagramHtml([scene], 0)).toMatch(/st-wall.*st-stuck/s)
  }
})

test('every text of a scene is escaped', () => {
  const text = '"><x'
  const values = [{ column: text, text, hue: text }]
  const nodes = [node(text, { role: text, status: text, values, log: [{ text }], term: { number: 1, text } })]
  const clients = [{ name: `c${text}`, to: text, request: text, reply: text, hue: text }]
  expect(tileDiagramHtml([sceneOf(nodes, [`c${text}|${text}|${text}`], { clients })], 0)).not.toContain('<x')
})
