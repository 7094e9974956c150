/** The `language` command, which shows or sets the language that every later command uses. */
import { currentLanguage, t } from '../../../src/core/base/text/language.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { rememberLanguage } from '../../../src/learner/workspace/preferences.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { languagesOf } from '../../../src/lessons/format/language/languages.ts'
import { languageName, translationNote } from '../../../src/lessons/format/language/languageWords.ts'
import { requireLanguage, setLanguage } from '../../course/chooseLanguage.ts'
import { UsageProblem } from '../../errors.ts'
import { alignColumns, type CliCommand, EXIT } from '../command.ts'

export const language: CliCommand = {
  usage: 'language [tag]',
  says: 'list the languages of the course, or keep one for all later commands',
  summary: 'choose the language, such as zh-CN',
  async run(io, [word]) {
    if (word === undefined) {
      const rows = languagesOf(currentCourse()).map((tag) => [
        `${tag === currentLanguage() ? '*' : ' '} ${tag}`,
        languageName(tag, io.ascii),
      ])
      io.out(`${alignColumns(rows).join('\n')}\n`)
      return EXIT.good
    }
    const tag = requireLanguage(word)
    await setLanguage(tag)
    if (!rememberLanguage(tag))
      throw new UsageProblem(
        t('Your choice of language could not be saved. Next time, pass --language {tag}.', { tag }),
      )
    const kept = t('The course is now in {name}. To see the other languages: {command}', {
      name: languageName(tag, io.ascii),
      command: `${programName()} language`,
    })
    io.out(`${[kept, translationNote() ?? []].flat().join('\n')}\n`)
    return EXIT.good
  },
}
