/** The text that the first script shows. */
import { t, tn } from '../../core/base/text/language.ts'

export const WORDS = {
  done: t('done'),
  share: (part: number, all: number): string => t('{part} of {all}', { part, all }),
  lessonsDone: (done: number, n: number): string =>
    tn(n, '{done} of {n} lesson', '{done} of {n} lessons', { done }),
  exercisesDone: (done: number, n: number): string =>
    tn(n, '{done} of {n} exercise', '{done} of {n} exercises', { done }),
  stagesDone: (done: number, n: number): string =>
    tn(n, '{done} of {n} stage', '{done} of {n} stages', { done }),
  checksPassed: (done: number, n: number): string =>
    tn(n, '{done} of {n} check passed', '{done} of {n} checks passed', { done }),
  resume: t('Continue'),
  restart: t('Open the first lesson'),
  allRead: t('You have finished every lesson.'),
  allDone: t('The course is complete'),
  notLoaded: (path: string): string =>
    t('Could not load {path}. Check your connection, and try again.', { path }),
}
