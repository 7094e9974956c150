/** Runs scenario commands in a test. */
import { newSession } from '../../../../cli/course/kernels/newSession.ts'
import type { Body } from '../../../../src/core/node/node.ts'
import type { Session } from '../../../../src/core/scenario/session.ts'

/** Executes commands separated by semicolons or line breaks. */
export function played(commands: string, session: Session = newSession()): Session {
  for (const line of commands.split(/[;\n]/)) if (line.trim() !== '') session.execute(line.trim())
  return session
}

/** Returns the bodies of the outputs of one type that a node has emitted in the session's steps. */
export function outputsOf(session: Session, at: string, type: string): readonly Body[] {
  return session.current.moments
    .flatMap(({ outputs }) => outputs)
    .filter(({ node, body }) => node === at && body.type === type)
    .map(({ body }) => body)
}
