/** Generates the page on the program's commands from their help. */
import { COMMANDS } from '../../../cli/commands/index.ts'
import { GROUPS } from '../../../cli/helpPages.ts'
import { readText } from '../../house/source.ts'
import { code, definitions, page, sentence } from './markdown.ts'

const TERMS = `| Term | Meaning |
|---|---|
| map | the screen that lists the course's lessons and exercises |
| cell, figure | a block of a lesson that runs, and the picture of its run |
| card | an algorithm in numbered lines of pseudocode |
| rule | a decision in a protocol's code, such as "fsync before voting" |
| faulty variant | a bug that replaces a rule, so that you can see what fails |
| prediction | a multiple-choice question about the run that follows it |
| claim | a statement that you judge as true, false or "it depends", and that runs then settle |
| problem | a question at a lesson's end, about a design or a state that you haven't seen |
| starter, answer | an exercise's initial code, and your version of it |
| check | a hidden test of an answer |
| store | the replicated key-value store that you build in the final project |
| trace, token | the steps of one run, and a single word that replays them |`

export async function commandsPage(): Promise<string> {
  const sections = readText('test/manual/reference/commandNotes.md').matchAll(
    /^## (\S+)\n\n(.+?)\n(?=\n## |$(?!.))/gms,
  )
  const notes = new Map([...sections].map(([, name, text]) => [name, text!]))
  const paragraphs = [
    '# Commands',
    'This page lists every command of `splitbrain` with its flags. `splitbrain help COMMAND` prints the same text for one command.',
    'An argument in `<angle brackets>` is required, one in `[square brackets]` is optional, and `...` allows several. You can name a lesson or an exercise as `two-phase-commit`, `09-two-phase-commit` or `9`. On any screen, `?` lists the keys.',
    '[Settings and files](settings.md) has the flags that every command accepts, and [Output, exit codes and limits](output.md) describes `--json`. The commands that you type at the prompt of `repl` are [scenario commands](scenario-language.md).',
    '## Terms',
    TERMS,
  ]
  for (const { title, commands } of GROUPS) {
    paragraphs.push(`## ${title}`)
    for (const name of commands.split(' ')) {
      const { usage, says, options = [] } = await COMMANDS[name]!()
      const [summary, actions = ''] = says.split('\n\n')
      const rows = [...actions.matchAll(/^ +(.+?) {2,}(.+)$/gm)]
      paragraphs.push(
        `### ${name}`,
        code(`splitbrain ${usage}`),
        sentence(summary!),
        definitions(rows.map(([, action, meaning]) => [action!, sentence(meaning!)])),
        rows.length > 0 ? 'Each flag begins with the actions that accept it:' : '',
        definitions(options.map(([flags, meaning]) => [flags, describeFlag(meaning, rows.length > 0)])),
        notes.get(name) ?? '',
      )
      notes.delete(name)
    }
  }
  if (notes.size > 0) throw new Error(`commandNotes.md has notes on unknown commands: ${[...notes.keys()]}`)
  return page('the help in cli/commands, and test/manual/reference/commandNotes.md', paragraphs)
}

function describeFlag(meaning: string, namesActions: boolean): string {
  if (!namesActions) return sentence(meaning)
  const [, actions, rest] = /^(.+?): (.+)$/.exec(meaning)!
  return `(${actions}) ${sentence(rest!)}`
}
