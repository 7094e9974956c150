/** The `claims` command, which verifies each claim against the correct protocol and its faulty variants. */

import { say } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { programName } from '../../../src/host/files/programName.ts'
import {
  type ClaimCell,
  cellsOf,
  cellsWithoutEvent,
  type Lesson,
} from '../../../src/lessons/format/lesson.ts'
import { namesClaim } from '../../../src/lessons/format/links.ts'
import { placeOf } from '../../../src/lessons/format/structure/evidence.ts'
import { CellCache } from '../../../src/lessons/run/claims/cellCache.ts'
import { CellRunner } from '../../../src/lessons/run/claims/cellRunner.ts'
import { describeFlaw } from '../../../src/lessons/run/claims/describeFlaw.ts'
import {
  type ClaimProof,
  isAppClaim,
  isDetected,
  isRecordedClaim,
  proveClaim,
  type RunOneCell,
} from '../../../src/lessons/run/claims/proveClaim.ts'
import { VERDICT_TONES, VERDICT_WORDS } from '../../../src/lessons/run/claimWords.ts'
import { findByName } from '../../course/findByName.ts'
import { newKernel } from '../../course/kernels/newSession.ts'
import { isBuiltInLesson, readLessons } from '../../course/readLessons.ts'
import { InvalidFiles, UsageProblem } from '../../errors.ts'
import { wrapAfter } from '../../lines/wrapAfter.ts'
import { type CliCommand, EXIT, print, printJson } from '../command.ts'

interface Row extends ClaimProof {
  readonly id: string
  readonly verdict: ClaimCell['verdict']
  readonly statement: string
  /** The id of the lesson that defines the claim. */
  readonly home: string
  /** The ids of all lessons that mention the claim. */
  readonly lessons: readonly string[]
  readonly cells: readonly string[]
  readonly proven: boolean
  /**
   * The author's reason for testing no faulty variants, or no additional ones. Null if the author gives no
   * reason.
   */
  readonly noFlaw: string | null
  /** The ways in which the proof could be stronger. They don't affect `proven`. */
  readonly advice: readonly string[]
  /** The source location of the claim, such as `05-cap.md:120`. */
  readonly at: string
}

/** The thread count is low because a single search can use 2 GB of memory. */
const THREADS = 2

export const claims: CliCommand = {
  usage: 'claims [lesson]',
  says: 'list the claims with their verdicts, and verify each proof against the correct protocol and its faulty variants',
  summary: 'list the claims and verify their proofs',
  options: [
    ['--mutate', 'inject generated bugs into the protocols, and report those that no cell detects'],
    [
      '--bug <text>',
      'with --mutate, test only the bugs whose id or file contains this text; repeat it for several',
    ],
    ['--json', 'print JSON'],
  ],
  listOptions: ['--bug'],
  async run(io, [id], options) {
    const { lessons, problems } = readLessons()
    if (problems.length > 0) throw new InvalidFiles(problems)
    const chosen = id === undefined ? lessons : [findByName(lessons, id, 'lesson')]
    const only = options['bug'] as string | undefined
    if (options['mutate'] === true) {
      // Loaded on demand, because parsing the protocols needs the optional dependencies.
      const { mutateClaims } = await import('./mutateClaims.ts')
      return mutateClaims(io, { chosen, lessons, only, json: options['json'] === true, threads: THREADS })
    }
    if (only !== undefined) throw new UsageProblem('--bug selects generated bugs', 'add --mutate')
    const rows: Row[] = []
    const runner = new CellRunner(newKernel, THREADS)
    const cache = new CellCache(kitFile('.'))
    const run = cache.cached((lesson, cell) => runner.run(lesson, cell))
    try {
      for (const [i, lesson] of chosen.entries()) {
        const reworded = new Set<string>()
        const own = await claimRows(lesson, lessons, notingRewording(run, reworded))
        rows.push(...own)
        cache.save()
        if (options['json'] !== true) for (const row of own) print(io, rowLines(row, lesson, io.columns))
        io.err(`${progressText(i + 1, chosen, own)}\n`)
        if (reworded.size > 0)
          io.err(
            `The output has changed in ${[...reworded].sort().join(', ')}, but its verdicts are the same. To record the new output:\n  ${programName()} audit ${lesson.id} --update\n`,
          )
      }
    } finally {
      runner.close()
    }
    if (options['json'] === true) printJson(io, { claims: rows })
    return rows.every((row) => row.proven) ? EXIT.good : EXIT.failed
  },
}

/** Wraps `run` so that it adds a cell's id to `reworded` if only its verdicts match the recording. */
function notingRewording(run: RunOneCell, reworded: Set<string>): RunOneCell {
  return async (lesson, cell) => {
    const outcome = await run(lesson, cell)
    if (outcome.isOutdated) reworded.add(cell.id)
    return outcome
  }
}

/** Formats a progress line such as `1 of 18  first-faults  2 of 2 proven`, aligned across all lessons. */
function progressText(done: number, all: readonly Lesson[], rows: readonly Row[]): string {
  const width = Math.max(...all.map(({ id }) => id.length))
  const proven = rows.filter((row) => row.proven).length
  return [
    `${String(done).padStart(String(all.length).length)} of ${all.length}`,
    all[done - 1]!.id.padEnd(width),
    rows.length === 0 ? 'no claims' : `${proven} of ${rows.length} proven`,
  ].join('  ')
}

/** Runs the proofs of a lesson's claims and returns one row per claim. */
export async function claimRows(
  lesson: Lesson,
  lessons: readonly Lesson[],
  run: RunOneCell,
): Promise<readonly Row[]> {
  const own = cellsOf(lesson).filter((cell) => cell.kind === 'claim')
  return Promise.all(
    own.map(async (claim) => {
      const others = lessons
        .filter((other) => other !== lesson && proseOf(other).some((text) => namesClaim(text, claim.id)))
        .map((other) => other.id)
      const result = await proveClaim(lesson, claim, run)
      const unnamed = cellsWithoutEvent(lesson, [claim]).map(
        ({ id }) =>
          `the cell ${id} names no event that must occur in it. Next: add occurs=EVENT to its first line.`,
      )
      const isStrict = isBuiltInLesson(lesson)
      const proof = { ...result, missing: [...result.missing, ...(isStrict ? unnamed : [])] }
      return {
        id: claim.id,
        verdict: claim.verdict,
        statement: claim.statement.replace(/\s+/g, ' ').trim(),
        home: lesson.id,
        lessons: [lesson.id, ...others],
        cells: [...new Set(claim.proof.map(({ cell }) => cell))],
        proven: proof.missing.length === 0,
        ...proof,
        noFlaw: claim.noFlaw ?? explainNoFlaw(lesson, claim),
        advice: isStrict ? [] : unnamed,
        at: Object.values(placeOf(lesson, claim.line)).join(':'),
      }
    }),
  )
}

/** Returns null if flaws can be injected into the claim's cells. */
function explainNoFlaw(lesson: Lesson, claim: ClaimCell): string | null {
  if (isRecordedClaim(lesson, claim)) return say('its protocol is private.')
  return isAppClaim(lesson, claim) ? say('it already cites a check that violates the same invariant.') : null
}

/**
 * Formats a claim. A proven claim is followed by the bugs that its proof detects. An unproven claim is
 * followed by the reasons why the proof failed.
 */
function rowLines(row: Row, lesson: Lesson, width: number): Line[] {
  const tone = VERDICT_TONES[row.verdict]
  const claim: Line = [
    { text: row.id, tone: 'strong' },
    { text: '  ', tone: 'plain' },
    { text: VERDICT_WORDS[row.verdict], tone },
    { text: ` ${row.statement}`, tone: 'plain' },
  ]
  const proof = row.proven ? [provenText(row)] : row.missing.map((what) => unprovenText(row, what))
  const flaws = row.proven ? row.flaws.filter(isDetected) : []
  const sentences = new Set(flaws.map((flaw) => describeFlaw(lesson, flaw, { protocols, alternatives })))
  return [
    ...wrapSpans(claim, width, { first: [], rest: plain('  ') }),
    ...proof.flatMap((line) => wrapAfter('  ', line, width)),
    ...[...sentences].flatMap((text) => wrapAfter('  - ', plain(say(text)), width)),
    ...row.advice.flatMap((text) => wrapAfter('  ', plain(say(`Advice: ${text}`)), width)),
    [],
  ]
}

/** Describes a successful proof and, if no faulty variant was tried, explains why. */
function provenText({ home, verdict, flaws, noFlaw }: Row): Line {
  if (verdict === 'opinion' && flaws.length === 0)
    return plain(
      say(`An opinion has no proof. Its cells in ${home} are examples, so there is no flaw to try.`),
    )
  const isTested = flaws.some(isDetected)
  const sentences = [
    ...(noFlaw === null ? [] : [`No ${isTested ? 'other ' : ''}flaw was tried: ${noFlaw}`]),
    ...(isTested ? ['With a flaw the proof fails, as it should:'] : []),
    ...(noFlaw === null && !isTested ? ['No cell has to hold, so there is no flaw to try.'] : []),
  ]
  return [...toned('good', say(`Proven in ${home}.`)), ...plain(say(` ${sentences.join(' ')}`))]
}

function unprovenText({ at }: Row, what: string): Line {
  return [...toned('bad', say('Not proven.')), ...plain(say(` ${at}: ${what}`))]
}

function proseOf({ parts }: Lesson): readonly string[] {
  return parts.flatMap((part) => (part.kind === 'prose' ? [part.markdown] : []))
}
