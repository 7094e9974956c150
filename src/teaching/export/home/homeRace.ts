/** Renders the race from the README, with which the home page shows that the checker runs ordinary code. */
import type { AppResult } from '../../../core/base/app/appResult.ts'
import { t } from '../../../core/base/text/language.ts'
import { showResult } from '../../../core/draw/race/resultView.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { lessonPageName } from '../../../lessons/format/pages/siteNames.ts'
import { outputHtml } from '../../figure/describeRun.ts'
import { fill } from '../../html/fillHtml.ts'
import { numberedCodeHtml } from '../app/appBlockHtml.ts'
import { numberedTitle, type SiteCourse } from '../siteCourse.ts'
import SEAT_RACE from './seatRace.json' with { type: 'json' }

/** The lesson that explains the picture. */
const LESSON = 'concurrent-requests'

/** The README's test records `seatRace.json`, so that a preview needn't start the checker for its first page. */
export function homeRaceHtml({ lessons }: Pick<SiteCourse, 'lessons'>): readonly string[] {
  const lesson = lessons.find(({ id }) => id === LESSON)
  if (lesson === undefined) return []
  const title = t('Find a race in your own code')
  const pitch = fill(
    t(
      'The checker also runs ordinary async code on a simulated PostgreSQL. Here it tries every order of two requests, and finds one that sells a seat twice. {lesson} shows how to fix such races.',
    ),
    { lesson: `<a href="${lessonPageName(lesson)}">${escapeXml(numberedTitle(lesson))}</a>` },
  )
  const lines = SEAT_RACE.source.split('\n').map((text, i) => ({ number: i + 1, text }))
  return [
    `<section class="home-card"><h2 id="find-a-race">${fill(title)}</h2><p>${pitch}</p>`,
    `<figure class="fig app"><div class="fig-source"><div>${numberedCodeHtml(lines, 2)}</div></div>`,
    `<div class="app-results"><div class="fig-views">${outputHtml(showResult(SEAT_RACE.result as unknown as AppResult), null, title)}</div></div>`,
    '</figure></section>',
  ]
}
