/** The `story` command, which exports a trace to a file that can be shared. */

import { escapeJsonControls } from '../../../src/draw/controlCharacters.ts'
import { programName } from '../../../src/workspace/programName.ts'
import { shellWord } from '../../../src/workspace/shellWord.ts'
import { newSession } from '../../course/newSession.ts'
import { readToken, replayStory } from '../../course/readToken.ts'
import { storyText } from '../../course/walk.ts'
import { UsageProblem } from '../../errors.ts'
import { type CliCommand, EXIT } from '../command.ts'

export const story: CliCommand = {
  usage: 'story <export> <token>',
  says: 'story export TOKEN -o FILE writes a file with which others can see and replay a failure',
  summary: 'write a story to a file for others',
  options: [['-o, --output <file>', 'write to a file instead of standard output']],
  run(io, [verb, token], options) {
    if (verb !== 'export')
      throw new UsageProblem(
        `a story can only be exported, not "${verb}"`,
        `${programName()} story export TOKEN`,
      )
    const story = readToken(token!)
    if (story.program.startsWith('exercise:'))
      throw new UsageProblem(
        'this story runs an answer, and a story file does not contain the answer',
        `share the token together with the answer: ${programName()} replay TOKEN FILE`,
      )
    const session = newSession()
    const stopped = replayStory(session, story)
    if (stopped !== null)
      throw new UsageProblem(stopped, 'only a story that replays to its end can be exported')
    const text = storyText(session)
    const file = options['output']
    if (typeof file !== 'string' || file === '-') io.out(escapeJsonControls(text))
    else {
      io.writeFile(file, text)
      io.err(`wrote ${file}; to replay it: ${programName()} replay ${shellWord(file)}\n`)
    }
    return EXIT.good
  },
}
