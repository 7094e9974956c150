/** The hidden checks of PBFT, ordered by level. */
import {
  type Body,
  conforming,
  expecting,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import {
  alone,
  ask,
  beginView,
  type Certificate,
  certificate,
  cluster,
  deaf,
  executed,
  isSignedBy,
  namesOf,
  newView,
  type Proposal,
  protocol,
  type Report,
  report,
  said,
  say,
  start,
  tell,
} from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { rules } from './rules.ts'
import { specification } from './specification.ts'

scenariosOn(() => [protocol()])

const PHASES = 'Pre-prepare, prepare and commit'
const QUORUM = 'Byzantine quorums'
const THIRD = 'Why the commit phase is needed'
const SILENT = 'View changes'
const SHOWS = 'Validating a new view'
const ANY = 'Random attacks'

/** Pairs of a cluster size and its quorum. */
const QUORUMS = [
  [4, 3],
  [5, 4],
  [6, 4],
  [7, 5],
] as const

const submit = (run: ScriptedRun, to: string, command: string, client: string) =>
  run.request(to, { type: 'submit', command }, client)

describe('one message', () => {
  test('assigns each command a sequence number as the primary', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: PHASES,
      expected:
        'r0 receives A, an empty command, and A again. It sends every backup a signed prePrepare for 1=A and one for the empty command at number 2',
      why: 'replicas execute commands in the order of their sequence numbers',
      hints: [
        'Which commands in state.wanted have no sequence number yet, and who has to receive the signed proposal?',
        "For each of them, call sign(ctx, { view, seq, command }) and ctx.broadcast({ type: 'prePrepare', ...proposal }).",
      ],
    },
  }, () => {
    const run = alone('r0')
    for (const [client, command] of [
      ['ann', 'A'],
      ['bob', ''],
      ['carl', 'A'],
    ] as const)
      submit(run, 'r0', command, client).deliver({ type: 'submit' })
    for (const to of ['r1', 'r2', 'r3']) {
      const told = run.sent.filter(
        (one) => one.from === 'r0' && one.to === to && one.body.type === 'prePrepare',
      )
      const texts = told
        .map(({ body }) => `${String(body['command']) || '(empty)'} at number ${String(body['seq'])}`)
        .join(' and ')
      const right = 'A at number 1 and (empty) at number 2'
      if (texts !== right) run.fail(`r0 proposed ${texts || 'nothing'} to ${to}, instead of ${right}`)
      if (!told.every(({ body }) => isSignedBy(run, 'r0', body)))
        run.fail(`r0 did not sign its proposal to ${to}`)
    }
  })

  test('prepares a valid proposal as a backup', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: PHASES,
      expected:
        "r1 proposes nothing itself. It broadcasts a signed prepare for r0's proposal, but none if the sender, the signature or the view is wrong",
      why: 'only the primary of the current view may assign sequence numbers',
      hints: [
        'Who sent the prePrepare, who is the primary of this view, and what does a backup send in response?',
        'Check that the view is state.view, that the sender is primaryOf(ctx, view), and isSigned(ctx, from, body).',
      ],
    },
  }, () => {
    const run = alone('r1')
    const asked = submit(run.branch(), 'r1', 'A', 'ann').deliver({ type: 'submit' })
    if (said(asked, 'r1', 'prePrepare').length > 0)
      asked.fail('r1 proposed A, although it is not the primary of view 0', rules.propose)
    const refused = [
      ['r2 is not the primary', say(run.branch(), 'r1', 'r2', 'prePrepare', '1=A')],
      [
        'the signature is forged',
        say(run.branch(), 'r1', 'r0', 'prePrepare', '1=A', { signature: 'forged' }),
      ],
      [
        'r1 is in view 0 and the proposal is for view 4',
        say(run.branch(), 'r1', 'r0', 'prePrepare', '1=A', { view: 4 }),
      ],
    ] as const
    for (const [why, wrong] of refused)
      if (said(wrong, 'r1', 'prepare').length > 0)
        wrong.fail(`r1 prepared a proposal, although ${why}`, rules.prepare)
    say(run, 'r1', 'r0', 'prePrepare', '1=A')
    for (const to of ['r0', 'r2', 'r3'])
      expect(run).toSend({ from: 'r1', to, type: 'prepare', seq: 1, command: 'A' })
    const own = run.sent.find(({ from, body }) => from === 'r1' && body.type === 'prepare')!
    if (!isSignedBy(run, 'r1', own.body)) run.fail('r1 did not sign its prepare')
  })

  test('prepares only one command per sequence number', {
    meta: {
      rung: 1,
      points: 2,
      section: PHASES,
      expected: 'r1 prepares 1=A and 2=B, but not a second proposal for sequence number 1',
      why: 'an equivocating primary can get quorums for two commands if backups prepare both',
      hints: [
        'What has r1 already accepted for this sequence number in this view?',
        'Ignore a proposal exactly if state.proposals already has its sequence number.',
      ],
    },
  }, () => {
    const run = alone('r1')
    for (const text of ['1=A', '2=B']) {
      say(run, 'r1', 'r0', 'prePrepare', text)
      if (!said(run, 'r1', 'prepare').includes(text)) run.fail(`r1 did not prepare ${text}`)
    }
    say(run, 'r1', 'r0', 'prePrepare', '1=B')
    if (said(run, 'r1', 'prepare').includes('1=B')) run.fail('r1 prepared both 1=A and 1=B in the same view')
  })
})

/**
 * Sends r1 one vote for `1=A` after another until `has` is true. Returns the number of votes that it took,
 * including the `first` ones that r1 already had.
 */
function votesUntil(
  run: ScriptedRun,
  n: number,
  vote: 'prepare' | 'commit',
  has: (run: ScriptedRun) => boolean,
  first: number,
): number {
  let votes = first
  for (const name of namesOf(n).slice(vote === 'prepare' ? 2 : 0)) {
    if (name === 'r1') continue
    const others = [
      ['is for another command', '1=B', {}],
      ['is for another sequence number', '2=A', {}],
      ['is from another view', '1=A', { view: n }],
      ...(vote === 'prepare' ? [['has a forged signature', '1=A', { signature: 'forged' }] as const] : []),
    ] as const
    for (const [why, text, details] of others) {
      const twin = say(run.branch(), 'r1', name, vote, text, details)
      if (has(twin)) twin.fail(`r1 counted a ${vote} from ${name} that ${why}`)
    }
    say(run, 'r1', name, vote, '1=A')
    votes++
    if (has(run)) return votes
    const twin = say(run.branch(), 'r1', name, vote, '1=A')
    if (has(twin)) twin.fail(`${name} sent the same ${vote} twice, and r1 counted it twice`)
  }
  return Number.POSITIVE_INFINITY
}

describe('quorums', () => {
  test('commits when a quorum has prepared', {
    meta: {
      rung: 1,
      points: 2,
      happyPath: true,
      section: QUORUM,
      expected:
        'r1 sends commit once 3 of 4 replicas have validly signed the proposal (4 of 5, 4 of 6, 5 of 7), counting the primary, itself, and each other replica once',
      why: 'any two quorums must share a correct replica, which prepares only one command per sequence number',
      hints: [
        'Which prepares does r1 count, and how many does it need so that two quorums share more than f replicas?',
        'A quorum is more than (n + f) / 2 replicas: Math.floor((n + f) / 2) + 1.',
        'Keep a Map from names to verified signatures for each textOf(proposal), so that each replica counts once.',
      ],
    },
  }, () => {
    for (const [n, quorum] of QUORUMS) {
      const run = say(alone('r1', n), 'r1', 'r0', 'prePrepare', '1=A')
      const votes = votesUntil(run, n, 'prepare', (one) => said(one, 'r1', 'commit').includes('1=A'), 2)
      if (votes === Number.POSITIVE_INFINITY)
        run.fail(`all ${n} replicas prepared 1=A, but r1 sent no commit`)
      if (votes !== quorum)
        run.fail(`r1 sent commit when ${votes} of ${n} replicas had prepared, instead of ${quorum}`)
    }
  })

  test('executes when a quorum has committed', {
    meta: {
      rung: 1,
      points: 2,
      happyPath: true,
      section: THIRD,
      expected:
        'r1 executes a prepared command once 3 of 4 replicas have committed it (4 of 5, 4 of 6, 5 of 7), including itself, and no sooner',
      why: 'unless a quorum holds a certificate, the next primary may give this sequence number to another command',
      hints: [
        'Which commits does r1 count, and how many does it need?',
        'Count the distinct senders of commits for exactly this proposal, and use the same quorum as for prepares.',
      ],
    },
  }, () => {
    for (const [n, quorum] of QUORUMS) {
      const run = say(alone('r1', n), 'r1', 'r0', 'prePrepare', '1=A')
      for (const name of namesOf(n).slice(2)) say(run, 'r1', name, 'prepare', '1=A')
      const votes = votesUntil(run, n, 'commit', (one) => executed(one, 'r1') !== '', 1)
      if (votes === Number.POSITIVE_INFINITY)
        run.fail(`all ${n} replicas committed 1=A, but r1 did not execute it`)
      if (votes !== quorum)
        run.fail(`r1 executed A when ${votes} of ${n} replicas had committed, instead of ${quorum}`)
      if (executed(run, 'r1') !== '1=A')
        run.fail(`r1 should have executed 1=A, but executed ${executed(run, 'r1')}`)
    }
  })

  test('executes commands in sequence order', {
    meta: {
      rung: 1,
      points: 1,
      section: PHASES,
      expected: 'sequence numbers 3, 2 and 1 are committed in that order, and r1 executes 1, 2 and 3',
      why: 'replicas that apply a withdrawal and a deposit in different orders can end with different balances',
      hints: [
        'Which sequence number is next? state.executed holds all earlier ones.',
        'After each commit, keep executing the next sequence number for as long as it is committed.',
      ],
    },
  }, () => {
    const run = alone('r1')
    const texts = ['1=A', '2=B', '3=C']
    for (const text of texts) say(run, 'r1', 'r0', 'prePrepare', text)
    for (const text of texts.toReversed())
      for (const type of ['prepare', 'commit'] as const)
        for (const name of ['r2', 'r3']) say(run, 'r1', name, type, text)
    if (executed(run, 'r1') !== texts.join(' '))
      run.fail(`r1 should have executed 1=A 2=B 3=C, but executed ${executed(run, 'r1') || 'nothing'}`)
  })

  test('counts votes that arrive before the proposal', {
    meta: {
      rung: 1,
      points: 1,
      section: PHASES,
      expected: "r1 executes A even if the prepares and commits of r2 and r3 arrive before r0's proposal",
      why: "the primary's message can be slower than the votes, and nobody sends those again",
      hints: [
        'What happens to a vote for a proposal that r1 has not received yet?',
        'Store all votes under textOf(proposal), and count them again when the proposal arrives.',
      ],
    },
  }, () => {
    for (const late of [0, 2, 4]) {
      const run = alone('r1')
      const votes = (['prepare', 'commit'] as const).flatMap((type) =>
        ['r2', 'r3'].map((name) => ({ type, name })),
      )
      for (const [i, { type, name }] of votes.entries()) {
        if (i === late) say(run, 'r1', 'r0', 'prePrepare', '1=A')
        say(run, 'r1', name, type, '1=A')
      }
      if (late === 4) say(run, 'r1', 'r0', 'prePrepare', '1=A')
      if (executed(run, 'r1') !== '1=A')
        run.fail('r1 did not execute 1=A, although it had the proposal and enough votes')
    }
  })
})

/** Fails unless the replicas have executed the same commands, including `commands`. */
function expectExecuted(run: ScriptedRun, names: readonly string[], commands: readonly string[]): void {
  for (const node of names) {
    const own = executed(run, node)
    for (const command of commands)
      if (!own.split(' ').some((one) => one.endsWith(`=${command}`)))
        run.fail(`${node} has not executed ${command}. It has executed ${own || 'nothing'}`)
    if (own !== executed(run, names[0]!))
      run.fail(`${names[0]} executed ${executed(run, names[0]!)}, and ${node} executed ${own}`)
  }
}

function expectAnswers(run: ScriptedRun, clients: readonly string[]): void {
  for (const client of clients)
    if (!run.sent.some(({ to, body }) => to === client && body.type === 'submit_ok'))
      run.fail(`${client} got no reply`)
}

describe('normal operation', () => {
  test('executes a command on all four replicas', {
    meta: {
      rung: 2,
      points: 1,
      happyPath: true,
      section: PHASES,
      reference: {
        messages: 29,
        syncs: 0,
        how: '3 proposals, 9 prepares and 12 commits; 3 messages forward the request, and the client gets 1 reply',
      },
      expected: 'ann submits A to r0, all four replicas execute 1=A, and ann gets a reply',
      why: 'every replica has to complete all three phases',
      hints: [
        'Look at the last messages in the trace. Which replica is still waiting for votes, and who should have sent them?',
      ],
    },
  }, () => {
    const run = submit(start(), 'r0', 'A', 'ann').deliverAll()
    expectExecuted(run, namesOf(4), ['A'])
    expectAnswers(run, ['ann'])
  })
})

/** r0 proposes one letter of `told` to each backup (`-` is nothing), and then votes for each of `votes`. */
function twoThings(told: string, votes: string): ScriptedRun {
  const run = start({ silent: ['r0'] })
  for (const [i, command] of [...told].entries())
    if (command !== '-') say(run, `r${i + 1}`, 'r0', 'prePrepare', `1=${command}`)
  for (const command of votes)
    for (const type of ['prepare', 'commit'] as const)
      for (const to of ['r1', 'r2', 'r3']) say(run, to, 'r0', type, `1=${command}`)
  return run
}

const reportsOf = (run: ScriptedRun, node: string) =>
  run.sent
    .filter(({ from, body }) => from === node && body.type === 'viewChange')
    .map(({ body }) => body as unknown as Report)

/** r3 asks for view 1 alone. A quorum then forms, in which one replica keeps asking for later views. */
function timesAViewChangeByItsQuorum(): void {
  const run = submit(alone('r3'), 'r3', 'A', 'ann').wait(1500)
  const hasMovedOn = (): boolean => reportsOf(run, 'r3').some(({ view }) => view > 1)
  if (hasMovedOn())
    run.fail(
      'r3 asked for view 2 when only 1 of 4 replicas had asked for view 1, but a quorum is 3',
      rules.timeChange,
    )
  if (run.sent.filter(({ to, body }) => to === 'r0' && body.type === 'viewChange').length < 2)
    run.fail(
      'r3 did not repeat its report for view 1 within 1300 ms, although the timeout is 400 ms',
      rules.resend,
    )
  ask(run, 'r3', report(run, 'r0', 1))
  for (let view = 2; view <= 6; view++) ask(run, 'r3', report(run, 'r2', view)).wait(100)
  if (!hasMovedOn())
    run.fail(
      'r3 did not ask for view 2 within 500 ms after 3 of 4 replicas had asked for view 1 or later; the timeout is 400 ms',
      rules.giveUp,
    )
}

/** A view ends before it has prepared the inherited proposal again. */
function keepsAnOldCertificate(): void {
  const run = say(say(alone('r3'), 'r3', 'r0', 'prePrepare', '1=A'), 'r3', 'r2', 'prepare', '1=A')
  const proof = certificate(run, ['r0', 'r2', 'r3'], '1=A')
  newView(
    run,
    'r3',
    'r1',
    1,
    ['r0', 'r1', 'r2'].map((by) => report(run, by, 1, [proof])),
    ['1=A'],
  )
  const own = reportsOf(submit(run, 'r3', 'B', 'ann').wait(1000), 'r3').find(({ view }) => view > 1)
  if (own !== undefined) expectReport(run, own, own.view, ['1=A of view 0'])
}

describe('view changes', () => {
  test('reports its prepared certificates in a view change', {
    meta: {
      rung: 2,
      points: 2,
      section: SHOWS,
      expected:
        'r2 has executed 1=A, holds a certificate for 2=B, and has only the proposal 3=C. After a timeout it reports the certificates for A and B, and sends no more votes until a newView arrives',
      why: "another replica may have executed A and B, so the next primary must learn of them, and a report can't cover votes that are sent after it",
      hints: [
        'Look at the moment of the timeout. What does r2 report, and what does it still send afterward?',
        'When you send commit, store { view, seq, command, signatures } as the certificate for that sequence number.',
        'Report executed commands too, because other replicas may not have executed them.',
        'Clear state.proposals when you leave a view, and accept nothing while state.isChanging is true.',
      ],
    },
  }, () => {
    const run = alone('r2')
    for (const text of ['1=A', '2=B', '3=C']) say(run, 'r2', 'r0', 'prePrepare', text)
    for (const text of ['1=A', '2=B']) say(run, 'r2', 'r3', 'prepare', text)
    for (const name of ['r0', 'r3']) say(run, 'r2', name, 'commit', '1=A')
    submit(run, 'r2', 'D', 'ann').wait(300)
    const own = reportsOf(run, 'r2')[0]
    if (own === undefined)
      return run.fail('D had been pending for 300 ms, but r2 did not ask for view 1', rules.timeout)
    expectReport(run, own, 1, ['1=A of view 0', '2=B of view 0'])
    say(run, 'r2', 'r0', 'prePrepare', '4=D')
    say(run, 'r2', 'r1', 'prepare', '3=C')
    for (const [type, text] of [
      ['prepare', '4=D'],
      ['commit', '3=C'],
    ] as const)
      if (said(run, 'r2', type).includes(text))
        run.fail(`r2 sent ${type} ${text} in view 0 after asking for view 1`, rules.inactive, {
          from: 'r2',
          type,
        })
    say(run, 'r2', 'r1', 'prePrepare', '5=E', { view: 1 })
    if (said(run, 'r2', 'prepare').includes('5=E'))
      run.fail('r2 prepared 5=E in view 1 before that view had started', rules.inactive)
  })

  test('joins a view change only when f + 1 replicas ask for it', {
    meta: {
      rung: 2,
      points: 2,
      section: SILENT,
      expected:
        'r2 keeps working in view 0 when r3 asks for view 9, but asks for view 1 as soon as r1 does too. With seven replicas, it takes three',
      why: 'f faulty replicas must not be able to end a view, but one of any f + 1 is correct',
      hints: [
        'How many of the replicas that ask for later views could be faulty, and which view has a correct one certainly reached?',
        'Count the replicas whose latest report is for a later view. If there are more than f, ask for the smallest of their views.',
      ],
    },
  }, () => {
    for (const [n, needed] of [
      [4, 2],
      [7, 3],
    ] as const) {
      const run = alone('r2', n)
      const others = namesOf(n)
        .filter((name) => name !== 'r2' && name !== 'r0')
        .reverse()
      for (const [i, name] of others.slice(0, needed).entries()) {
        say(run, 'r2', 'r0', 'prePrepare', `${i + 1}=x${i}`)
        if (!said(run, 'r2', 'prepare').includes(`${i + 1}=x${i}`))
          run.fail(
            `r2 stopped preparing in view 0 when only ${i} of ${n} replicas had asked for another view`,
          )
        const view = i === needed - 1 ? 1 : 9 - i
        ask(run, 'r2', report(run, name, view))
        if (i < needed - 1) ask(run, 'r2', report(run, name, view))
        const [own] = reportsOf(run, 'r2')
        if (own !== undefined && i < needed - 1)
          run.fail(
            `r2 asked for view ${own.view} when only ${i + 1} of ${n} replicas had asked for another view`,
            rules.stay,
          )
        if (i === needed - 1 && own?.view !== 1)
          run.fail(
            `${needed} of ${n} replicas asked for view 1 or later, but r2 ${own === undefined ? 'did not join them' : `asked for view ${own.view}`}`,
            rules.join,
          )
      }
    }
  })

  test('reports the newest certificate for each sequence number', {
    meta: {
      rung: 2,
      points: 1,
      section: SHOWS,
      expected:
        'r3 holds a certificate for 1=A from view 0 and one for 1=B from view 1. After a timeout, it asks for view 2 and reports B',
      why: "B may have been executed in view 1, whereas A can't have been, or view 1 would have started with it",
      hints: [
        'Which view does r3 ask for after its timeout, and which certificate has it kept for sequence number 1?',
        'Ask for state.view + 1, and let a new certificate replace the old one.',
      ],
    },
  }, () => {
    const run = alone('r3')
    say(say(run, 'r3', 'r0', 'prePrepare', '1=A'), 'r3', 'r2', 'prepare', '1=A')
    newView(
      run,
      'r3',
      'r1',
      1,
      ['r0', 'r1', 'r2'].map((by) => report(run, by, 1)),
      [],
    )
    say(run, 'r3', 'r1', 'prePrepare', '1=B', { view: 1 })
    say(run, 'r3', 'r2', 'prepare', '1=B', { view: 1 })
    submit(run, 'r3', 'C', 'ann').wait(1000)
    const own = reportsOf(run, 'r3').find(({ view }) => view > 1)
    if (own === undefined)
      return run.fail('C had been pending for a second, but r3 did not ask for view 2', rules.timeout)
    expectReport(run, own, own.view, ['1=B of view 1'])
    expecting(
      'view 1 ends before r3 has prepared 1=A again, so r3 reports its certificate from view 0',
      keepsAnOldCertificate,
    )
  })
})

const certificateText = ({ view, seq, command }: Proposal) => `${seq}=${command} of view ${view}`

/** Fails unless the report is signed and its newest certificates are valid and match `right`. */
function expectReport(run: ScriptedRun, told: Report, view: number, right: readonly string[]): void {
  if (told.view !== view)
    run.fail(`${told.by} asked for view ${told.view} instead of view ${view}`, rules.timeout)
  const { certificates } = told
  if (!Array.isArray(certificates) || !isSignedBy(run, told.by, told))
    return run.fail(
      `the report of ${told.by} has no valid signature; send what leaveFor returns, unchanged`,
      rules.report,
    )
  const newest = (certificates as readonly Certificate[]).filter((one) =>
    certificates.every((other: Certificate) => other.seq !== one.seq || other.view <= one.view),
  )
  const texts = newest.map(certificateText).sort().join(', ')
  if (texts !== right.join(', '))
    run.fail(
      `${told.by} reported certificates for ${texts || 'nothing'}, instead of ${right.join(', ') || 'nothing'}`,
      rules.report,
    )
  for (const one of newest) {
    const signers = new Set(
      (one.signatures ?? [])
        .filter(({ by, signature }) => isSignedBy(run, by, { ...one, signature }))
        .map(({ by }) => by),
    )
    if (signers.size < 3)
      run.fail(
        `the certificate for ${certificateText(one)} has ${signers.size} valid signatures, but needs 3`,
        rules.report,
      )
  }
}

/** Delivers the reports to `node`, and returns the proposals of its newView, or null if it sends none. */
function proposedBy(run: ScriptedRun, node: string, reports: readonly Report[]): string | null {
  for (const one of reports) ask(run, node, one)
  const sent = run.sent.find(({ from, body }) => from === node && body.type === 'newView')
  if (sent === undefined) return null
  return (sent.body['proposals'] as unknown as readonly Proposal[])
    .map(({ seq, command }) => `${seq}=${command}`)
    .join(' ')
}

const isAbout = (body: Body, text: string, view: number) =>
  `${String(body['seq'])}=${String(body['command'])}` === text && body['view'] === view

describe('new views', () => {
  test('starts a view with a quorum of reports', {
    meta: {
      rung: 2,
      points: 2,
      section: SHOWS,
      expected:
        'r1 sends newView once it has valid reports from 3 of 4 replicas (4 of 5, 4 of 6, 5 of 7), counting itself, and each other replica once',
      why: 'only a full quorum of reports is certain to contain every executed command',
      hints: [
        'Which reports does r1 count, and how many does it need?',
        'Validate each report with isProven(ctx, report, quorum(ctx)), and keep the latest one of each replica.',
      ],
    },
  }, () => {
    for (const [n, quorum] of QUORUMS) {
      const run = alone('r1', n)
      const others = namesOf(n).filter((name) => name !== 'r1')
      const forged = { ...certificate(run, ['r0'], '1=fake'), signatures: [] }
      for (const [i, name] of others.entries()) {
        const isEnough = i + 2 >= quorum
        // A forged report doesn't count, but a later valid one from the same replica does.
        for (const bad of [forged, certificate(run, others.slice(0, quorum - 1), '1=fake')])
          if (proposedBy(run, 'r1', [report(run, name, 1, [bad])]) !== null)
            run.fail(
              `r1 started view 1 with a report whose certificate does not have the signatures of ${quorum} replicas`,
            )
        const begun = proposedBy(run, 'r1', [report(run, name, 1), report(run, name, 1)])
        if (begun !== null && !isEnough)
          run.fail(`r1 started view 1 with the reports of ${i + 2} of ${n} replicas, instead of ${quorum}`)
        if (isEnough && begun === null)
          run.fail(
            `r1 has the reports of ${i + 2} of ${n} replicas, its own included, but did not start view 1`,
          )
        if (isEnough) break
      }
    }
  })

  test('starts a view only once', {
    meta: {
      rung: 2,
      points: 1,
      section: SHOWS,
      expected:
        'r1 starts view 1 with three reports and proposes the pending command as 1=B. A fourth report with a certificate for 1=A then changes nothing',
      why: "a second newView could make correct replicas execute different commands, and A can't have been executed if a quorum didn't report it",
      hints: [
        'What does r1 have to do when it enters the view, and what must it not do again afterward?',
        'Start a view only while state.isChanging is true, and then propose the commands in state.wanted.',
      ],
    },
  }, () => {
    const run = submit(alone('r1'), 'r1', 'B', 'ann').deliver({ type: 'submit' })
    if (proposedBy(run, 'r1', [report(run, 'r2', 1), report(run, 'r3', 1)]) === null)
      run.fail('r1 has the reports of r2, r3 and itself, but did not start view 1')
    ask(run, 'r1', report(run, 'r0', 1, [certificate(run, ['r0', 'r2', 'r3'], '1=A')]))
    const begun = run.sent.filter(({ to, body }) => to === 'r2' && body.type === 'newView')
    if (begun.length > 1) run.fail('r1 sent a second newView for view 1')
    if (said(run, 'r1', 'prePrepare').join(' ') !== '1=B')
      run.fail(`r1 proposed ${said(run, 'r1', 'prePrepare').join(' and ') || 'nothing'}, instead of 1=B`)
  })

  test('re-proposes prepared commands in a new view', {
    meta: {
      rung: 2,
      points: 2,
      section: SHOWS,
      expected:
        'as primary of view 2, r2 proposes the command of the newest certificate for each sequence number, no-op in the gaps, and then the pending commands',
      why: 'an executed command has a certificate in one of the reports, and no other command has a newer one for that sequence number',
      hints: [
        'For each sequence number, compare the certificates of all reports. Which command may have been executed?',
        'Take the one with the highest view. Fill gaps with no-op, and continue after the last number.',
      ],
    },
  }, () => {
    const all = namesOf(4)
    for (const [one, other, right] of [
      [['1=A of view 0'], [], '1=A'],
      [['1=A of view 0'], ['1=B of view 1'], '1=B'],
      [['1=A of view 0', '2=B of view 0'], ['1=C of view 1'], '1=C 2=B'],
      [['3= of view 0'], ['1=A of view 0'], '1=A 2=no-op 3='],
      [[], [], ''],
    ] as const)
      for (const pair of [
        [one, other],
        [other, one],
      ]) {
        const run = submit(alone('r2'), 'r2', 'new', 'ann').deliver({ type: 'submit' })
        const reports = pair.map((texts, i) =>
          report(
            run,
            i === 0 ? 'r0' : 'r3',
            2,
            texts.map((text) => certificate(run, all, text.split(' ')[0]!, Number(text.at(-1)))),
          ),
        )
        const heard = pair.map((texts) => texts.join(', ') || 'nothing').join(' and ')
        const proposed = proposedBy(run, 'r2', reports)
        if (proposed === null)
          return run.fail(`r2 has the reports of r0, r3 and itself, but did not start view 2`)
        if (proposed !== right)
          run.fail(
            `r2 received certificates for ${heard}, but started view 2 with ${proposed || 'nothing'} instead of ${right || 'nothing'}`,
          )
        const next = `${right === '' ? 1 : right.split(' ').length + 1}=new`
        if (!said(run, 'r2', 'prePrepare').includes(next))
          run.fail(`r2 did not propose the pending command as ${next} in view 2`, rules.propose)
      }
  })

  test('rejects a newView that its reports do not justify', {
    meta: {
      rung: 2,
      points: 2,
      section: SHOWS,
      expected:
        'r2 follows a valid newView, but none with wrong or unsigned proposals, with too few, repeated, forged or mismatched reports, or from a replica that is not the primary',
      why: 'the new primary may be Byzantine',
      hints: [
        'Who may send this newView, and what would you have sent in its place, given the same reports?',
        'Require valid reports for this view from a quorum of distinct replicas, and compare the proposals with those that you compute from them.',
        'Compare textOf(proposal), because JSON.stringify depends on the order of fields.',
      ],
    },
  }, () => {
    const run = alone('r2')
    const proof = certificate(run, ['r0', 'r1', 'r3'], '1=A')
    const [r0, r1, r3] = [report(run, 'r0', 1, [proof]), report(run, 'r1', 1), report(run, 'r3', 1)]
    const weak = report(run, 'r3', 1, [certificate(run, ['r1', 'r3'], '1=B')])
    const wrong: readonly (readonly [
      string,
      readonly Report[],
      readonly string[],
      { from?: string; signature?: string }?,
    ])[] = [
      ['the reports have a certificate for A, and r1 proposed B', [r0, r1, r3], ['1=B']],
      ['r1 proposed B as well, and no report has it', [r0, r1, r3], ['1=A', '2=B']],
      ['r1 proposed 2=A as well', [r0, r1, r3], ['1=A', '2=A']],
      ['r1 included only two reports', [r0, r1], ['1=A']],
      ['r1 included one report twice', [r0, r1, r1], ['1=A']],
      ['a certificate has only two signatures', [r1, report(run, 'r0', 1), weak], ['1=B']],
      [
        'a report was changed after it was signed',
        [r1, r3, { ...r0, certificates: [] }, report(run, 'r2', 1)],
        [],
      ],
      ['a report is for another view', [r0, r1, report(run, 'r3', 5)], ['1=A']],
      ['r3 is not the primary of view 1', [r0, r1, r3], ['1=A'], { from: 'r3' }],
      ['r1 did not sign its proposal', [r0, r1, r3], ['1=A'], { signature: 'forged' }],
    ]
    for (const [why, reports, texts, { from = 'r1', signature } = {}] of wrong) {
      const twin = newView(run.branch(), 'r2', from, 1, reports, texts, signature)
      // What r2 does with the next proposal shows whether it is in view 1.
      say(twin, 'r2', 'r1', 'prePrepare', '9=Z', { view: 1 })
      if (said(twin, 'r2', 'prepare').length > 0) twin.fail(`r2 entered view 1, although ${why}`, rules.enter)
    }
    newView(run, 'r2', 'r1', 1, [r0, r1, r3], ['1=A'])
    if (!said(run, 'r2', 'prepare').includes('1=A'))
      run.fail('r1 started view 1 with a valid newView, but r2 did not prepare A', rules.help)
  })

  test('prepares every proposal of a new view', {
    meta: {
      rung: 2,
      points: 2,
      section: SHOWS,
      expected:
        'r2 has executed 1=A. It prepares all of 1=A, 2=no-op and 3=B in view 1, and executes no-op and B once they are committed',
      why: 'other replicas may still need a quorum for A in view 1, and no-op occupies a sequence number like any other command',
      hints: [
        'Which of the three proposals does r2 skip, when it prepares or when it executes?',
        'Prepare every proposal of a new view, and execute everything after the last executed sequence number.',
      ],
    },
  }, () => {
    const run = alone('r2')
    say(run, 'r2', 'r0', 'prePrepare', '1=A')
    for (const type of ['prepare', 'commit'] as const)
      for (const name of ['r1', 'r3']) say(run, 'r2', name, type, '1=A')
    const names = ['r0', 'r1', 'r3']
    const proofs = ['1=A', '3=B'].map((text) => certificate(run, names, text))
    const texts = ['1=A', '2=no-op', '3=B']
    newView(
      run,
      'r2',
      'r1',
      1,
      names.map((by) => report(run, by, 1, proofs)),
      texts,
    )
    for (const text of texts)
      if (
        !run.sent.some(({ from, body }) => from === 'r2' && body.type === 'prepare' && isAbout(body, text, 1))
      )
        run.fail(`r1 started view 1 with ${texts.join(', ')}, but r2 did not prepare ${text} in view 1`)
    for (const type of ['prepare', 'commit'] as const)
      for (const text of texts) for (const name of ['r0', 'r3']) say(run, 'r2', name, type, text, { view: 1 })
    if (executed(run, 'r2') !== texts.join(' '))
      run.fail(`r2 should have executed 1=A 2=no-op 3=B, but executed ${executed(run, 'r2') || 'nothing'}`)
  })

  test('ignores a stale or duplicate newView', {
    meta: {
      rung: 2,
      points: 1,
      section: SHOWS,
      expected:
        'r3 is in view 2, and ignores both a newView for view 1 and a duplicate of the one for view 2',
      why: 'otherwise r3 could prepare two commands for one sequence number, or vote in a view that its report has closed',
      hints: [
        'Accept a newView exactly if its view is later than state.view, or the same while state.isChanging is true.',
      ],
    },
  }, () => {
    const run = alone('r3')
    const reports = (view: number) => ['r0', 'r1', 'r2'].map((by) => report(run, by, view))
    newView(run, 'r3', 'r2', 2, reports(2), [])
    say(run, 'r3', 'r2', 'prePrepare', '1=A', { view: 2 })
    if (!said(run, 'r3', 'prepare').includes('1=A'))
      run.fail('r2 started view 2, but r3 did not prepare its proposal', rules.help)
    for (const [from, view] of [
      ['r1', 1],
      ['r2', 2],
    ] as const) {
      const twin = newView(run.branch(), 'r3', from, view, reports(view), [])
      say(twin, 'r3', from, 'prePrepare', '1=B', { view })
      if (said(twin, 'r3', 'prepare').includes('1=B'))
        twin.fail(`r3 had prepared 1=A in view 2, but prepared 1=B after a newView for view ${view}`)
    }
  })
})

/** The names of four replicas, in the order in which they lead. */
const ALIKE = ['r1', 'r10', 'r2', 'r3'] as const

describe('replica identity', () => {
  test('distinguishes r1 from r10', {
    meta: {
      rung: 2,
      points: 1,
      section: SILENT,
      expected:
        'among r1, r10, r2 and r3, only r1 acts and is followed as primary of view 4, and only r10 as primary of view 1',
      why: "one replica's name can be a prefix of another's",
      hints: ["How do you compare a name with the primary's? Use ===."],
    },
  }, () => {
    for (const [primary, other, view] of [
      ['r1', 'r10', 4],
      ['r10', 'r1', 1],
    ] as const) {
      const begins = (run: ScriptedRun, to: string, from: string) =>
        newView(
          run,
          to,
          from,
          view,
          [primary, 'r2', 'r3'].map((by) => report(run, by, view)),
          [],
        )
      const backup = alone(other, ALIKE)
      if (
        proposedBy(
          backup.branch(),
          other,
          ['r2', 'r3'].map((by) => report(backup, by, view)),
        ) !== null
      )
        backup.fail(`${other} started view ${view}, which ${primary} leads`)
      submit(begins(backup, other, primary), other, 'A', 'ann').deliver({ type: 'submit' })
      if (said(backup, other, 'prePrepare').length > 0)
        backup.fail(`${other} proposed a command in view ${view}, which ${primary} leads`)
      say(backup, other, primary, 'prePrepare', '1=B', { view })
      if (!said(backup, other, 'prepare').includes('1=B'))
        backup.fail(`${primary} leads view ${view}, but ${other} did not prepare its proposal`)
      const led = begins(alone('r2', ALIKE), 'r2', other)
      say(led, 'r2', primary, 'prePrepare', '1=A', { view })
      if (said(led, 'r2', 'prepare').length > 0)
        led.fail(`${other} started view ${view}, which ${primary} leads, and r2 entered it`)
      const told = begins(alone('r2', ALIKE), 'r2', primary)
      say(told, 'r2', other, 'prePrepare', '1=A', { view })
      if (said(told, 'r2', 'prepare').length > 0)
        told.fail(`r2 prepared what ${other} proposed in view ${view}, which ${primary} leads`)
    }
  })

  test('ignores a report replayed by another replica', {
    meta: {
      rung: 2,
      points: 1,
      section: SILENT,
      expected:
        "r1 asks for view 6, and r10 replays r1's old report for view 2. When r10 asks for view 6 too, r2 starts that view; likewise with the roles swapped",
      why: 'an old report has a valid signature, so a faulty replica could replay it to block every view',
      hints: [
        'Who sent this report, and who signed it?',
        "Accept a report only from the replica that signed it, because that replica's messages arrive in order.",
      ],
    },
  }, () => {
    for (const [one, other] of [
      ['r1', 'r10'],
      ['r10', 'r1'],
    ] as const) {
      const run = alone('r2', ALIKE)
      ask(run, 'r2', report(run, one, 6))
      run.receive('r2', other, { type: 'viewChange', ...report(run, one, 2) } as unknown as Body)
      ask(run, 'r2', report(run, other, 6))
      if (!run.sent.some(({ from, body }) => from === 'r2' && body.type === 'newView' && body['view'] === 6))
        run.fail(`${one}, ${other} and r2 asked for view 6, but r2 did not start it`)
    }
  })
})

describe('faulty primaries', () => {
  test('replaces a silent primary', {
    meta: {
      rung: 2,
      points: 2,
      section: SILENT,
      expected:
        'with r0 silent among four replicas, or r0 and r1 among seven, all the others execute A within 5 seconds, and then B',
      why: 'agreement is useless without progress',
      hints: [
        'What is each replica waiting for at the end of the trace? If the next primary is silent too, does another timeout lead to the view after it?',
        'Once a quorum has asked for a view, call startTimeout, and ask for the next view when it expires.',
      ],
    },
  }, () => {
    expecting(
      'r3 keeps asking for view 1, and moves on to view 2 one timeout after a quorum has asked for view 1 or later',
      timesAViewChangeByItsQuorum,
    )
    for (const [replicas, silent] of [
      [4, ['r0']],
      [7, ['r0', 'r1']],
    ] as const) {
      const run = submit(start({ replicas, silent }), 'r3', 'A', 'ann').wait(5000)
      const loyal = namesOf(replicas).slice(silent.length)
      expectExecuted(run, loyal, ['A'])
      submit(run, 'r2', 'B', 'bob').wait(100)
      expectExecuted(run, loyal, ['A', 'B'])
      expectAnswers(run, ['ann', 'bob'])
    }
  })

  test('replaces an equivocating primary', {
    meta: {
      rung: 2,
      points: 2,
      section: SILENT,
      expected:
        'r0 proposes A to some backups and B to others, or a command to only one, and then stays silent or votes. Within 500 ms, all backups execute both commands in the same order and reply to the clients',
      why: 'an equivocating primary must not block a sequence number forever',
      hints: [
        'Which command does the new view start with, and what happens to the other one?',
        'The new primary proposes everything that is still in state.wanted.',
      ],
    },
  }, () => {
    for (const told of ['AAB', 'ABA', 'BAA', 'A--', '-B-'])
      for (const votes of ['', 'A', 'AB']) {
        const run = submit(submit(twoThings(told, votes), 'r1', 'A', 'ann'), 'r2', 'B', 'bob').wait(500)
        expectExecuted(run, ['r1', 'r2', 'r3'], ['A', 'B'])
        expectAnswers(run, ['ann', 'bob'])
      }
  })
})

const CAN_LIE = [['r0'], ['r1'], ['r2'], ['r3']] as const

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 4,
      section: ANY,
      expected:
        'one replica follows every rule through many views, whatever its correct and Byzantine peers send and whenever its timer fires',
      why: 'safety and progress depend on every correct replica following each rule',
      covers: ["If you don't, you still have to vote on it."],
      hints: [
        'Read the trace from the end. Which view is the replica in, and which valid votes and reports has it received?',
      ],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    expectRulesAtScale()
  })

  test('stays safe and live in random runs with a Byzantine replica', {
    meta: {
      rung: 3,
      points: 3,
      section: ANY,
      expected:
        'in random runs with a Byzantine replica, message loss, partitions and repeated view changes, correct replicas never execute different commands at the same sequence number, and eventually reply to their clients',
      why: 'code that tolerates each of these faults alone can still fail when they coincide',
      hints: [
        'Follow the trace to the first lie or missing message. How does each correct replica react to it?',
      ],
      hintFor: {
        Agreement:
          'Find the two executions that differ. Which certificate should have carried the first command into the later view?',
        AnswersInTheEnd:
          'Look at the last view of each replica. What is it waiting for, and does a timer still repeat its report or move it on?',
      },
    },
  }, () => {
    const requests = ['A', 'B', 'C', 'D'].map((command, i) => ({
      atMs: 1 + 150 * i,
      client: `c${i}`,
      to: `r${i}`,
      body: { type: 'submit', command },
    }))
    expect(
      simulated(() => cluster({ properties: ['Agreement', 'AnswersInTheEnd'], delayMs: [1, 20] }), {
        runs: 12,
        run: (n) => ({
          untilMs: 8000,
          maxSteps: 20_000,
          requests,
          faults: {
            untilMs: 1500,
            sparesClients: true,
            traitors: [...CAN_LIE[n % 4]!],
            lies: n < 4 ? 0.9 : 0.4,
            loss: n < 8 ? 0.1 : 0,
            partitions: n % 3,
            partitionMs: 300,
          },
        }),
        faults: ['a traitor', 'losses', 'partitions'],
        sometimes: { type: 'execute' },
      }),
    ).toHold()
    expect(
      simulated(() => cluster({ properties: ['Agreement', 'AnswersInTheEnd'], delayMs: [1, 20] }), {
        runs: 5,
        strategy: 'rounds',
        run: () => ({
          untilMs: 60_000,
          maxSteps: 20_000,
          requests,
          faults: { untilMs: 6000, sparesClients: true, loss: 0.1, partitions: 10, pauses: 10 },
        }),
        faults: ['losses', 'partitions', 'pauses'],
        sometimes: { type: 'execute' },
      }),
    ).toHold()
    getsPastARepeatedCommand()
  })
})

/** View changes can leave one command with two sequence numbers. Random runs get there only now and then. */
function getsPastARepeatedCommand(): void {
  const run = alone('r2')
  const names = ['r0', 'r1', 'r3']
  const texts = ['1=A', '2=A', '3=B']
  const proofs = texts.map((text) => certificate(run, names, text))
  const reports = names.map((by) => report(run, by, 1, proofs))
  newView(run, 'r2', 'r1', 1, reports, texts)
  for (const type of ['prepare', 'commit'] as const)
    for (const text of texts) for (const name of names) say(run, 'r2', name, type, text, { view: 1 })
  withHint(
    'A command can have two sequence numbers. Execute each number, or the later ones wait forever.',
    () => {
      if (!executed(run, 'r2').includes('3=B'))
        run.fail('a quorum committed 1=A, 2=A and 3=B, but r2 never executed B')
    },
  )
}

/** r0 proposes A to r1 and r2, and B to r3, and commits both. */
function firstPrimaryLies(): ScriptedRun {
  const run = deaf(start({ silent: ['r0'] }), 'r0')
  for (const [to, text] of [
    ['r1', '1=A'],
    ['r2', '1=A'],
    ['r3', '1=B'],
  ] as const) {
    say(run, to, 'r0', 'prePrepare', text)
    tell(run, to, 'r0', 'commit', text)
  }
  return tell(run, 'r3', 'r0', 'prepare', '1=A')
}

/** Gives these replicas certificates for 1=A and lets the first one execute it, unknown to all others. */
function executedBy(run: ScriptedRun, names: readonly string[]): ScriptedRun {
  const real = names.filter((name) => run.model.assignment[name]!.role !== 'silent')
  if (real.includes('r0')) submit(run, 'r0', 'A', 'ann').deliver({ type: 'submit' })
  for (const to of real)
    for (const from of ['r0', ...names.filter((name) => name !== 'r0')])
      if (to !== from) say(nothingInFlight(run), to, from, from === 'r0' ? 'prePrepare' : 'prepare', '1=A')
  for (const from of names) if (from !== names[0]) say(nothingInFlight(run), names[0]!, from, 'commit', '1=A')
  expectExecuted(run, [names[0]!], ['A'])
  return nothingInFlight(run)
}

const nothingInFlight = (run: ScriptedRun) => {
  for (const name of namesOf(4)) run.drop({ from: name })
  return run
}

/** r2 has executed A with the help of r3 and r0. r0 denies it, and r1 leads view 1. A client waits for B. */
function reporterLies(): ScriptedRun {
  const run = deaf(start({ silent: ['r0'] }), 'r0')
  executedBy(run, ['r2', 'r3', 'r0'])
  submit(run, 'r1', 'B', 'bob').deliver({ type: 'submit' })
  for (const by of ['r0', 'r1']) ask(nothingInFlight(run), 'r3', report(run, by, 1))
  nothingInFlight(run)
  ask(run, 'r1', report(run, 'r0', 1))
  ask(run, 'r1', report(run, 'r3', 1, [certificate(run, ['r0', 'r2', 'r3'], '1=A')]))
  run.drop({ type: 'viewChange' }).drop({ type: 'request' }).drop({ seq: 2 })
  for (const to of ['r2', 'r3']) tell(run, to, 'r0', 'commit', '1=A', { view: 1 })
  return run
}

/** r0 has executed A with the help of r2 and r1. r1 leads view 1, and proposes something else to r2 and r3. */
function nextPrimaryLies(): ScriptedRun {
  const run = deaf(start({ silent: ['r1'] }), 'r1')
  executedBy(run, ['r0', 'r2', 'r1'])
  const proof = certificate(run, ['r0', 'r1', 'r2'], '1=A')
  for (const by of ['r1', 'r3']) ask(nothingInFlight(run), 'r2', report(run, by, 1))
  for (const by of ['r1', 'r2']) ask(nothingInFlight(run), 'r3', report(run, by, 1))
  nothingInFlight(run)
  const reports = [report(run, 'r1', 1), report(run, 'r2', 1, [proof]), report(run, 'r3', 1)]
  for (const [to, text] of [
    ['r0', '1=A'],
    ['r2', '1=fake'],
    ['r3', '1=fake'],
  ] as const) {
    if (to !== 'r0') tell(run, to, 'r1', 'prePrepare', text, { view: 1 })
    tell(run, to, 'r1', 'commit', text, { view: 1 })
    beginView(run, to, 'r1', 1, reports, [text])
  }
  return beginView(run, 'r3', 'r1', 1, reports, ['1=A'])
}

/** r0 has executed A with the help of r2 and r3. r3 reports something else, and r1 leads view 1. */
function backupLies(): ScriptedRun {
  const run = deaf(start({ silent: ['r3'] }), 'r3')
  executedBy(run, ['r0', 'r2', 'r3'])
  for (const by of ['r1', 'r3']) ask(nothingInFlight(run), 'r2', report(run, by, 1))
  nothingInFlight(run)
  const forged = {
    ...certificate(run, ['r3'], '1=fake'),
    signatures: certificate(run, ['r3', 'r3', 'r3'], '1=fake').signatures,
  }
  ask(run, 'r1', report(run, 'r3', 1, [forged]))
  ask(run, 'r1', report(run, 'r2', 1, [certificate(run, ['r0', 'r2', 'r3'], '1=A')]))
  ask(run, 'r1', report(run, 'r3', 1))
  run.drop({ type: 'viewChange' }).drop({ type: 'request' })
  for (const to of ['r0', 'r2']) tell(run, to, 'r3', 'commit', '1=fake', { view: 1 })
  return run
}

describe('every schedule', () => {
  test('agrees in every schedule with a Byzantine replica', {
    meta: {
      rung: 4,
      points: 2,
      section: ANY,
      expected:
        'correct replicas agree on sequence number 1 in every schedule, whether r0 equivocates, or a faulty replica hides, replaces or forges a certificate during a view change',
      why: 'a Byzantine replica and the network may work together',
      hints: [
        'Find the two quorums in the trace. Which correct replica is in both, and did it vote in a view before it had validated the newView, or after it had left?',
      ],
    },
  }, () => {
    for (const run of [firstPrimaryLies(), reporterLies(), nextPrimaryLies(), backupLies()])
      expect(explored(run, { budgets: { timeouts: 0 }, maxWorlds: 10_000 })).toHold()
  })
})
