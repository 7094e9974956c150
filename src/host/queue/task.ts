/** Defines a serializable unit of work that can be sent to another machine. */

export interface Task {
  /** The deduplication key: identical work has the same id and runs once. Must start with a letter. */
  readonly id: string
  readonly kind: 'grade' | 'fuzz'
  readonly input: object
}

/** The result of a task. `failed` means that no worker could complete it, for reasons outside the task. */
export type TaskResult =
  { readonly kind: 'done'; readonly value: unknown } | { readonly kind: 'failed'; readonly why: string }
