/** Plays a problem's setup with one seed, which gives a random state and its picture. */
import { ignoreError } from '../../core/base/errors.ts'
import { type RandomStream, randomStream } from '../../core/base/random.ts'
import { withoutChangeMarks } from '../../core/base/views/changeMarks.ts'
import type { View } from '../../core/base/views/view.ts'
import { historyView } from '../../core/draw/history.ts'
import { wireView } from '../../core/draw/state.ts'
import { historyOf } from '../../core/scenario/commands/judgeHistory.ts'
import { ScenarioProblem } from '../../core/scenario/problem.ts'
import { Session, type SessionInput } from '../../core/scenario/session.ts'
import { parcelOf } from '../../core/world/choice.ts'
import type { World } from '../../core/world/world.ts'
import { CellProblem } from '../format/cellProblem.ts'
import type { Family, ScriptRow } from '../format/problem/family.ts'
import { braceFiller } from '../incident/faultSchedule.ts'
import { factsOf } from './applyWorking.ts'
import { atRow, commandsIn, type ScriptRunner } from './scriptRunner.ts'
import { messageText } from './witnessView.ts'

export interface DrawnState {
  readonly seed: number
  readonly session: Session
  /** The command that started the cluster or the history. */
  readonly start: string
  readonly picture: View
}

const REPETITION = /^(?:(\d{1,2})(?:\.\.(\d{1,2}))? times: )?(.*)/
const SCATTER = /^scatter(?: (\d{1,3}))?(?: loss=(1|0|0?\.\d+))?$/
const MAX_SCATTERED = 999

/** Returns null if the state fails an `expect`. Throws `CellProblem` if the setup is invalid. */
export function drawState(
  family: Family,
  seed: number,
  input: SessionInput,
  runner: ScriptRunner,
): DrawnState | null {
  const session = new Session(input)
  const random = randomStream(seed, family.id)
  const views: View[] = []
  let start = ''
  let factsRow: number | null = null
  for (const [written, command] of drawCommands(family.setup, session, random)) {
    if (/^(?:cluster |history$)/.test(command)) {
      start = command
      atRow(written, () => session.execute(command))
    } else if (command.startsWith('expect ')) {
      const { verdicts } = atRow(written, () => session.execute(command))
      if (verdicts.some(({ kind }) => kind !== 'held')) return null
    } else if (command === 'show facts') factsRow = written.row
    else if (command.startsWith('show ')) views.push(atRow(written, () => viewOf(session, command)))
    else if (/^scatter\b/.test(command)) atRow(written, () => scatter(session, command, random))
    else runner.attempt(session, written, command)
  }
  // The facts are those of the final state, which the working explains.
  if (factsRow !== null) views.push(factsOf(family, session, factsRow))
  const showsMessages = family.setup.some(({ text }) => /\bshow (?:messages|network|facts)\b/.test(text))
  if (session.run !== null && !showsMessages && messagesToNodes(session.world).length > 0)
    throw new CellProblem(
      `the picture of seed ${seed} hides messages in flight; add "show messages", or lose them first with "scatter loss=1"`,
      family.setup.at(-1)!.row,
    )
  return { seed, session, start, picture: withoutChangeMarks({ kind: 'stack', views }) }
}

/** Yields each command as written, and with its braces filled in. Equal braces agree within one pass over a line. */
function* drawCommands(
  setup: readonly ScriptRow[],
  session: Session,
  random: RandomStream,
): Generator<readonly [written: ScriptRow, command: string]> {
  let ids = 0
  for (const { text, row } of setup) {
    const [, min = '1', max = min, commands = ''] = REPETITION.exec(text)!
    for (let left = random.integer(Number(min), Number(max)); left > 0; left--) {
      // In base 36, the numbers from 10 are a, b, c and so on.
      const values = new Map(commands.includes('{id}') ? [['id', (10 + ids++).toString(36)]] : [])
      const fill = braceFiller(values, session, random)
      for (const written of commandsIn({ text: commands, row })) yield [written, fill(written.text)]
    }
  }
}

/** Delivers or loses random messages, by default until none is left. */
function scatter(session: Session, command: string, random: RandomStream): void {
  const [match, count = MAX_SCATTERED, loss = 0] = SCATTER.exec(command) ?? []
  if (match === undefined) throw new ScenarioProblem(0, 'write it like "scatter 5 loss=0.2"')
  for (let left = Number(count); left > 0 && session.world.wire.length > 0; left--) {
    const chosen = random.choose(session.world.wire)
    const isFifo = session.current.model.options.wire === 'fifo'
    const oldest = session.world.wire.find(({ from, to }) => from === chosen.from && to === chosen.to)!
    const parcel = parcelOf(isFifo ? oldest : chosen)
    const take = (kind: 'deliver' | 'drop'): boolean =>
      ignoreError(ScenarioProblem, () => session.take({ kind, parcel })) !== null
    if (random.chance(Number(loss)) || !take('deliver')) take('drop')
  }
}

function viewOf(session: Session, command: string): View {
  if (command === 'show operations') return historyView(historyOf(session))
  if (command !== 'show messages') return session.execute(command).view!
  const { world, current } = session
  return wireView({ ...world, wire: messagesToNodes(world) }, (body) => messageText(current.model, body))
}

function messagesToNodes({ wire, nodes }: World): World['wire'] {
  return wire.filter(({ to }) => Object.hasOwn(nodes, to))
}
