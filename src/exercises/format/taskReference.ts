/** Chooses the reference that accompanies a task on the website, in a handout and in a workspace. */
import { t } from '../../core/base/text/language.ts'
import { CLIENT_REFERENCE } from './clientReference.ts'
import { CONTEXT_REFERENCE } from './contextReference.ts'
import type { Exercise } from './exercise.ts'

export interface TaskReference {
  readonly file: string
  readonly title: string
  /** The text of the link that ends a copy of the task. */
  readonly link: string
  /** English Markdown, without a title. */
  readonly text: string
}

export function chooseReference({ kind }: Pick<Exercise, 'kind'>): TaskReference {
  return kind === 'app'
    ? {
        file: 'clients.md',
        title: t('Reference for the clients'),
        link: t('Reference: the clients, and the SQL that they support'),
        text: CLIENT_REFERENCE,
      }
    : {
        file: 'ctx.md',
        title: t('Reference for ctx'),
        link: t('Reference: what a handler can do with `ctx`'),
        text: CONTEXT_REFERENCE,
      }
}

/** Returns the paragraph that ends a copy of a task, which is two folders below the reference. */
export function linkToReference({ link, file }: TaskReference): string {
  return `\n[${link}](../../${file})\n`
}

/** Matches that paragraph. */
export const REFERENCE_LINK = /\n\[Reference: .*\]\(\.\.\/\.\.\/(?:ctx|clients)\.md\)\n/
