/** Searches one stage of an application exercise, and turns its verdict into that of a check. */
import { countFaults } from '../../core/app/check/faultWords.ts'
import { NEVER_STUCK } from '../../core/app/check/readCheck.ts'
import type { App } from '../../core/app/model/appModel.ts'
import { requireOptions } from '../../core/app/requireOptions.ts'
import { runCheck } from '../../core/app/search/runCheck.ts'
import type { ParseSql } from '../../core/app/sql/parseTree.ts'
import type { AppVerdict } from '../../core/base/app/appResult.ts'
import { ownValue } from '../../core/base/ownValue.ts'
import { STAGES_FILE } from '../../host/app/exerciseNames.ts'
import { loadExerciseApp } from '../../host/app/loadApp.ts'
import { openProgram } from '../../host/app/openApp.ts'
import { MAX_APP_SEARCH_BYTES } from '../../host/sandbox/limits.ts'
import type { PlayStage } from '../../library/kit/checkRun.ts'
import { type CheckFailure, namedHints } from '../../library/kit/failure/checkFailure.ts'
import type { StageOptions } from '../../library/kit/stages/stageOptions.ts'
import { findOwnPlace } from './findOwnPlace.ts'
import { showRace } from './showRace.ts'

const MAX_STATES = 20_000
const MAX_SCRIPTED_STATES = 300_000

type Rules = NonNullable<StageOptions['rules']>

export function makeStagePlayer(loadParser: () => Promise<ParseSql>): PlayStage {
  return async (run, name, options) => {
    requireOptions(options, ['rules', 'maxStates', 'partial', 'scripted', 'expected', 'why'])
    const { rules = {}, partial = false, scripted = false, expected, why } = options
    const { maxStates = scripted ? MAX_SCRIPTED_STATES : MAX_STATES } = options
    const { answer, stages } = run.request.app!
    const opened = await openProgram(loadExerciseApp(answer, stages), loadParser)
    if (opened.kind === 'error') return run.fail(describeFailure(opened, rules, null))
    const check = opened.app.checks.find((one) => one.name === name)
    if (check === undefined) throw new Error(`${STAGES_FILE} has no checkApp called "${name}"`)

    // If a sleep could end at any moment, no limit would be fair to an answer that waits in a loop.
    const limited = { ...check, expect: 'held', fastCalls: true, maxStates }
    const { verdict, states } = runCheck(
      opened.app,
      { ...limited, stage: scripted ? 'script' : 'search' },
      { maxBytes: MAX_APP_SEARCH_BYTES, ...(scripted && { mergeAfter: Infinity }) },
    )
    const isCutShort = partial && verdict.kind === 'gaveUp' && verdict.race === null && !verdict.gaps
    if (verdict.kind !== 'held' && !isCutShort)
      return run.fail({
        ...(expected !== undefined && { expected }),
        ...(why !== undefined && { why }),
        ...describeFailure(verdict, rules, opened.app, scripted),
      })

    const worlds = Math.min(states, maxStates)
    const budgets = countFaults(check.faults).map(({ text }) => text)
    const driver = scripted ? 'by hand' : 'explore'
    run.noteBound({ driver, stage: name, worlds, budgets, ...(isCutShort && { partial: true }) })
    run.noteEffort({ runs: 0, states: worlds })
    run.noteCoverage({
      quoted: Object.values(rules).map(({ says }) => says),
      tested: [...check.always, ...check.atEnd, NEVER_STUCK].flatMap(
        (one) => ownValue(rules, one)?.says ?? [],
      ),
      undelivered: [],
      specifications: 0,
      hints: namedHints(rules),
    })
  }
}

function describeFailure(
  verdict: Exclude<AppVerdict, { kind: 'held' }>,
  rules: Rules,
  app: App | null,
  isScripted = false,
): CheckFailure {
  const shown = verdict.race === null ? {} : showRace(verdict.race, isScripted)
  switch (verdict.kind) {
    case 'violated': {
      const { invariant } = verdict
      const rule = ownValue(rules, invariant)
      const happened =
        invariant === NEVER_STUCK ? 'a request waits forever' : `the invariant ${invariant} is violated`
      // The rule is the cause, which a screen shows above the picture.
      const quoted = rule && { cause: `the task says: "${rule.says}"`, advice: rule }
      return { verdict: 'failed', happened, property: invariant, ...quoted, ...shown }
    }
    case 'gaveUp':
      if (verdict.gaps !== undefined)
        return describeFailure(
          { kind: 'error', isUnsupported: true, ...verdict.gaps[0]!, race: null },
          rules,
          app,
        )
      if (verdict.race !== null)
        return {
          verdict: 'failed',
          happened: verdict.reason.text,
          why: 'a worker must stop changing data once its work is done',
          ...shown,
        }
      return {
        verdict: 'gaveUp',
        happened: `the search gave up, because ${verdict.reason.text}`,
        why: 'your answer may be right, but it earns no points until the search can finish. Simplify it: use fewer statements and timers, and give each loop that counts its attempts a small limit',
      }
    case 'error': {
      const place = findOwnPlace(verdict.place, app)
      return {
        verdict: verdict.isUnsupported ? 'gaveUp' : 'failed',
        happened: verdict.text.text,
        why: verdict.isUnsupported
          ? 'this is a limit of our simulation, and not a mistake in your answer. To get a verdict, write this part in another way'
          : 'this error ends the check, even if your code catches it',
        ...(place !== null && { place: `${place.file}:${place.line}` }),
        ...shown,
      }
    }
  }
}
