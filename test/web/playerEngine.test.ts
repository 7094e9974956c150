/** Drives the player's engine as its page does, but without a browser. */
import { describe, expect, test } from 'vitest'
import { alternatives, protocols } from '../../src/core/protocols/index.ts'
import { type Story, storyOf, tokenOf } from '../../src/core/run/trace/token.ts'
import { commands } from '../../src/core/scenario/commands/index.ts'
import { changedSince, replayRun } from '../../src/core/scenario/replayRun.ts'
import { Session } from '../../src/core/scenario/session.ts'
import { galleryFile } from '../../src/lessons/gallery/galleryFile.ts'
import { galleryOf } from '../../src/lessons/gallery/galleryOf.ts'
import { PlayerEngine } from '../../src/web/player/engine/playerEngine.ts'
import type { Action, PlayerReply, PlayerRequest, PlayerScene, Start } from '../../src/web/player/messages.ts'

const newSession = (): Session => new Session({ protocols, alternatives, commands })

const gallery = galleryOf([])

function startOf(protocol: string, rule?: string): Start {
  const { cluster } = gallery.find(({ name }) => name === protocol)!
  return { lines: [rule === undefined ? cluster : `${cluster} rule.${rule}`], requests: 1 }
}

class Viewer {
  scene!: PlayerScene
  readonly opened: PlayerReply
  private readonly engine = new PlayerEngine(newSession())

  constructor(start: Start) {
    this.opened = this.ask({ kind: 'open', start })
  }

  ask(request: PlayerRequest): PlayerReply {
    const reply = structuredClone(this.engine.handle(request))
    this.scene = reply.scene ?? this.scene
    return reply
  }

  act(action: Action): void {
    expect(this.ask({ kind: 'act', action }).problem).toBeUndefined()
  }

  /** Plays until the condition holds, and returns the last reply. */
  playUntil(isReached: (scene: PlayerScene) => unknown): PlayerReply {
    for (let frame = 0; frame < 3_000; frame++) {
      const reply = this.ask({ kind: 'advance', ms: 100, speed: 1 })
      expect(reply.problem).toBeUndefined()
      if (isReached(this.scene)) return reply
    }
    throw new Error(`not reached after ${this.scene.at} steps`)
  }

  get violated(): (string | null)[] {
    return this.scene.violations.map(({ property }) => property)
  }
}

test.each(protocols.map(({ name }) => name))('%s opens, plays, takes faults and is shared', (name) => {
  const viewer = new Viewer(startOf(name))
  expect(viewer.opened.problem).toBeUndefined()
  viewer.playUntil(({ at, isIdle }) => at >= 8 || (at > 0 && isIdle))
  const node = viewer.scene.nodes[0]!.name
  viewer.act({ kind: 'crash', node })
  expect(viewer.scene.nodes[0]!.mood).toBe('down')
  viewer.act({ kind: 'crash', node })
  for (const panel of viewer.scene.panels)
    expect(viewer.ask({ kind: 'panel', name: panel, width: 400 }).problem, panel).toBeUndefined()
  const copy = new Viewer({ token: viewer.ask({ kind: 'share' }).token! })
  expect(copy.opened.problem).toBeUndefined()
  expect(copy.scene.nodes).toEqual(viewer.scene.nodes)
})

describe('the prompt', () => {
  const listOffers = ({ offers }: PlayerReply) => offers!.map(({ line }) => line)

  test('answers a verb, moves the scene, and offers lines that run', () => {
    const viewer = new Viewer({ lines: ['cluster raft-kv'] })
    expect(listOffers(viewer.ask({ kind: 'complete', line: '' }))[0]).toMatch(/^write /)
    const reply = viewer.ask({ kind: 'execute', line: 'write x 1', width: 600 })
    expect(JSON.stringify(reply.output)).toContain('write ok')
    expect(viewer.scene.at).toBeGreaterThan(0)
    expect(listOffers(reply)).toContain('read x')
    const read = viewer.ask({ kind: 'execute', line: 'read x', width: 600 })
    expect(JSON.stringify(read.output)).toMatch(/returns value 1/)
  })

  test('offers the correction of a typo', () => {
    const viewer = new Viewer({ lines: ['cluster raft-kv'] })
    const reply = viewer.ask({ kind: 'execute', line: 'crsh n1', width: 600 })
    expect(reply.problem).toBeDefined()
    expect(listOffers(reply)[0]).toBe('crash n1')
  })
})

test.each(gallery)(
  'the tour of $name plays to its end, and violates what it says',
  ({ name, steps, ignored }) => {
    expect(steps.length).toBeGreaterThanOrEqual(2)
    let hasIdea: boolean | undefined
    for (const [i, { before, play, narration, diagram, says }] of steps.entries()) {
      const viewer = new Viewer({
        lines: before,
        play,
        narration,
        diagram,
        ignored: new Map([[name, ignored]]),
      })
      expect(viewer.opened.problem, says).toBeUndefined()
      expect(viewer.scene.at, says).toBeLessThan(viewer.scene.steps)
      let stop: PlayerReply['stop']
      const told = new Set<string>()
      while (stop === undefined) {
        told.add(viewer.scene.narration)
        stop = viewer.ask({ kind: 'advance', ms: 100, speed: 20 }).stop
      }
      expect([...told], says).not.toContain('')
      if (narration!.length > 0) expect([...told]).toEqual(narration!.map(({ sentence }) => sentence))
      expect([stop, viewer.scene.at], says).toEqual(['end', viewer.scene.steps])
      hasIdea ??= viewer.scene.idea !== null
      expect(viewer.scene.idea !== null, says).toBe(hasIdea)
      expect(viewer.violated.join(' '), says).toBe(galleryFile()[name]!.steps[i]!.violates)
    }
  },
)

test('a sentence stays until it can have been read, and the narration ends when the visitor acts', () => {
  const [first] = gallery.find(({ name }) => name === 'two-phase-commit')!.steps
  const viewer = new Viewer({ lines: first!.before, play: first!.play })
  viewer.ask({ kind: 'seek', position: 3 })
  for (let frame = 0; frame < 20; frame++) viewer.ask({ kind: 'advance', ms: 100, speed: 1 })
  expect(viewer.scene.narration).toBe(
    'rm1 receives “prepare t1” from tm, is now in doubt, and sends “vote yes on t1” to tm.',
  )
  viewer.act({ kind: 'crash', node: 'rm2' })
  expect(viewer.scene.narration).toBe('')
})

test.each([
  ['zab', ['fire n1 election', 'run 40ms', 'request ann n1 submit command=a'], false],
  ['swim', [], true],
])('derived narration tells of pings only if they are the subject: %s', (name, setup, isTold) => {
  const viewer = new Viewer({ lines: [`cluster ${name}`, ...setup], play: ['run 120ms'] })
  const told = new Set<string>()
  do told.add(viewer.scene.narration)
  while (viewer.ask({ kind: 'advance', ms: 100, speed: 20 }).stop === undefined)
  expect([...told].some((sentence) => sentence.includes('“ping'))).toBe(isTold)
})

test('the parts of a tour share one preview, without a client that the tour never uses', () => {
  const { steps } = gallery.find(({ name }) => name === 'kafka-partition')!
  const tour = steps.map(({ before, play }) => [...before, ...play])
  const previews = steps.map(({ before, play }) => new Viewer({ lines: before, play, tour }).opened.preview!)
  for (const preview of previews) expect(preview).toEqual(previews[0])
  const clients = previews[0]!.flatMap((scene) => scene.clients.map(({ name }) => name))
  expect([...new Set(clients)]).toEqual(['admin'])
})

test('a clock that has jumped shows on the card of its node', () => {
  const { scene } = new Viewer({ lines: ['cluster redlock ann bob s1 s2 s3', 'run 3ms', 'clock s2 +40ms'] })
  const clocks = scene.nodes.map(({ values }) => values.find(({ column }) => column === 'its clock')?.text)
  expect(clocks).toEqual([undefined, undefined, undefined, '43 ms (+40)', undefined])
})

describe('two-phase commit', () => {
  test('blocks if the coordinator crashes after the votes, and the terminal agrees', () => {
    const viewer = new Viewer(startOf('two-phase-commit'))
    viewer.playUntil(({ nodes }) => nodes.slice(1).every(({ mood }) => mood === 'waits'))
    viewer.act({ kind: 'crash', node: 'tm' })
    expect(viewer.violated).toEqual(['NonBlocking'])
    const trace = storyOf(viewer.ask({ kind: 'share' }).token!)
    const session = newSession()
    expect(replayRun(session, trace) ?? changedSince(session, trace)).toBeNull()
    expect(session.execute('check NonBlocking AC1').verdicts.map(({ kind }) => kind)).toEqual([
      'broken',
      'held',
    ])
  })

  test('does not block if the coordinator crashes after sending its decision', () => {
    const viewer = new Viewer(startOf('two-phase-commit'))
    viewer.playUntil(({ messages }) => messages.some(({ label }) => label === 'commit t1'))
    viewer.act({ kind: 'crash', node: 'tm' })
    viewer.playUntil(({ isIdle }) => isIdle)
    expect(viewer.violated).toEqual([])
  })

  test('loses agreement if participants give up, and acting in the past discards that future', () => {
    const viewer = new Viewer(startOf('two-phase-commit', 'inDoubt=abort'))
    viewer.playUntil(({ messages }) => messages.some(({ label }) => label === 'commit t1'))
    viewer.act({ kind: 'isolate', node: 'rm3' })
    expect(viewer.playUntil(({ violations }) => violations.length > 0).stop).toBe('violation')
    expect(viewer.violated).toContain('AC1')
    viewer.ask({ kind: 'seek', position: 1 })
    expect(viewer.violated).toEqual([])
    viewer.act({ kind: 'pause', node: 'rm1' })
    expect(viewer.scene).toMatchObject({ steps: 2, history: { violations: [], partitions: [] } })
  })

  test('has its bug found by a search, whose run plays up to the violation', () => {
    const { token, properties } = new Viewer(startOf('two-phase-commit', 'forceVote=never')).ask({
      kind: 'search',
    })
    const viewer = new Viewer({ token: token!, properties: properties!, at: 'start' })
    expect([viewer.opened.problem, viewer.violated]).toEqual([undefined, []])
    viewer.playUntil(({ at, steps }) => at === steps)
    expect(viewer.violated).toContain(properties![0])
  })
})

test('a run opens at a given step, or at its end if it is shorter', () => {
  const lines = ['cluster two-phase-commit', 'request client tm begin', 'deliver begin', 'crash tm']
  expect([0, 2, 99].map((at) => new Viewer({ lines, at }).scene.at)).toEqual([0, 2, 3])
})

test('a new run comes with a preview of its future, which leaves the run alone', () => {
  const viewer = new Viewer(startOf('two-phase-commit'))
  const labels = viewer.opened.preview!.flatMap(({ messages }) => messages.map(({ label }) => label))
  expect(labels).toEqual(expect.arrayContaining(['prepare t1', 'commit t1']))
  expect(viewer.scene.steps).toBe(0)
  expect(viewer.ask({ kind: 'act', action: { kind: 'request' } }).preview).toBeUndefined()
})

test('nodes that are cut off share one side, and reconnect one by one', () => {
  const viewer = new Viewer(startOf('raft-log'))
  const away = (node: string): string[] => {
    viewer.act({ kind: 'isolate', node })
    return viewer.scene.nodes.filter(({ isCutOff }) => isCutOff).map(({ name }) => name)
  }
  expect(['n2', 'n4', 'n2', 'n4'].map(away)).toEqual([['n2'], ['n2', 'n4'], ['n4'], []])
})

test('a one-way cut stops a node from receiving, then from sending, and then heals', () => {
  const viewer = new Viewer(startOf('raft-log'))
  const click = (): string[] => {
    viewer.act({ kind: 'oneWay', node: 'n2' })
    return viewer.scene.cuts.map(({ from, to, isOneWay }) => `${isOneWay ? 'oneWay' : 'cut'} ${from}>${to}`)
  }
  const others = ['n1', 'n3', 'n4', 'n5']
  expect(click()).toEqual(others.map((name) => `oneWay ${name}>n2`))
  expect(viewer.scene.notes).toEqual(["one-way partition: n1 n3 n4 n5 can't reach n2"])
  expect(click()).toEqual(others.map((name) => `oneWay n2>${name}`))
  expect(click()).toEqual([])
})

describe("a stranger's token", () => {
  const savedTrace: Story = {
    program: 'gossip',
    rules: [],
    names: ['a', 'b'],
    params: {},
    options: {},
    trace: [],
  }
  const many = <T>(length: number, item: (i: number) => T): T[] => Array.from({ length }, (_, i) => item(i))

  test.each<[string, Partial<Story>, RegExp]>([
    ['inflates too far', { params: { x: 'a'.repeat(5_000_000) } }, /damaged/],
    ['has too many steps', { trace: many(10_001, () => ({ kind: 'heal' })) }, /10001 steps/],
    ['has too many nodes', { names: many(5_000, (i) => `n${i}`) }, /5000 nodes/],
    ['has a huge name', { names: ['a', 'b'.repeat(100_000)] }, /longer than 40/],
    ['names an exercise', { program: 'exercise:gossip' }, /no protocol is called/],
  ])('is rejected if it %s', (_, change, problem) => {
    expect(new Viewer({ token: tokenOf({ ...savedTrace, ...change }) }).opened).toEqual({
      problem: expect.stringMatching(problem),
    })
  })

  test('cannot make a scene large', () => {
    const long = 'x'.repeat(3_000)
    const trace = many(300, (i) => ({
      kind: 'request' as const,
      client: `c${i}`,
      to: i % 2 === 0 ? 'a' : long,
      body: { type: 'put', key: `k${i}`, value: long },
    }))
    const { scene } = new Viewer({ token: tokenOf({ ...savedTrace, trace }) })
    expect(scene.at).toBe(300)
    expect(JSON.stringify(scene).length).toBeLessThan(50_000)
  })
})

describe('the list of lines', () => {
  const type = (viewer: Viewer, line: string) => viewer.ask({ kind: 'execute', line, width: 80 })
  const isDown = ({ scene }: Viewer) => scene.nodes.map(({ mood }) => mood === 'down')

  function afterClick(): Viewer {
    const viewer = new Viewer({ lines: ['cluster raft-kv'] })
    type(viewer, 'write x 1')
    viewer.act({ kind: 'crash', node: 'n3' })
    return viewer
  }

  test('undo takes back a click, and keeps the write before it', () => {
    const viewer = afterClick()
    type(viewer, 'undo')
    expect(isDown(viewer)).toEqual([false, false, false])
    expect(JSON.stringify(type(viewer, 'read x').output)).toContain('value 1')
  })

  test("undo leaves a tour's own lines alone", () => {
    const viewer = new Viewer({ lines: ['cluster raft-kv', 'write x 1', 'crash n3'] })
    type(viewer, 'undo')
    expect(isDown(viewer)).toEqual([false, false, true])
  })

  test.each(['break 1', 'preVote=true'])('%s repeats a click, also from a link', (line) => {
    const viewer = afterClick()
    for (const one of [new Viewer({ token: viewer.ask({ kind: 'share' }).token! }), viewer]) {
      expect(type(one, line).problem).toBeUndefined()
      expect(isDown(one)).toEqual([false, false, true])
    }
  })

  test.each(['write?', 'reset?', 'undo?', 'settings', 'n1.log'])('%s only answers', (line) => {
    const viewer = afterClick()
    const { token } = viewer.ask({ kind: 'share' })
    expect(type(viewer, line).output).not.toHaveLength(0)
    expect(viewer.ask({ kind: 'share' }).token).toBe(token)
  })
})
