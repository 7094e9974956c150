/**
 * Every name that `splitbrain` exported in its first version, for programs, checks and answers that still import it. What
 * `index.ts` and `answer.ts` offer themselves is not deprecated there. Whoever renames something exports it here under its
 * old name.
 */
import type { PlatformUrl } from './base/platformTypes.ts'
import { kitFile as builtFile } from './exercise/check/warmVitest.ts'
import type { Exercise } from './exercise/exercise.ts'
import { cacheExercises } from './exercise/exerciseCache.ts'
import { readGlossary, type Term } from './lesson/glossary.ts'

export {
  /** @deprecated Import it from `splitbrain/checks`. */
  canonical,
  /** @deprecated Import it from `splitbrain/checks`. */
  canonicalText,
  /** @deprecated An answer has no use for it. */
  type Value,
  /** @deprecated An answer has no use for it. */
  ValueProblem,
} from './base/canonical.ts'
export {
  /** @deprecated An answer has no use for it. */
  type Bound,
  /** @deprecated An answer has no use for it. */
  boundText,
  /** @deprecated Import it from `splitbrain/checks`. */
  count,
  /** @deprecated Import it from `splitbrain/checks`. */
  grouped,
  /** @deprecated An answer has no use for it. */
  type Verdict,
} from './base/verdict.ts'
export {
  /** @deprecated Use `viewText`. */
  type Axis,
  /** @deprecated Use `viewText`. */
  type BarsView,
  /** @deprecated Use `viewText`. */
  type ChartView,
  /** @deprecated Use `viewText`. */
  type CurveView,
  /** @deprecated Use `viewText`. */
  type CycleView,
  /** @deprecated Use `viewText`. */
  type Line,
  /** @deprecated Use `viewText`. */
  linesView,
  /** @deprecated Use `viewText`. */
  lineText,
  /** @deprecated Use `viewText`. */
  type Mark,
  /** @deprecated Use `viewText`. */
  plain,
  /** @deprecated Use `viewText`. */
  type RingView,
  /** @deprecated Use `viewText`. */
  type Span,
  /** @deprecated Use `viewText`. */
  type TableCell,
  /** @deprecated Use `viewText`. */
  type TimelineRow,
  /** @deprecated Use `viewText`. */
  type TimelineView,
  /** @deprecated Use `viewText`. */
  type Tone,
  /** @deprecated Use `viewText`. */
  toned,
  /** @deprecated Use `viewText`. */
  type VerdictView,
  /** @deprecated An answer has no use for it. */
  type View,
} from './base/view.ts'
export {
  /** @deprecated Use `viewText`. */
  bars,
  /** @deprecated Use `viewText`. */
  curve,
  /** @deprecated Use `viewText`. */
  histogram,
  /** @deprecated Use `viewText`. */
  ring,
  /** @deprecated Use `viewText`. */
  ringShares,
} from './draw/chart.ts'
export {
  /** @deprecated Use `viewText`. */
  cycleView,
} from './draw/cycle.ts'
export {
  /** @deprecated Use `viewText`. */
  highlight,
} from './draw/highlight.ts'
export {
  /** @deprecated Use `viewText`. */
  historyView,
} from './draw/history.ts'
export {
  /** @deprecated Use `viewText`. */
  type StepDetails as Sight,
  /** @deprecated Use `viewText`. */
  saysOf,
  /** @deprecated Use `viewText`. */
  sightOf,
} from './draw/inspect.ts'
export {
  /** @deprecated Use `viewText`. */
  type Section,
  /** @deprecated Use `viewText`. */
  sightSections,
} from './draw/inspectView.ts'
export {
  /** @deprecated Use `viewText`. */
  renderMarkdown,
} from './draw/markdown.ts'
export {
  /** @deprecated Use `viewText`. */
  paintTimeline,
} from './draw/paint.ts'
export {
  /** @deprecated Use `viewText`. */
  markdownForScreenReader as markdownAloud,
} from './draw/screenReader.ts'
export {
  /** @deprecated Use `viewText`. */
  spokenLine,
  /** @deprecated Use `viewText`. */
  spokenText,
} from './draw/spokenText.ts'
export {
  /** @deprecated Read `world.nodes`. */
  stateView,
  /** @deprecated Read `world.wire`. */
  wireView,
} from './draw/state.ts'
export {
  /** @deprecated Use `viewText`. */
  type Step,
  /** @deprecated Use `viewText`. */
  stepsOf,
} from './draw/steps.ts'
export {
  /** @deprecated Use `viewText`. */
  isPicture,
  /** @deprecated Use `viewText`. */
  svgFile,
} from './draw/svg.ts'
export {
  /** @deprecated Use `viewText`. */
  renderView,
  /** @deprecated An answer has no use for it. */
  type TextOptions,
  /** @deprecated Use `viewText` with `sentences: true`. */
  timelineSentences,
  /** @deprecated An answer has no use for it. */
  viewText,
  /** @deprecated Use `viewText`. */
  wrapLine,
} from './draw/text.ts'
export {
  /** @deprecated An answer has no use for it. */
  timelineOf,
} from './draw/timeline.ts'
export {
  /** @deprecated Use `viewText`. */
  type Stage,
  /** @deprecated An answer has no use for it. */
  verdictView,
} from './draw/verdict.ts'
export {
  /** @deprecated Use `viewText`. */
  cutLine,
  /** @deprecated Use `viewText`. */
  justify,
  /** @deprecated Use `viewText`. */
  lineWidth,
  /** @deprecated Use `viewText`. */
  type Margin,
  /** @deprecated Use `viewText`. */
  padLine,
  /** @deprecated Use `viewText`. */
  safeLine,
  /** @deprecated Use `viewText`. */
  safeText,
  /** @deprecated Use `viewText`. */
  textWidth,
  /** @deprecated Use `viewText`. */
  wrapSpans,
} from './draw/wrap.ts'
export {
  /** @deprecated Run `splitbrain audit EXERCISE --json`. */
  type Audit,
  /** @deprecated Run `splitbrain audit EXERCISE --json`. */
  audit,
} from './exercise/audit/audit.ts'
export {
  /** @deprecated Run `splitbrain audit EXERCISE --mutate`. */
  type Mutation,
  /** @deprecated Run `splitbrain audit EXERCISE --mutate`. */
  mutate,
} from './exercise/audit/mutate.ts'
export {
  /** @deprecated Run `splitbrain check EXERCISE --json`. */
  Checker,
  /** @deprecated Run `splitbrain check EXERCISE --json`. */
  type CheckOptions,
  /** @deprecated Run `splitbrain check EXERCISE --json`. */
  checkExercise,
  /** @deprecated Run `splitbrain check EXERCISE --json`. */
  type ScenarioWalk as WalkedScenario,
  /** @deprecated Run `splitbrain check EXERCISE --json`. */
  type StoryReplay as RetoldAnswer,
} from './exercise/check/checker.ts'
export {
  /** @deprecated Use a library such as `p-map`. */
  mapConcurrently as inLanes,
} from './exercise/check/mapConcurrently.ts'
export {
  /** @deprecated Run `splitbrain serve EXERCISE`. */
  AnswerProblem,
  /** @deprecated Run `splitbrain serve EXERCISE`. */
  ServedAnswer,
} from './exercise/check/servedAnswer.ts'
export type {
  /** @deprecated Run `splitbrain serve EXERCISE`. */
  ServedLife as RetoldLife,
} from './exercise/check/servedLife.ts'
export {
  /** @deprecated Run `splitbrain exercises --json`. */
  checksVersion as editionOf,
} from './exercise/checksVersion.ts'
export type {
  /** @deprecated Run `splitbrain exercises --json`. */
  CheckInfo,
  /** @deprecated Run `splitbrain exercises --json`. */
  CheckReport,
  /** @deprecated Run `splitbrain exercises --json`. */
  CheckResult,
  /** @deprecated Run `splitbrain exercises --json`. */
  Exercise,
  /** @deprecated Run `splitbrain exercises --json`. */
  ScenarioFile,
  /** @deprecated Run `splitbrain exercises --json`. */
  ScenarioResult,
} from './exercise/exercise.ts'
export {
  /** @deprecated Run `splitbrain exercises --json`. */
  cachedExercise as notedExercise,
} from './exercise/exerciseCache.ts'
export {
  /** @deprecated Run `splitbrain exercises --json`. */
  ExerciseProblem,
  /** @deprecated Run `splitbrain exercises --json`. */
  exerciseFolders,
} from './exercise/exerciseFolders.ts'
export {
  /** @deprecated Import it from `splitbrain/checks`. */
  answer,
} from './exercise/kit/answer.ts'
export {
  /** @deprecated Import it from `splitbrain/checks`. */
  exploreFrom as explored,
  /** @deprecated Import it from `splitbrain/checks`. */
  simulateRuns as simulated,
} from './exercise/kit/drivers.ts'
export {
  /** @deprecated Import it from `splitbrain/checks`. */
  beforeEndOfRound,
  /** @deprecated Import it from `splitbrain/checks`. */
  endOfRound,
  /** @deprecated Import it from `splitbrain/checks`. */
  expectOneDecision,
  /** @deprecated Import it from `splitbrain/checks`. */
  type GeneralsOptions as CouncilOptions,
  /** @deprecated Import it from `splitbrain/checks`. */
  generalsModel as councilOf,
  /** @deprecated Import it from `splitbrain/checks`. */
  generalsNamed,
  /** @deprecated Import it from `splitbrain/checks`. */
  withSilent,
} from './exercise/kit/generals.ts'
export {
  /** @deprecated Import it from `splitbrain/checks`. */
  runSeed,
  /** @deprecated Import it from `splitbrain/checks`. */
  scenariosOn,
} from './exercise/kit/kit.ts'
export type {
  /** @deprecated Import it from `splitbrain/checks`. */
  DriverResult as Judged,
} from './exercise/kit/matchers.ts'
export {
  /** @deprecated Import it from `splitbrain/checks`. */
  byHand,
  /** @deprecated Import it from `splitbrain/checks`. */
  type Pattern,
  /** @deprecated Import it from `splitbrain/checks`. */
  ScriptedRun as HandRun,
} from './exercise/kit/scriptedRun.ts'
export {
  /** @deprecated Run `splitbrain check EXERCISE --json`. */
  checkOf,
  /** @deprecated Run `splitbrain check EXERCISE --json`. */
  type StoryWalk as Walked,
} from './exercise/kit/story.ts'
export {
  /** @deprecated Run `splitbrain exercises --json`. */
  loadExercise,
  /** @deprecated Run `splitbrain exercises --json`. */
  loadExercises,
  /** @deprecated Run `splitbrain exercises --json`. */
  readExercise,
} from './exercise/loadExercise.ts'
export {
  /** @deprecated Run `splitbrain exercises --json`. */
  scenariosIn,
} from './exercise/scenarioFiles.ts'
export {
  /** @deprecated Run `splitbrain solution EXERCISE`. */
  solutionText,
} from './exercise/solution.ts'
export {
  /** @deprecated Run `splitbrain judge FILE --json`. */
  FORMATS,
  /** @deprecated Run `splitbrain judge FILE --json`. */
  type Format,
} from './history/foreign/foreign.ts'
export {
  /** @deprecated Run `splitbrain judge FILE --json`. */
  FOREIGN_MODELS,
  /** @deprecated Run `splitbrain judge FILE --json`. */
  type ForeignJudgement,
  /** @deprecated Run `splitbrain judge FILE --json`. */
  judgeForeign,
  /** @deprecated Run `splitbrain judge FILE --json`. */
  judgeTransactions,
  /** @deprecated Run `splitbrain judge FILE --json`. */
  type TransactionJudgement,
} from './history/foreign/judgeForeign.ts'
export {
  /** @deprecated Run `splitbrain judge FILE --json`. */
  ForeignProblem,
} from './history/foreign/problem.ts'
export {
  /** @deprecated An answer has no use for it. */
  type History,
  /** @deprecated An answer has no use for it. */
  type HistoryOperation,
  /** @deprecated An answer has no use for it. */
  HistoryProblem,
} from './history/history.ts'
export {
  /** @deprecated An answer has no use for it. */
  linearizable,
} from './history/linearizable.ts'
export {
  /** @deprecated An answer has no use for it. */
  casRegister,
  /** @deprecated An answer has no use for it. */
  counter,
  /** @deprecated An answer has no use for it. */
  growSet,
  /** @deprecated An answer has no use for it. */
  keyValue,
  /** @deprecated An answer has no use for it. */
  queue,
  /** @deprecated An answer has no use for it. */
  register,
  /** @deprecated An answer has no use for it. */
  type SequentialModel,
} from './history/models.ts'
export {
  /** @deprecated An answer has no use for it. */
  historyOfClients,
  /** @deprecated An answer has no use for it. */
  historyOfEvents,
} from './history/read.ts'
export {
  /** @deprecated An answer has no use for it. */
  sequential,
} from './history/sequential.ts'
export {
  /** @deprecated An answer has no use for it. */
  monotonicReads,
  /** @deprecated An answer has no use for it. */
  monotonicWrites,
  /** @deprecated An answer has no use for it. */
  readYourWrites,
  /** @deprecated An answer has no use for it. */
  writesFollowReads,
} from './history/sessions.ts'
export type {
  /** @deprecated Run `splitbrain judge FILE --json`. */
  Anomaly,
} from './history/transactions/isolated.ts'
export {
  /** @deprecated Run `splitbrain judge FILE --json`. */
  LEVELS,
  /** @deprecated Run `splitbrain judge FILE --json`. */
  type LevelName,
} from './history/transactions/levels.ts'
export {
  /** @deprecated Run `splitbrain judge FILE --json`. */
  TRANSACTION_MODELS,
  /** @deprecated Run `splitbrain judge FILE --json`. */
  type TransactionModel,
} from './history/transactions/transaction.ts'
export type {
  /** @deprecated An answer has no use for it. */
  HistoryVerdict,
} from './history/verdict.ts'
export {
  /** @deprecated Run `splitbrain lessons --json`. */
  type Course,
  /** @deprecated Run `splitbrain lessons --json`. */
  findLesson,
  /** @deprecated Run `splitbrain lessons --json`. */
  lessonText,
  /** @deprecated Run `splitbrain lessons --json`. */
  loadCourse,
} from './lesson/course.ts'
export {
  /** @deprecated Run `splitbrain glossary`. */
  glossaryOf,
  /** @deprecated Run `splitbrain glossary`. */
  type Term,
} from './lesson/glossary.ts'
export {
  /** @deprecated Run `splitbrain lessons --json`. */
  headingsOf,
} from './lesson/headings.ts'
export {
  /** @deprecated Run `splitbrain lessons --json`. */
  type Cell,
  /** @deprecated Run `splitbrain lessons --json`. */
  type CellOrigin as Own,
  /** @deprecated Run `splitbrain lessons --json`. */
  type ChallengeCell,
  /** @deprecated Run `splitbrain lessons --json`. */
  type ClaimCell,
  /** @deprecated Run `splitbrain lessons --json`. */
  type ClaimVerdict,
  /** @deprecated Run `splitbrain lessons --json`. */
  cellsOf,
  /** @deprecated Run `splitbrain lessons --json`. */
  isNamed,
  /** @deprecated Run `splitbrain lessons --json`. */
  isRun,
  /** @deprecated Run `splitbrain lessons --json`. */
  type Lesson,
  /** @deprecated Run `splitbrain lessons --json`. */
  type Part,
  /** @deprecated Run `splitbrain lessons --json`. */
  type PredictCell,
  /** @deprecated Run `splitbrain lessons --json`. */
  type Proof,
  /** @deprecated Run `splitbrain lessons --json`. */
  type ProofPart,
  /** @deprecated Run `splitbrain lessons --json`. */
  type RunCell,
  /** @deprecated Run `splitbrain lessons --json`. */
  type ScenarioCell,
  /** @deprecated Run `splitbrain lessons --json`. */
  type TypeScriptCell as TypedCell,
} from './lesson/lesson.ts'
export {
  /** @deprecated Run `splitbrain lessons --json`. */
  cacheLessons as noteLessons,
} from './lesson/lessonCache.ts'
export {
  /** @deprecated Run `splitbrain lessons --json`. */
  lessonNames,
} from './lesson/lessonNames.ts'
export {
  /** @deprecated Run `splitbrain lessons --json`. */
  type Link,
  /** @deprecated Run `splitbrain lessons --json`. */
  linksOf,
  /** @deprecated Run `splitbrain lessons --json`. */
  namesClaim,
} from './lesson/links.ts'
export {
  /** @deprecated Run `splitbrain lessons --json`. */
  LessonProblem,
  /** @deprecated Run `splitbrain lessons --json`. */
  parseLesson,
} from './lesson/parseLesson.ts'
export {
  /** @deprecated Run `splitbrain serve PROTOCOL`. */
  DiskProblem,
} from './maelstrom/diskFolder.ts'
export {
  /** @deprecated Run `splitbrain simulate --exec COMMAND`. */
  FAULTS,
  /** @deprecated Run `splitbrain simulate --exec COMMAND`. */
  type FaultKind,
  /** @deprecated Run `splitbrain simulate --exec COMMAND`. */
  faultText,
  /** @deprecated Run `splitbrain simulate --exec COMMAND`. */
  planFaults,
} from './maelstrom/faults.ts'
export {
  /** @deprecated Run `splitbrain simulate --exec COMMAND`. */
  type ForeignOptions,
  /** @deprecated Run `splitbrain simulate --exec COMMAND`. */
  type ForeignReport,
  /** @deprecated Run `splitbrain simulate --exec COMMAND`. */
  foreignRun,
  /** @deprecated Run `splitbrain simulate --exec COMMAND`. */
  operationsText,
} from './maelstrom/foreignRun.ts'
export type {
  /** @deprecated Run `splitbrain simulate --exec COMMAND`. */
  NodeLife,
} from './maelstrom/member.ts'
export {
  /** @deprecated Run `splitbrain serve PROTOCOL`. */
  lineShown,
} from './maelstrom/message.ts'
export {
  /** @deprecated Run `splitbrain serve PROTOCOL`. */
  modelEngine,
  /** @deprecated Run `splitbrain serve PROTOCOL`. */
  mustBeServable,
} from './maelstrom/modelEngine.ts'
export {
  /** @deprecated Run `splitbrain serve PROTOCOL`. */
  serve,
} from './maelstrom/serve.ts'
export {
  /** @deprecated Run `splitbrain serve PROTOCOL`. */
  isTrace,
  /** @deprecated Run `splitbrain serve PROTOCOL`. */
  readTrace,
  /** @deprecated Run `splitbrain serve PROTOCOL`. */
  type ServedTrace,
  /** @deprecated Run `splitbrain serve PROTOCOL`. */
  TraceProblem,
} from './maelstrom/servedTrace.ts'
export {
  /** @deprecated Run `splitbrain serve PROTOCOL`. */
  type ServedWalk,
  /** @deprecated Run `splitbrain serve PROTOCOL`. */
  servedWalk,
} from './maelstrom/servedWalk.ts'
export {
  /** @deprecated Run `splitbrain serve PROTOCOL`. */
  CannotStart,
  /** @deprecated Run `splitbrain serve PROTOCOL`. */
  type Engine,
} from './maelstrom/server.ts'
export {
  /** @deprecated Run `splitbrain simulate --exec COMMAND`. */
  WORKLOADS,
} from './maelstrom/workloads.ts'
export type {
  /** @deprecated An answer has no use for it. */
  Event,
} from './node/node.ts'
export {
  /** @deprecated Run `splitbrain export LESSON`. */
  applyEdits as ownLesson,
} from './notebook/applyEdits.ts'
export type {
  /** @deprecated Run `splitbrain export LESSON`. */
  CellState,
  /** @deprecated Run `splitbrain export LESSON`. */
  ChallengeState,
} from './notebook/cellState.ts'
export {
  /** @deprecated Run `splitbrain export LESSON`. */
  completeLine,
} from './notebook/completion.ts'
export {
  /** @deprecated Run `splitbrain export LESSON`. */
  exportHtml,
} from './notebook/export/exportHtml.ts'
export type {
  /** @deprecated Run `splitbrain export LESSON`. */
  ExportInput as TakenLesson,
} from './notebook/export/exportInput.ts'
export {
  /** @deprecated Run `splitbrain export LESSON`. */
  exportMarkdown,
} from './notebook/export/exportMarkdown.ts'
export {
  /** @deprecated Run `splitbrain export LESSON`. */
  exportPictures,
  /** @deprecated Run `splitbrain export LESSON`. */
  type PictureFile,
} from './notebook/export/exportPictures.ts'
export {
  /** @deprecated Run `splitbrain export LESSON`. */
  Kernel,
  /** @deprecated Run `splitbrain export LESSON`. */
  type KernelClient as Computing,
  /** @deprecated Run `splitbrain export LESSON`. */
  type Outcome,
  /** @deprecated Run `splitbrain export LESSON`. */
  type RequestCallbacks as Asker,
} from './notebook/kernel/kernel.ts'
export type {
  /** @deprecated Run `splitbrain export LESSON`. */
  KernelRequest as Ask,
} from './notebook/kernel/kernelMessages.ts'
export {
  /** @deprecated Run `splitbrain export LESSON`. */
  runLesson as takeLesson,
} from './notebook/kernel/runLesson.ts'
export {
  /** @deprecated Run `splitbrain export LESSON`. */
  migrateNotebook as settled,
} from './notebook/migrateNotebook.ts'
export {
  /** @deprecated Run `splitbrain export LESSON`. */
  Notebook,
} from './notebook/notebook.ts'
export {
  /** @deprecated Run `splitbrain export LESSON`. */
  rewrite,
} from './notebook/rewrite.ts'
export {
  /** @deprecated Run `splitbrain export LESSON`. */
  EMPTY_NOTEBOOK as NOTHING_KEPT,
  /** @deprecated Run `splitbrain export LESSON`. */
  type Exchange,
  /** @deprecated Run `splitbrain export LESSON`. */
  type Language,
  /** @deprecated Run `splitbrain export LESSON`. */
  notebookText,
  /** @deprecated Run `splitbrain export LESSON`. */
  readNotebook,
  /** @deprecated Run `splitbrain export LESSON`. */
  type SavedCell as KeptCell,
  /** @deprecated Run `splitbrain export LESSON`. */
  type SavedNotebook as KeptNotebook,
  /** @deprecated Run `splitbrain export LESSON`. */
  withCell,
  /** @deprecated Run `splitbrain export LESSON`. */
  withoutCell,
  /** @deprecated Run `splitbrain export LESSON`. */
  withoutText,
  /** @deprecated Run `splitbrain export LESSON`. */
  withScratch,
  /** @deprecated Run `splitbrain export LESSON`. */
  withText,
} from './notebook/savedNotebook.ts'
export {
  /** @deprecated Run `splitbrain export LESSON`. */
  MAX_CHARACTERS as MOST_CHARACTERS,
  /** @deprecated Run `splitbrain export LESSON`. */
  truncateCell as shortened,
} from './notebook/truncateCell.ts'
export {
  /** @deprecated Use `import.meta.resolve('splitbrain/package.json')`. */
  packageRoot,
} from './packageRoot.ts'
export {
  /** @deprecated Import it from `splitbrain/checks`. */
  oralMessages,
} from './protocols/byzantine/oralMessages.ts'
export {
  /** @deprecated Import it from `splitbrain/checks`. */
  signedMessages,
} from './protocols/byzantine/signedMessages.ts'
export {
  /** @deprecated Import it from `splitbrain/checks`. */
  agreement,
  /** @deprecated An answer has no use for it. */
  atomicCommit,
  /** @deprecated Import it from `splitbrain/checks`. */
  commitLabel,
  /** @deprecated Import it from `splitbrain/checks`. */
  nonBlocking,
  /** @deprecated Import it from `splitbrain/checks`. */
  stability,
  /** @deprecated Import it from `splitbrain/checks`. */
  termination,
} from './protocols/commit/atomicCommit.ts'
export {
  /** @deprecated Import it from `splitbrain/checks`. */
  replicatedSet,
} from './protocols/convergence/replicaProperties.ts'
export {
  /** @deprecated Import it from `splitbrain/checks`. */
  gossipProperties,
} from './protocols/gossip/gossipProperties.ts'
export {
  /** @deprecated Use `variant` with a rule of your own. */
  alternatives,
  /** @deprecated An answer has no use for it. */
  protocols,
} from './protocols/index.ts'
export {
  /** @deprecated An answer has no use for it. */
  electionSafety,
  /** @deprecated An answer has no use for it. */
  leaderAppendOnly,
  /** @deprecated An answer has no use for it. */
  leaderCompleteness,
  /** @deprecated An answer has no use for it. */
  logMatching,
  /** @deprecated An answer has no use for it. */
  stateMachineSafety,
} from './protocols/raft/raftProperties.ts'
export {
  /** @deprecated Import it from `splitbrain/checks`. */
  messaging,
} from './protocols/sagas/messagingProperties.ts'
export {
  /** @deprecated Import it from `splitbrain/checks`. */
  sagaProperties,
} from './protocols/sagas/sagaProperties.ts'
export {
  /** @deprecated An answer has no use for it. */
  linearizableRegister,
} from './protocols/shared/clients.ts'
export {
  /** @deprecated An answer has no use for it. */
  consensus,
} from './protocols/shared/consensus.ts'
export {
  /** @deprecated An answer has no use for it. */
  effectOnce,
} from './protocols/shared/effectOnce.ts'
export {
  /** @deprecated An answer has no use for it. */
  type Exploration,
  /** @deprecated An answer has no use for it. */
  type ExploreOptions,
  /** @deprecated An answer has no use for it. */
  explore,
  /** @deprecated Give `explore` a list of `properties`. */
  onlyProperties,
} from './run/explore/explore.ts'
export {
  /** @deprecated Use `choices`. */
  nextChoices,
} from './run/explore/nextChoices.ts'
export {
  /** @deprecated An answer has no use for it. */
  type Finding,
  /** @deprecated An answer has no use for it. */
  type Fuzzed,
  /** @deprecated An answer has no use for it. */
  type FuzzOptions,
  /** @deprecated An answer has no use for it. */
  fuzz,
} from './run/fuzz/fuzz.ts'
export {
  /** @deprecated An answer has no use for it. */
  type ShrinkOptions,
  /** @deprecated An answer has no use for it. */
  type Shrunk,
  /** @deprecated An answer has no use for it. */
  shrink,
} from './run/fuzz/shrink.ts'
export type {
  /** @deprecated An answer has no use for it. */
  SwarmLimits,
} from './run/fuzz/swarm.ts'
export {
  /** @deprecated An answer has no use for it. */
  type Replayed,
  /** @deprecated An answer has no use for it. */
  replay,
} from './run/replay.ts'
export type {
  /** @deprecated An answer has no use for it. */
  FaultPlan,
} from './run/simulate/faultPlan.ts'
export {
  /** @deprecated An answer has no use for it. */
  simulate,
} from './run/simulate/simulate.ts'
export type {
  /** @deprecated An answer has no use for it. */
  SimulateOptions,
  /** @deprecated An answer has no use for it. */
  Simulation,
} from './run/simulate/simulator.ts'
export {
  /** @deprecated Run `splitbrain story export TOKEN`. */
  type Retold,
  /** @deprecated Run `splitbrain story export TOKEN`. */
  readStory,
  /** @deprecated Run `splitbrain story export TOKEN`. */
  retell as retellStory,
  /** @deprecated Run `splitbrain story export TOKEN`. */
  type StoryFile,
  /** @deprecated Run `splitbrain story export TOKEN`. */
  type StoryInput,
  /** @deprecated Run `splitbrain story export TOKEN`. */
  StoryProblem,
  /** @deprecated Run `splitbrain story export TOKEN`. */
  writeStory,
} from './run/story/story.ts'
export {
  /** @deprecated Run `splitbrain replay TOKEN`. */
  type Story,
  /** @deprecated Run `splitbrain replay TOKEN`. */
  storyOf,
  /** @deprecated Run `splitbrain replay TOKEN`. */
  TokenProblem,
  /** @deprecated Keep the trace, which is plain data, and use `replay`. */
  tokenOf,
} from './run/story/token.ts'
export {
  /** @deprecated Run `splitbrain check EXERCISE --json`. */
  MAX_SOURCE_BYTES,
} from './sandbox/limits.ts'
export {
  /** @deprecated Run `splitbrain run FILE`. */
  commands,
} from './scenario/commands/index.ts'
export {
  /** @deprecated Run `splitbrain run FILE`. */
  explainProblem,
  /** @deprecated Run `splitbrain run FILE`. */
  goldenText,
  /** @deprecated Run `splitbrain run FILE`. */
  LineProblem,
  /** @deprecated Run `splitbrain run FILE`. */
  parseScenario,
  /** @deprecated Run `splitbrain run FILE`. */
  play,
} from './scenario/play.ts'
export {
  /** @deprecated Run `splitbrain run FILE`. */
  ScenarioProblem,
} from './scenario/problem.ts'
export {
  /** @deprecated Run `splitbrain run FILE`. */
  changedSince,
  /** @deprecated Run `splitbrain run FILE`. */
  createCluster as remake,
  /** @deprecated Run `splitbrain run FILE`. */
  keep,
  /** @deprecated Run `splitbrain run FILE`. */
  replayRun as retellRun,
} from './scenario/replayRun.ts'
export {
  /** @deprecated Run `splitbrain run FILE`. */
  type Command,
  /** @deprecated Run `splitbrain run FILE`. */
  type Origin,
  /** @deprecated Run `splitbrain run FILE`. */
  type Progress,
  /** @deprecated Run `splitbrain run FILE`. */
  type Result,
  /** @deprecated Run `splitbrain run FILE`. */
  type Run as SessionRun,
  /** @deprecated Run `splitbrain run FILE`. */
  Session,
  /** @deprecated Run `splitbrain run FILE`. */
  type SessionInput,
} from './scenario/session.ts'
export {
  /** @deprecated Run `splitbrain run FILE`. */
  nearest,
} from './scenario/words.ts'
export {
  /** @deprecated Run `splitbrain start EXERCISE`. */
  WorkspaceProblem,
} from './workspace/fileErrors.ts'
export {
  /** @deprecated Run `splitbrain start EXERCISE`. */
  readWorkspaceFile as readKept,
  /** @deprecated Run `splitbrain start EXERCISE`. */
  updateFile as changeKept,
} from './workspace/updateFile.ts'
export {
  /** @deprecated Run `splitbrain start EXERCISE`. */
  answerFile,
  /** @deprecated Run `splitbrain start EXERCISE`. */
  hasAnswer,
  /** @deprecated Run `splitbrain start EXERCISE`. */
  openAnswer,
  /** @deprecated Run `splitbrain start EXERCISE`. */
  openScenarios,
  /** @deprecated Run `splitbrain start EXERCISE`. */
  openWorkspace,
  /** @deprecated Run `splitbrain start EXERCISE`. */
  resetAnswer,
  /** @deprecated Run `splitbrain start EXERCISE`. */
  type Workspace,
  /** @deprecated Run `splitbrain start EXERCISE`. */
  workspaceFolder,
  /** @deprecated Run `splitbrain start EXERCISE`. */
  writeStory as keepStoryFile,
} from './workspace/workspace.ts'
export {
  /** @deprecated Run `splitbrain start EXERCISE`. */
  makeFolder,
  /** @deprecated Run `splitbrain start EXERCISE`. */
  writeAtomically,
} from './workspace/writeAtomically.ts'
export {
  /** @deprecated An answer has no use for it. */
  apply,
  /** @deprecated An answer has no use for it. */
  begin,
} from './world/apply.ts'
export type {
  /** @deprecated An answer has no use for it. */
  Budgets,
} from './world/budgets.ts'
export {
  /** @deprecated An answer has no use for it. */
  type Choice,
  /** @deprecated An answer has no use for it. */
  choiceText,
} from './world/choice.ts'
export {
  /** @deprecated An answer has no use for it. */
  choices,
} from './world/choices.ts'
export type {
  /** @deprecated An answer has no use for it. */
  StepRecord as Moment,
} from './world/draft.ts'
export type {
  /** @deprecated An answer has no use for it. */
  Model,
  /** @deprecated An answer has no use for it. */
  Protocol,
  /** @deprecated Use `variant` with a rule of your own. */
  RuleOverride as Alternative,
  /** @deprecated An answer has no use for it. */
  Situation,
} from './world/model.ts'
export {
  /** @deprecated An answer has no use for it. */
  type AnyProperty,
  /** @deprecated An answer has no use for it. */
  type Obligation,
  /** @deprecated An answer has no use for it. */
  type Observation,
  /** @deprecated An answer has no use for it. */
  type Property,
  /** @deprecated An answer has no use for it. */
  property,
} from './world/property.ts'
export {
  /** @deprecated An answer has no use for it. */
  defineProtocol,
  /** @deprecated An answer has no use for it. */
  makeModel,
  /** @deprecated An answer has no use for it. */
  requestBody,
  /** @deprecated An answer has no use for it. */
  variant,
} from './world/protocol.ts'
export {
  /** @deprecated An answer has no use for it. */
  enter,
  /** @deprecated An answer has no use for it. */
  Walk,
} from './world/situation.ts'
export type {
  /** @deprecated An answer has no use for it. */
  World,
} from './world/world.ts'

/** @deprecated Run `splitbrain check EXERCISE --json`. */
export const kitFile: (name: string) => PlatformUrl = builtFile

/** @deprecated Run `splitbrain exercises --json`. `_names` is not needed any more. */
export function noteExercises(exercises: readonly Exercise[], _names: readonly string[], file: string): void {
  cacheExercises(exercises, file)
}

/** @deprecated Run `splitbrain glossary`. */
export const GLOSSARY: readonly Term[] = readWhenUsed(readGlossary)

/** A list that looks like any other, and is read when somebody looks into it. */
function readWhenUsed<Item extends object>(read: () => readonly Item[]): readonly Item[] {
  const filled = (list: Item[]): Item[] => {
    if (list.length === 0) list.push(...read())
    return list
  }
  return new Proxy<Item[]>([], {
    get: (list, key) => Reflect.get(filled(list), key),
    has: (list, key) => Reflect.has(filled(list), key),
    ownKeys: (list) => Reflect.ownKeys(filled(list)),
    getOwnPropertyDescriptor: (list, key) => Reflect.getOwnPropertyDescriptor(filled(list), key),
  })
}
