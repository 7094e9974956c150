/** Tests the debugger's details for a step: changes, unsynced writes, clocks and properties. */
import { describe, expect, test } from 'vitest'
import { sceneAt } from '../../../src/core/draw/figure/sceneAt.ts'
import { type StepDetails, stepDetails } from '../../../src/core/draw/inspect.ts'
import { sightSections } from '../../../src/core/draw/inspectView.ts'
import { stepsOf } from '../../../src/core/draw/steps.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { currentViolation } from '../../../src/core/run/explore/evaluateProperties.ts'
import { nextChoices } from '../../../src/core/run/explore/nextChoices.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { apply } from '../../../src/core/world/apply.ts'
import { clusterAt } from '../../../src/core/world/clusterDetails.ts'
import { type Disk, EMPTY_DISK, writeDisk } from '../../../src/core/world/disk.ts'
import { defaultProperties } from '../../../src/core/world/protocol.ts'

function played(...lines: readonly string[]): Session {
  const session = new Session({ protocols, alternatives, commands })
  for (const line of lines) session.execute(line)
  return session
}

function detailsAt(session: Session, at = session.current.moments.length): StepDetails {
  return stepDetails(session.current, at, session.current.moments[at - 1] ?? null)
}

const BEGUN = ['cluster two-phase-commit tm rm1 rm2', 'request client tm begin tx=t1']

describe('changes since the previous step', () => {
  test('facts are marked as added, modified or removed', () => {
    const session = played(...BEGUN, 'deliver begin', 'deliver prepare rm1', 'crash tm')
    const at = (place: number) =>
      detailsAt(session, place)
        .memory.filter((fact) => fact.change !== ' ')
        .map((fact) => `${fact.change}${fact.node} ${fact.name}`)
    expect(at(0)).toEqual([])
    expect(at(2)).toEqual(['~tm collecting', '+tm timers'])
    expect(at(3)).toEqual(['+rm1 t1', '+rm1 locked', '+rm1 timers'])
    expect(at(4)).toEqual(['+tm power', '-tm collecting', '-tm timers'])
  })

  test('messages are marked if they are new or blocked by a partition', () => {
    const session = played(...BEGUN, 'deliver begin', 'partition tm | rm1 rm2', 'heal', 'deliver prepare rm1')
    expect(detailsAt(session, 2).wire.map(({ to, isNew }) => [to, isNew])).toEqual([
      ['rm1', true],
      ['rm2', true],
    ])
    expect(detailsAt(session, 3).wire.every(({ isCut, isNew }) => isCut && !isNew)).toBe(true)
    expect(detailsAt(session, 4).wire.some(({ isCut }) => isCut)).toBe(false)
    expect(detailsAt(session, 5).wire.map(({ to, isNew }) => [to, isNew])).toEqual([
      ['rm2', false],
      ['tm', true],
    ])
  })

  test('a client operation is marked when it is invoked and when it completes', () => {
    const session = played(...BEGUN, 'deliver all')
    expect(detailsAt(session, 1).clients).toMatchObject([{ client: 'client', outcome: 'open', change: '+' }])
    expect(detailsAt(session, 2).clients).toMatchObject([{ change: ' ' }])
    expect(detailsAt(session).clients).toMatchObject([{ outcome: 'ok', change: '~' }])
  })
})

describe('the step that sent a message', () => {
  const session = played(
    ...BEGUN,
    'deliver begin',
    'deliver prepare rm1',
    'delay prepare rm2 by 5ms',
    'dup vote',
    'drop prepare rm2',
  )
  const sendings = (messages: readonly { to: string; sentAt: number }[]) =>
    messages.map(({ to, sentAt }) => `${to} ${sentAt}`)

  test('survives a delay, and a duplicate has its own', () => {
    expect(sendings(detailsAt(session, 5).wire)).toEqual(['rm2 2', 'tm 3', 'tm 5'])
  })

  test('is known in the step that delivers or loses the message', () => {
    expect(detailsAt(session, 1).handled).toBeNull()
    expect(detailsAt(session, 3).handled).toMatchObject({ to: 'rm1', sentAt: 2 })
    expect(detailsAt(session, 6).handled).toMatchObject({ to: 'rm2', sentAt: 2 })
  })

  test('is found without reading old states, which a long run would have to recompute', () => {
    const { model, worlds, moments } = played('cluster raft-log', 'run 400ms').current
    const expected = worlds.map(({ wire }) => wire.map(({ id }) => worlds.findIndex(({ next }) => next > id)))
    const found = worlds.map((state, at) => {
      const onlyThisState = Object.assign(new Array(worlds.length), { [at]: state })
      return clusterAt({ model, worlds: onlyThisState, moments }, at).wire.map(({ sentAt }) => sentAt)
    })
    expect(new Set(expected.flat()).size).toBeGreaterThan(10)
    expect(found).toEqual(expected)
  })

  test("doesn't make a duplicate an action of the original's sender", () => {
    const steps = stepsOf(session.current.model, session.current.moments)
    expect(steps[2].did.map(({ text }) => text)).toContain('sends vote yes on t1 to tm')
    expect(steps[4].did).toEqual([])
  })

  test('reaches the scene', () => {
    expect(sendings(sceneAt(session.current, 6).messages)).toEqual(['tm 3', 'tm 5', 'rm2 2'])
  })
})

describe('disks', () => {
  /** Returns the details of a state in which rm1 has the given disk. */
  function withDisk(disk: Disk): StepDetails {
    const { model, worlds } = played(...BEGUN).current
    const { nodes } = worlds[0]!
    const state = { ...worlds[0]!, nodes: { ...nodes, rm1: { ...nodes['rm1']!, disk } } }
    return stepDetails({ model, worlds: [state], moments: [] }, 0, null)
  }
  const written = (...texts: readonly ('a' | 'b' | 'log' | 'sync')[]) =>
    texts.reduce(
      (disk, text) =>
        writeDisk(
          disk,
          text === 'sync'
            ? { kind: 'sync' }
            : text === 'log'
              ? { kind: 'append', log: 'log', record: 'r' }
              : { kind: 'write', key: text, value: 1 },
          'subset',
        ),
      EMPTY_DISK,
    )
  const unsafe = (disk: Disk) => withDisk(disk).disk.flatMap((fact) => (fact.safe ? [] : [fact.name]))

  test('each key and record written since the last sync is marked', () => {
    expect(unsafe(written('a', 'sync', 'b'))).toEqual(['b'])
    expect(unsafe(written('a', 'log', 'sync', 'log', 'log'))).toEqual(['log 2', 'log 3'])
    expect(unsafe(written('a', 'log', 'sync'))).toEqual([])
  })

  test('are shown as a table and as screen reader sentences', () => {
    const section = sightSections(withDisk(written('a', 'sync', 'b'))).find(({ title }) => title === 'disks')!
    expect(viewText(section.view)).toMatch(/rm1 +a +synced +1\n +b +NOT synced +1/)
    expect(section.sentences.at(-1)).toBe(
      'On the disk of rm1, b: 1, not synced: a power failure may lose it.',
    )
  })
})

test('accurate clocks are summarized in one sentence, and a skewed clock shows its offset', () => {
  const session = played(BEGUN[0]!, 'clock rm1 +50ms', 'run 10ms')
  const before = sightSections(detailsAt(session, 0)).find(({ title }) => title === 'clocks')!
  expect(before.sentences).toEqual(['Every clock shows 0 ms, which is true.'])
  const clock = detailsAt(session).clocks.find(({ node }) => node === 'rm1')!
  expect(clock.us - session.world.timeUs).toBe(50_000)
})

describe('properties', () => {
  test('agree with the check command throughout random runs', () => {
    for (const protocol of ['two-phase-commit', 'dual-write']) {
      for (let seed = 1; seed <= 5; seed++) {
        const session = played(`cluster ${protocol}`)
        session.execute(`simulate seed=${seed} until=200ms crashes=1`)
        const { model, worlds } = session.current
        for (let at = 0; at < worlds.length; at += 7) {
          const { properties } = detailsAt(session, at)
          for (const [i, property] of defaultProperties(model).entries()) {
            const { judge } = property
            if (judge.kind !== 'always' && judge.kind !== 'atRest' && judge.kind !== 'nonBlocking') continue
            const why = currentViolation(model, worlds[at]!, property)
            expect([properties[i]!.kind === 'broken', property.name]).toEqual([why !== null, property.name])
          }
        }
      }
    }
  })

  test('a sometimes property that has not been satisfied yet is open, not violated', () => {
    const session = played(...BEGUN, 'crash tm')
    expect(detailsAt(session).properties.find((now) => now.property === 'SomeCommit')).toEqual({
      property: 'SomeCommit',
      kind: 'open',
      why: 'not seen yet',
    })
  })
})

test('the choices offered at any point of a trace can be applied', { tags: 'full' }, () => {
  for (const { name } of protocols) {
    const session = played(`cluster ${name}`)
    session.execute('simulate until=40ms')
    const { model, worlds, moments } = session.current
    expect(stepsOf(model, moments)).toHaveLength(moments.length)
    for (const at of [0, Math.floor(worlds.length / 2), worlds.length - 1]) {
      const state = worlds[at]!
      for (const choice of nextChoices(model, state).slice(0, 60))
        expect([name, apply(model, state, choice).kind, choice.kind]).toEqual([name, 'applied', choice.kind])
    }
  }
})
