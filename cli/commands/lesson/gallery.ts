/** The `gallery` command, which lists the protocols and plays their tours. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { suggest } from '../../../src/core/scenario/words.ts'
import { programName } from '../../../src/host/files/programName.ts'
import type { GalleryEntry } from '../../../src/lessons/gallery/galleryEntry.ts'
import { galleryOf } from '../../../src/lessons/gallery/galleryOf.ts'
import { readLessons } from '../../course/readLessons.ts'
import { UsageProblem } from '../../errors.ts'
import { type CliCommand, EXIT, print } from '../command.ts'
import { useCourse } from '../useCourse.ts'

export const gallery: CliCommand = {
  usage: 'gallery [protocol]',
  says: 'browse the protocols, and watch one with a guide that suggests faults to try',
  summary: 'browse the protocols and take their tours',
  options: [],
  async run(io, [name]) {
    const all = galleryOf(readLessons().lessons)
    const chosen = all.find((one) => one.name === name)
    if (name !== undefined && chosen === undefined)
      throw new UsageProblem(
        `no protocol is called "${name}"`,
        suggest(
          name,
          all.map((one) => one.name),
          `${programName()} gallery lists them`,
        ),
      )
    if (io.interactive) {
      const { showGallery } = await import('../../screens/ui.tsx')
      return useCourse(io, (course) => showGallery(course, all, chosen, io))
    }
    const paragraphs =
      chosen === undefined
        ? all.flatMap((one) => formatEntry(one, []))
        : formatEntry(chosen, tourText(chosen))
    print(
      io,
      paragraphs.slice(0, -1).flatMap((line) => wrapSpans(line, io.columns)),
    )
    return EXIT.good
  },
}

function formatEntry({ name, title, says, lesson }: GalleryEntry, middle: readonly Line[]): Line[] {
  const link = lesson === null ? [] : [toned('dim', t('Read {lesson}', { lesson: lesson.label }))]
  return [[...toned('strong', title), ...toned('dim', ` (${name})`)], plain(says), ...middle, ...link, []]
}

/** Gives the commands of each step, so that the tour can be taken at the prompt. */
function tourText({ steps }: GalleryEntry): Line[] {
  return steps.flatMap(({ button, before, play, narration = [], says }, i) => {
    const done = i === 0 ? [] : [...steps[i - 1]!.before, ...steps[i - 1]!.play]
    const continues = done.every((line, at) => line === before[at])
    const commands = [...before.slice(continues ? done.length : 0), ...play]
    return [
      [],
      ...(i === 0 ? [] : [toned('strong', button)]),
      ...commands.map((line) => toned('code', `> ${line}`)),
      ...narration.map(({ sentence }) => plain(sentence)),
      plain(says),
    ]
  })
}
