/** Labels, compares and rewrites the recorded output of a lesson's labs. */

import { t } from '../../core/base/text/language.ts'
import type { View } from '../../core/base/views/view.ts'
import { matchLab, type RecordingMatch } from '../../core/scenario/recording/matchRecording.ts'
import type { LabCell, Lesson } from '../format/lesson.ts'
import { recordingOf } from './matchCell.ts'
import { recordedView } from './recordedView.ts'
import { replaceOutputs } from './replaceOutputs.ts'

export interface LabRecording {
  readonly cell: LabCell
  readonly views: readonly View[]
  readonly version: string
}

/** Returns a label such as `recorded with Redis 7.0.15`. */
export function recordedWords({ expected, recorded }: LabCell): string {
  return expected === null
    ? t('not recorded')
    : t('recorded with {version}', { version: recorded ?? t('an unknown version') })
}

export function recordedOutput({ expected }: LabCell): View | null {
  return expected === null || expected === '' ? null : recordedView(expected)
}

export function labMatch(lesson: Lesson, cell: LabCell, views: readonly View[]): RecordingMatch {
  return matchLab(views, recordingOf(lesson, cell) ?? { expected: '' })
}

/** Returns a lesson's source with new output and a new `recorded=` in each of these labs. */
export function withRecordings(source: string, lesson: Lesson, recordings: readonly LabRecording[]): string {
  const lines = source.split(/\r\n?|\n/)
  for (const { cell, version } of recordings) {
    const fence = lines[cell.line - 1]!.replace(/\s+recorded=(?:"[^"]*"|\S*)/, '').trimEnd()
    lines[cell.line - 1] = `${fence} recorded="${version.replace(/["`\s]+/g, ' ')}"`
  }
  const text = replaceOutputs(lines.join('\n'), lesson, recordings)
  return source.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text
}
