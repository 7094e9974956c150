/** The `doctor` command, which reports the servers that labs can use on this machine. */
import { say } from '../../../src/core/base/text/language.ts'
import { plain, toned } from '../../../src/core/base/views/view.ts'
import { safeText } from '../../../src/core/draw/wrap.ts'
import { LineProblem } from '../../../src/core/scenario/play.ts'
import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { kindFiles, type LabRunner, MEANINGS } from '../../../src/systems/lab/index.ts'
import { type CliCommand, EXIT, print, printJson, tell } from '../command.ts'
import { TRUST_OPTION } from '../options/trustOption.ts'
import { withLabRunner } from './withLabRunner.ts'

interface Finding {
  readonly kind: string
  readonly status: 'found' | 'missing' | 'failed' | 'skipped'
  readonly version: string | null
  /** The commands that would install a missing server. */
  readonly install: readonly string[]
  readonly problem: string | null
}

const INSTALLERS = [
  ['apt', 'sudo apt-get install'],
  ['brew', 'brew install'],
  ['conda', 'conda install -c conda-forge'],
] as const

const TONES = { found: 'good', missing: 'warn', failed: 'bad', skipped: 'dim' } as const

export const doctor: CliCommand = {
  usage: 'doctor',
  says: 'test each kind of server that labs use, and show how to install the missing ones. The servers are optional, and this command installs nothing',
  summary: 'check which real servers labs can use',
  options: [TRUST_OPTION, ['--json', 'print JSON']],
  run(io, _, options) {
    const isTrusted = options['trust'] === true
    const kinds = [...MEANINGS.keys(), ...Object.keys(kindFiles(currentCourse().folder))]
    const column = Math.max(...kinds.map((kind) => kind.length)) + 2
    return withLabRunner(io, isTrusted, async (runner, isStopped) => {
      const servers: Finding[] = []
      for (const kind of kinds) {
        const finding = await examine(runner, kind, isTrusted || MEANINGS.has(kind))
        if (isStopped()) return EXIT.interrupted
        servers.push(finding)
        if (options['json'] === true) continue
        const { status, version, install, problem } = finding
        const [first = '', ...rest] = [version ?? [], install, problem?.split('\n') ?? []].flat()
        print(io, [
          [
            ...toned(TONES[status], status.padEnd(9)),
            ...toned('strong', kind.padEnd(column)),
            ...plain(say(first)),
          ],
          ...rest.map((text) => plain(' '.repeat(9 + column) + say(text))),
        ])
      }
      if (options['json'] === true) printJson(io, { servers })
      else if (servers.some(({ status }) => status === 'missing'))
        tell(io, '\nThese servers are optional. Without one, its labs show their recorded output.\n')
      return servers.some(({ status }) => status === 'failed') ? EXIT.failed : EXIT.good
    })
  },
}

async function examine(runner: LabRunner, kind: string, mayLoad: boolean): Promise<Finding> {
  const blank = { kind, version: null, install: [], problem: null }
  if (!mayLoad)
    return { ...blank, status: 'skipped', problem: 'defined by the course; --trust runs its code' }
  try {
    const { version, install, size } = (await runner.ask({ kind: 'describe', name: kind })).facts!
    const commands = INSTALLERS.flatMap(([tool, command]) =>
      install[tool] ? `${command} ${install[tool]}` : [],
    )
    if (version === null) return { ...blank, status: 'missing', install: commands }
    const names = Array.from({ length: size }, (_, i) => `s${i + 1}`)
    await runner.play([{ text: `servers ${kind} ${names.join(' ')}`, line: 1 }])
    return { ...blank, status: 'found', version }
  } catch (error) {
    const problem = error instanceof LineProblem ? error.problem : error
    if (!(problem instanceof ScenarioProblem)) throw error
    return { ...blank, status: 'failed', problem: safeText(problem.message) }
  }
}
