/** The template for the specification of an exercise, filled in with what the protocol did in a few runs. */

import { englishList } from '../../../../src/core/base/text/text.ts'
import type { ProtocolBehavior } from '../../../../src/exercises/generate/probeProtocol.ts'
import type { FieldTypes, Input, RoleTraffic } from '../../../../src/exercises/generate/recordTraffic.ts'
import { key, literal } from './literal.ts'

/** How much of the recording a specification uses. Each level leaves out something that the previous one has. */
export const DETAILS = ['deadlines', 'messages', 'requests'] as const
export type Detail = (typeof DETAILS)[number]

const REPLY_MS = 100

/** Returns the sentences of the task that the specification enforces. */
export function rulesIn(traffic: readonly RoleTraffic[], detail: Detail): readonly string[] {
  return traffic.flatMap(({ role, inputs }) =>
    withResponses(inputs, detail).map((input) => ruleOf(role, input)),
  )
}

function withResponses(inputs: readonly Input[], detail: Detail): readonly Input[] {
  return detail === 'deadlines' ? inputs.filter(({ answer }) => answer !== null) : []
}

function ruleOf(role: string, { type, answer }: Input): string {
  return `The ${role} answers every \`${type}\` with \`${answer}\` within ${REPLY_MS} ms.`
}

export function specificationText({ traffic, faults }: ProtocolBehavior, detail: Detail): string {
  const crashes = faults.some(({ kind }) => kind === 'crash')
  const checked =
    rulesIn(traffic, detail).length === 0 ? '' : ', and that it replies where the protocol always did'
  return `/**
 * A specification drives one node through hundreds of generated runs, and a monitor checks what it does.
 *
 * This is only a skeleton, generated from a few runs of the protocol. So far it checks the field types of what
 * a node sends and emits${checked}. To finish it:
 *
 * 1. State each requirement under "Rules" in task.md, and quote it in \`rules\` with a hint.
 * 2. Enforce it in the monitor: \`trial.must\` for a prohibition, \`trial.owes\` and \`trial.done\` for a duty.
 * 3. Make the moves realistic. They replay recorded messages at any time, even when no correct peer would send
 *    them, so they may reject a correct answer. Let a move's options list only what is legal at that point.
 */
import { type Body, move, type Specification } from 'splitbrain/checks'

type Delivery = { from: string; body: Body }

export const specifications: readonly Specification[] = [
${traffic.map((one) => roleText(one, detail, crashes)).join('')}]
`
}

function hasMove({ samples, isRequest }: Input, detail: Detail): boolean {
  return samples.length > 0 && (isRequest || detail !== 'requests')
}

function roleText(traffic: RoleTraffic, detail: Detail, crashes: boolean): string {
  const { role, self, peers, others, config, inputs, sends, outputs } = traffic
  const duties = withResponses(inputs, detail)
  const rules = duties.map(
    (input) => `      ${key(input.type)}: {
        says: ${literal(ruleOf(role, input))},
        hint: ${literal(`Does every path through the handler of ${input.type} send ${input.answer}?`)},
      },
`,
  )
  const owed = duties.map(
    ({ type, answer }) =>
      `          if (body.type === ${literal(type)})
            trial.owes(\`send ${answer} to \${from}\`, rules[${literal(type)}]!, ${REPLY_MS})\n`,
  )
  const missing = inputs.filter((input) => !hasMove(input, detail)).map(({ type }) => type)
  const moves = inputs
    .filter((input) => hasMove(input, detail))
    .map(
      ({ type, samples }) => `          ${key(type)}: move<Delivery>(
            1,
            () => [
${samples.map(({ from, body }) => `              ${literal({ from, body })},\n`).join('')}            ],
            ({ from, body }) => trial.deliver(from, body),
          ),
`,
    )
  return `  {
    node: ${literal(role)},
    rules: {${rules.length === 0 ? '' : `\n${rules.join('')}    `}},
    sends: ${shapes(sends)},
    outputs: ${shapes(outputs)},
    crashes: ${crashes},
    duplicates: ${detail !== 'requests'},
    waitsMs: [10, 200],
    restMs: ${REPLY_MS + 1},
    calls: 2000,
    setup(trial) {
${duties.length === 0 ? '' : '      const { rules } = this\n'}      // Declare what the monitor remembers about one run here.
      return {
        identity: ${literal({ self, peers, ...(others.length > 0 && { others }), config })},
        moves: {
${moves.join('')}${missing.length === 0 ? '' : `          // There is no move yet for ${englishList(missing)}.\n`}        },
${
  duties.length === 0
    ? '        // Add the monitor here: received(message), sent(message), emitted(output), crashed().\n'
    : `        received({ from, body }) {
${owed.join('')}        },
        sent: ({ to, body }) => trial.done(\`send \${body.type} to \${to}\`),
        // The monitor may also have emitted(output), synced(disk) and crashed().
`
}      }
    },
  },
`
}

function shapes(types: FieldTypes): string {
  const lines = Object.entries(types).map(([type, fields]) => `      ${key(type)}: ${literal(fields)},\n`)
  return lines.length === 0 ? '{}' : `{\n${lines.join('')}    }`
}
