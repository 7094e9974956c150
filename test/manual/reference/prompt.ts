/** Generates the page on the prompt and its TypeScript, with an example of every function. */
import { GLOBALS } from '../../../cli/lines/promptHelp.ts'
import {
  exampleOf,
  FUNCTIONS,
  type FunctionHelp,
  type FunctionName,
} from '../../../src/core/scenario/functionHelp.ts'
import { code, definitions, page, sentence } from './markdown.ts'

/** The page runner replaces the question mark with the output. */
const transcript = (name: string, input: string): string => `<!-- write: ${name}.txt -->
\`\`\`ts
${input}
\`\`\`

\`\`\`console
$ splitbrain repl < ${name}.txt 2> /dev/null
?
\`\`\``

export function promptPage(): string {
  const functions = Object.entries<FunctionHelp>(FUNCTIONS).flatMap(
    ([
      name,
      { usage, says, manualEntries = {}, details = says.map(({ text }) => sentence(text)), manualExample },
    ]) => [
      `### ${name}`,
      code(usage),
      ...details,
      definitions(Object.entries(manualEntries)),
      transcript(name, manualExample ?? exampleOf(name as FunctionName)),
    ],
  )
  return page('src/core/scenario/functionHelp.ts and test/manual/reference/prompt.ts', [
    '# The prompt',
    "The prompt of `splitbrain repl` or a lesson accepts [the scenario language](scenario-language.md) and TypeScript. A name that you have declared in TypeScript comes before a verb, an alias or a setting, but most commands can't be hidden. For a line that it doesn't understand, the prompt offers up to three that work. [Experiment at the prompt](../learn/prompt.md) is an introduction.",
    "You can type or paste each example at the prompt. Here, each one is saved as a file, such as `state.txt`, and piped in. `2> /dev/null` hides the prompt's greeting, but also its error messages.",
    '## TypeScript at the prompt',
    "A line that the scenario language doesn't read is evaluated as TypeScript. It can use the variables and functions below, which a notebook's `ts` cells have too. [Draw charts for a lab report](../experiments/charts.md) combines them in an experiment.",
    '## Variables',
    "TypeScript works on a copy of the cluster's state, so assigning to these variables doesn't change the run. On a line of its own, `n1.log` is short for `nodes.n1.log`.",
    definitions([...GLOBALS, ['_', 'The value of the previous line.']]),
    transcript('state', 'cluster raft-election\nrun 1s\nnodes.n2.currentTerm\n_ + 1'),
    '## Functions',
    ...functions,
    '## Editing and saving',
    `- \`NAME?\` explains a command, a function, a property or a rule.
- Down selects one of the lines that the Try row offers. Tab completes a word. Up recalls the lines that begin with what you have typed, and Ctrl-R searches all earlier lines.
- Ctrl-W, Ctrl-U and Ctrl-K erase within the cursor's line. Ctrl-Y inserts what they erased, and Ctrl-_ undoes the last edit.
- Pasted or piped TypeScript may span several lines. A piped statement runs as soon as it is complete, so write a method chain such as \`rows.filter(...).length\` on one line.
- In a terminal, each line that succeeds is appended to the notebook \`prompt-DATE\`. \`save NAME\` writes \`stories/NAME.story\` in your workspace, where \`load NAME\` finds it in any later session. Nothing is recorded for piped input, \`repl FILE\`, \`repl --answer\`, or a lab on real servers.`,
  ])
}
