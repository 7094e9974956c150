/** Parses the student information that learning platforms encode in file and folder names. */

/** A student, or a team that submits together. */
export interface Student {
  readonly name: string
  /** The platform's id for the student or, on Moodle, for the team. Null if there is none. */
  readonly number: string | null
  /** Whether the platform marked the submission as late. */
  readonly late: boolean
  /** The days of lateness, counting part of a day as a whole one, if the platform reports them. */
  readonly daysLate?: number
  /** Set if the platform's status couldn't be read in full, so that the work may or may not be late. */
  readonly hasUnreadStatus?: boolean
  /** The platform that issued `number`. On another platform, the same number identifies someone else. */
  readonly platform?: 'moodle' | 'canvas' | 'gradescope'
  /** Another number in a Canvas file name that could be the student's id instead of `number`. */
  readonly otherNumber?: string
  /** The email address or username on the platform, if it reports one. */
  readonly login?: string | undefined
  /** The members of a group, if the platform lists them. */
  readonly members?: readonly Person[]
}

export type Person = Pick<Student, 'name' | 'number' | 'login'>

/** A student and the original name of the submitted file. `file` is empty for a folder. */
interface NamedFile {
  readonly student: Student
  readonly file: string
}

/**
 * Matches Moodle names: `Jane Doe_123_assignsubmission_file/start.ts` or, in a download without folders,
 * `Jane Doe_123_assignsubmission_file_start.ts`. Online text submissions use another word instead of `file`.
 * The default team, which consists of the students without a group, has no number.
 */
const MOODLE = /^(?<name>.*?)(?:_(?<number>\d+))?_assignsubmission_[a-z]+_?(?<file>.*)$/s

/**
 * Matches Canvas names such as `doejane_LATE_12_345_start.ts`, where the numbers are the student id and the
 * file id. Text submissions have no file id. A name can contain underscores, as group names often do.
 */
const CANVAS = /^(?<name>.*?)(?<late>_LATE)?_(?<number>\d+)_(?:\d+_|(?=(?:text|link)\.html$))(?<file>.+)$/s

/** Matches a Canvas name that may end in a number, such as `team_1_12_345_start.ts` for the group `team_1`. */
const CANVAS_NUMBERED = /^(?<name>(?:(?!_\d+_\d+_).)*_\d{1,3})_(?<number>\d+)_(?<id>[1-9]\d*)_(?<file>.+)$/s

/** Matches anonymized Canvas names such as `LATE_anon_x7Yz2_345_start.ts`. */
const CANVAS_ANONYMOUS = /^(?<late>LATE_)?(?<name>anon_[^_]+)_(?!\d+_\d+_)(?:\d+_)?(?<file>.+)$/s

/**
 * Parses a file or folder name. Returns null if it matches no known platform. Canvas creates no folders, so
 * its names need an extension unless `isFile` is set.
 */
export function readPlatformName(name: string, isFile = false): NamedFile | null {
  const moodle = MOODLE.exec(name)?.groups
  const groups = moodle ?? (isFile || /.\.[^_]+$/.test(name) ? canvasParts(name) : undefined)
  if (groups === undefined) return null
  const { name: student = '', number = null, late, file = '' } = groups
  const platform = moodle === undefined ? 'canvas' : 'moodle'
  // If the file's name starts with a number, that may be the file id, and the number before it the student's.
  const isShifted = platform === 'canvas' && late === undefined && /^\d+_/.test(file)
  const otherNumber = isShifted ? /_(\d+)_$/.exec(name.slice(0, -file.length))?.[1] : undefined
  return {
    student: {
      name: student || (number ?? name),
      number,
      late: late !== undefined,
      platform,
      ...(otherNumber !== undefined && { otherNumber }),
    },
    file,
  }
}

function canvasParts(name: string): { readonly [part: string]: string | undefined } | undefined {
  // With three numbers in a row, either the first ends the student's name or the last starts the file's name.
  // Canvas has far more files than users, so the larger of the last two numbers is taken as the file id.
  // That doesn't apply if the last is a date, or if `LATE` marks the end of the name.
  const isSettled = /_LATE_\d+_\d+_|_\d+_\d+_20\d\d(?:0[1-9]|1[0-2])[0-3]\d(?:\d{4}|\d{6})?_/.test(name)
  const numbered = isSettled ? undefined : CANVAS_NUMBERED.exec(name)?.groups
  if (numbered !== undefined && Number(numbered['id']) > Number(numbered['number'])) return numbered
  return (CANVAS_ANONYMOUS.exec(name) ?? CANVAS.exec(name))?.groups
}

/** Returns a key that is equal for all submissions of one student. */
export function keyOf({ name, number }: Student): string {
  return JSON.stringify([name, number])
}
