/**
 * The properties of reliable and total order broadcast among crash-stop nodes.
 *
 * As in causal broadcast, a node emits `{ type: 'wrote', text }` when it broadcasts a post and
 * `{ type: 'deliver', text }` when it delivers one. Texts must be unique.
 */
import {
  type AnyProperty,
  type Cluster,
  type Obligation,
  type Observation,
  property,
} from '../../world/property.ts'
import { requireDistinctTexts } from '../clocks/distinctPosts.ts'

type Event = { readonly node: string; readonly text: string }

type Fold = {
  readonly written: readonly Event[]
  readonly delivered: readonly Event[]
  /** The nodes that have ever crashed. All others count as correct. */
  readonly faulty: readonly string[]
}

const FIRST: Fold = { written: [], delivered: [], faulty: [] }

function see(fold: Fold, seen: Observation): Fold {
  if (seen.kind === 'disturbance' && seen.down !== undefined)
    return { ...fold, faulty: [...new Set([...fold.faulty, ...seen.down])].sort() }
  if (seen.kind !== 'output') return fold
  const event = { node: seen.node, text: String(seen.body['text']) }
  if (seen.body.type === 'wrote') return { ...fold, written: added(fold.written, event) }
  if (seen.body.type === 'deliver') return { ...fold, delivered: added(fold.delivered, event) }
  return fold
}

/** Keeps the events sorted, so that their order doesn't multiply the states of a search. */
function added(events: readonly Event[], event: Event): Event[] {
  const key = ({ node, text }: Event): string => `${node} ${text}`
  return [...events, event].sort((a, b) => (key(a) < key(b) ? -1 : 1))
}

/** Obliges every correct node to deliver the posts of `events`. `why` describes a node that never does. */
function undelivered(
  { delivered, faulty }: Fold,
  { names }: Cluster,
  events: readonly Event[],
  why: (event: Event, missing: string) => string,
): Obligation[] {
  const correct = names.filter((node) => !faulty.includes(node))
  return events.flatMap((event) =>
    correct
      .filter((node) => !delivered.some((one) => one.node === node && one.text === event.text))
      .map((node) => ({
        node,
        what: `${node} delivers ${event.text}`,
        why: why(event, node),
        state: `never delivers ${event.text}`,
      })),
  )
}

function byCorrectNodes(events: readonly Event[], { faulty }: Fold): Event[] {
  return events.filter(({ node }) => !faulty.includes(node))
}

function owedToAuthors(fold: Fold, cluster: Cluster): Obligation[] {
  const why = ({ node, text }: Event, missing: string): string =>
    `${node} posted ${text} and didn't crash, but ${missing} never delivers it`
  return undelivered(fold, cluster, byCorrectNodes(fold.written, fold), why)
}

function disagreement({ node, text }: Event, missing: string): string {
  return `${node} delivered ${text}, but ${missing} never does`
}

export const validity: AnyProperty = property<Fold>({
  name: 'Validity',
  says: 'Validity: if the author of a post is correct, every correct node eventually delivers it',
  seesDown: true,
  first: FIRST,
  see,
  judge: { kind: 'afterRepair', open: owedToAuthors },
})

/** Validity for FIFO links, on which a search can't look ahead by treating the messages in flight as a set. */
export const validityAtRest: AnyProperty = property<Fold>({
  name: validity.name,
  says: validity.says,
  seesDown: true,
  first: FIRST,
  see,
  judge: { kind: 'atRest', broken: (fold, cluster) => owedToAuthors(fold, cluster)[0]?.why ?? null },
})

export const agreement: AnyProperty = property<Fold>({
  name: 'Agreement',
  says: 'Agreement: if a correct node delivers a post, every correct node eventually does',
  seesDown: true,
  first: FIRST,
  see,
  judge: {
    kind: 'afterRepair',
    open: (fold, cluster) => undelivered(fold, cluster, byCorrectNodes(fold.delivered, fold), disagreement),
  },
})

export const uniformAgreement: AnyProperty = property<Fold>({
  name: 'UniformAgreement',
  says: 'Uniform agreement: if any node delivers a post, every correct node eventually does',
  seesDown: true,
  first: FIRST,
  see,
  judge: {
    kind: 'afterRepair',
    open: (fold, cluster) => undelivered(fold, cluster, fold.delivered, disagreement),
  },
})

/** A sequence of texts for each node. */
type Sequences = { readonly [node: string]: readonly string[] }

/** Appends the text of an output of this type to its node's sequence. */
function appended(sequences: Sequences, seen: Observation, type: string): Sequences {
  if (seen.kind !== 'output' || seen.body.type !== type) return sequences
  return { ...sequences, [seen.node]: [...(sequences[seen.node] ?? []), String(seen.body['text'])] }
}

export const totalOrder: AnyProperty = property<Sequences>({
  name: 'TotalOrder',
  says: 'Total order: every node delivers a prefix of the same sequence of posts',
  first: {},
  see: (sequences, seen) => appended(sequences, seen, 'deliver'),
  judge: {
    kind: 'always',
    broken(sequences, { names }) {
      for (const one of names)
        for (const other of names) {
          const [ours, theirs] = [sequences[one] ?? [], sequences[other] ?? []]
          const i = ours.findIndex((text, i) => i < theirs.length && text !== theirs[i])
          if (i >= 0)
            return `in position ${i + 1}, ${one} delivered ${ours[i]}, but ${other} delivered ${theirs[i]}`
        }
      return null
    },
  },
})

type Authored = {
  /** The texts that each node has broadcast, in order. */
  readonly written: Sequences
  readonly delivered: Sequences
}

/** Complements `CausalOrder`, which counts only the posts that an author had delivered as causes. */
const authorOrder: AnyProperty = property<Authored>({
  name: 'FifoOrder',
  says: "FIFO order: every node delivers each author's posts in the order written",
  first: { written: {}, delivered: {} },
  see: ({ written, delivered }, seen) => ({
    written: appended(written, seen, 'wrote'),
    delivered: appended(delivered, seen, 'deliver'),
  }),
  judge: {
    kind: 'always',
    broken({ written, delivered }) {
      for (const [node, texts] of Object.entries(delivered))
        for (const [author, posts] of Object.entries(written)) {
          const theirs = texts.filter((text) => posts.includes(text))
          const i = theirs.findIndex((text, i) => text !== posts[i])
          if (i >= 0) return `${node} delivered ${theirs[i]} before ${posts[i]}, which ${author} wrote first`
        }
      return null
    },
  },
})

export const fifoOrder = requireDistinctTexts<Authored>(authorOrder, ({ written }) =>
  Object.values(written).flat(),
)
