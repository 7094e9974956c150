/** The interface between the prompt's input line and the screen that has it: the REPL, or a notebook's page. */
import type { Offer } from '../../../src/core/scenario/problem.ts'
import type { Session } from '../../../src/core/scenario/session.ts'
import type { Outline } from '../../../src/host/sandbox/outlineValue.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import type { Exchange } from '../../../src/lessons/run/savedResults.ts'
import type { Course } from '../../course/course.ts'
import type { LabKernel } from '../../course/kernels/labKernel.ts'
import type { Notify } from '../../hooks/notice.ts'
import type { MenuEntry } from '../../terminal/menu.ts'

export interface InputHost {
  readonly title: string
  /** The state in which the next line runs. */
  readonly session: Session
  readonly variables: Outline
  /** The kernel, once the lines go to real servers. */
  readonly lab: LabKernel | null
  /** The lesson whose cells run when the learner edits the protocol. */
  readonly lesson: Lesson | undefined
  readonly history: Pick<Course, 'history' | 'remember'>
  /** The text that the line starts with. */
  readonly draft?: string
  /** Whether the line takes the keys. */
  readonly isActive: boolean
  /** Whether the line is still there after `leave`, so that Esc needn't first close a list that came unasked. */
  readonly keepsLine?: boolean
  /** Whether `session` still holds some other cluster. */
  readonly isLoading: boolean
  readonly isBusy: boolean
  /** The lines that the latest answer suggests, which replace the usual offers. */
  readonly offers: readonly Offer[] | undefined
  /** Returns the names that TypeScript has declared. */
  listNames(): readonly string[]
  listStoredRuns(): readonly string[]
  /** Returns the entries that come first in the menu. */
  listEntries?(): readonly MenuEntry[]
  type(lines: readonly string[]): void
  /** Shows an answer that didn't need the kernel. */
  add(exchange: Exchange): void
  turn(by: 1 | -1): void
  /** Returns false if nothing is running. */
  stop(): boolean
  leave(): void
  watch(): void
  debug(): void
  /** Adds the session to a notebook, unless it is one. */
  clip?(): void
  readonly notify: Notify
}
