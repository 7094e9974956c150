/** Defines an incident as its author writes it: a system, what befalls it, and the bugs that it may have. */

export interface Incident {
  /** The file's name without `.md`, such as `charged-twice`. */
  readonly id: string
  /** The path below `lessons/`. */
  readonly file: string
  readonly title: string
  /** The id of the lesson that explains it. */
  readonly lesson: string
  /** The address of the real report, or null. */
  readonly source: string | null
  /** Markdown, in which `{victim}` stands for whatever the symptom affected. */
  readonly ticket: string
  readonly debrief: string
  /** The property that the incident violates. */
  readonly symptom: string
  /** A regular expression that finds the victim in the description of the violation. */
  readonly victim: string | null
  /** The symptoms that a reproduction must show: for each entry, one of the nodes has the value on its tile. */
  readonly shows: readonly { readonly nodes: readonly string[]; readonly value: string }[]
  /** The `cluster` command, and any commands that start the night. */
  readonly system: readonly ScriptLine[]
  readonly episodes: readonly Episode[]
  readonly logs: readonly LogTemplate[]
  readonly causes: readonly Change[]
  readonly fixes: readonly Change[]
  /** A small run that ends with `explore`, which tests the fixes. `words` change its cluster. */
  readonly proof: { readonly words: readonly string[]; readonly commands: readonly ScriptLine[] }
}

export interface ScriptLine {
  readonly text: string
  readonly line: number
}

/** A stretch of traffic and faults. Every night shuffles the same episodes, whatever its cause. */
export interface Episode {
  readonly says: string
  readonly commands: readonly ScriptLine[]
  /** The fewest and the most times that it occurs in a night. */
  readonly times: readonly [number, number]
  readonly isLast: boolean
}

export const LOG_KINDS = ['got', 'sent', 'output', 'timer', 'changed'] as const

export interface LogTemplate {
  readonly file: string
  readonly line: number
  readonly kind: (typeof LOG_KINDS)[number]
  /** The type of the message or output, or the name of the timer or of a value on the node's tile. */
  readonly name: string
  /** The template applies only if these fields have these values. */
  readonly where: readonly (readonly [field: string, value: string])[]
  readonly text: string
}

/** A cause or a fix. Its `words` are added to the `cluster` command. */
export interface Change {
  readonly id: string
  readonly says: string
  /** For a cause, what an alibi would look like. For a fix, why it does or doesn't work. May be empty. */
  readonly note: string
  /** The notes that replace `note` under particular causes, each written as a line `if ID ID: TEXT`. */
  readonly cases: readonly { readonly causes: readonly string[]; readonly note: string }[]
  readonly words: readonly string[]
  readonly line: number
}

export const INCIDENTS = 'incidents'

/** Returns the first sentence of the ticket as Markdown. Each night has its own victim, so X stands for it. */
export function ticketQuote({ ticket }: Incident): string {
  const [paragraph] = ticket.replaceAll('{victim}', 'X').split(/\n\s*\n/)
  return paragraph!.replace(/\s+/g, ' ').split(/(?<=[.?!]) (?![a-z])|(?<=[。？！])/)[0]!
}

/** Returns the ticket with a stand-in for its victim, which only a generated case has. */
export function genericTicket({ ticket }: Incident): string {
  return ticket.replaceAll('{victim}', 'X')
}
