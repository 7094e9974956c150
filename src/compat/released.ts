/**
 * The table of the names that the first release of `splitbrain` exported, which can still be imported.
 * It is closed: a name may point to a new file or a renamed export, but no name is added or removed.
 *
 * Each heading is the deprecation notice of the names below it, and `cli/build/deprecations.mjs` attaches it
 * to their declarations. A name that `index.ts` also exports is deprecated only in answers.
 */

// Not usable in exercise answers. In other code, import it from `splitbrain`.

export { ValueProblem } from '../core/base/canonical.ts'
export { boundText } from '../core/base/verdict.ts'
export { viewText } from '../core/draw/text.ts'
export { timelineOf } from '../core/draw/timeline/timeline.ts'
export { verdictView } from '../core/draw/verdict.ts'
export { HistoryProblem } from '../core/history/history.ts'
export { linearizable } from '../core/history/linearizable.ts'
export { casRegister, counter, growSet, keyValue, queue, register } from '../core/history/models.ts'
export { historyOfClients, historyOfEvents } from '../core/history/read.ts'
export { sequential } from '../core/history/sequential.ts'
export {
  monotonicReads,
  monotonicWrites,
  readYourWrites,
  writesFollowReads,
} from '../core/history/sessions.ts'
export { atomicCommit } from '../core/protocols/commit/atomicCommit.ts'
export { protocols } from '../core/protocols/index.ts'
export {
  electionSafety,
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  stateMachineSafety,
} from '../core/protocols/raft/raftProperties.ts'
export { linearizableRegister } from '../core/protocols/shared/clients.ts'
export { consensus } from '../core/protocols/shared/consensus.ts'
export { effectOnce } from '../core/protocols/shared/effectOnce.ts'
export { replay } from '../core/run/replay.ts'
export { apply, begin } from '../core/world/apply.ts'
export { choices } from '../core/world/choices.ts'
export { property } from '../core/world/property.ts'
export { defineProtocol, requestBody, variant } from '../core/world/protocol.ts'
export { enter, Walk } from '../core/world/situation.ts'
export { choiceText } from '../core/world/stepWording.ts'
export { explore, fuzz, shrink, simulate } from '../library/drivers.ts'
export { makeModel } from '../library/makeModel.ts'

// Deprecated in exercise answers only. In other code, import it from `splitbrain`.

export type { Value } from '../core/base/canonical.ts'
export type { Bound, Verdict } from '../core/base/verdict.ts'
export type { View } from '../core/base/view.ts'
export type { TextOptions } from '../core/draw/text.ts'
export type { History, HistoryOperation } from '../core/history/history.ts'
export type { SequentialModel } from '../core/history/models.ts'
export type { HistoryVerdict } from '../core/history/verdict.ts'
export type { Event } from '../core/node/node.ts'
export type { Exploration } from '../core/run/explore/exploration.ts'
export type { Finding, Fuzzed } from '../core/run/fuzz/fuzz.ts'
export type { ShrinkOptions, Shrunk } from '../core/run/fuzz/shrink.ts'
export type { SwarmLimits } from '../core/run/fuzz/swarm.ts'
export type { Replayed } from '../core/run/replay.ts'
export type { FaultPlan } from '../core/run/simulate/faultPlan.ts'
export type { Simulation } from '../core/run/simulate/simulator.ts'
export type { Budgets } from '../core/world/budgets.ts'
export type { Choice } from '../core/world/choice.ts'
export type { Model, Protocol, Situation } from '../core/world/model.ts'
export type { AnyProperty, Obligation, Observation, Property } from '../core/world/property.ts'
export type { World } from '../core/world/world.ts'
export type { ExploreOptions, FuzzOptions, SimulateOptions } from '../library/drivers.ts'

// Import it from `splitbrain/checks`.

export { canonical, canonicalText } from '../core/base/canonical.ts'
export { grouped } from '../core/base/localizableText.ts'
export { count } from '../core/base/verdict.ts'
export { oralMessages } from '../core/protocols/byzantine/oralMessages.ts'
export { signedMessages } from '../core/protocols/byzantine/signedMessages.ts'
export {
  agreement,
  commitLabel,
  nonBlocking,
  stability,
  termination,
} from '../core/protocols/commit/atomicCommit.ts'
export { replicatedSet } from '../core/protocols/convergence/replicaProperties.ts'
export { gossipProperties } from '../core/protocols/gossip/gossipProperties.ts'
export { messaging } from '../core/protocols/sagas/messagingProperties.ts'
export { sagaProperties } from '../core/protocols/sagas/sagaProperties.ts'
export { byHand } from '../library/byHand.ts'
export { explored } from '../library/explored.ts'
export { answer } from '../library/kit/answer.ts'
export {
  beforeEndOfRound,
  endOfRound,
  expectOneDecision,
  type GeneralsOptions as CouncilOptions,
  generalsModel as councilOf,
  generalsNamed,
  withSilent,
} from '../library/kit/generals.ts'
export { runSeed, scenariosOn } from '../library/kit/kit.ts'
export type { DriverResult as Judged } from '../library/kit/matchers.ts'
export { type Pattern, ScriptedRun as HandRun } from '../library/kit/scriptedRun.ts'
export { simulated } from '../library/simulated.ts'

// Read `world.nodes`.

export { stateView } from '../core/draw/state.ts'

// Read `world.wire`.

export { wireView } from '../core/draw/state.ts'

// Use `viewText` with `sentences: true`.

export { timelineSentences } from '../core/draw/text.ts'

// Use `variant` with your own rule.

export { alternatives } from '../core/protocols/index.ts'
export type { RuleOverride as Alternative } from '../core/world/model.ts'

// Use `choices`.

export { nextChoices } from '../core/run/explore/nextChoices.ts'

// Use the `properties` option of `explore`.

export { onlyProperties } from '../core/run/explore/searchedModel.ts'

// Store the trace, which is plain data, and pass it to `replay`.

export { tokenOf } from '../core/run/trace/token.ts'

// Renamed to `StepRecord`. Import that from `splitbrain`.

export type { StepRecord as Moment } from '../core/world/draft.ts'

// Use a library such as `p-map`.

export { mapConcurrently as inLanes } from '../exercises/check/mapConcurrently.ts'

// Use `import.meta.resolve('splitbrain/package.json')`.

export { packageRoot } from '../host/files/packageRoot.ts'

// Internal to the course, but still available. To render a view, use `viewText`.

export {
  type Axis,
  type BarsView,
  type ChartView,
  type CurveView,
  type CycleView,
  type Line,
  linesView,
  lineText,
  type Mark,
  plain,
  type RingView,
  type Span,
  type TableCell,
  type TimelineRow,
  type TimelineView,
  type Tone,
  toned,
  type VerdictView,
} from '../core/base/view.ts'
export { bars, curve, histogram, ring, ringShares } from '../core/draw/chart.ts'
export { cycleView } from '../core/draw/cycle.ts'
export { historyView } from '../core/draw/history.ts'
export { type StepText as Sight, saysOf } from '../core/draw/inspect.ts'
export { type Section, sightSections } from '../core/draw/inspectView.ts'
export { highlight } from '../core/draw/markdown/highlight.ts'
export { markdownForScreenReader as markdownAloud } from '../core/draw/markdown/screenReader.ts'
export { paintTimeline } from '../core/draw/paint/paintTimeline.ts'
export { spokenLine, spokenText } from '../core/draw/spokenText.ts'
export { type StepSummary as Step, stepsOf } from '../core/draw/steps.ts'
export { isPicture, svgFile } from '../core/draw/svg/svg.ts'
export { renderView, wrapLine } from '../core/draw/text.ts'
export type { Stage } from '../core/draw/verdict.ts'
export {
  cutLine,
  justify,
  lineWidth,
  type Margin,
  padLine,
  safeLine,
  safeText,
  textWidth,
  wrapSpans,
} from '../core/draw/wrap.ts'
export { renderMarkdown, sightOf } from './releasedAdapters.ts'

// Internal to the course, but still available. See `splitbrain judge FILE --json`.

export { FORMATS, type Format } from '../core/history/foreign/foreign.ts'
export {
  FOREIGN_MODELS,
  type ForeignJudgement,
  judgeForeign,
  judgeTransactions,
  type TransactionJudgement,
} from '../core/history/foreign/judgeForeign.ts'
export { ForeignProblem } from '../core/history/foreign/problem.ts'
export type { Anomaly } from '../core/history/transactions/isolated.ts'
export { LEVELS, type LevelName } from '../core/history/transactions/levels.ts'
export { TRANSACTION_MODELS, type TransactionModel } from '../core/history/transactions/transaction.ts'

// Internal to the course, but still available. See `splitbrain trace export TOKEN`.

export {
  type Retold,
  readStory,
  replayTraceFile as retellStory,
  type StoryFile,
  type StoryInput,
  StoryProblem,
  writeStory,
} from '../core/run/trace/trace.ts'

// Internal to the course, but still available. See `splitbrain replay TOKEN`.

export { type Story, storyOf, TokenProblem } from '../core/run/trace/token.ts'

// Internal to the course, but still available. See `splitbrain run FILE`.

export { commands } from '../core/scenario/commands/index.ts'
export { explainProblem, goldenText, LineProblem, parseScenario, play } from '../core/scenario/play.ts'
export { ScenarioProblem } from '../core/scenario/problem.ts'
export {
  changedSince,
  createCluster as remake,
  keep,
  replayRun as retellRun,
} from '../core/scenario/replayRun.ts'
export {
  type Command,
  type Origin,
  type Progress,
  type Result,
  type Run as SessionRun,
  Session,
  type SessionInput,
} from '../core/scenario/session.ts'
export { nearest } from '../core/scenario/words.ts'

// Internal to the course, but still available. See `splitbrain audit EXERCISE --json`.

export { type Audit, audit } from '../exercises/audit/audit.ts'

// Internal to the course, but still available. See `splitbrain audit EXERCISE --mutate`.

export { type Mutation, mutate } from '../exercises/audit/mutate.ts'

// Internal to the course, but still available. See `splitbrain check EXERCISE --json`.

export {
  Checker,
  type CheckOptions,
  checkExercise,
} from '../exercises/check/checker.ts'
export type {
  ScenarioWalk as WalkedScenario,
  StoryReplay as RetoldAnswer,
} from '../exercises/check/walkAnswer.ts'
export { MAX_SOURCE_BYTES } from '../host/sandbox/limits.ts'
export { checkOf, type StoryWalk as Walked } from '../library/kit/trace.ts'
export { kitFile } from './releasedAdapters.ts'

// Internal to the course, but still available. See `splitbrain serve EXERCISE`.

export { AnswerProblem, ServedAnswer } from '../exercises/check/servedAnswer.ts'
export type { ServedLife as RetoldLife } from '../exercises/check/servedLife.ts'

// Internal to the course, but still available. See `splitbrain exercises --json`.

export { checksVersion as editionOf } from '../exercises/format/checksVersion.ts'
export type { CheckInfo, CheckReport, CheckResult, Exercise } from '../exercises/format/exercise.ts'
export { cachedExercise as notedExercise } from '../exercises/format/exerciseCache.ts'
export { ExerciseProblem, exerciseFolders } from '../exercises/format/exerciseFolders.ts'
export { loadExercise, loadExercises, readExercise } from '../exercises/format/loadExercise.ts'
export { scenariosIn } from '../exercises/format/scenarioFiles.ts'
export type { ScenarioFile, ScenarioResult } from '../library/kit/checkFacts.ts'
export { noteExercises } from './releasedAdapters.ts'

// Internal to the course, but still available. See `splitbrain solution EXERCISE`.

export { solutionText } from '../exercises/format/solution.ts'

// Internal to the course, but still available. See `splitbrain start EXERCISE`.

export { WorkspaceProblem } from '../host/files/fileErrors.ts'
export { makeFolder, writeAtomically } from '../host/files/writeAtomically.ts'
export { readWorkspaceFile as readKept, updateFile as changeKept } from '../learner/workspace/updateFile.ts'
export {
  answerFile,
  hasAnswer,
  openAnswer,
  openScenarios,
  openWorkspace,
  resetAnswer,
  type Workspace,
  workspaceFolder,
  writeStory as keepStoryFile,
} from '../learner/workspace/workspace.ts'

// Internal to the course, but still available. See `splitbrain lessons --json`.

export { type Course, findLesson, lessonText, loadCourse } from '../lessons/format/course.ts'
export { headingsOf } from '../lessons/format/headings.ts'
export {
  type Cell,
  type CellOrigin as Own,
  type ChallengeCell,
  type ClaimCell,
  type ClaimVerdict,
  cellsOf,
  isNamed,
  isRun,
  type Lesson,
  type Part,
  type PredictCell,
  type Proof,
  type ProofPart,
  type RunCell,
  type ScenarioCell,
  type TypeScriptCell as TypedCell,
} from '../lessons/format/lesson.ts'
export { lessonNames } from '../lessons/format/lessonNames.ts'
export { type Link, linksOf, namesClaim } from '../lessons/format/links.ts'
export { LessonProblem, parseLesson } from '../lessons/format/parseLesson.ts'
export { noteLessons } from './releasedAdapters.ts'

// Internal to the course, but still available. See `splitbrain glossary`.

export { glossaryOf, type Term } from '../lessons/format/glossary.ts'
export { GLOSSARY } from './releasedAdapters.ts'

// Internal to the course, but still available. See `splitbrain export LESSON`.

export { applyEdits as ownLesson } from '../lessons/run/applyEdits.ts'
export type { CellState, ChallengeState } from '../lessons/run/cellState.ts'
export { completeLine } from '../lessons/run/completion.ts'
export {
  Kernel,
  type KernelClient as Computing,
  type Outcome,
  type RequestCallbacks as Asker,
} from '../lessons/run/kernel/kernel.ts'
export type { KernelRequest as Ask } from '../lessons/run/kernel/kernelMessages.ts'
export { runLesson as takeLesson } from '../lessons/run/kernel/runLesson.ts'
export { LessonRun as Notebook } from '../lessons/run/lessonRun.ts'
export { migrateResults as settled } from '../lessons/run/migrateResults.ts'
export { rewrite } from '../lessons/run/rewrite.ts'
export {
  type Exchange,
  type Language,
  NO_RESULTS as NOTHING_KEPT,
  readResults as readNotebook,
  resultsText as notebookText,
  type SavedCell as KeptCell,
  type SavedResults as KeptNotebook,
  withCell,
  withoutCell,
  withoutText,
  withScratch,
  withText,
} from '../lessons/run/savedResults.ts'
export {
  MAX_CHARACTERS as MOST_CHARACTERS,
  truncateCell as shortened,
} from '../lessons/run/truncateCell.ts'
export { exportHtml } from '../teaching/export/exportHtml.ts'
export type { ExportInput as TakenLesson } from '../teaching/export/exportInput.ts'
export { exportMarkdown } from '../teaching/export/exportMarkdown.ts'
export { exportPictures, type PictureFile } from '../teaching/export/exportPictures.ts'

// Internal to the course, but still available. See `splitbrain serve PROTOCOL`.

export { DiskProblem } from '../systems/maelstrom/diskFolder.ts'
export { lineShown } from '../systems/maelstrom/message.ts'
export { modelEngine, mustBeServable } from '../systems/maelstrom/modelEngine.ts'
export { serve } from '../systems/maelstrom/serve.ts'
export { isTrace, readTrace, type ServedTrace, TraceProblem } from '../systems/maelstrom/servedTrace.ts'
export { type ServedWalk, servedWalk } from '../systems/maelstrom/servedWalk.ts'
export { CannotStart, type Engine } from '../systems/maelstrom/server.ts'

// Internal to the course, but still available. See `splitbrain simulate --exec COMMAND`.

export { FAULTS, type FaultKind, faultText, planFaults } from '../systems/maelstrom/faults.ts'
export { foreignRun, operationsText } from '../systems/maelstrom/foreignRun.ts'
export type { ForeignOptions, ForeignReport } from '../systems/maelstrom/foreignTypes.ts'
export type { NodeLife } from '../systems/maelstrom/member.ts'
export { WORKLOADS } from '../systems/maelstrom/workloads.ts'
