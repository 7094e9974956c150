/** The `serve` command, which runs one node as a process that speaks the Maelstrom protocol over stdio. */

import { safeText } from '../../../src/core/draw/wrap.ts'
import { protocols } from '../../../src/core/protocols/index.ts'
import { suggest } from '../../../src/core/scenario/words.ts'
import { AnswerProblem } from '../../../src/exercises/check/serve/servedAnswer.ts'
import { programName } from '../../../src/host/files/programName.ts'
import {
  CannotStart,
  DiskProblem,
  type Engine,
  modelEngine,
  mustBeServable,
  serve as serveNode,
  TraceProblem,
} from '../../../src/systems/maelstrom/index.ts'
import { InvalidFiles, UsageProblem } from '../../errors.ts'
import { type CliCommand, EXIT, type Io, type Options } from '../command.ts'
import {
  exerciseForProtocol,
  findProtocol,
  findServedAnswer,
  openServedAnswer,
  servedModel,
} from './serveTarget.ts'

export const serve: CliCommand = {
  usage: 'serve <what> [file]',
  says: "run one node as a process that speaks Maelstrom's protocol. Name a protocol, an exercise (to run your answer) or a file that exports a node",
  summary: 'run one node as a real process',
  options: [
    [
      '--disk <folder>',
      "the folder for the nodes' disks, where synced data survives a kill; default: $SPLITBRAIN_DISK, or no disk",
    ],
    [
      '--trace <file>',
      'record every event in this file, for splitbrain replay; {node} is replaced with the node name',
    ],
    ['--set <words>', 'rules and settings, as in the cluster command, such as "electionMs=300"'],
    ['--role <export>', 'the node to serve, if the file exports several'],
  ],
  async run(io, [what, file], options) {
    const settings = typeof options['set'] === 'string' ? options['set'] : ''
    const served = await openServed(io, what!, file, settings, options)
    io.endWithOutput()
    try {
      await serveNode(
        served.engine,
        io.lines('', () => []),
        {
          program: served.program,
          settings,
          role: nameIn(options, 'role'),
          disk: nameIn(options, 'disk') ?? io.nodeDisk,
          trace: nameIn(options, 'trace'),
          keepsRefused: served.keepsRefused,
          send: (line) => io.out(line, 'verbatim'),
          log: (text) => io.err(`${safeText(text)}\n`),
        },
      )
    } catch (error) {
      if (!(error instanceof AnswerProblem)) throw toExitError(error)
      io.err(`splitbrain: ${safeText(error.message)}\n`)
      return EXIT.failed
    } finally {
      await served.close()
    }
    return EXIT.good
  },
}

interface ServedProgram {
  readonly program: string
  readonly engine: Engine
  keepsRefused(): boolean
  close(): Promise<void>
}

async function openServed(
  io: Io,
  what: string,
  file: string | undefined,
  settings: string,
  options: Options,
): Promise<ServedProgram> {
  const isProtocol = file === undefined && findProtocol(what) !== undefined
  const wanted = isProtocol ? null : await findServedAnswer(io, what, file, nameIn(options, 'role'))
  if (wanted !== null) {
    const answer = await openServedAnswer(wanted, settings)
    return {
      program: wanted.program,
      engine: answer.engine(settings),
      keepsRefused: () => answer.keeps,
      close: () => answer.close(),
    }
  }
  if (!isProtocol) {
    const names = protocols.map(({ name }) => name)
    const next = suggest(what, names, `${programName()} serve raft-key-value`)
    throw new UsageProblem(`"${what}" is not a protocol, an exercise or a file`, next)
  }
  const exercise = exerciseForProtocol(what)
  if (exercise !== null)
    io.err(`This runs the ${what} of the course. To run your answer: ${programName()} serve ${exercise}\n`)
  // Validate the settings now, even though the node names only arrive with the first message.
  const { refusals } = requireServable(() => servedModel(what, [], settings)).options
  return {
    program: what,
    engine: modelEngine((names) => servedModel(what, names, settings)),
    keepsRefused: () => refusals === 'stay',
    close: async () => {},
  }
}

function requireServable(model: () => ReturnType<typeof servedModel>) {
  try {
    return mustBeServable(model())
  } catch (error) {
    throw toExitError(error)
  }
}

function nameIn(options: Options, name: string): string | null {
  const given = options[name]
  if (given === '') throw new UsageProblem(`--${name} needs a name`)
  return typeof given === 'string' ? given : null
}

/** Converts an error from the served node to an error type that maps to an exit code. */
function toExitError(error: unknown): unknown {
  if (error instanceof DiskProblem || error instanceof TraceProblem) return new InvalidFiles([error.message])
  if (error instanceof RangeError || error instanceof CannotStart) return new UsageProblem(error.message)
  return error
}
