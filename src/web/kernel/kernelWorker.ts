/** The worker that runs a lesson's cells, challenges and edited protocols, and the player's engine for their runs. */
import { enableTrust } from '../../core/node/trustedHandlers.ts'
import { alternatives, protocols } from '../../core/protocols/index.ts'
import { commands } from '../../core/scenario/commands/index.ts'
import { Session, type SessionInput } from '../../core/scenario/session.ts'
import type { EditedProtocol } from '../../host/protocolLoader/compiledModule.ts'
import { codeIndex } from '../../lessons/code/codeIndex.ts'
import { SourceViewer } from '../../lessons/code/codeViews.ts'
import { compileEdits, withEdits } from '../../lessons/code/editedProtocol.ts'
import { type ChallengeCell, cellsOf, type Lesson } from '../../lessons/format/lesson.ts'
import { IncidentEngine } from '../../lessons/incident/incidentEngine.ts'
import { firstEdits, placeToEdit } from '../../lessons/run/firstEdits.ts'
import { challengeJudge } from '../../lessons/run/puzzle/challengePuzzle.ts'
import { openPuzzle } from '../../lessons/run/puzzle/openPuzzle.ts'
import { startCompiler } from '../editor/startCompiler.ts'
import { PlayerEngine } from '../player/engine/playerEngine.ts'
import { prepareSource, provideProtocols, provideSources } from './browserSourcePlatform.ts'
import { CellRunner } from './cellRunner.ts'
import type { Jobs } from './messages.ts'
import { observer, serveJobs } from './serveJobs.ts'

const viewer = new SourceViewer()
const original: SessionInput = { protocols, alternatives, commands, code: viewer }
let lesson: Lesson | null = null
let input = original
let runner: CellRunner
let engine: IncidentEngine | null = null
let player: PlayerEngine | null = null
/** The first error that an edited protocol has thrown since its cell began. */
let thrown: string | null = null

function use(edited: EditedProtocol | null): void {
  input = edited === null ? original : withEdits(original, edited, (message) => (thrown ??= message))
  if (lesson !== null) runner = new CellRunner(lesson, input, observer)
}

const jobs: Jobs = {
  async setup(setup) {
    enableTrust(true)
    lesson = setup.lesson
    if (setup.compiler !== null) await startCompiler(setup.compiler)
    provideProtocols(setup.protocols)
    if (setup.protocols.length > 0) {
      const { addCourseProtocols } = await import('../../host/protocolLoader/addCourseProtocols.ts')
      const { usable, problems } = addCourseProtocols(setup.protocols)
      if (usable.length < setup.protocols.length) throw new RangeError(problems.join('\n'))
    }
    use(setup.edited)
  },
  sources: provideSources,
  async cell(request) {
    thrown = null
    const began = performance.now()
    const result = await runner.run(request)
    return { ...result, thrown, run: null, ms: performance.now() - began }
  },
  challenge({ id, puzzle, lines }) {
    const cell = cellsOf(lesson!).find((one) => one.id === id) as ChallengeCell
    return openPuzzle(new Session(input), puzzle, challengeJudge(cell))(lines)
  },
  incident({ incident, seed, job, values }) {
    engine ??= new IncidentEngine(incident, seed, input)
    return job === 'generate' ? engine.mystery : Reflect.apply(engine[job], engine, values)
  },
  files: (program) => viewer.library.of({ program, rules: [] }).files,
  experiments(program) {
    const origin = { program, rules: [] }
    const index = codeIndex(
      viewer.library.of(origin),
      protocols.find(({ name }) => name === program)!,
      origin,
    )
    return firstEdits(program, lesson!, index).map((edit) => ({ ...edit, ...placeToEdit(edit.name, index) }))
  },
  async edit({ name, edits, outdated }) {
    await Promise.all(Object.values(edits).map(prepareSource))
    const edited = compileEdits(name, edits, outdated)
    use(edited)
    return edited
  },
  player(request) {
    player ??= new PlayerEngine(Object.assign(new Session(input), { onlooker: observer }))
    return player.handle(request)
  },
}

serveJobs(jobs)
