/** Generates the last section of the page on the scenario language from the commands' definitions. */
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { SELECTOR_HELP } from '../../../src/core/scenario/commands/selectMessages.ts'
import { TIMING_HELP } from '../../../src/core/scenario/faults/faultTiming.ts'
import { readText } from '../../house/source.ts'
import { code, definitions, page, prose } from './markdown.ts'

const HEADING = '## The commands\n'

const INTRODUCTION = [
  'In the syntax below, `[brackets]` mark an optional part, `|` separates alternatives, and `...` allows several. A verb comes before an alias of the same name. These placeholders recur:',
  `| Placeholder | Meaning | Example |
|---|---|---|
| \`MESSAGE\` | [A message](#selecting-a-message) | \`vote to tm from rm1\` |
| \`PROPERTY\` | One of the names that \`show properties\` lists | \`AC1\` |
| \`OUTPUT\` | The type of an event that a node reports with \`ctx.output\` | \`elected\` |
| \`RUN\` | A name that you gave to \`save\` or \`branch\` | \`before-crash\` |`,
]

/** The sections above explain these at length. */
const EXPLAINED = [SELECTOR_HELP, TIMING_HELP]

export function scenarioLanguagePage(): string {
  const entries = commands.flatMap(
    ({
      name,
      alias,
      aliases,
      usage,
      newerUsage,
      says,
      shorthands = '',
      example,
      details = [],
      manualEntries = {},
    }) => {
      const title = alias ?? name
      const forms = usage.split(new RegExp(`(?: \\||,) (?=${title} )`))
      if (newerUsage !== undefined) forms.push(`${forms.pop()} ${newerUsage}`)
      return [
        `### ${title}`,
        forms.length === 1 ? code(forms[0]!) : forms.map((form) => `- ${code(form)}`).join('\n'),
        ...[says, EXPLAINED.reduce((text, known) => text.replace(known, ''), shorthands).trim()].map(
          (text) => text && prose(quotedAsCode(text)),
        ),
        definitions(Object.entries(manualEntries)),
        ...details,
        `Example: ${code(example)}${aliases ? `. Aliases: ${aliases.map(code).join(', ')}` : ''}`,
      ]
    },
  )
  const [written] = readText('cli/manual/reference/scenario-language.md').split(HEADING)
  return `${written}${HEADING}\n${page('src/core/scenario', [...INTRODUCTION, ...entries], 'section')}`
}

const quotedAsCode = (text: string): string =>
  text.replaceAll(/"([^"]+)"|\b(show (?:votes|spans|tree|idea|code NAME \w+)|run until \S+)/g, '`$1$2`')
