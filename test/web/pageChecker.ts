/** Checks answers in a page of an exported site without going through its editor, for the slow suite and the benchmark. */
import type { Page } from 'playwright-core'
import type { CheckReport } from '../../src/exercises/format/exercise.ts'
import type { AnswerTexts } from '../../src/host/compiler/answerFolder.ts'

/** Returns the files of a course that assigns these built-in exercises, and has no lesson to run. */
export function courseWith(ids: readonly string[]): Record<string, string> {
  return {
    'course.yaml': `title: Exercises\nassignments:\n  all:\n    exercises: [${ids.join(', ')}]\n`,
    'lessons/01-words.md': '---\ntitle: Words\nunit: Tools\nminutes: 5\nsources: []\n---\n\nSome words.\n',
  }
}

/** Returns a function that checks an answer. A report's `ms` doesn't include starting the worker. */
export async function pageChecker(
  page: Page,
  id: string,
): Promise<(texts: AnswerTexts) => Promise<CheckReport>> {
  for (const name of ['exerciseRunner', `exercises/${id}`]) await page.addScriptTag({ url: `web/${name}.js` })
  await page.evaluate(
    `void (self.checker = new splitbrain.exerciseRunner.BrowserChecker(splitbrain['exercises/${id}']))`,
  )
  return (texts) =>
    page.evaluate(
      `checker.warm().then(() => checker.check(${JSON.stringify(texts)})).then(async (report) => (await checker.warm(), report))`,
    )
}
