/** Renders the lists of commands: the one screen of `--help`, a group of commands, or all of them. */
import { phrase, say, t } from '../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../src/core/base/views/view.ts'
import { programName } from '../src/host/files/programName.ts'
import type { Commands } from './commands/command.ts'
import { definitionLines } from './lines/wrapAfter.ts'

type Row = readonly [term: string, says: string]

interface Group {
  readonly title: string
  readonly commands: string
  /** The word after `help` that lists the group. A group without one is on the first screen. */
  readonly topic?: string
}

export const GROUPS: readonly Group[] = [
  {
    title: phrase('Learn and practice'),
    commands: 'learn search review notebook repl open check incident project status manual',
  },
  {
    title: phrase('Your course and your answers'),
    topic: 'course',
    commands:
      'path glossary cheatsheet language hint submit reset solution lessons exercises progress init start',
  },
  {
    title: phrase('Experiment with protocols and real systems'),
    topic: 'experiment',
    commands: 'gallery edit run explore fuzz simulate debug replay trace judge serve doctor',
  },
  {
    title: phrase('Teach a class, or write a course'),
    topic: 'teach',
    commands: 'handout grade class worker export new preview audit claims translate',
  },
]

const WIDTH = 80
/** How many of a group's commands the first screen names. */
const NAMED = 5

/** Returns the page on a topic, which may be `--all`, or else the first screen. Null if there is no such topic. */
export async function helpPage(
  commands: Commands,
  options: readonly Row[],
  topic: string | undefined,
): Promise<Line[] | null> {
  const groups = GROUPS.filter((group) => topic === '--all' || group.topic === topic)
  if (groups.length === 0) return null
  const rowOf = async (name: string): Promise<Row> => {
    const { usage, summary, says } = await commands[name]!()
    return [usage, say(summary ?? says)]
  }
  const sections: (readonly [title: string, rows: readonly Row[]])[] = []
  for (const group of groups)
    sections.push([t(group.title), await Promise.all(group.commands.split(' ').map(rowOf))])
  if (topic === undefined) sections.push([t('More commands'), topicRows()])
  if (topic === '--all')
    sections.push([t('Options for every command'), options.map(([flags, says]) => [flags, say(says)])])
  const column = Math.max(...sections.flatMap(([, rows]) => rows.map(([term]) => term.length)))
  return [
    plain(`${t('Usage:')} ${programName()} [command] [options]`),
    plain(t('A course in distributed consistency. With no command, it opens the course.')),
    ...sections.flatMap(([title, rows]) => [
      [],
      toned('strong', title),
      ...definitionLines(rows, WIDTH, column),
    ]),
    ...(topic === undefined ? [] : [[]]),
    toned('dim', t('help COMMAND explains one. --plain prints text. --language zh-CN is Chinese.')),
    toned('dim', t('For a screen reader, set INK_SCREEN_READER=true: diagrams become sentences.')),
  ]
}

function topicRows(): Row[] {
  return [
    ...GROUPS.filter(({ topic }) => topic !== undefined).map(
      ({ topic, commands }): Row => [`help ${topic}`, `${commands.split(' ', NAMED).join(', ')}, ...`],
    ),
    ['help --all', t('every command and option')],
  ]
}
