/** Marks the places on the website that the cluster player fills: the home page and the playground. */

import { phrase, sayScene, t } from '../../core/base/text/language.ts'
import { sceneAt, sceneWithClocks } from '../../core/draw/figure/sceneAt.ts'
import { previewOf } from '../../core/draw/live/previewOf.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { alternatives, protocols } from '../../core/protocols/index.ts'
import { commands } from '../../core/scenario/commands/index.ts'
import { type Run, Session } from '../../core/scenario/session.ts'
import type { CoursePage } from '../../lessons/format/pages/coursePages.ts'
import {
  HOME_PAGE,
  lessonPageName,
  PLAYGROUND_PAGE,
  START_PAGE,
} from '../../lessons/format/pages/siteNames.ts'
import { type GalleryEntry, HOME_CLUSTER, HOME_LEGEND } from '../../lessons/gallery/galleryEntry.ts'
import { sceneWords } from '../figure/sceneWords.ts'
import { logsHtml } from '../html/figure/logsHtml.ts'
import { surveyScenes } from '../html/figure/tileDiagram/survey.ts'
import { layOutTiles } from '../html/figure/tileDiagram/tileLayout.ts'
import { layoutHtml } from '../html/figure/tileDiagramHtml.ts'
import { fill } from '../html/fillHtml.ts'
import { homeCardHtml } from './home/homeCard.ts'
import { homeRaceHtml } from './home/homeRace.ts'
import type { SiteCourse } from './siteCourse.ts'

/** The stylesheet gives the home page's tile diagram one of these widths, in pixels. */
const HOME_WIDTHS = { small: 320, large: 520 }
const THUMBNAIL = { width: 340, height: 250, maxZoom: 0.72 }
/** The protocols that the playground features, each with the part of its tour whose end is its picture. */
const FEATURED = new Map([
  ['deposit', 0],
  ['two-phase-commit', 1],
  ['raft-log', 1],
  ['paxos', 0],
])

/** The home page of a course that has none of its own. */
export const DEFAULT_HOME: CoursePage = {
  name: HOME_PAGE,
  title: '',
  markdown: phrase(
    'This course teaches distributed systems by letting you break them. You predict what a simulated cluster will do, crash its nodes, and then build the protocol yourself.',
  ),
  links: new Map(),
}

/** What follows the text of `DEFAULT_HOME`. */
export function homeClusterHtml({ lessons, cheatSheet, repository }: SiteCourse): readonly string[] {
  const [first] = lessons
  const invitation = t(
    'You can take every lesson and solve its exercises here. To take the course in a terminal, see {page}.',
  )
  const source =
    repository === undefined
      ? ''
      : `<a class="button" href="${escapeXml(repository)}">${fill(t('Source code'))}</a>`
  const start =
    first &&
    `<a class="button primary" id="first-step" href="${lessonPageName(first)}">${fill(t('Start the course'))}</a>`
  return [
    ...(start
      ? [
          `<p class="home-start">${start}<a class="button" href="#course-map">${fill(t('See the lessons'))}</a>${source}</p>`,
        ]
      : []),
    `<div class="home-cluster" data-mount="player" data-page="home">${stillHtml()}</div>`,
    // A site without a cheat sheet may be withholding its answers.
    ...(cheatSheet === null ? [] : [...homeCardHtml(lessons), ...homeRaceHtml({ lessons })]),
    `<p>${fill(invitation, { page: `<a href="${START_PAGE}">${fill(t('Getting started'))}</a>` })}</p>`,
  ]
}

function runOf(lines: readonly string[]): Run {
  const session = new Session({ protocols, alternatives, commands })
  for (const line of lines) session.execute(line)
  return session.current
}

/** Draws the cluster as the player will open it. */
export function stillHtml(): string {
  const run = runOf(HOME_CLUSTER)
  const scene = sayScene(sceneWithClocks(run, run.moments.length))
  const survey = surveyScenes(previewOf(run).map(sayScene))
  const diagrams = Object.entries(HOME_WIDTHS).map(([name, width]) =>
    layoutHtml(layOutTiles(survey, width), scene, name, 1),
  )
  const node = scene.nodes.find(({ mood }) => mood === 'leads')!.name
  return [
    `<div class="home-grid"><div class="home-intro"><p>${fill(t('Five servers run Raft in your browser, and {node} is their leader.', { node }))}</p>`,
    `<div class="stand-in"><span class="button primary" aria-disabled="true">${fill(t('Crash the leader'))}</span> ${fill(t('Starting the cluster…'))}</div></div>`,
    `<div class="home-stage" role="img" aria-label="${escapeXml(sceneWords(scene))}"><div class="st-frame">${diagrams.join('')}</div></div>`,
    `<div class="home-side" aria-hidden="true"><p class="facts">${fill(t(HOME_LEGEND))}</p>${logsHtml([{ ...scene, messages: [] }], 0)}</div></div>`,
  ].join('')
}

export function withThumbnail(entry: GalleryEntry): GalleryEntry {
  const step = entry.steps[FEATURED.get(entry.name) ?? -1]
  if (step === undefined) return entry
  const run = runOf([...step.before, ...step.play])
  const scene = sayScene(sceneAt(run, run.moments.length))
  const layout = layOutTiles(
    surveyScenes([...previewOf(run, false).map(sayScene), scene]),
    THUMBNAIL.width,
    undefined,
    THUMBNAIL.height,
  )
  const zoom = Math.min(THUMBNAIL.maxZoom, THUMBNAIL.height / layout.frame.h)
  return { ...entry, thumbnail: layoutHtml(layout, scene, 'thumbnail', zoom) }
}

/** An instructor's page of the same name replaces this text, and the playground follows it. */
export const DEFAULT_PLAYGROUND: CoursePage = {
  name: PLAYGROUND_PAGE,
  title: phrase('Playground'),
  markdown: '',
  links: new Map(),
}

export function playgroundHtml(page: CoursePage): readonly string[] {
  return [
    ...(page === DEFAULT_PLAYGROUND ? [`<h1 class="playground-title">${fill(t(page.title))}</h1>`] : []),
    `<noscript><p>${fill(t('The playground needs JavaScript.'))}</p></noscript>`,
    `<div class="playground" data-mount="player" data-page="playground" data-loading="${fill(t('Loading the playground…'))}"></div>`,
  ]
}
