/** Describes a mistake in a lesson or course that would affect learners. */

export type LessonRule =
  | 'format'
  | 'course'
  | 'number'
  | 'needs'
  | 'unit'
  | 'minutes'
  | 'exercises'
  | 'sources'
  | 'cell kind'
  | 'cell id'
  | 'link'
  | 'image'
  | 'formula'
  | 'markdown'
  | 'width'
  | 'glossary'
  | 'run'
  | 'output'
  | 'claim'
  | 'challenge'
  | 'problem'
  | 'figure'
  | 'lab'
  | 'algorithm'
  | 'incident'
  | 'page'
  | 'translation'

export interface LessonIssue {
  /** A path below `lessons/`, unless it is `course.yaml`, a page, a task or a source file. */
  readonly file: string
  /** The 1-based line number. */
  readonly line: number
  readonly rule: LessonRule
  /** A one-sentence description of the problem, without a final period. */
  readonly message: string
  /** The suggested fix. */
  readonly remedy: string
  /** Whether the issue passes an audit that isn't strict. */
  readonly isAdvice?: boolean
  /** Set beside `isAdvice` on a mistake in what readers see, which fails a strict audit. */
  readonly isBroken?: boolean
}

/** A problem is something that readers would see. Any other issue is advice. */
export function isProblem({ isAdvice, isBroken }: LessonIssue): boolean {
  return isAdvice !== true || isBroken === true
}

/** Creates the issues of one file. */
export class IssueReporter {
  constructor(private readonly file: string) {}

  issue(line: number, rule: LessonRule, message: string, remedy: string): LessonIssue {
    return { file: this.file, line, rule, message, remedy }
  }

  advice(line: number, rule: LessonRule, message: string, remedy: string): LessonIssue {
    return { ...this.issue(line, rule, message, remedy), isAdvice: true }
  }

  /** Reports a mistake in what readers see, which fails only a strict audit. */
  broken(line: number, rule: LessonRule, message: string, remedy: string): LessonIssue {
    return { ...this.advice(line, rule, message, remedy), isBroken: true }
  }
}
