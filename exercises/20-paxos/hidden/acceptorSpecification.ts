/** The rules for acceptors, and a monitor that holds one to them while proposers send it arbitrary requests. */
import { type Body, move, type Specification } from 'splitbrain/checks'
import { HandlerDuties } from '../../shared/handlerDuties.ts'
import { namesOf } from '../../shared/paxosAcceptors.ts'
import { label, quoted, type Reply, type Request, VALUE_SETS } from '../../shared/singleDecree.ts'

export const acceptorRules = {
  promise: {
    says: 'Reply with a `promise` to a `prepare` whose ballot is higher than any that you have promised.',
    hint: 'Compare ballots as numbers, and send the promise to message.from. Ballot 0 is a ballot like any other.',
    section: 'Promises',
    card: 'reply PROMISE(`b`, `vote`)',
  },
  report: {
    says: 'A promise reports your last vote and the ballot of that vote, or `null` and `null` if you have never voted.',
    hint: 'Every vote, and nothing else, updates vballot and vval. Sync both before you send accepted, and remember that 0 and "" are falsy.',
    section: 'Durable promises and votes',
    card: 'set `promised = b` and `vote = (b, v)`',
  },
  vote: {
    says: 'Vote for an `accept` unless you have promised a higher ballot, and send `accepted` to every proposer.',
    hint: 'The ballot may equal your promise or exceed it. Use ctx.broadcast, with the ballot and value of the request.',
    section: 'The two phases of a ballot',
    card: 'send ACCEPTED(`b`, `v`) to every learner',
  },
  keep: {
    says: 'A vote also counts as a promise, and you never promise or vote in a ballot below your promise, even after a crash.',
    hint: 'Both handlers have to raise the promise and sync it before they send anything, and nothing may lower it.',
    section: 'Promises',
  },
}

type LastVote = { readonly vballot: number | null; readonly vval: string | null }

/** The proposers use the ballots from one of these numbers on. */
const FIRST_BALLOTS = [0, 0, 0, 5, 95, 995, 2 ** 32 - 5]

const describe = ({ vballot, vval }: LastVote): string =>
  vballot === null && vval === null ? 'no vote' : `${quoted(vval)} in ballot ${vballot}`

export const acceptorSpecification: Specification<Request, Reply> = {
  node: 'acceptor',
  rules: acceptorRules,
  sends: {
    promise: { ballot: 'number', vballot: 'number?', vval: 'string?' },
    accepted: { ballot: 'number', value: 'string' },
  },
  outputs: {},
  crashes: true,
  duplicates: true,
  waitsMs: [10, 5000],
  restMs: 1,
  calls: 6000,
  label,
  setup(trial, random) {
    const rules = acceptorRules
    const peers = namesOf('p', random.choose([2, 1, 3, 3, 5]))
    const values = random.sample(random.choose(VALUE_SETS), random.choose([2, 3]))
    // The acceptor can't see the other acceptors, so any value is legal in any ballot, as long as it is the only one.
    const first = random.choose(FIRST_BALLOTS)
    const proposals = Array.from({ length: 13 }, () => ({
      owner: random.choose(peers),
      value: random.choose(values),
    }))
    const duties = new HandlerDuties(trial, 'a1')
    const requests = new Set<string>()
    const replies = new Set<string>()
    /** Duties depend on the highest ballot that a1 has received, and bans on the highest that it has revealed. */
    let [received, promised] = [-1, -1]
    /** The votes that could be a1's last. A crash inside a handler leaves more than one. */
    let lastVotes: LastVote[] = [{ vballot: null, vval: null }]

    const request = (type: Request['type'], ballot: number): void => {
      const { owner, value } = proposals[ballot % proposals.length]!
      trial.deliver(owner, type === 'prepare' ? { type, ballot } : { type, ballot, value })
    }
    const near = (offsets: readonly number[]) => (): number[] =>
      offsets.map((offset) => Math.max(received, first - 1) + offset).filter((ballot) => ballot >= 0)
    return {
      identity: { self: 'a1', peers, config: {} },
      moves: {
        prepare: move(1, near([-3, -1, 0, 1, 2, 3]), (ballot) => request('prepare', ballot)),
        accept: move(1, near([-3, -1, 0, 0, 1, 2]), (ballot) => request('accept', ballot)),
        // The last two requests show whether the first one has survived a crash.
        overtake: move(2, near([2, 3]), (ballot, random) => {
          request(random.choose(['prepare', 'accept']), ballot)
          request(random.choose(['prepare', 'accept']), ballot - 1)
          if (random.chance(0.5)) request('prepare', ballot + 1)
        }),
      },
      received({ from, body }) {
        const { type, ballot } = body
        if (type === 'prepare' && ballot > received)
          duties.add(`promise ballot ${ballot} to ${from}`, rules.promise)
        if (type === 'accept' && ballot >= promised) lastVotes.push({ vballot: ballot, vval: body.value })
        if (type === 'accept' && ballot >= received && !requests.has(`accept ${ballot}`))
          for (const to of peers) duties.add(`send its vote in ballot ${ballot} to ${to}`, rules.vote)
        requests.add(`${type} ${ballot}`)
        received = Math.max(received, ballot)
      },
      sent({ to, body }) {
        const { type, ballot } = body
        duties.done(
          type === 'promise'
            ? `promise ballot ${ballot} to ${to}`
            : `send its vote in ballot ${ballot} to ${to}`,
        )
        // Repeating an earlier reply is harmless, because the network could have duplicated it.
        if (replies.has(identify(body))) return
        replies.add(identify(body))
        const did = type === 'promise' ? `promised ballot ${ballot}` : `voted in ballot ${ballot}`
        trial.must(ballot >= promised, rules.keep, `a1 ${did} after it had promised ballot ${promised}`)
        promised = ballot
        if (type === 'accepted') {
          const vote = { vballot: ballot, vval: body.value }
          const isRequested = lastVotes.some((one) => describe(one) === describe(vote))
          trial.must(
            isRequested,
            rules.vote,
            `a1 voted for ${describe(vote)}, which no proposer had requested`,
          )
          lastVotes = lastVotes.filter(({ vballot }) => vballot !== null && vballot >= ballot)
          return
        }
        trial.must(
          requests.has(`prepare ${ballot}`),
          rules.promise,
          `a1 ${did}, which no proposer had prepared`,
        )
        const report = { vballot: body.vballot ?? null, vval: body.vval ?? null }
        trial.must(
          lastVotes.some((one) => describe(one) === describe(report)),
          rules.report,
          `a1 reported ${describe(report)} instead of ${describe(lastVotes[0]!)}`,
        )
        trial.must(
          (report.vballot ?? 0) <= ballot,
          rules.keep,
          `a1 ${did} after voting for ${describe(report)}`,
        )
        lastVotes = [report]
        if (report.vballot !== null)
          replies.add(identify({ type: 'accepted', ballot: report.vballot, value: report.vval }))
      },
      handled: () => duties.verify(),
      crashed: () => duties.clear(),
    }
  },
}

/** Two replies are the same if they report the same vote in the same ballot. */
function identify({ type, ballot, value, vballot, vval }: Body): string {
  return JSON.stringify([type, ballot, typeof vval === 'string' ? [vval, vballot] : value])
}
