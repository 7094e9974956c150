/** The rules of the task, and a monitor that holds one node to them while the others chat. */
import { move, type Random, type Specification } from 'splitbrain/checks'

export const rules = {
  write: {
    says: 'On `write`, show the text immediately and send it to every other node in a `post`.',
    hint: 'Show and broadcast every text in the write handler, even while other texts are waiting. Post only your own texts.',
    section: 'Causal broadcast',
    card: 'send the post to the others',
  },
  stamp: {
    says: "The stamp has a count for every person, even if it is 0: the number of that person's texts that the writer has shown, including the new one.",
    hint: "Increment the writer's entry once for each text that you show, and change the counts nowhere else.",
    section: 'Causal broadcast',
    card: 'deliver the post locally',
  },
  order: {
    says: 'Never show a text before all the texts that its writer had shown.',
    hint: "The writer's entry must be exactly one more than your count, and no other entry may exceed your count.",
    section: 'Causal broadcast',
    card: 'a post with vector `v` is ready',
  },
  prompt: {
    says: 'Show a received text as soon as those texts have been shown.',
    hint: 'Keep every waiting text, and check the whole buffer again after each text that you show. Could you have mistaken this text for a duplicate?',
    section: 'Causal broadcast',
    card: 'while a waiting post is ready',
  },
  once: {
    says: 'Show each text only once.',
    hint: 'A duplicate can arrive long after its text was shown, or while it is still in the buffer.',
    section: 'Lost and duplicate posts',
  },
  reply: {
    says: 'Reply to every `compare` immediately.',
    hint: 'Every path through the compare handler has to call ctx.reply(message, ...).',
  },
  unknown: {
    says: 'The relation is `unknown` unless this node has shown both texts.',
    hint: 'Store a stamp when its text is shown, not when it arrives, and look up both texts in a Map.',
    section: 'Vector clocks',
  },
  relation: {
    says: 'Otherwise it is `before` if the writer of `b` had shown `a` when writing it, `after` in the opposite case, and `concurrent` if neither is true.',
    hint: "Compare every person's entry, in both directions and as numbers, before you decide. Keep a copy of the writer's stamp for every text that you show, even an empty one, and never evict it.",
    section: 'Vector clocks',
  },
}

type Stamp = { readonly [name: string]: number }
type Post = { type: 'post'; text: string; stamp: Stamp }
type In = Post | { type: 'write'; text: string } | { type: 'compare'; a: string; b: string }
type Out = Post | { type: 'compare_ok'; relation: string }

interface Text {
  readonly writer: string
  readonly text: string
  readonly stamp: Stamp
}

const FIVE = ['ann', 'bob', 'carl', 'dora', 'emil']
const CHATS = [
  ...[2, 3, 3, 4, 5].map((size) => FIVE.slice(0, size)),
  ['p1', 'p11', 'p', 'p2'],
  Array.from({ length: 20 }, (_, i) => `p${i + 1}`),
]
/** Texts that are easy to confuse with each other, with a name, or with a missing value. */
const AWKWARD_TEXTS = ['', 'constructor', '0', 'ann', 'q', 'Q', 'q ', 'a,b', 'null']

/** In a long chat, two peers write this many texts each. Their names and counts are ambiguous when joined. */
const LONG_CHAT = { names: ['p1', 'p11', 'p2'], texts: 130 }

/** The stage `long chat` is a single run, which would be too expensive to leave to chance. */
export const specification = (
  stage: 'short chats' | 'long chat',
): Specification<In, Out, { type: 'deliver'; text: string }> => ({
  node: 'process',
  rules,
  sends: { post: { text: 'string', stamp: {} }, compare_ok: { relation: 'string' } },
  outputs: { deliver: { text: 'string' } },
  crashes: false,
  duplicates: stage === 'short chats',
  waitsMs: stage === 'short chats' ? [10, 10_000, 100_000] : [],
  restMs: 1,
  calls: stage === 'short chats' ? 1300 : 1,
  setup(trial, random) {
    const isLong = stage === 'long chat'
    const names = isLong ? LONG_CHAT.names : random.choose(CHATS)
    const self = isLong ? names.at(-1)! : random.choose(names)
    const peers = names.filter((name) => name !== self)
    const awkward = random.chance(0.4) ? random.sample(AWKWARD_TEXTS, 6) : []
    const zero: Stamp = Object.fromEntries(names.map((name) => [name, 0]))
    const clocks = new Map(names.map((name) => [name, zero]))
    const texts = new Map<string, Text>()
    const shown = new Set<string>()
    const waiting = new Set<Text>()
    const unsent = new Set<string>()
    let current: In | null = null
    let isAnswered = false

    const create = (writer: string): Text => {
      const clock = clocks.get(writer)!
      const stamp = { ...clock, [writer]: clock[writer]! + 1 }
      const created = { writer, stamp, text: awkward[texts.size] ?? `t${texts.size + 1}` }
      if (writer !== self) clocks.set(writer, stamp)
      texts.set(created.text, created)
      return created
    }
    /** Makes a peer show a text, together with everything that the text depends on. */
    const learn = (peer: string, { stamp }: Text): void => {
      const clock = clocks.get(peer)!
      clocks.set(peer, Object.fromEntries(names.map((name) => [name, Math.max(clock[name]!, stamp[name]!)])))
    }
    const peerWrites = (random: Random, writers = peers): Text => {
      const writer = random.choose(writers)
      const recent = [...texts.values()].slice(-4)
      for (const text of random.sample(recent, random.integer(0, 2))) learn(writer, text)
      return create(writer)
    }
    const post = ({ writer, text, stamp }: Text): void =>
      void trial.deliver(writer, { type: 'post', text, stamp })
    /** Returns a person who wrote a text that this one depends on and that the node hasn't shown. */
    const blockerOf = ({ writer, stamp }: Text): string | undefined =>
      names.find((name) => stamp[name]! - (name === writer ? 1 : 0) > clocks.get(self)![name]!)
    const missing = (): Text[] =>
      [...texts.values()].filter((one) => !shown.has(one.text) && !waiting.has(one))
    const relationOf = (a: string, b: string): string => {
      if (!shown.has(a) || !shown.has(b)) return 'unknown'
      const precedes = (x: Text, y: Text): boolean => y.stamp[x.writer]! >= x.stamp[x.writer]!
      const [first, second] = [texts.get(a)!, texts.get(b)!]
      return precedes(first, second) ? 'before' : precedes(second, first) ? 'after' : 'concurrent'
    }

    const write = (): void => void trial.deliver('user', { type: 'write', text: create(self).text })
    const compare = (pool: readonly string[], random: Random): void => {
      const [a, b] = random.sample(pool, 2)
      if (b !== undefined) trial.deliver('user', { type: 'compare', a: a!, b })
    }
    /** Each peer has shown only the first text of the other, so their stamps mirror each other. */
    const longChat = (): void => {
      const oldest = peers.map(create)
      for (const one of oldest) {
        post(one)
        for (const peer of peers) learn(peer, one)
      }
      for (let n = 1; n < LONG_CHAT.texts; n++) for (const peer of peers) post(create(peer))
      write()
      for (const one of oldest) {
        post(one)
        trial.deliver('user', { type: 'compare', a: one.text, b: [...shown].at(-1)! })
      }
    }

    return {
      identity: { self, peers, config: {} },
      moves: isLong
        ? { longChat: move(1, () => (texts.size === 0 ? [null] : []), longChat) }
        : {
            write: move(2, write),
            post: move(4, (random) => {
              for (let n = random.choose([1, 1, 2, 3]); n > 1; n--) peerWrites(random)
              post(peerWrites(random))
            }),
            late: move(
              3,
              () => missing().map(({ text }) => text),
              (text) => post(texts.get(text)!),
            ),
            // Fills the buffer, and may write or get a duplicate before the oldest missing text arrives.
            backlog: move(0.6, (random) => {
              const writers = random.sample(peers, random.choose([1, 2, 3]))
              const size = random.choose(texts.size < 20 ? [0, 0, 3, 3, 3, 12, 12, 12, 33, 105] : [0, 3])
              for (let n = 0; n < size; n++) peerWrites(random, writers)
              const [oldest, ...rest] = missing()
              for (const one of random.chance(0.5) ? random.sample(rest, rest.length) : rest) post(one)
              if (random.chance(0.7)) write()
              if (rest.length > 0 && random.chance(0.5)) post(random.choose(rest))
              if (oldest !== undefined) post(oldest)
            }),
            // Something happens while a text waits, and the texts that were shown around that time are compared.
            overtaken: move(1.5, (random) => {
              const first = peerWrites(random)
              const writer = random.choose(peers)
              learn(writer, first)
              post(create(writer))
              if (random.chance(0.6)) write()
              if (random.chance(0.4)) post(peerWrites(random))
              const latest = [...texts.keys()].slice(-3)
              if (random.chance(0.3)) compare(latest, random)
              for (const one of missing()) post(one)
              for (let n = 0; n < 2; n++) compare(latest, random)
            }),
            compare: move(4, (random) => {
              const all = [...new Set([...texts.keys(), 'constructor', 'never written'])]
              compare(shown.size > 1 && random.chance(0.7) ? [...shown] : all, random)
            }),
          },
      mayRepeat: ({ body }) => body.type !== 'write',
      mayInterrupt: (_, body) => !isLong && body.type === 'post',
      received({ body }) {
        current = body
        isAnswered = false
        if (body.type === 'write') for (const peer of peers) unsent.add(peer)
        if (body.type !== 'compare' && !shown.has(body.text)) waiting.add(texts.get(body.text)!)
      },
      sent({ to, body }) {
        if (body.type === 'compare_ok') {
          const asked = current?.type === 'compare' && to === 'user' ? current : null
          trial.must(
            asked !== null,
            rules.reply,
            `${self} sent compare_ok to ${to}, who wasn't waiting for it`,
          )
          const right = relationOf(asked!.a, asked!.b)
          const rule = right === 'unknown' ? rules.unknown : rules.relation
          trial.must(
            body.relation === right,
            rule,
            `${self} compared "${asked!.a}" with "${asked!.b}", and replied ${body.relation} instead of ${right}`,
          )
          isAnswered = true
          return
        }
        const own = texts.get(body.text)
        trial.must(own?.writer === self, rules.write, `${self} posted "${body.text}", which it didn't write`)
        const wrong = Object.keys({ ...zero, ...body.stamp }).find(
          (name) => body.stamp[name] !== own!.stamp[name],
        )
        trial.must(
          wrong === undefined,
          rules.stamp,
          () =>
            `the stamp of "${body.text}" has ${body.stamp[wrong!] ?? 'no entry'} for ${wrong}, instead of ${own!.stamp[wrong!] ?? 'none'}`,
        )
        if (current?.type === 'write' && current.text === body.text) unsent.delete(to)
      },
      emitted({ text }) {
        const one = texts.get(text)
        trial.must(!shown.has(text), rules.once, `${self} showed "${text}" twice`)
        trial.must(waiting.delete(one!), rules.order, `${self} showed "${text}", which it has never received`)
        const blocker = blockerOf(one!)
        trial.must(
          blocker === undefined,
          rules.order,
          `${self} showed "${text}" while an earlier text of ${blocker} was missing`,
        )
        shown.add(text)
        learn(self, one!)
      },
      handled() {
        const due = [...waiting].find((one) => blockerOf(one) === undefined)
        const rule = due?.writer === self ? rules.write : rules.prompt
        trial.must(!due, rule, `${self} did not show "${due?.text}", although no earlier text is missing`)
        trial.must(
          unsent.size === 0,
          rules.write,
          `${self} did not post its text to ${[...unsent].join(', ')}`,
        )
        trial.must(current?.type !== 'compare' || isAnswered, rules.reply, `${self} did not reply to compare`)
        current = null
      },
    }
  },
})
