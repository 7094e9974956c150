/** Lists the source files whose text a learner sees in the report of a check, or from a command. */
import type { TemplateSource } from './runSources.ts'

const below = (folder: string, names: string): string[] => names.split(' ').map((name) => `${folder}/${name}`)

/** The website has the catalogs in `checks`, and only the terminal has those in `commands`. */
export const COMMAND_SOURCES: readonly TemplateSource[] = [
  {
    name: 'checks/kit',
    paths: [...below('src/library', 'kit leaks explored.ts hunted.ts simulated.ts'), 'src/systems/lockstep'],
    except: /failureText|wrongStep|hangWatch|blockingProcess/,
  },
  {
    name: 'checks/reports',
    paths: [
      'src/exercises/app',
      'src/exercises/check',
      'src/exercises/live',
      'src/host/sandbox',
      'src/host/compiler',
      'cli/lines/exercise',
    ],
    except: /warm|mutation|share\.ts/i,
    labels: ['partition'],
  },
  {
    name: 'commands/messages',
    paths: [
      'cli/program.ts',
      'cli/givenFiles.ts',
      ...below(
        'cli/commands',
        'command.ts exercise incident lesson manual options project review run trace workspace',
      ),
      ...below(
        'cli/course',
        'chooseCourse.ts chooseLanguage.ts exercises/earlierAnswer.ts editor.ts exercises/findAssignment.ts',
      ),
      ...below('cli/course', 'findByName.ts findPath.ts readToken.ts exercises/whyNoSolution.ts'),
      ...below('cli/lines/store', 'benchLines.ts chaosLines.ts'),
      ...below('src/systems/runtime', 'chaos compileStore.ts export/exportStore.ts standalone/cluster'),
      'src/host/files',
      'src/learner',
    ],
    except: /classIncidents|mutateClaims|writeQuiz|writeSite|queueOption|trustOption|stageResults/,
    labels: ['servers', 'memory'],
    // These are in commands/help.
    skipped: ['usage', 'says', 'summary', 'options'],
  },
]

const COMMAND_WORDS = new Set([
  ...'npx splitbrain audit check debug export glossary hint incident init learn open'.split(' '),
  ...'project python repl reset run serve submit cluster'.split(' '),
])

/** Tells whether a template is only a command line, such as `{1} check {2} --watch`, which must stay as it is. */
export function isCommandLine(template: string): boolean {
  const words = template.match(/(?<![\w-])[a-z][\w'-]*|\{n\}/g) ?? []
  return template.includes(' ') && words.length > 0 && words.every((word) => COMMAND_WORDS.has(word))
}
