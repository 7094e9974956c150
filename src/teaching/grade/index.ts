/** The entry file of grading, which finds a class's answers, checks them and reports the results. */

export { printable } from '../../core/draw/records/printable.ts'
export {
  firstFailure,
  type GradedAnswer,
  type Points,
  pointsOf,
  reasonOf,
  type StudentResult,
  similarityText,
  studentsOf,
  submissionMistake,
  withRequiredPass,
} from './classResult.ts'
export { gradeClass, whyUngradable } from './gradeClass.ts'
export { incidentAnswerText, incidentExercise, markIncident, readIncidentAnswer } from './incidentMarks.ts'
export { AnswerGrader } from './judging/answerGrader.ts'
export type { GradeOptions } from './judging/gradeJobs.ts'
export type { JudgeJob } from './judging/judgeJob.ts'
export { maxJudges } from './judging/maxJudges.ts'
export { ResultCache } from './judging/resultCache.ts'
export { deductionWords, explainUnknownPenalty } from './latePenalty.ts'
export { fillCanvas } from './platforms/canvas.ts'
export { CLASSROOM50_NEEDS, classroom50Owner, classroom50Result } from './platforms/classroom50.ts'
export { feedbackComment } from './platforms/feedbackComment.ts'
export {
  type Filling,
  type HandMark,
  isMark,
  type Regrading,
  type RowOutcome,
  TableProblem,
} from './platforms/gradebook.ts'
export { gradescopeResults, VISIBILITIES, type Visibility } from './platforms/gradescope.ts'
export { junitXml } from './platforms/junit.ts'
export { fillMoodle } from './platforms/moodle.ts'
export { feedbackArchive, noCommentsAdvice, withComments } from './platforms/moodleFeedback.ts'
export { HISTORY_FILE, PointsHistory } from './platforms/pointsHistory.ts'
export { progressOf, withoutStarters } from './reports/classAttempts.ts'
export {
  type Counts,
  countAnswers,
  countStruggles,
  countUnmatchedAnswers,
  type ExerciseCounts,
  hardestChecks,
  hardestQuestions,
  type QuestionCounts,
} from './reports/countStruggles.ts'
export { gradesTable } from './reports/gradesTable.ts'
export { privateSummary, scoreIn, studentView } from './reports/studentView.ts'
export { totalsTable } from './reports/totalsTable.ts'
export { findCopiesOf } from './similarity/findCopies.ts'
export { matchReferences, readStarter } from './similarity/referenceCode.ts'
export { assignedExercises } from './submissions/assignedExercises.ts'
export {
  type Answer,
  type AnswerOptions,
  type FoundAnswers,
  findAnswers,
  surveySubmissions,
} from './submissions/findAnswers.ts'
export { findProgress, PROGRESS_FILES } from './submissions/findProgress.ts'
export { gradescopeSubmitter } from './submissions/gradescopeNames.ts'
export { keyOf, type Person, type Student } from './submissions/student.ts'
export { submissionEntries, usedFiles } from './submissions/submission.ts'
export type { IgnoredFile } from './submissions/submissions.ts'
export type { SubmittedFiles } from './submissions/submittedFile.ts'
export { readSubmittedFiles } from './submissions/submittedFiles.ts'
export { roundPoints, weightedText, worthOf } from './weights.ts'
