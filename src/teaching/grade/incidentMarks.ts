/** Presents an assigned incident as an exercise with three checks, so that it is submitted and graded like one. */
import * as v from 'valibot'
import { attempt } from '../../core/base/errors.ts'
import type { CheckInfo, CheckResult, Exercise } from '../../exercises/format/exercise.ts'
import { INCIDENT_MARKS } from '../../lessons/format/course/assignments.ts'
import type { IncidentWork } from '../../lessons/incident/incidentWork.ts'
import { editionOf, isAlibi, LETTERS, type Mystery } from '../../lessons/incident/mystery.ts'
import type { Grade } from './judging/gradeOf.ts'

const CHECKS: readonly CheckInfo[] = Object.entries(INCIDENT_MARKS).map(([name, points]) => ({
  name,
  points,
  rung: 2,
  hints: [],
  section: null,
  reference: null,
}))

const ANSWER = v.object({
  student: v.string(),
  edition: v.string(),
  cited: v.record(v.string(), v.string()),
  fix: v.number(),
})
type IncidentAnswer = v.InferOutput<typeof ANSWER>
const PREFIX = 'export default '

/** It has no folder, because nothing of it is read from files or run in the sandbox. */
export function incidentExercise(id: string): Exercise {
  return {
    id,
    number: '00',
    title: id,
    lesson: '',
    folder: '',
    task: '',
    notShown: [],
    checks: CHECKS,
    wrong: [],
    right: [],
    scenarios: [],
    noScenarios: null,
  }
}

/** Returns the text of `start.ts`, the name under which every answer is submitted. It is read but never run. */
export function incidentAnswerText({ student, edition, cited, fix }: IncidentWork): string {
  return `${PREFIX}${JSON.stringify({ student, edition, cited, fix }, null, 2)}\n`
}

/** Reverses `incidentAnswerText`. Returns null for any other text. */
export function readIncidentAnswer(text: string): IncidentAnswer | null {
  return attempt(() => v.parse(ANSWER, JSON.parse(text.replace(PREFIX, ''))), null)
}

/** The reference for an answer: the night of the student who submitted it, whoever wrote the answer. */
export interface AnswerKey extends Mystery {
  isOwner(student: string): boolean
  isCure(fix: number): boolean
}

export function markIncident(
  { student, edition, cited, fix }: IncidentAnswer,
  { evidence, truth, isOwner, isCure }: AnswerKey,
): Grade {
  if (isOwner(student) && edition !== editionOf(evidence))
    return {
      kind: 'notGraded',
      why: 'the student saw other logs: grade with the incident, secret and version of the program that wrote the handout',
    }
  const names = truth.suspects.map((_, i) => LETTERS[i]!)
  const guilty = names[truth.cause]!
  const uncleared = names.filter((name, i) => i !== truth.cause && !isAlibi(truth, i, cited[name]))
  const accused = names.filter((name) => cited[name] === undefined)
  const alibis = uncleared.map(
    (name) => `${truth.alibis[names.indexOf(name)]![0]!.at(-1)} would have cleared ${name}`,
  )
  const borrowed = isOwner(student) ? '' : ", and the answer was written for another student's logs"
  const findings: readonly (readonly [share: number, happened: string])[] = [
    [
      Number(accused.join() === guilty),
      `the cause was ${guilty}, but the answer leaves ${accused.join(', ') || 'no suspect'} without an alibi${borrowed}`,
    ],
    [1 - uncleared.length / (names.length - 1), alibis.join(', and ') + borrowed],
    truth.fixes[fix - 1] === undefined
      ? [0, 'no fix was chosen']
      : [Number(isCure(fix - 1)), `fix ${fix} doesn't cure the cause`],
  ]
  const checks = CHECKS.map((check, i): CheckResult => {
    const [share, happened] = findings[i]!
    return {
      ...check,
      verdict: share === 1 ? 'passed' : 'failed',
      earned: Math.round(share * check.points),
      expected: null,
      happened: share === 1 ? null : happened,
      why: null,
      trace: null,
      bound: null,
      cost: null,
      place: null,
      log: [],
    }
  })
  const verdict = checks.every((check) => check.verdict === 'passed') ? 'passed' : 'failed'
  return {
    kind: 'graded',
    secret: [],
    report: {
      exercise: evidence.id,
      verdict,
      problem: null,
      checks,
      scenarios: [],
      types: [],
      seed: 0,
      ms: 0,
    },
  }
}
