/** Handles the `edit` command, by opening the learner's version of a protocol. */

import { t } from '../../../src/core/base/text/language.ts'
import { folderOf } from '../../../src/core/protocols/index.ts'
import { WorkspaceProblem } from '../../../src/host/files/fileErrors.ts'
import { saveTrace } from '../../../src/learner/workspace/saveTrace.ts'
import { workspaceFolder } from '../../../src/learner/workspace/workspace.ts'
import { findCode } from '../../../src/lessons/code/codeIndex.ts'
import { cellsUsing } from '../../../src/lessons/run/cellChanges.ts'
import { lessonFor } from '../../course/protocols/lessonFor.ts'
import type { EditRequest } from '../../hooks/editProtocol.ts'
import type { Navigation } from '../../hooks/navigation.ts'
import { resetText } from '../../lines/versionReport.ts'
import { VersionModel } from './versionModel.ts'
import { YourVersion } from './YourVersion.tsx'

/** Returns a message instead of opening the screen if there is nothing to edit. */
export function openVersion(
  request: EditRequest,
  { show }: Pick<Navigation, 'show'>,
  workspace: () => string | undefined,
): string | null {
  const isProtocol = folderOf(request.argument ?? '') !== null
  const protocol = isProtocol ? request.argument! : request.protocol
  const argument = isProtocol ? undefined : request.argument
  if (argument === 'off')
    return t('This prompt already runs the original. Your version stays in your workspace.')
  if (protocol === '') return t('There is no cluster here. Name a protocol, as in "edit two-phase-commit".')
  if (folderOf(protocol) === null)
    return t(
      "Only reference protocols can be edited here. {protocol} is in this course's own protocols folder.",
      { protocol },
    )
  const isUsed = request.lesson !== undefined && cellsUsing(request.lesson, protocol).length > 0
  try {
    const model = new VersionModel(
      protocol,
      isUsed ? request.lesson! : lessonFor(protocol),
      workspaceFolder(workspace()),
    )
    if (argument === 'reset') return resetText(model.copy.reset(new Date()))
    if (argument !== undefined && findCode(model.index, argument).length === 0)
      return t('{protocol} has no handler, rule or function called "{name}". "show code" lists them.', {
        protocol,
        name: argument,
      })
    const isNew = model.copy.open()
    model.begin(true)
    show(
      <YourVersion
        model={model}
        target={argument ?? null}
        isNew={isNew}
        origin={request.cell}
        saveStory={(name, text) => saveTrace(workspace, name, text)}
      />,
      () => model.close(),
    )
    return null
  } catch (error) {
    if (error instanceof WorkspaceProblem) return `${error.message}; ${error.next}.`
    throw error
  }
}
