/** Generates the page on the prompt: its verbs, its own words, and its TypeScript, with an example of every function. */
import { GLOBALS } from '../../../cli/lines/promptHelp.ts'
import {
  exampleOf,
  FUNCTIONS,
  type FunctionHelp,
  type FunctionName,
} from '../../../src/core/scenario/functionHelp.ts'
import { PROMPT_WORDS } from '../../../src/core/scenario/prompt/promptHelp.ts'
import { ALIASES } from '../../../src/core/scenario/prompt/shortForms.ts'
import { listSynonyms } from '../../../src/core/scenario/prompt/verbs.ts'
import { code, definitions, page, sentence } from './markdown.ts'

/** The page runner replaces the question mark with the output. */
const transcript = (name: string, input: string, language = 'ts'): string => `<!-- write: ${name}.txt -->
\`\`\`${language}
${input}
\`\`\`

\`\`\`console
$ splitbrain repl < ${name}.txt 2> /dev/null
?
\`\`\``

/** One word from each group of synonyms. */
const SYNONYM_GROUPS = ['write', 'read', 'add', 'subtract', 'delete']

const codeList = (words: readonly string[]): string => words.map(code).join(', ')

function describeVerbs(): string[] {
  const groups = SYNONYM_GROUPS.map((word) => `- ${codeList([...new Set(listSynonyms(word))])}`)
  return [
    '## Verbs',
    code('[send] [NODE] VERB [VALUE | FIELD=VALUE]... [at NODE]'),
    "Each of a protocol's requests is a verb, which sends that request and runs the cluster until the reply arrives. `help VERB` shows its fields. A request that has the name of a command, such as `show`, needs the long form, `request`.",
    transcript('verbs', 'cluster raft-kv\nwrite x 1\nread x at n2', 'text'),
    `- **Values** fill the request's fields in order, up to the one called \`value\`, \`command\` or \`text\`. Later fields, \`at\`, \`seen\`, and those whose default is a boolean or null must be given as \`FIELD=VALUE\`. An omitted field gets its default, but an omitted \`id\` gets an unused value, so that the request isn't a retry. If the protocol stores only one value, a key is ignored, and the answer says so.
- **The receiver** is the node that you name. Otherwise it is the running leader with the highest term, or else the first running node of the request's role. If there is no leader, but one will be elected within a second, that time passes first. A redirect is shown, and not followed.
- **The wait** ends with the reply, if that comes within 30 simulated seconds and 1,000 steps. Otherwise at most one second passes, and the answer says what the request is waiting for. The request may still take effect, so the next verb uses another client, and a late reply is still reported. With \`send\`, the request stays in flight.
- **A parameter with the verb's name,** such as \`propose\` in \`paxos\`, makes the nodes issue that request by themselves. Their values would beat yours, so the verb switches it off, unless a message has already been delivered or a timer has fired.`,
    'If the protocol has no verb of the name that you type, the prompt uses the first one that it does have from the same group:',
    groups.join('\n'),
  ]
}

function describeWords(): string[] {
  const aliases = Map.groupBy(Object.keys(ALIASES), (alias) => ALIASES[alias])
  return [
    "## The prompt's own words",
    definitions(Object.values(PROMPT_WORDS).map(([usage, says]) => [usage, sentence(says.text)])),
    '`find` tries short searches and random runs, so finding nothing proves nothing. It continues your run if it can, and otherwise rewinds or replaces it; `undo` brings yours back.',
    "A node's name prints its state, and `show` is optional before a topic such as `log` or `timeline`. In these lines, in verbs and in faults, a role such as `leader`, `follower` or `coordinator` stands for a node that has it.",
    '## Aliases',
    [
      '| Command | Aliases |',
      '|---|---|',
      ...Array.from(aliases, ([command, words]) => `| ${code(command)} | ${codeList(words)} |`),
    ].join('\n'),
    "A verb takes precedence over an alias of the same name. The commands also accept everyday forms, such as `crash n2 n3`, `restart all`, `isolate leader`, `crash n2 for 2s`, `wait 2 seconds` and `cluster raft 5`. As a protocol's name, `raft` stands for `raft-kv`, `2pc` for `two-phase-commit`, and `3pc` for `three-phase-commit`.",
    '## Single messages',
    '`messages` numbers the messages in flight. `deliver`, `drop`, `dup` and `delay` select one by that number, or by any of its route, type and values, as in `drop n1->n2`, `deliver vote from rm1` or `delay reply 50ms`. If several fit, they take the next to arrive, or each of them after `every`. `step until TYPE` runs until a message of that type has been sent.',
    '## Screens, pipes and files',
    `| Input | Verbs, the prompt's words and aliases | A scenario command prints |
|---|---|---|
| typed on a screen | work | one row for each event, with its time and route |
| piped into \`repl\` | work | its ordinary output |
| typed into a notebook's cell | work, and the file gets their commands | one row for each event, unless the cell asks for a picture |
| a \`.scenario\` file, a lesson's cell, or a notebook written in another editor | are an error, which gives the commands to write instead | its ordinary output |
| a challenge | aren't available, because its point is to choose each step | its ordinary output |`,
    'On a screen, a bare `check` gives a one-line verdict unless a property is violated, and a notebook repeats it for the same properties. Where a command is easily misread, as with a bare `history` or with `run until` and the name of a message, the screen says so, and offers what you probably meant.',
    'A session saves the scenario commands that each line stood for. They name the node that received a request, which may not be the leader if you later change the seed.',
  ]
}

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
  return page(
    'src/core/scenario/functionHelp.ts, src/core/scenario/prompt and test/manual/reference/prompt.ts',
    [
      '# The prompt',
      "The prompt of `splitbrain repl` or a lesson accepts [scenario commands](scenario-commands.md), the protocol's verbs, a few words of its own, and TypeScript. A scenario command always keeps its meaning, and a name that you have declared in TypeScript takes precedence over a verb. For a line that it doesn't understand, the prompt offers up to three that work. [Experiment at the prompt](../learn/prompt.md) is an introduction.",
      "You can type or paste each example at the prompt. Here, each one is saved as a file, such as `state.txt`, and piped in. `2> /dev/null` hides the prompt's greeting, but also its error messages.",
      ...describeVerbs(),
      ...describeWords(),
      '## TypeScript at the prompt',
      "Any other line is evaluated as TypeScript. It can use the variables and functions below, which a notebook's `ts` cells have too. [Draw charts for a lab report](../experiments/charts.md) combines them in an experiment.",
      '## Variables',
      "TypeScript works on a copy of the cluster's state, so assigning to these variables doesn't change the run. On a line of its own, `n1.log` is short for `nodes.n1.log`.",
      definitions([...GLOBALS, ['_', 'The value of the previous line.']]),
      transcript('state', 'cluster raft-election\nrun 1s\nnodes.n2.currentTerm\n_ + 1'),
      '## Functions',
      ...functions,
      '## Editing and saving',
      `- \`NAME?\` explains a command, a function, a property or a rule, and \`settings\` lists the cluster's parameters and rules.
- Down selects one of the lines that the Try row offers. Tab completes a word. Up recalls the lines that begin with what you have typed, and Ctrl-R searches all earlier lines.
- A line such as \`preVote=true\` repeats the commands of the current run with that setting, and says where the two runs diverge. If you have declared a variable of that name, as in \`let preVote\`, the line assigns to your variable instead.
- Pasted or piped TypeScript may span several lines. A piped statement runs as soon as it is complete, so write a method chain such as \`rows.filter(...).length\` on one line.
- In a terminal, each line that succeeds is appended to the notebook \`prompt-DATE\`. \`save NAME\` writes \`stories/NAME.story\` in your workspace, where \`load NAME\` finds it in any later session. Nothing is recorded for piped input, \`repl FILE\`, \`repl --answer\`, or a lab on real servers.`,
    ],
  )
}
