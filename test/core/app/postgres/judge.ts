/** Decides whether the simulated PostgreSQL can do what a real one did. */
import { listOutcomes } from '../../../../src/core/app/choices.ts'
import { DISCONNECT } from './randomStatements.ts'

export const NOW = Date.UTC(2030, 0, 1)

/** Describes an answer without its wording, and without the digits of generated times and UUIDs. */
export function describeAnswer({ ok, error }) {
  if (error !== undefined) return `error ${error.code} ${error.constraint ?? ''}`.trim()
  const rows = ok.rows.map((row) => maskGenerated(JSON.stringify(row)))
  return [`${ok.command} ${ok.rowCount ?? ''}`.trim(), ...rows].join('\n')
}

function maskGenerated(text) {
  return text
    .replace(/20(?:2[5-9]|[3-8]\d)-[-\d]{5}T[\d:.]+Z/g, 'TIME')
    .replace(/\w{8}-\w{4}-4\w{3}-\w{4}-\w{12}/g, 'UUID')
}

export function describeReplies(replies) {
  return replies.map((reply) => `${reply.to}: ${describeAnswer(reply)}`).sort()
}

function listSteps(step, now) {
  return listOutcomes((choose) => step({ now, choose })).map(({ result }) => result)
}

function send(server, state, name, command, now = NOW) {
  return listSteps(
    (context) =>
      command.text === DISCONNECT
        ? server.disconnect(state, name, context)
        : server.step(state, name, command, context),
    now,
  )
}

function act(server, state, now = NOW) {
  return server
    .listActions(state, now)
    .flatMap((action) => listSteps((context) => server.act(state, action, context), now))
}

/** Returns each way in which the server can come to rest after a command, with the replies on the way. */
export function settle(server, states, name, command, now = NOW) {
  const reached = new Map()
  const add = (state, replies) => {
    const key = JSON.stringify([state, describeReplies(replies)])
    if (!reached.has(key)) reached.set(key, { state, replies })
  }
  for (const before of states)
    for (const { state, replies } of send(server, before, name, command, now)) add(state, replies)
  const ends = []
  for (const at of reached.values()) {
    const next = act(server, at.state, now)
    if (next.length === 0) ends.push(at)
    for (const { state, replies } of next) add(state, [...at.replies, ...replies])
  }
  return ends
}

/**
 * Follows a recorded run through every state that fits it so far. The replies after each call also show who is still
 * waiting. `forks` counts the calls with several possible answers, apart from the order of their rows.
 */
export function judgeRun(server, calls) {
  let states = [server.start(NOW)]
  let forks = 0
  for (const [i, { name, command, replies }] of calls.entries()) {
    const ends = settle(server, states, name, command).map((end) => ({
      ...end,
      replies: describeReplies(end.replies),
    }))
    const offered = new Set(
      ends.map((end) => end.replies.map((reply) => reply.split('\n').sort().join(' ')).join(' | ')),
    )
    if (offered.size > 1) forks++
    states = ends.filter((end) => end.replies.join() === replies.join()).map(({ state }) => state)
    if (states.length === 0)
      return {
        forks,
        mismatch: [...calls.slice(0, i + 1).map(describeCall), 'simulated:', ...offered].join('\n'),
      }
  }
  return { forks, mismatch: null }
}

function describeCall({ name, command, replies }) {
  return `${name}> ${command.text} ${JSON.stringify(command.values ?? [])} => ${replies.join(' | ').replaceAll('\n', ' ')}`
}

/** Returns `same`, `refused`, or a description of the difference. */
export function judgeStatement(server, { command, answer }) {
  let answers: string[]
  try {
    answers = settle(server, [server.start(NOW)], 'a', command).map(({ replies }) =>
      describeAnswer(replies[0]),
    )
  } catch (error) {
    if (error.kind === undefined) throw error
    if (error.kind !== 'invalid') return 'refused'
    // Which of a statement's several faults comes first doesn't matter if it stops the check anyway.
    if (answer.startsWith('error')) return 'same'
    answers = [error.message]
  }
  return answers.includes(answer)
    ? 'same'
    : `${describeCall({ name: 'a', command, replies: [answer] })}\nsimulated: ${answers[0].replaceAll('\n', ' ')}`
}

export function describeEnd(answers, tables) {
  return maskGenerated(JSON.stringify([answers, tables]))
}

/** Tries every interleaving of the connections' commands, and returns what they can have seen and left behind. */
export function listEnds(server, connections) {
  const first = {
    state: server.start(NOW),
    sent: connections.map(() => 0),
    answers: connections.map(() => []),
  }
  const reached = new Map([['', first]])
  const ends = new Set()
  for (const { state, sent, answers } of reached.values()) {
    const next = act(server, state).map((stepped) => ({ ...stepped, sent }))
    for (const [i, { name, commands }] of connections.entries()) {
      const command = commands[sent[i]]
      if (command === undefined || answers[i].length < sent[i]) continue
      next.push(
        ...send(server, state, name, command).map((stepped) => ({
          ...stepped,
          sent: sent.with(i, sent[i] + 1),
        })),
      )
    }
    if (next.length === 0) ends.add(describeEnd(answers, Object.values(server.view(state, NOW))))
    for (const { state, replies, sent } of next) {
      const added = connections.map(({ name }, i) => [
        ...answers[i],
        ...replies.filter(({ to }) => to === name).map(describeAnswer),
      ])
      reached.set(JSON.stringify([state, sent, added]), { state, sent, answers: added })
    }
  }
  return { ends, states: reached.size }
}
