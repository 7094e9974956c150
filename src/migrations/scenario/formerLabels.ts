/**
 * Up to 1.5, a stored line could select a message by the first word of its label. This table keeps those words, whatever
 * the labels say now. A protocol of the user's own still has its labels.
 */
import { ownValue } from '../../core/base/ownValue.ts'

export interface StoredBody {
  readonly type: string
  readonly [field: string]: unknown
}

/**
 * By type, the words of a message, separated by spaces. `{a.b}` is a field's value, and `{a?x:y}` depends on whether it is set.
 * In a path, `#` is an object's first key, and `*` its first value.
 */
type Words = { readonly [type: string]: string }

const FIRST_ROW = '{rows.#}={rows.*.value}'

const RAFT: Words = {
  RequestVoteResult: '{voteGranted?vote:no}',
  PreVoteResult: 'would',
  InstallSnapshot: 'snapshot',
  ReadIndex: 'which',
  ReadIndexResult: 'index',
  Forward: 'for',
  write: '{key}={value}',
  cas: '{key}={to} {key}:{from}>{to}',
  read: '{key}?',
  read_ok: '{value}',
  peek: '{key}?',
  peek_ok: '{value}',
}

/** The rows whose pattern matches a protocol's name apply. An exercise's cluster begins with `my-`. */
const FORMER_WORDS: readonly (readonly [protocols: RegExp, words: Words])[] = [
  [/./, { get_ok: '{value}', decision: '{decision}' }],
  [/raft-|paxos|zab|zookeeper|hash-slots|^primary-backup/, { error: '{text}' }],
  [/my-raft-log|my-multi-paxos/, { error: 'not' }],
  [/raft-/, RAFT],
  [/raft-(?!election)/, { AppendEntries: 'Append', AppendEntriesResult: '{success?ok:no}' }],
  [
    /^raft-groups/,
    {
      Bundle: '{messages.0.body.type} {messages.length} {messages.0.body.voteGranted?vote:no}',
      transfer: '{from}',
      total_ok: 'total',
    },
  ],
  [
    /commit$|commit-recovery|cooperative/,
    { vote: '{yes?yes:no}', begin_ok: '{decision}', read_ok: '{tx}', down: '{who}' },
  ],
  [
    /xa/,
    {
      answer: '{outcome}',
      list: '{branches.0} {branches.0?:nothing}',
      begin_ok: '{decision}',
      settled: '{outcome}',
    },
  ],
  [/my-xa/, { branches: '{list.0} {list.0?:no}', byHand: '{decision}', prepared: 'yes' }],
  [
    /saga|tcc/,
    {
      begin_ok: '{outcome} {phase}',
      buy_ok: '{paid?paid:refused}',
      read_ok: '{available}',
      spend_ok: 'took',
    },
  ],
  [/seata/, { begin_ok: '{started?started:locked}', read_ok: '{balance}' }],
  [/outbox|half-message|dual-write/, { pay_ok: '{decision}', place_ok: '{decision}' }],
  [/^deposit/, { pay_ok: 'paid' }],
  [/reconciliation/, { 'all paid': 'all' }],
  [/abd/, { queried: 'has', record: 'store keep', recorded: 'store_ok kept' }],
  [/counter|last-writer|or-set|tombstones/, { state: 'has' }],
  [/^or-set|tombstones/, { get_ok: '{value.0} {value.0?:(empty)}' }],
  [/my-or-set/, { get_ok: '{elements.0} {elements.0?:nothing}' }],
  [/my-gossip/, { get_ok: '{value?:not}' }],
  [/^cart/, { cart: '{cart.items.0}', items_ok: '{items.0}' }],
  [
    /gossip|rumor/,
    { digest: 'has', put: '{key}={value}', rows: `{wants.0?want:} ${FIRST_ROW}`, rumor: FIRST_ROW },
  ],
  [
    /lock-store/,
    { acquire: 'lock', grant: 'lock', read: 'read,', write: '{value}', value: '{value} {value?:0}' },
  ],
  [/my-fencing/, { write: '{token}', value: '{value}' }],
  [/my-range-locks/, { acquire: '{tx}' }],
  [/zk-lock|zookeeper-lock/, { nodes: '{numbers.0}' }],
  [/my-zk-lock/, { write: '{value}' }],
  [/row-locks/, { commit: '{write.row}', copy: '{row}', row: '{row}' }],
  [/mvcc|two-phase-locking/, { rows: '{rows.0.key}={rows.0.value} {rows.0?:no}' }],
  [/cache-aside/, { miss: '{token?lease:}', row: '{value}', updated: 'ok' }],
  [/circuit-breaker|fallback/, { checkout_ok: 'paid paid, ok' }],
  [/^token-bucket/, { call_ok: 'ok', error: 'refused' }],
  [/sessions/, { serve: '{asks}', show_ok: 'basket logged who' }],
  [/rolling-upgrade/, { price: '{cents?cents:amount} cents,', show_ok: 'EUR' }],
  [
    /hash-slots|key-slot/,
    {
      moved: 'MOVED',
      ask: 'ASK',
      tryagain: 'TRYAGAIN',
      crossslot: 'CROSSSLOT',
      slot_ok: 'slot',
      value: '{value}',
    },
  ],
  [
    /hash-slots/,
    {
      get: '{asking?ASKING:}',
      mget: '{asking?ASKING:}',
      values: '{values.0},',
      mget_ok: '{values.0},',
    },
  ],
  [/key-placement/, { join_ok: '{moved}', leave_ok: '{moved}' }],
  [/my-hash-ring/, { locate: '{copies}', locate_ok: '{nodes} {nodes.0?:nobody}' }],
  [/shard-handoff/, { wrong_owner: 'not' }],
  [/id-segments|snowflake/, { next_ok: 'ID', segment: '{first}..{last}' }],
  [/clocks$/, { told: '{stamp} {stamp.ann} {stamp.ms},{stamp.count}' }],
  [/clock-sync/, { poll: 'T1={t1}', time: 'T2={t2}' }],
  [/chandy-lamport/, { payment: '$10' }],
  [/broadcast|my-vector-clock/, { post: '{text}', numbered: '#{number}' }],
  [/causal-broadcast|my-vector-clock/, { write: '{text}' }],
  [/^primary-backup/, { put_ok: 'ok', replicate: 'view v{view.number}' }],
  [/my-primary-backup/, { heartbeat: 'synced', replicate: 'v{view.number}' }],
  [
    /kafka-/,
    {
      alter: 'ISR',
      metadata: 'e{epoch}',
      produce: 'm{sequence}',
      records: 'm{records.0.sequence}',
      applied: 'ok',
      assign: 'start',
    },
  ],
  [/fast-paxos/, { accepted: 'vote' }],
  [/my-paxos/, { prepare: '{ballot}', promise: '{ballot}', accept: '{ballot}', accepted: '{ballot}' }],
  [/multi-paxos|zab|raft-log/, { submit_ok: 'ok,' }],
  [
    /zab|zookeeper$/,
    {
      newEpoch: 'epoch',
      ackEpoch: 'E{report.current} {report.current}: {synced}:',
      newLeader: 'sync',
      sync: 'request asks',
    },
  ],
  [/zab|zookeeper$/, { propose: '{next.epoch}.{next.counter}', submit: '{command}' }],
  [
    /zookeeper$/,
    { write: '{key}={value}', write_ok: 'write', read: '{key}?', read_ok: '{value}', sync_ok: 'sync' },
  ],
  [
    /percolator/,
    {
      time: '{time} {time?:timestamp?} {time?:time?}',
      time_ok: '{time}',
      get: 'read',
      value: '{value}',
      outcome: '{commit?committed:rolled}',
    },
  ],
  [/percolator/, { prewrite: 'lock,', prewritten: 'locked', locked: 'lock', rollback: 'resolve end' }],
  [/commit-wait/, { put_ok: 'ok, dated', get_ok: '{value},' }],
  [
    /^spanner|safe-time/,
    { got: '{value}', read_ok: '{s1}, {values} {value}', write_ok: 'ok', entry: '{step}' },
  ],
  [/-messages/, { order: '{value}', command: 'orders' }],
  [
    /pbft/,
    { prePrepare: 'propose', viewChange: 'view', newView: 'view', history: 'done:', submit_ok: 'done,' },
  ],
]

export function listFormerWords(protocol: string, body: StoredBody): string[] {
  return FORMER_WORDS.filter(([pattern]) => pattern.test(protocol))
    .flatMap(([, words]) => ownValue(words, body.type)?.split(' ') ?? [])
    .flatMap((template) => fillIn(template, body) ?? [])
    .flatMap((word) => [word, word.replace('(empty)', 'nothing')])
}

/** Returns null if the message lacks a field, or the word would be empty. */
function fillIn(template: string, body: StoredBody): string | null {
  let isComplete = true
  const text = template.replace(
    /\{([\w.#*]+)(?:\?(.*?):(.*?))?\}/g,
    (_, path: string, ifSet?: string, ifUnset?: string) => {
      const value = path.split('.').reduce(readPart, body)
      if (ifSet !== undefined) return value ? ifSet : ifUnset!
      isComplete &&= value !== undefined
      return value === null || value === '' ? '(empty)' : String(value)
    },
  )
  return (isComplete && text.split(' ')[0]) || null
}

function readPart(inner: unknown, name: string): unknown {
  if (typeof inner !== 'object' || inner === null) return undefined
  return name === '#'
    ? Object.keys(inner)[0]
    : name === '*'
      ? Object.values(inner)[0]
      : (inner as StoredBody)[name]
}
