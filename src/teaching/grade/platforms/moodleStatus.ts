/** Reads the status in a Moodle worksheet, which is the submission's state and then remarks, separated by dashes. */

/** The first words of each state, in the languages that Moodle is most often used in. */
export const DRAFT =
  /^(?:Draft|Entwurf|Brouillon|Borrador|Bozza|Rascunho|Concept|Utkast|Kladde|Luonnos|Taslak|Черновик|草稿|下書き)/
export const NOTHING =
  /^(?:No submission|Keine Abgabe|Pas de travail|Sin entrega|Nessuna consegna|Nenhum envio|Geen inzending)/
export const SUBMITTED =
  /^(?:Submitted|Zur Bewertung abgegeben|Remis pour|Enviado para|Consegnato per|Ingestuurd)/
const STATES = [DRAFT, NOTHING, SUBMITTED, /^Reopened/]

const LATE = /\blate\b|zu spät|später|en retard(?: de)?|in ritardo|(?:te )?laat|después|tarde|atrasad[oa]/i

/** The remarks that leave the lateness as it is. Moodle has already taken an extension into account. */
const NEUTRAL_REMARKS = [
  /^(?:Graded|Bewertet|Noté|Calificado|Avaliado|Beoordeeld|resubmitted|follow up submission received)$/i,
  /^(?:Not marked|In marking|Marking completed|In review|Ready for release|Released)$/i,
  /^(?:Submission changes not allowed$|Extension granted|Assignment is overdue by)/i,
]

/** The length of each unit of time, in days. */
const UNITS: readonly (readonly [name: RegExp, days: number])[] = [
  [/^(?:year|Jahr|an|año|jaar)/i, 365],
  [/^(?:day|Tag|jour|d[ií]a|giorn|dag)/i, 1],
  [/^(?:hour|Stunde|heure|h?or[ae]|uu?r)/i, 1 / 24],
  [/^min/i, 1 / 1440],
  [/^(?:s$|se[cgk])/i, 1 / 86_400],
]
const AMOUNT = /(\d+)\s*(\p{L}+)/gu

export function isStatus(cell: string): boolean {
  return STATES.some((state) => state.test(cell))
}

/** Splits at any dash that stands alone, because editors replace a hyphen there with a longer one. */
export function splitStatus(status: string): readonly string[] {
  return status
    .split(/(?<!\S)\p{Pd}(?!\S)/u)
    .map((part) => part.replace(/\s+/g, ' ').trim())
    .filter((part) => part !== '')
}

/**
 * Reads a status such as `Submitted for grading - 1 day 2 hours late`, counting part of a day as a whole one.
 * Returns 0 if the work isn't late, and null if any part is unknown, because that part may say that it is.
 */
export function readDaysLate(status: string): number | null {
  const [state = '', ...remarks] = splitStatus(status)
  if (!isStatus(state) || LATE.test(state) || /\d/.test(state)) return null
  const [late, ...others] = remarks.filter((remark) => !NEUTRAL_REMARKS.some((one) => one.test(remark)))
  if (late === undefined) return 0
  const rest = late.replace(LATE, '').replace(AMOUNT, '')
  if (others.length > 0 || !LATE.test(late) || /[^\s']/.test(rest)) return null
  let days = 0
  for (const [, number, unit] of late.matchAll(AMOUNT)) {
    const length = UNITS.find(([name]) => name.test(unit!))?.[1]
    if (length === undefined) return null
    days += Number(number) * length
  }
  return Math.ceil(days) || null
}
