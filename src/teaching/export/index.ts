/** The entry file of exporting, which writes a course as a website, as documents and as cards. */

export { exportAnki } from './exportAnki.ts'
export { exportHtml } from './exportHtml.ts'
export type { ExportInput } from './exportInput.ts'
export { exportJupyter } from './exportJupyter.ts'
export { exportMarkdown, paintedMarkdown } from './exportMarkdown.ts'
export { exportMoodle } from './exportMoodle.ts'
export { exportPictures } from './exportPictures.ts'
export {
  exportLessonPage,
  exportSiteFrame,
  type LessonPage,
  SEARCH_INDEX,
} from './exportSite.ts'
export type { LiveIncident } from './incidentPage.ts'
export { type IndexedPage, lazyPage } from './indexedPage.ts'
export { exportLiveHtml } from './live/exportLiveHtml.ts'
export { usedProtocols } from './live/usedProtocols.ts'
export type { LiveChallenge, LiveLesson, LiveRun } from './liveLesson.ts'
export { withThumbnail } from './playerPages.ts'
export { dataFiles, pictureFiles } from './results/resultFiles.ts'
export { listsOf, numberedTitle, type SiteCourse, type SiteExercise } from './siteCourse.ts'
export { lazyFile, type SiteFile } from './sitePage.ts'
export { protocolScripts, type SiteSources, type SourceFiles } from './siteProtocols.ts'
export { builtFiles, dataScript, isTranslated, localeScript } from './siteScripts.ts'
export type { Coursework, Declarations, Link, WebChecks, WebExercise } from './webExercise.ts'
export { beforeQuestions, withoutAnswers } from './withoutAnswers.ts'
export { answerKey, sheetCount, sheetOf } from './worksheets.ts'
