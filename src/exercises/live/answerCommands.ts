/** Adapts the scenario commands to a prompt whose protocols run the learner's answer. */
import { commands } from '../../core/scenario/commands/index.ts'
import { firstBoot } from '../../core/scenario/firstBoot.ts'
import type { Word } from '../../core/scenario/problem.ts'
import type { Command, Run, Session } from '../../core/scenario/session.ts'
import { splitWords } from '../../core/scenario/words.ts'

/**
 * Starts the name of an answer's protocol. Most exercises are named like a reference protocol, on which their tokens
 * would otherwise replay without any warning.
 */
export const OWN_PREFIX = 'my-'

/** `faults` are the default settings of `fuzz`. `threw` receives the first handler error in a command's steps. */
export function answerCommands(faults: string, threw: (message: string) => void): readonly Command[] {
  return commands.map((command) => ({
    ...command,
    run(session, words, keyword) {
      const before = session.run
      const known = before?.moments.length ?? 0
      const own = command.name === 'cluster' ? withOwnName(session, words) : words
      const result = command.run(
        session,
        command.name === 'fuzz' ? [...splitWords(faults), ...own] : own,
        keyword,
      )
      const error = session.run && firstError(session.run, session.run.model === before?.model ? known : null)
      if (error !== null) threw(error)
      return result
    },
  }))
}

/** Accepts the name that the exercise's scenarios use. */
function withOwnName({ protocols }: Session, words: readonly Word[]): readonly Word[] {
  const text = `${OWN_PREFIX}${words[0]?.text}`
  return protocols.some(({ name }) => name === text) ? words.with(0, { ...words[0]!, text }) : words
}

/** `known` is the number of steps that have been reported on, or null for a new cluster. */
function firstError({ model, moments }: Run, known: number | null): string | null {
  const steps = known === null ? [...firstBoot(model).moments, ...moments] : moments.slice(known)
  return steps.find(({ threw }) => threw !== null)?.threw?.message ?? null
}
