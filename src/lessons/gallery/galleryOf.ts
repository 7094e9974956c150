/** Builds the gallery, and finds the sections of the lessons that explain each protocol, property and variant. */
import { say, t } from '../../core/base/text/language.ts'
import { alternatives, folderOf, protocols } from '../../core/protocols/index.ts'
import type { Protocol } from '../../core/world/model.ts'
import { lessonNumber } from '../format/course/currentCourse.ts'
import type { Lesson } from '../format/lesson.ts'
import { lessonPageName } from '../format/pages/siteNames.ts'
import { withoutEvidence } from '../format/structure/evidence.ts'
import {
  anchorOf,
  currentHeading,
  headingId,
  linkableHeadings,
  linkedHeading,
  plainHeading,
} from '../format/structure/headings.ts'
import { outlineOf } from '../format/structure/outline.ts'
import { protocolsOf } from '../run/cellChanges.ts'
import { type GalleryEntry, hasTour, type Section, type TourStep } from './galleryEntry.ts'
import { type GalleryFile, galleryFile } from './galleryFile.ts'

/** A scenario cell of a lesson's main text. */
interface Use {
  readonly lesson: Lesson
  readonly heading: string
  readonly protocols: readonly string[]
  readonly words: readonly string[]
}

/** Lists the course's own protocols first, and then the guided tours. `only` selects one protocol. */
export function galleryOf(lessons: readonly Lesson[], only?: string): GalleryEntry[] {
  const uses = lessons.flatMap(usesIn)
  const headings = new Map<Lesson, readonly string[]>()
  const sectionAt = ({ lesson, heading }: Pick<Use, 'lesson' | 'heading'>, name = heading): Section => {
    headings.getOrInsertComputed(lesson, () => linkableHeadings(lesson))
    const anchor = heading === '' ? null : headingId(headings.get(lesson)!, anchorOf(heading))
    const title = plainHeading(name) || lesson.title
    return {
      id: lesson.id,
      label: t('lesson {number}, “{title}”', { number: lessonNumber(lesson), title }),
      heading,
      href: anchor === null ? lessonPageName(lesson) : `${lessonPageName(lesson)}#${anchor}`,
    }
  }
  const buildEntry = ({ name, says, properties }: Protocol): GalleryEntry => {
    const family = folderOf(name)
    const entry = family === null ? undefined : galleryFile()[name]
    const runs = uses.filter((use) => use.protocols.includes(name))
    const home = linkedPlace(lessons, entry?.lesson ?? '') ?? runs[0]
    const sorted = [...runs.filter(({ lesson }) => lesson === home?.lesson), ...runs]
    const sectionWith = (word: string): Section | null => {
      const use = sorted.find(({ words }) => words.includes(word))
      return use === undefined ? null : sectionAt(use)
    }
    const cluster = `cluster ${name} ${entry?.cluster ?? ''}`.trim()
    return {
      name,
      family: family ?? '',
      title: entry === undefined ? name : t(entry.title),
      says: entry === undefined ? say(says) : t(entry.says),
      cluster,
      ignored: entry?.ignores.match(/\S+/g) ?? [],
      cards: entry?.cards ?? 'shown',
      lesson: home === undefined ? null : sectionAt(home, home.lesson.title),
      sections: Object.fromEntries(
        properties.flatMap(({ name }) => {
          const section = sectionWith(name)
          return section === null ? [] : [[name, section]]
        }),
      ),
      variants: alternatives
        .filter(({ protocol }) => protocol === name)
        .map((one) => {
          const rule = `${one.rule}=${one.name}`
          return {
            rule,
            says: say(one.says),
            isSafe: one.safe === true,
            section: sectionWith(`rule.${rule}`),
          }
        }),
      steps: entry === undefined ? [] : stepsOf(cluster, entry),
    }
  }
  const rank = (one: GalleryEntry): number => (one.family === '' ? 0 : hasTour(one) ? 1 : 2)
  return protocols
    .filter(({ name }) => only === undefined || name === only)
    .map(buildEntry)
    .sort((a, b) => rank(a) - rank(b))
}

function usesIn(lesson: Lesson): Use[] {
  let heading = ''
  return outlineOf(withoutEvidence(lesson).parts).flatMap((part) => {
    if (part.role === 'heading' && part.depth > 1) heading = part.title
    if (part.kind === 'prose' || part.cell.kind !== 'scenario') return []
    // A figure's controls name variants too, as in `rule.acks=leader|correct`.
    const words = part.cell.source.split(/[\s|]+/)
    return [{ lesson, heading, protocols: protocolsOf(lesson, part.cell), words }]
  })
}

/** Resolves a link such as `locks#fencing-tokens`. */
function linkedPlace(lessons: readonly Lesson[], link: string): Pick<Use, 'lesson' | 'heading'> | undefined {
  const lesson = lessons.find(({ id }) => id === link.split('#')[0])
  const name = lesson && link.includes('#') ? linkedHeading(lesson, link) : undefined
  return lesson && { lesson, heading: name === undefined ? '' : currentHeading(lesson, name)! }
}

function stepsOf(cluster: string, { steps }: GalleryFile[string]): TourStep[] {
  let earlier = [cluster]
  return steps.map(({ button, with: settings, diagram, setup, play: told, says }) => {
    const play: string[] = []
    const narration = told
      .map((one) => ({ after: play.push(...one.do), sentence: t(one.says) }))
      .filter(({ sentence }) => sentence !== '')
    const before = [...(settings === undefined ? earlier : [`${cluster} ${settings}`.trim()]), ...setup]
    earlier = [...before, ...play]
    return { button: t(button), before, play, narration, diagram: diagram.match(/\S+/g) ?? [], says: t(says) }
  })
}
