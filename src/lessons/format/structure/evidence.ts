/**
 * Relates a lesson to its evidence: the runs in `evidence/NN-slug.md`, which support its claims but teach
 * nothing new. The two files form one source, in which the lines of the evidence follow those of the lesson.
 */
import type { ClaimCell, Lesson, Part } from '../lesson.ts'

export const EVIDENCE_FOLDER = 'evidence'

/** The line between the two files. It contains a character that no text file does. */
const SEPARATOR = '\n\0evidence\n'

/** Returns the path of a lesson's evidence, relative to the folder of lessons. */
export function evidenceFile(file: string): string {
  return `${EVIDENCE_FOLDER}/${file}`
}

export function joinSource(lesson: string, evidence: string | null): string {
  return evidence === null ? lesson : `${lesson}${SEPARATOR}${evidence}`
}

export function splitSource(source: string): readonly [lesson: string, evidence: string | null] {
  const at = source.indexOf(SEPARATOR)
  return at < 0 ? [source, null] : [source.slice(0, at), source.slice(at + SEPARATOR.length)]
}

/** Returns the line of the joined source on which the evidence starts. */
export function evidenceLineAfter(lessonText: string): number {
  return `${lessonText}${SEPARATOR}`.split('\n').length
}

/** Converts a line of the joined source to a line of one of its two files. */
export function placeOf(
  { file, evidenceLine }: Pick<Lesson, 'file' | 'evidenceLine'>,
  line: number,
): { readonly file: string; readonly line: number } {
  return evidenceLine === undefined || line < evidenceLine
    ? { file, line }
    : { file: evidenceFile(file), line: line - evidenceLine + 1 }
}

/** Returns the parts of the evidence, which form one collapsible section. */
export function evidenceOf(lesson: Lesson): readonly Part[] {
  const { parts, evidenceLine = Infinity } = lesson
  const at = parts.findIndex(({ line }) => line >= evidenceLine)
  return at < 0 ? [] : parts.slice(at)
}

export function withoutEvidence(lesson: Lesson): Lesson {
  const { length } = evidenceOf(lesson)
  return length === 0 ? lesson : { ...lesson, parts: lesson.parts.slice(0, -length) }
}

/** Returns the id of the first cell of the evidence that a claim cites, or null if it cites none. */
export function citedEvidence(lesson: Lesson, { proof }: ClaimCell): string | null {
  const ids = evidenceOf(lesson).flatMap((part) => (part.kind === 'cell' ? [part.cell.id] : []))
  return ids.find((id) => proof.some(({ cell }) => cell === id)) ?? null
}
