/** Tests that the same lines reach the same state at a prompt, in a pipe, in a file, in a notebook and on the website. */
// @module-tag full
// @module-tag long
import { describe, expect, test } from 'vitest'
import { newSession } from '../../../../cli/course/kernels/newSession.ts'
import { randomStream } from '../../../../src/core/base/random.ts'
import { protocols } from '../../../../src/core/protocols/index.ts'
import { stateHash } from '../../../../src/core/run/trace/stateHash.ts'
import { storyOf } from '../../../../src/core/run/trace/token.ts'
import { parseScenario, play } from '../../../../src/core/scenario/play.ts'
import { answerLine } from '../../../../src/core/scenario/prompt/answerLine.ts'
import { readDocument } from '../../../../src/learner/workspace/notebooks/markdownFile.ts'
import { NotebookWriter } from '../../../../src/learner/workspace/notebooks/notebookWriter.ts'
import { cellsOf } from '../../../../src/lessons/format/lesson.ts'
import { typedBlock } from '../../../../src/lessons/notebook/promptCells.ts'
import { PlayerEngine } from '../../../../src/web/player/engine/playerEngine.ts'
import type { Action, PlayerRequest, Start } from '../../../../src/web/player/messages.ts'
import { createUserFolder } from '../../../e2e/userFolder.ts'
import { typeRandomLines } from './randomLines.ts'

const SEED = Number(process.env['SEED'] ?? 1)
const LINES = 12
const NAMES = protocols.map(({ name }) => name)

function playFile(lines: readonly string[]) {
  const session = newSession()
  play(session, parseScenario(lines.join('\n')).commands)
  return session
}

function openPlayer(start: Start) {
  const session = newSession()
  const engine = new PlayerEngine(session)
  const ask = (request: PlayerRequest) => engine.handle(request)
  expect(ask({ kind: 'open', start }).problem).toBeUndefined()
  const type = (line: string) =>
    expect(ask({ kind: 'execute', line, width: 80 }).problem, line).toBeUndefined()
  return { session, ask, type, share: () => ask({ kind: 'share' }).token! }
}

const CI_SAMPLE = ['deposit', 'two-phase-commit', 'raft-kv', 'paxos', 'gossip', 'leases', 'pbft']

describe.each(NAMES)('%s', (name) => {
  const tags = CI_SAMPLE.includes(name) ? ['ci'] : []

  test('typed lines', { tags }, () => {
    const prompt = newSession()
    const typed = typeRandomLines(prompt, name, SEED, LINES)
    const lines = typed.map(({ line }) => line)
    const state = stateHash(prompt.world)
    const shown = lines.join('\n')

    const file = playFile(lines)
    expect(stateHash(file.world), shown).toBe(state)

    const path = createUserFolder().write('saved.md', '# Saved\n')
    const saved = typed.flatMap(({ line, result }) => result.commands ?? [line])
    new NotebookWriter(() => path).add(saved.flatMap((line) => typedBlock(line, false) ?? []))
    const notebook = newSession()
    for (const cell of cellsOf(readDocument(path)))
      if (cell.kind === 'scenario') play(notebook, cell.commands)
    expect(stateHash(notebook.world), shown).toBe(state)

    const player = openPlayer({ lines: lines.slice(0, 1) })
    for (const line of lines.slice(1)) player.type(line)
    expect(stateHash(player.session.world), shown).toBe(state)
    const link = openPlayer({ token: player.share() })
    expect(stateHash(link.session.world), shown).toBe(state)

    answerLine(prompt, 'undo')
    file.execute('undo')
    for (const one of [player, link]) one.type('undo')
    for (const other of [file, player.session, link.session])
      expect(stateHash(other.world), shown).toBe(stateHash(prompt.world))
  })

  test('clicks', { tags }, () => {
    const { choose } = randomStream(SEED, name)
    const player = openPlayer({ lines: [`cluster ${name}`] })
    const { names } = player.session.current.model.cluster
    const click = () => {
      const kind = choose(['crash', 'pause', 'isolate', 'oneWay', 'slow', 'request', 'partition', 'repair'])
      return (
        player.ask({ kind: 'act', action: { kind, node: choose(names) } as Action }).problem === undefined
      )
    }
    for (let i = 0; i < 5; i++) {
      click()
      player.ask(
        choose([
          { kind: 'step', by: 1 },
          { kind: 'advance', ms: 700, speed: 1 },
        ] as const),
      )
    }
    const shared = player.share()
    const before = stateHash(player.session.world)
    while (player.share() === shared) click()
    const token = player.share()
    const state = stateHash(player.session.world)
    const lines = storyOf(token).lines!.flat()
    expect(stateHash(playFile(lines).world), lines.join('\n')).toBe(state)

    const link = openPlayer({ token })
    expect(stateHash(link.session.world)).toBe(state)
    for (const one of [player, link]) {
      one.type('undo')
      expect(stateHash(one.session.world), lines.join('\n')).toBe(before)
    }
  })
})

test('a pipe reaches the states of a prompt, also after save and load', { timeout: 300_000 }, () => {
  const prompt = newSession()
  const runs = NAMES.map((name) => {
    const lines = typeRandomLines(prompt, name, SEED + 1, LINES).map(({ line }) => line)
    const token = prompt.token()
    const reopening = ['save kept', 'reset', 'load kept', 'token']
    for (const line of reopening) prompt.execute(line)
    return { lines: [...lines, ...reopening], token }
  })
  const input = `${runs.flatMap(({ lines }) => lines).join('\n')}\n`
  const printed = createUserFolder().run('repl', { input }).out
  expect(runs.filter(({ token }) => !printed.includes(token)).map(({ lines }) => lines)).toEqual([])
})
