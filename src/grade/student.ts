/** Parses the student information that learning platforms encode in file and folder names. */

export interface Student {
  readonly name: string
  /** The platform's id for the student, as used in its grade tables, or null if there is none. */
  readonly number: string | null
  /** Whether the platform marked the submission as late. */
  readonly late: boolean
}

/** A student and the original name of the submitted file. `file` is empty for a folder. */
interface NamedFile {
  readonly student: Student
  readonly file: string
}

/**
 * Matches Moodle names: `Jane Doe_123_assignsubmission_file/start.ts` or, in a download without folders,
 * `Jane Doe_123_assignsubmission_file_start.ts`. Online text submissions use another word instead of `file`.
 */
const MOODLE = /^(?<name>.+)_(?<number>\d+)_assignsubmission_[a-z]+_?(?<file>.*)$/

/**
 * Matches Canvas names such as `doejane_LATE_12_345_start.ts`, where the numbers are the student id and the
 * file id. Text submissions have no file id.
 */
const CANVAS =
  /^(?<name>[^_]+)(?<late>_LATE)?_(?<number>\d+)_(?:\d+_|(?=(?:text|link)\.html$))(?<file>.+\..+)$/

/** Matches anonymized Canvas names such as `LATE_anon_x7Yz2_345_start.ts`. */
const CANVAS_ANONYMOUS = /^(?<late>LATE_)?(?<name>anon_[^_]+)_(?:\d+_)?(?<file>.+\..+)$/

/** Parses a file or folder name. Returns null if it matches no known platform. */
export function readPlatformName(name: string): NamedFile | null {
  for (const pattern of [MOODLE, CANVAS_ANONYMOUS, CANVAS]) {
    const { groups } = pattern.exec(name) ?? {}
    if (groups === undefined) continue
    const { name: student = '', number = null, late, file = '' } = groups
    return { student: { name: student, number, late: late !== undefined }, file }
  }
  return null
}
