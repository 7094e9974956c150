/** Checks the recorded versions of a lesson's problems against their protocols, or records them. */
import { catchError } from '../../core/base/errors.ts'
import { englishList } from '../../core/base/text/text.ts'
import { withoutChangeMarks } from '../../core/base/views/changeMarks.ts'
import { viewText } from '../../core/draw/text.ts'
import type { SessionInput } from '../../core/scenario/session.ts'
import { CellProblem } from '../format/cellProblem.ts'
import type { Lesson } from '../format/lesson.ts'
import type { Family, Version } from '../format/problem/family.ts'
import { familiesOf } from '../format/problem/versionCells.ts'
import {
  fingerprintsOf,
  parseVersions,
  type RecordedFamily,
  versionsFile,
  versionsText,
} from '../format/problem/versionsFile.ts'
import { IssueReporter, type LessonIssue } from '../format/rules/lessonIssue.ts'
import { chooseVersions, solveSeeds, versionOf } from './chooseVersions.ts'
import { hiddenMistakes } from './hiddenMistakes.ts'

interface ProblemAudit {
  readonly issues: readonly LessonIssue[]
  /** The expected contents of the file of versions, or null if the lesson needs none. */
  readonly text: string | null
}

/**
 * `text` is the lesson's file of versions, if it has one. `updates` says that the caller will write the result.
 * `onDraw` is called before the search for a problem's versions, which can take minutes.
 */
export function auditProblems(
  lesson: Lesson,
  text: string | null,
  input: SessionInput,
  updates: boolean,
  onDraw?: (family: Family) => void,
): ProblemAudit {
  const report = new IssueReporter(lesson.file)
  const families = familiesOf(lesson)
  if (families.length === 0) return { issues: [], text }
  const recorded = parseVersions(text)
  const update = `run "audit ${lesson.id} --update"`
  if (recorded === null) {
    const message = `${versionsFile(lesson.file)} is damaged`
    return {
      issues: [report.issue(families[0]!.line, 'problem', message, `restore it, or delete it and ${update}`)],
      text,
    }
  }
  const issues: LessonIssue[] = []
  const current = families.flatMap((family) => {
    const old = recorded.find(({ id }) => id === family.id)
    if (lacksProtocol(lesson, family)) return old ?? []
    const now = catchError(CellProblem, () => recordFamily(family, old, input, onDraw))
    if (now instanceof CellProblem) {
      issues.push(
        report.issue(family.line + now.row, 'problem', now.message, 'see "splitbrain manual write/problem"'),
      )
      return old ?? []
    }
    const change = updates ? null : changeIn(old, now)
    if (change !== null)
      issues.push({
        ...report.issue(family.line, 'problem', `the problem ${family.id} ${change.says}`, update),
        isAdvice: change.isAdvice,
      })
    for (const seeds of byPicture(now.versions).filter(({ length }) => length > 1)) {
      const message = `the problem ${family.id} shows the same picture for the seeds ${englishList(seeds.map(String))}`
      const remedy = `delete ${versionsFile(lesson.file)} and ${update}`
      issues.push({ ...report.issue(family.line, 'problem', message, remedy), isAdvice: true })
    }
    issues.push(...hiddenMistakes(family, now.versions, report))
    return now
  })
  return { issues, text: current.length === 0 ? text : versionsText(current) }
}

/** A handout has the versions of a problem, but not its private protocol. */
function lacksProtocol({ recordedProtocols = [] }: Lesson, { setup }: Family): boolean {
  return setup.some(({ text }) => recordedProtocols.includes(/^cluster (\S+)/.exec(text)?.[1] ?? ''))
}

/** Replays the recorded seeds, and draws others only if the script or a key has changed. */
function recordFamily(
  family: Family,
  old: RecordedFamily | undefined,
  input: SessionInput,
  onDraw?: (family: Family) => void,
): RecordedFamily {
  const identity = { id: family.id, ...fingerprintsOf(family) }
  const kept = old?.setup === identity.setup ? old.versions.map(({ seed }) => seed) : []
  if (old?.script === identity.script && isBalanced(old.versions)) {
    const replayed = solveSeeds(family, kept, input)
    // Versions that already look the same get advice, because drawing others would change the students' problems.
    const isDistinct =
      new Set(replayed.map(({ solver }) => solver.text)).size >= byPicture(old.versions).length
    if (isDistinct && keysText(replayed) === keysText(old.versions))
      return { ...identity, versions: replayed.map(versionOf) }
  }
  onDraw?.(family)
  return { ...identity, versions: chooseVersions(family, kept, input) }
}

function changeIn(
  old: RecordedFamily | undefined,
  now: RecordedFamily,
): { says: string; isAdvice: boolean } | null {
  // `lessonIssues` reports this, so that exports and handouts warn of it too.
  if (old?.script !== now.script) return null
  if (!isBalanced(old.versions)) return { says: 'has unbalanced keys', isAdvice: false }
  if (keysText(old.versions) !== keysText(now.versions))
    return { says: 'has recorded keys that its protocol no longer gives', isAdvice: false }
  // A later release may draw the same state differently, which must not fail a course.
  return versionsText([old]) === versionsText([now])
    ? null
    : { says: 'has outdated pictures or feedback', isAdvice: true }
}

/** Groups the seeds of the versions that look the same. */
function byPicture(versions: readonly Version[]): number[][] {
  const groups = Map.groupBy(versions, ({ picture }) => viewText(withoutChangeMarks(picture)))
  return [...groups.values()].map((group) => group.map(({ seed }) => seed))
}

function isBalanced(versions: readonly Version[]): boolean {
  const sizes = [...Map.groupBy(versions, ({ key }) => key).values()].map(({ length }) => length)
  return sizes.length > 1 && new Set(sizes).size === 1
}

function keysText(versions: readonly Pick<Version, 'seed' | 'key'>[]): string {
  return versions.map(({ seed, key }) => `${seed} ${key}`).join()
}
