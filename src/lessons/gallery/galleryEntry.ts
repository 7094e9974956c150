/** Defines the gallery's entry for a protocol, as plain data that the website and the terminal share. */
import { phrase, say, t } from '../../core/base/text/language.ts'

export interface GalleryEntry {
  /** The name of the protocol. */
  readonly name: string
  /** The folder of a built-in protocol, or an empty string. */
  readonly family: string
  readonly title: string
  readonly says: string
  /** The command that starts the cluster. */
  readonly cluster: string
  /** The properties that the protocol doesn't promise, so that violating them breaks nothing. */
  readonly ignored: readonly string[]
  /** Whether the nodes' cards accompany the protocol's own picture. */
  readonly cards: 'shown' | 'folded' | 'none'
  /** Null if the course has no lesson on the protocol. */
  readonly lesson: Section | null
  /** The section that explains each property. */
  readonly sections: { readonly [property: string]: Section }
  readonly variants: readonly Variant[]
  /** The opening run, and the experiments that follow it. A course's own protocol has none. */
  readonly steps: readonly TourStep[]
  /** The HTML of its picture, if the website's playground features it. */
  readonly thumbnail?: string
}

/** A place in a lesson. */
export interface Section {
  readonly id: string
  /** The lesson's number and title, or its number and the heading. */
  readonly label: string
  /** Empty for the beginning of the lesson. */
  readonly heading: string
  readonly href: string
}

export interface Variant {
  /** As in `inDoubt=abort`. */
  readonly rule: string
  readonly says: string
  readonly isSafe: boolean
  /** The first section that runs the variant. */
  readonly section: Section | null
}

/** The commands that play in one step of a tour. */
export interface TourScript {
  readonly play: readonly string[]
  /** The author's sentences, each with the number of commands played by its end. Default: derived ones. */
  readonly narration?: readonly { readonly after: number; readonly sentence: string }[]
  /** The types of the messages to draw, if the step plays on a space-time diagram. */
  readonly diagram?: readonly string[]
}

export interface TourStep extends TourScript {
  /** The invitation that leads to this step from the previous one. */
  readonly button: string
  /** The commands that rebuild the run up to this step, beginning with `cluster`. */
  readonly before: readonly string[]
  readonly says: string
}

/** Every built-in protocol has an opening and one experiment. A guided tour goes further. */
export function hasTour({ steps }: GalleryEntry): boolean {
  return steps.length > 2
}

/** Whether the terminal's gallery opens on a protocol: it has a guided tour, or is the course's own. */
export function isFeatured(entry: GalleryEntry): boolean {
  return hasTour(entry) || entry.family === ''
}

/** Whether a fault, such as `crash tm`, is the one with which the step after `at` begins. */
export function invites({ steps }: GalleryEntry, at: number, fault: string): boolean {
  const [now, next] = [steps[at], steps[at + 1]]
  return next?.play[0] === fault && next.before.join() === [...now!.before, ...now!.play].join()
}

/** Returns the section that explains a violation in a run with the variants `rules`. */
export function explanationOf(
  entry: GalleryEntry,
  property: string,
  rules: readonly string[],
): Section | null {
  const variant = entry.variants.find(({ rule, isSafe }) => !isSafe && rules.includes(rule))
  return variant?.section ?? entry.sections[property] ?? entry.lesson
}

export function variantSentence({ says, isSafe }: Variant): string {
  return isSafe
    ? t('In this variant, {says}.', { says: say(says) })
    : t('This variant has a bug: {says}.', { says: say(says) })
}

/** The home page's cluster: Raft with a leader and the first entries of its log. */
export const HOME_CLUSTER: readonly string[] = [
  'cluster raft-log n1 n2 n3 n4 n5 delay=12..22',
  'watch 400ms',
  ...['x1', 'x2', 'x3'].flatMap((command) => [`request client n1 submit command=${command}`, 'watch 100ms']),
]

/** Explains the labels of that cluster's messages. */
export const HOME_LEGEND = phrase(
  'T1 is term 1, which began with the first election. “AppendEntries” asks a follower to add a command to its log, and “success” confirms every entry up to an index.',
)
