/** The cluster in which answers run, and its properties. */
import { type AnyProperty, answer, byHand, defineProtocol, formatValue, labelBy, type Model, makeModel, type Observation, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'

export const PEOPLE = ['ann', 'bob', 'carl'] as const
export const SAFETY = ['CausalOrder', 'DeliveredOnce'] as const

export interface ChatOptions {
  readonly names?: readonly string[]
  readonly properties?: readonly string[]
  readonly delayMs?: readonly [number, number]
}

/** A chat in which every node runs the answer. */
export function protocol(): Protocol {
  const nodes = answer('process')
  return defineProtocol({
    name: 'vector-clock',
    says: 'a chat in causal order',
    cluster: [...PEOPLE],
    roles: () => nodes,
label: labelBy({
write: ({ text }) => ['write', formatValue(text)],
post: ({ text, stamp }) => ['post', `${formatValue(text)}, vector [${Object.values(stamp as object).join(' ')}]`],
compare: ({ a, b }) => ['compare', `${formatValue(a)} with ${formatValue(b)}`],
compare_ok: ({ relation }) => ['returns', formatValue(relation)],
deliver: ({ text }) => `shows ${nameOf(text)}`,
}),
    requests: { write: { to: 'process', fields: { text: 'q' }, says: 'writes a text' } },
    properties: [causalOrder, deliveredOnce, nothingHeldBack],
  })
}

/** Formats a text for a failure message. */
export function nameOf(text: unknown): string {
  return text === '' ? '(empty)' : String(text)
}

export function chat({ names = PEOPLE, properties = [], delayMs = [1, 1] }: ChatOptions = {}): Model {
  const whole = protocol()
  const chosen = whole.properties.filter(({ name }) => properties.includes(name))
  return makeModel(whole, { names, properties: chosen, options: { delayMs } })
}

type Fold = {
  /** By text: what its writer had been shown before. A text is written where it is shown first. */
  readonly past: { readonly [text: string]: readonly string[] }
  readonly shown: { readonly [node: string]: readonly string[] }
  readonly disturbed: boolean
}

const FIRST: Fold = { past: {}, shown: {}, disturbed: false }

function see(fold: Fold, seen: Observation): Fold {
  if (seen.kind === 'disturbance')
    return ['loss', 'crash', 'partition'].includes(seen.what) ? { ...fold, disturbed: true } : fold
  if (seen.kind !== 'output' || seen.body.type !== 'deliver') return fold
  const text = String(seen.body['text'])
  const own = fold.shown[seen.node] ?? []
  return {
    ...fold,
    past: Object.hasOwn(fold.past, text) ? fold.past : { ...fold.past, [text]: own },
    shown: { ...fold.shown, [seen.node]: [...own, text] },
  }
}

const causalOrder: AnyProperty = property<Fold>({
  name: 'CausalOrder',
  says: 'no node delivers a text before one that causally precedes it',
  first: FIRST,
  see,
  judge: {
    kind: 'always',
    broken({ past, shown }) {
      for (const [node, texts] of Object.entries(shown))
        for (const [i, text] of texts.entries()) {
          const missing = past[text]!.find((earlier) => !texts.slice(0, i).includes(earlier))
          if (missing !== undefined)
            return `${node} showed "${nameOf(text)}" without "${nameOf(missing)}", which its writer had been shown`
        }
      return null
    },
  },
})

const deliveredOnce: AnyProperty = property<Fold>({
  name: 'DeliveredOnce',
  says: 'no node delivers a text twice',
  first: FIRST,
  see,
  judge: {
    kind: 'always',
    broken({ shown }) {
      for (const [node, texts] of Object.entries(shown)) {
        const twice = texts.find((text, i) => texts.indexOf(text) !== i)
        if (twice !== undefined) return `${node} showed ${nameOf(twice)} twice`
      }
      return null
    },
  },
})

const nothingHeldBack: AnyProperty = property<Fold>({
  name: 'NothingHeldBack',
  says: 'once all messages have arrived, every node has delivered every text',
  first: FIRST,
  see,
  judge: {
    kind: 'atRest',
    broken({ past, shown, disturbed }, { names }) {
      if (disturbed) return null
      for (const node of names) {
        const missing = Object.keys(past).find((text) => !shown[node]?.includes(text))
        if (missing !== undefined)
          return `every message has arrived, and ${node} never showed ${nameOf(missing)}`
      }
      return null
    },
  },
})

/** Starts a scripted run that checks causal order and duplicates at every step. */
export function talk(options: ChatOptions = {}): ScriptedRun {
  return byHand(chat({ properties: SAFETY, ...options }))
}

/** Delivers a write request, and leaves the resulting posts in flight. */
export function write(run: ScriptedRun, node: string, text: string): ScriptedRun {
  return run.request(node, { type: 'write', text }, 'user').deliver({ to: node, type: 'write' })
}

/** The texts that a node has shown, in order. */
export function shownAt(run: ScriptedRun, node: string): readonly string[] {
  return run.outputs
    .filter((o) => o.node === node && o.body.type === 'deliver')
    .map((o) => String(o.body['text']))
}
