/** Drives one server through all its roles, and tracks the view and log that it must have. */
import { type Body, move, type Specification, type TaskRule } from 'splitbrain/checks'
import { type Entry, label, logText, VIEW_SHAPE, type View, viewText } from './cluster.ts'
import { idOf, type PeerMessage, Peers, type Posted } from './serverPeers.ts'
import { rules } from './serverRules.ts'

type Request = { type: 'put'; value: string } | { type: 'get' }
type Reply = { type: 'put_ok' } | { type: 'get_ok'; value: string | null } | { type: 'error'; code: number }
type Out = Reply | Exclude<PeerMessage, { type: 'view' }> | { type: 'heartbeat'; synced: number }

const [HEARTBEAT_MS, RESEND_MS, CHATTER_MS] = [100, 200, 45]
/** The view service's timeout, by the tested server's position. No rule for the server depends on it. */
const TIMEOUTS_MS = [300, 150, 1000]
const CLIENTS = ['ann', 'ann1', 'bob']
const isSame = (a: Entry, b?: Entry): boolean => b !== undefined && idOf(a) === idOf(b) && a.value === b.value

export const specification: Specification<Request | PeerMessage, Out, never> = {
  node: 'server',
  rules,
  sends: {
    put_ok: {},
    get_ok: { value: 'string?' },
    error: { code: (code) => code === 13 },
    heartbeat: { synced: 'number' },
    replicate: { view: VIEW_SHAPE, log: [{ client: 'string', n: 'number', value: 'string?' }] },
    ack: { number: 'number', length: 'number' },
  },
  outputs: {},
  crashes: true,
  duplicates: true,
  waitsMs: [10, 110, 450],
  restMs: 210,
  calls: 10_000,
  label,
  setup(trial, random) {
    const servers = random.choose([
      ['s1', 's2', 's3'],
      ['s3', 's10', 's1', 's2'],
    ])
    const self = random.choose(servers.slice(0, 3))
    const peers = new Peers(self, servers)
    let view = peers.view
    let log: readonly Entry[] = []
    let [synced, acked, serial] = [1, 0, 0]
    /** Whether the log came from another primary and hasn't been sent on yet. */
    let isInherited = false
    let sentLogs: (readonly Entry[])[] = []
    const requests: Entry[] = []
    /** The requests that the server may append, and those that it still has to answer. */
    const [accepted, waiting] = [new Map<string, Entry>(), new Set<string>()]
    /** The number of replies that each request may still get, and the last one that it got. */
    const [allowance, lastReplies] = [new Map<string, number>(), new Map<string, string>()]
    /** The requests that a new view's log has replaced, and that haven't reached the server as the primary since. */
    const replaced = new Set<string>()
    /** The correct reply to each request that an acknowledgment has covered. */
    const covered = new Map<string, Body>()
    /** True until the server has finished with its last input or acted on it, which proves it durable. */
    let isUnsettled = false
    let [isRestarting, isNewlySynced] = [false, false]
    /** The server's state before its last input, if a crash may have undone that input. */
    let doubt: { readonly view: View; readonly synced: number; reported: number } | null = null
    /** The number of entries at the end of `log` that a crash may have kept the server from storing. */
    let unstored = 0
    /** The rule that applied when a primary last sent a log that is shorter than the server's, if one has. */
    let shorterLogRule: TaskRule | null = null

    const isPrimary = (): boolean => view.primary === self

    /**
     * Delivers a message, and repeats it if a crash left it open whether the message took effect. That would repair
     * a half-written disk, so a backup that claims to be synced after the crash is promoted instead.
     */
    function deliver({ from, body }: Posted): void {
      const before = { view, synced, length: log.length }
      trial.deliver(from, body)
      if (isUnsettled) {
        doubt = { ...before, reported: 0 }
        trial.wait(HEARTBEAT_MS)
        const isPromotable = doubt.reported === peers.view.number && peers.view.backup === self
        doubt = null
        if (isPromotable && body.type === 'replicate' && body.view.number === peers.view.number) {
          if (before.synced === synced) unstored = log.length - before.length
          isUnsettled = false
          peers.noteSynced(synced)
          return promote()
        }
      }
      while (isUnsettled) trial.deliver(from, body)
      peers.noteSynced(synced)
    }
    /** Makes the server the primary if it may be, and waits until it sends its log. */
    function promote(): void {
      const next = peers.nextViews().find(({ primary }) => primary === self)
      if (next === undefined) return
      deliver(peers.change(next).at(-1)!)
      while (sentLogs.length === 0) trial.wait(HEARTBEAT_MS)
    }
    /** Until the server acts again, it may be in the view from before the crash or in the new one. */
    function checkInDoubt(body: Out): void {
      if (body.type === 'heartbeat') {
        const what = `${self} reported synced ${body.synced} instead of ${synced}`
        trial.must(body.synced === synced || body.synced === doubt!.synced, rules.synced, what)
        doubt!.reported = body.synced
        trial.done('send a heartbeat')
      } else if (body.type === 'replicate') {
        const sent = viewText(body.view)
        const isKnown = sent === viewText(view) || sent === viewText(doubt!.view)
        trial.must(isKnown, rules.view, `${self} sent its log for ${sent}, which it has never received`)
      }
    }
    function request(kind: number, client: string): void {
      const value = [`v${++serial}`, null, null, ''][kind] ?? null
      trial.deliver(client, value === null ? { type: 'get' } : { type: 'put', value })
    }
    const foreignEntry = (): Entry => ({ client: 'zoe', n: ++serial, value: `v${serial}` })
    const currentLogs = (): number[] => (view === peers.view ? sentLogs.map((_, i) => i) : [])

    function adopt(next: View): void {
      if (next.number <= view.number) return
      view = next.number === peers.view.number ? peers.view : next
      acked = -1
      sentLogs = []
      trial.done('send its log to the backup')
      if (isPrimary()) return
      for (const id of waiting) trial.owes(`reply to ${id}`, rules.deposed, 0)
      accepted.clear()
    }

    function receiveAck(length: number): void {
      acked = Math.max(acked, length)
      let value: string | null = null
      for (const entry of log.slice(0, length)) {
        value = entry.value ?? value
        covered.set(idOf(entry), entry.value === null ? { type: 'get_ok', value } : { type: 'put_ok' })
        if (waiting.has(idOf(entry))) trial.owes(`reply to ${idOf(entry)}`, rules.reply, 0)
      }
    }

    function checkLog(to: string, sentView: View, sent: readonly Entry[]): void {
      const what = (): string => `${self} sent ${logText(sent)} to ${to} for ${viewText(sentView)}`
      const isCurrent = viewText(sentView) === viewText(view)
      trial.must(isCurrent, rules.view, () => `${what()}, but it should be in ${viewText(view)}`)
      trial.must(isPrimary() && to === view.backup, rules.resend, what)
      const differs = log.findIndex((entry, i) => !isSame(entry, sent[i]))
      const isKept = differs < 0 || differs >= log.length - unstored
      const added = sent.slice(differs < 0 ? log.length : differs)
      // Failing to replace a log can't explain missing entries.
      const suspect = shorterLogRule === rules.replace && sent.length < log.length ? null : shorterLogRule
      trial.must(
        isKept && added.every((entry) => isSame(entry, accepted.get(idOf(entry)))),
        isInherited ? (suspect ?? rules.inherit) : rules.keepLog,
        () =>
          `${what()}, which is not ${logText(log.slice(0, log.length - unstored))} followed by new requests`,
      )
      const ids = new Set(sent.map(idOf))
      trial.must(ids.size === sent.length, rules.append, () => `${what()}, which has a request twice`)
      if (sentLogs.at(-1)?.length !== sent.length) sentLogs.push(sent)
      log = sent
      unstored = 0
      isInherited = isUnsettled = false
      if ([...waiting].every((id) => ids.has(id))) trial.done('send its log to the backup')
    }

    function checkReply(id: string, reply: Reply): void {
      const what = `${self} replied ${label(reply)} to ${id} in ${viewText(view)}`
      const left = allowance.get(id) ?? 0
      const isRepeated = lastReplies.get(id) === identify(reply)
      trial.must(
        left > 0 || isRepeated,
        rules.once,
        `${what}, although that request wasn't waiting for a reply`,
      )
      allowance.set(id, Math.max(0, left - 1))
      lastReplies.set(id, identify(reply))
      if (reply.type === 'error') trial.must(!isPrimary(), rules.reject, what)
      else {
        const correct = covered.get(id)
        trial.must(isPrimary(), rules.reject, what)
        trial.must(
          correct !== undefined,
          rules.wait,
          `${what}, before the backup had acknowledged the request`,
        )
        trial.must(identify(reply) === identify(correct!), rules.value, `${what}, instead of ${label(correct!)}`)
      }
      waiting.delete(id)
      trial.done(`reply to ${id}`)
    }

    return {
      identity: {
        self,
        peers: [...servers.filter((name) => name !== self), 'views'],
        config: { servers, timeoutMs: TIMEOUTS_MS[servers.indexOf(self)]! },
      },
      moves: {
        request: move(4, (random) => request(random.integer(0, 3), random.choose(CLIENTS))),
        changeView: move(
          3,
          () => peers.nextViews(),
          (next, random) => {
            const news = peers.change(next)
            for (const posted of random.choose([news, news, news.slice(-1), news.slice(0, 1), []]))
              deliver(posted)
          },
        ),
        // The server misses the view without its partner, and the next one looks like the one before.
        samePair: move(
          1,
          () => peers.nextViews().filter(({ primary }) => primary === peers.view.primary),
          (missed) => {
            const pair = peers.view
            if (view === pair && sentLogs.length > 0) deliver(peers.store(sentLogs.at(-1)!))
            peers.change(missed)
            for (const posted of peers.change({ ...pair, number: missed.number + 1 })) deliver(posted)
            trial.wait(2 * HEARTBEAT_MS + 10)
          },
        ),
        replicate: move(
          4,
          () => (peers.view.backup === self ? [true, false] : []),
          (arrives, random) => {
            const foreign = foreignEntry()
            const posted = peers.extend([random.choose([foreign, requests.at(-1) ?? foreign])])
            if (arrives) deliver(posted)
          },
        ),
        // A longer log overtakes a shorter one, and the backup may restart between the two.
        overtake: move(
          2,
          () => (peers.view.backup === self ? [null] : []),
          (_, random) => {
            const shorter = peers.extend([foreignEntry()])
            deliver(peers.extend([foreignEntry()]))
            if (random.chance(0.5)) trial.crash()
            deliver(shorter)
            if (random.chance(0.5)) promote()
          },
        ),
        ack: move(3, currentLogs, (i, random) => {
          const posted = peers.store(sentLogs[i]!)
          if (random.choose([true, true, false])) deliver(posted)
        }),
        lateMessage: move(
          3,
          () => peers.posted.map((_, i) => i),
          (i) => deliver(peers.posted[i]!),
        ),
        // Messages that bring no news must not keep the primary from resending its log.
        chatter: move(
          1.5,
          () => (isPrimary() && acked < log.length ? peers.posted.map((_, i) => i) : []),
          (i) => {
            for (let ms = 0; ms <= RESEND_MS; ms += CHATTER_MS) {
              deliver(peers.posted[i]!)
              trial.wait(CHATTER_MS)
            }
          },
        ),
        // A replaced primary, whose log may be longer, rejoins as the backup and later leads again.
        rejoin: move(
          1,
          () =>
            peers.view.primary === self ? peers.nextViews().filter(({ primary }) => primary !== self) : [],
          (next, random) => {
            for (let n = random.choose([0, 1, 3]); n > 0; n--) request(0, 'ann')
            const news = peers.change(next)
            if (random.chance(0.5)) news.forEach(deliver)
            const back = peers.nextViews().find(({ backup }) => backup === self)!
            // The new primary's log may arrive ahead of the view.
            for (const posted of peers.change(back).slice(random.choose([0, 1]))) deliver(posted)
            for (let n = random.choose([1, 0, 2]); n > 0 && peers.view.backup === self; n--)
              deliver(peers.extend([foreignEntry()]))
            if (random.chance(0.3)) trial.crash()
            if (random.chance(0.7)) promote()
          },
        ),
      },
      probe: promote,
      // `lateMessage` repeats the peers' messages. Retries of requests that the log has lost come first.
      mayRepeat({ op }) {
        if (op === null) return false
        return !isPrimary() || replaced.size === 0 || replaced.has(idOf(op))
      },
      started() {
        isRestarting = true
      },
      received({ from, op, body }) {
        if (body.type === 'put' || body.type === 'get') {
          const entry = { client: op!.client, n: op!.n, value: body.type === 'put' ? body.value : null }
          requests.push(entry)
          if (isPrimary()) replaced.delete(idOf(entry))
          waiting.add(idOf(entry))
          allowance.set(idOf(entry), (allowance.get(idOf(entry)) ?? 0) + 1)
          if (isPrimary()) accepted.set(idOf(entry), entry)
          else trial.owes(`reply to ${idOf(entry)}`, rules.reject, 0)
          return
        }
        if (body.type === 'ack') return body.number === view.number ? receiveAck(body.length) : undefined
        if (body.view.number < view.number) return
        isUnsettled ||= body.view.number > view.number
        adopt(body.view)
        if (body.type === 'view') return
        isNewlySynced = view.number > synced
        if (body.log.length < log.length) shorterLogRule = isNewlySynced ? rules.replace : rules.longer
        if (isNewlySynced || body.log.length > log.length) {
          for (const entry of log.filter((old, i) => !isSame(old, body.log[i])))
            if (CLIENTS.includes(entry.client)) replaced.add(idOf(entry))
          log = body.log
          synced = view.number
          isInherited = isUnsettled = true
        }
        trial.owes(`acknowledge ${body.log.length} entries to ${from}`, rules.ack, 0)
      },
      sent({ to, op, body }) {
        if (doubt !== null) return checkInDoubt(body)
        if (isRestarting && isUnsettled) return
        if (body.type === 'replicate') return checkLog(to, body.view, body.log)
        if (body.type === 'heartbeat') {
          const what = `${self} reported synced ${body.synced} instead of ${synced}`
          trial.must(body.synced === synced || (isUnsettled && body.synced < synced), rules.synced, what)
          if (isNewlySynced && body.synced === synced) isUnsettled = false
          return to === 'views' ? trial.done('send a heartbeat') : undefined
        }
        if (body.type !== 'ack') return checkReply(op === null ? to : idOf(op), body)
        const what = `${self} sent ${label(body)} to ${to} in ${viewText(view)}`
        trial.must(body.number === view.number && to === view.primary, rules.fence, what)
        trial.must(
          synced === view.number && body.length <= log.length,
          shorterLogRule === rules.replace ? rules.replace : rules.ackLength,
          `${self} acknowledged length ${body.length} in ${viewText(view)}, but the primary's log has length ${log.length}`,
        )
        for (let length = 0; length <= body.length; length++)
          trial.done(`acknowledge ${length} entries to ${to}`)
        if (body.length === log.length) isUnsettled = false
      },
      handled() {
        if (!isRestarting && doubt === null) isUnsettled = false
        isRestarting = isNewlySynced = false
        trial.owes('send a heartbeat', rules.heartbeat, HEARTBEAT_MS)
        if (doubt !== null) return
        if (isPrimary() && !isUnsettled && (acked < log.length || waiting.size > 0))
          trial.owes(
            'send its log to the backup',
            acked < 0 && sentLogs.length === 0 ? rules.newView : rules.resend,
            RESEND_MS,
          )
        else trial.done('send its log to the backup')
      },
      crashed() {
        waiting.clear()
      },
    }
  },
}

/** Only a read's reply has a field that matters. */
function identify({ type, value }: Body): string {
  return type === 'get_ok' ? `${type} ${JSON.stringify(value)}` : type
}
