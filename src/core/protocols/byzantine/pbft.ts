/**
 * Practical Byzantine Fault Tolerance, in which 3f + 1 replicas agree on a sequence of commands even if f of
 * them are Byzantine (Castro & Liskov, OSDI 1999).
 */

import type { Label } from '../../base/label.ts'
import type { Body } from '../../node/node.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { allFaultsExcept, BENIGN_FAULTS, type Tolerance } from '../../world/tolerance.ts'
import { answered, yields } from '../shared/clients.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { loadOf } from '../shared/load.ts'
import { pbftLies } from './pbftLies.ts'
import { pbftPictures } from './pbftPicture.ts'
import {
  executedOnce,
  loyalAgreement,
  loyalAnswers,
  loyalExecutes,
  trueReplies,
  validity,
} from './pbftProperties.ts'
import { pbftReplica } from './pbftReplica.ts'
import type { Certificate, PbftRules, Proposal } from './pbftState.ts'
import { pbftTricks } from './pbftTricks.ts'

const rules: PbftRules = {
  quorum: (n, f) => Math.floor((n + f) / 2) + 1,
  changeQuorum: (n, f) => Math.floor((n + f) / 2) + 1,
  waitsForCommit: () => true,
  preparesTwo: () => false,
  repeated: (certificates) =>
    certificates.reduce<Certificate | null>(
      (best, one) => (best === null || one.view > best.view ? one : best),
      null,
    )?.command ?? null,
  believes: (verify, by, value, signature) => verify(by, value, signature),
  checksNewView: () => true,
  timeout: (baseMs, changes) => baseMs * 2 ** changes,
  checksClient: () => true,
  isNew: (earlier, command) => !earlier.includes(command),
  relays: () => true,
  startsTimer: (replicas, quorum) => replicas >= quorum,
}

const EVERY_FAULT: Tolerance['faults'] = [...BENIGN_FAULTS, 'byzantine']
const ALL_BUT_CRASHES: Tolerance['faults'] = [...allFaultsExcept('crash'), 'byzantine']
/** A client sends each request once, and an isolated replica needs two resends, up to 51 s apart, to catch up. */
const LIMITS: Tolerance['limits'] = { sparesClients: true, calmMs: 120_000 }

const tolerates: readonly Tolerance[] = [
  {
    faults: ALL_BUT_CRASHES,
    limits: LIMITS,
    staysDown: { count: 1, probe: { type: 'submit', command: 'probe' } },
  },
  {
    faults: EVERY_FAULT,
    limits: { ...LIMITS, mayCrash: ['r0', 'r2'] },
    requests: ['r1', 'r3', 'r3', 'r1'].map((to, i) => ({
      atMs: 600 * i,
      client: `c${i}`,
      to,
      body: { type: 'submit', command: `x${i}` },
    })),
    staysDown: { count: 1, among: ['r0', 'r2'], probe: { type: 'submit', command: 'probe' } },
  },
  {
    faults: EVERY_FAULT,
    names: ['r0', 'r1', 'r2', 'r3', 'r4'],
    params: { timeoutMs: 50 },
    except: { AnswersInTheEnd: "a client doesn't retry a request that it sent to a crashed replica" },
  },
  {
    faults: ALL_BUT_CRASHES,
    names: ['r0', 'r1', 'r2', 'r3', 'r4', 'r5', 'r6'],
    limits: { ...LIMITS, traitors: 2 },
    staysDown: { count: 2, probe: { type: 'submit', command: 'probe' } },
  },
]

export const pbft = defineProtocol({
  name: 'pbft',
  source: 'Castro & Liskov, Practical Byzantine Fault Tolerance, OSDI 1999',
  says: '3f + 1 replicas execute the same commands in the same order, even if f of them are Byzantine',
  cluster: ['r0', 'r1', 'r2', 'r3'],
  rules,
  roles: (rule) => ({ replica: pbftReplica(rule) }),
  params: {
    timeoutMs: {
      default: 200,
      says: 'how long a replica waits for a request to execute before it starts a view change',
    },
    views: { default: 1_000_000, says: 'the number of views available, to bound a search' },
  },
  assign: (names, params) => assignAlike('replica', names, params),
  requests: {
    submit: {
      to: 'replica',
      fields: { command: 'A' },
      says: 'submits a command for execution',
      signed: true,
    },
  },
  properties: [
    loyalAgreement,
    loyalExecutes,
    loyalAnswers,
    answered,
    yields,
    validity,
    executedOnce,
    trueReplies,
  ],
  load: loadOf(5, (_rng, i) => ({ type: 'submit', command: `x${i}` })),
  tolerates,
  lies: (said, liar) => [...pbftLies(said, liar), ...pbftTricks(said, liar)],
  label: labelBy({
    submit: ({ command }) => ['submit', formatValue(command)],
    request: ({ command }) => ['REQUEST', formatValue(command)],
    prePrepare: (body) => labelProposal('PRE-PREPARE', body),
    prepare: (body) => labelProposal('PREPARE', body),
    commit: (body) => labelProposal('COMMIT', body),
    viewChange({ view, certificates, trick }) {
      const prepared = (certificates as readonly (Proposal & { view: number })[]).map(
        (one) => `${one.command} prepared as seq ${one.seq} in view ${one.view}`,
      )
      return [
        'VIEW-CHANGE',
        `view ${view}, ${prepared[0] ?? 'nothing prepared'}${trick ? ` (${trick})` : ''}`,
        ...prepared.slice(1),
      ]
    },
    newView({ view, proposals, trick }) {
      const all = (proposals as readonly Proposal[]).map(({ seq, command }) => `${command} as seq ${seq}`)
      return ['NEW-VIEW', `view ${view}, ${all.join(' and ') || 'no proposals'}${trick ? ` (${trick})` : ''}`]
    },
    history: ({ commands }) => ['state transfer', `executed ${formatValue(commands)}`],
    submit_ok: ({ index }) => ['REPLY', '|', `for seq ${index}`],
    execute: ({ index, command }) => `executes ${command}, seq ${index}`,
  }),
  pictures: pbftPictures,
})

/** A replica matches votes by all three fields, so they are all essential. */
function labelProposal(name: string, { command, seq, view }: Body): Label {
  return [name, formatValue(command), `seq ${seq}`, `view ${view}`, '|']
}
