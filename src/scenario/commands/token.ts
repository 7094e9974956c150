/** The `token` command, which prints a replay token for the current run. */
import { type Command, NOTHING } from '../session.ts'

export const token: Command = {
  name: 'token',
  usage: 'token',
  says: 'Prints this run as one word. Whoever has it sees the same run with splitbrain replay and that word.',
  example: 'token',
  reads: () => 0,
  // Return the token as a note, because notes are never wrapped and the token must be copied in one piece.
  run: (session) => ({ ...NOTHING, note: session.token() }),
  complete: () => [],
}
