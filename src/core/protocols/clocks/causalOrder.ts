/**
 * The properties of causal broadcast.
 *
 * A node emits `{ type: 'wrote', text }` when it broadcasts a text and `{ type: 'deliver', text }` when it
 * delivers one. Texts must be unique.
 */

import { ownValue } from '../../base/ownValue.ts'
import { excusesProgress } from '../../world/choiceKinds.ts'
import { type AnyProperty, type Observation, property } from '../../world/property.ts'
import { requireDistinctTexts } from './distinctPosts.ts'

type Fold = {
  /** The causal predecessors of each text: the texts that its sender had already delivered. */
  readonly past: { readonly [text: string]: readonly string[] }
  /** The texts that each node has delivered, in order. */
  readonly shown: { readonly [node: string]: readonly string[] }
  readonly disturbed: boolean
}

const FIRST: Fold = { past: {}, shown: {}, disturbed: false }

function see(fold: Fold, seen: Observation): Fold {
  if (excusesProgress(seen)) return fold.disturbed ? fold : { ...fold, disturbed: true }
  if (seen.kind !== 'output') return fold
  const text = String(seen.body['text'])
  const delivered = fold.shown[seen.node] ?? []
  if (seen.body.type === 'wrote') return { ...fold, past: { ...fold.past, [text]: delivered } }
  if (seen.body.type === 'deliver')
    return { ...fold, shown: { ...fold.shown, [seen.node]: [...delivered, text] } }
  return fold
}

/** Exported because learners' copies of released protocols import it. */
export const causalOrder: AnyProperty = property<Fold>({
  name: 'CausalOrder',
  says: 'Causal order: no node delivers a post before the posts that its author had seen',
  first: FIRST,
  see,
  judge: {
    kind: 'always',
    broken({ past, shown }) {
      for (const [node, texts] of Object.entries(shown))
        for (const [i, text] of texts.entries()) {
          const missing = (ownValue(past, text) ?? []).find((earlier) => !texts.slice(0, i).includes(earlier))
          if (missing !== undefined)
            return `${node} sees post ${text} before post ${missing}, on which it depends`
        }
      return null
    },
  },
})

export const deliveredOnce: AnyProperty = property<Fold>({
  name: 'DeliveredOnce',
  says: 'Delivered once: no node delivers a post twice, or a post that nobody wrote',
  first: FIRST,
  see,
  judge: {
    kind: 'always',
    broken({ past, shown }) {
      for (const [node, texts] of Object.entries(shown)) {
        const duplicate = texts.find((text, i) => texts.indexOf(text) !== i)
        if (duplicate !== undefined) return `${node} sees post ${duplicate} twice`
        const stray = texts.find((text) => ownValue(past, text) === undefined)
        if (stray !== undefined) return `${node} sees post ${stray}, which nobody wrote`
      }
      return null
    },
  },
})

/** The invariants of a protocol for which two posts with one text are still two posts. */
export const causalInvariants: readonly AnyProperty[] = [causalOrder, deliveredOnce].map((invariant) =>
  requireDistinctTexts<Fold>(invariant, ({ past }) => Object.keys(past)),
)

/** Requires every node to deliver every text, but only in runs without message loss or crashes. */
export const nothingHeldBack: AnyProperty = property<Fold>({
  name: 'NothingHeldBack',
  says: 'Nothing held back: once all messages have arrived, every node has delivered every post',
  first: FIRST,
  see,
  judge: {
    kind: 'atRest',
    excused: ({ disturbed }) => disturbed,
    broken({ past, shown, disturbed }, { names }) {
      if (disturbed) return null
      for (const node of names) {
        const missing = Object.keys(past).find((text) => !shown[node]?.includes(text))
        if (missing !== undefined) return `every message has arrived, but ${node} never saw post ${missing}`
      }
      return null
    },
  },
})
