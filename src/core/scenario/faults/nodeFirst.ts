/** The line that names a node and then its fault, as in `n1 crashes` or `l3 tells l1 retreat`. */
import { fire } from '../commands/fire.ts'
import { findNode } from '../nodeNames.ts'
import type { Word } from '../problem.ts'
import { findCommandOrAlias } from '../selectCommand.ts'
import type { Command } from '../session.ts'
import { requireAllWords } from '../warnings.ts'
import { byzantine } from './byzantine.ts'
import { slow } from './linkFaults.ts'
import { crash, pause, restart, resume } from './nodeFaults.ts'

const FAULTS = [crash, restart, pause, resume, byzantine, fire, slow]

export const nodeFirst: Command = {
  name: 'NODE FAULT',
  usage: 'NODE crashes|restarts|pauses|resumes|times out|tells ...',
  says: 'Does what the command of that name does.',
  example: 'tm crashes after prepare',
  accepts({ run }, line) {
    const [node, ...words] = withoutMake(line)
    return run !== null && readFault(words) !== null && findNode(run, node!.text) !== undefined
  },
  run(session, line) {
    const [node, ...words] = withoutMake(line)
    const { command, keyword, rest } = readFault(words)!
    const args = [node!, ...rest]
    requireAllWords(command, args)
    return command.run(session, args, keyword)
  },
  complete: () => [],
}

/** Reads `make r0 byzantine` as `r0 byzantines`, and `make n2 slow` likewise. */
function withoutMake(words: readonly Word[]): readonly Word[] {
  const [first, node, ...rest] = words.filter(({ text }, i) => i !== 2 || text !== 'a')
  const [fault, ...args] = rest
  return first?.text === 'make' && node && fault
    ? [node, { ...fault, text: `${fault.text}s` }, ...args]
    : words
}

/** Only a verb in the third person counts, because `n1 stop` may be a request, and `n1 timeout` a variable. */
function readFault([verb, ...rest]: readonly Word[]): {
  command: Command
  keyword: Word
  rest: Word[]
} | null {
  if (verb === undefined || !verb.text.endsWith('s')) return null
  if (verb.text === 'times' && rest[0]?.text === 'out')
    return { command: fire, keyword: verb, rest: rest.slice(1) }
  const text = verb.text.replace(/(?<=sh)es$|s$/, '')
  const command = findCommandOrAlias(FAULTS, text)
  return command ? { command, keyword: { ...verb, text }, rest } : null
}
