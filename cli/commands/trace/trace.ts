/** The `trace` command, which exports a trace to a file that can be shared. */

import { escapeJsonControls } from '../../../src/core/draw/controlCharacters.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { shellWord } from '../../../src/host/files/shellWord.ts'
import { newSession } from '../../course/kernels/newSession.ts'
import { readToken, replayTrace } from '../../course/readToken.ts'
import { traceText } from '../../course/walk.ts'
import { UsageProblem } from '../../errors.ts'
import { type CliCommand, EXIT } from '../command.ts'
import { refuseOtherFormat, withFormat } from '../formatOfFile.ts'

export const trace: CliCommand = {
  usage: 'trace <export> <token>',
  says: 'export a trace to a file that others can replay: trace export TOKEN -o FILE',
  summary: 'export a trace to a file',
  options: [['-o, --output <file>', 'write to a file instead of standard output']],
  run(io, [verb, token], options) {
    if (verb !== 'export')
      throw new UsageProblem(
        `a trace can only be exported, not "${verb}"`,
        `${programName()} trace export TOKEN`,
      )
    const file = typeof options['output'] === 'string' ? options['output'] : '-'
    refuseOtherFormat(file, ['json'], 'a trace is JSON, so end the name with .json or .story')
    const trace = readToken(token!)
    if (trace.program.startsWith('exercise:'))
      throw new UsageProblem(
        'this trace runs an exercise answer, which a .story file does not contain',
        `share the token together with the answer: ${programName()} replay TOKEN FILE`,
      )
    const session = newSession()
    const stopped = replayTrace(session, trace)
    if (stopped !== null)
      throw new UsageProblem(stopped, 'only a trace that replays to its end can be exported')
    const text = traceText(session)
    if (file === '-') io.out(escapeJsonControls(text))
    else {
      io.writeFile(file, text)
      io.err(
        `wrote ${file.endsWith('.story') ? file : withFormat(file, 'json')}; to replay it: ${programName()} replay ${shellWord(file)}\n`,
      )
    }
    return EXIT.good
  },
}
