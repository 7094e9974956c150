/** The `edit` command. The interactive prompts handle it themselves, so here it only provides help. */
import { sentence } from '../../base/text/localizableText.ts'
import { ScenarioProblem } from '../problem.ts'
import type { Command } from '../session.ts'
import { completeCode } from './showCode.ts'

export const edit: Command = {
  name: 'edit',
  usage: 'edit [NAME | PROTOCOL | off | reset]',
  says: 'Copies the protocol into your workspace and opens it, at a handler or rule if you name one. Each save reruns the lesson on your version. "edit off" returns to the original, and "edit reset" starts over and keeps a backup.',
  example: 'edit',
  run({ run }) {
    const protocol = run?.origin.program ?? 'PROTOCOL'
    throw new ScenarioProblem(
      0,
      sentence`edit needs the full-screen prompt; from a shell, run "splitbrain edit ${protocol}"`,
    )
  },
  complete: (session, before) => (before.length === 0 ? ['off', 'reset', ...completeCode(session)] : []),
}
