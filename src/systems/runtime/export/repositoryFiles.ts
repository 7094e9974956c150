/** The files that make an exported store a repository of its own. */

import { count } from '../../../core/base/verdict.ts'
import { DEFAULT_PORT } from '../standalone/cluster/cluster.ts'
import { GIVE_UP_MS, MAX_ARGUMENT_BYTES } from '../standalone/limits.ts'
import type { ProgramSettings } from '../standalone/lockstep/settings.ts'
import { SHARDS } from '../standalone/network/shardMap.ts'

export interface StageResult {
  readonly title: string
  readonly promise: string
  readonly result: 'passed' | 'not passed' | 'not checked'
}

export interface Description {
  readonly name: string
  readonly servers: number
  /** Default: 1. */
  readonly groups?: number
  readonly stages: readonly StageResult[]
  /** Whether the code began as the course's finished store. */
  readonly isReference: boolean
}

/** Returns the texts by path. `versions` has the tools for rebuilding and type checking. */
export function repositoryFiles(
  description: Description,
  versions: { readonly [name: string]: string },
  program: ProgramSettings | null = null,
): Map<string, string> {
  const { servers, groups = 1 } = description
  const size = `--servers ${servers}${groups > 1 ? ` --groups ${groups}` : ''}`
  const manifest = {
    name: packageName(description.name),
    private: true,
    type: 'module',
    engines: { node: '>=26' },
    scripts: { start: `node runtime/start.mjs ${size}`, typecheck: 'tsc' },
    devDependencies: versions,
  }
  return new Map([
    ['README.md', readme(description, program)],
    ['package.json', json(manifest)],
    ['tsconfig.json', json(TSCONFIG)],
    ['.gitignore', `data/\nnode_modules/\n${program === null ? '' : '.build/\n'}`],
    ['.gitattributes', '* -text\ndist/** linguist-generated\nruntime/** linguist-vendored\n'],
  ])
}

const TSCONFIG = {
  compilerOptions: {
    target: 'esnext',
    module: 'preserve',
    types: ['node'],
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    allowImportingTsExtensions: true,
    paths: { splitbrain: ['./runtime/splitbrain.ts'] },
  },
  include: ['store', 'runtime'],
}

function json(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`
}

function packageName(name: string): string {
  return (
    name
      .toLowerCase()
      .match(/[a-z0-9]+/g)
      ?.join('-') ?? 'store'
  )
}

function shardsText(groups: number): string {
  const servers =
    groups > 1 ? `The servers form ${groups} groups` : 'With `--groups N`, the servers form groups'
  return `
${servers}, numbered from 0, which share ${SHARDS} shards. \`KEYSHARD key\` returns a key's shard, and
\`MOVESHARD shard group\` moves it while clients use it. Any server takes any key, and Redis Cluster clients work too.
`
}

function readme(
  { name, servers: size, groups = 1, stages, isReference }: Description,
  program: ProgramSettings | null,
): string {
  const servers = size * groups
  const rows = stages.map(
    ({ title, promise, result }, i) => `| ${i + 1}. ${title} | ${promise} | ${result} |`,
  )
  const ports =
    servers === 1 ? `port ${DEFAULT_PORT}` : `ports ${DEFAULT_PORT} to ${DEFAULT_PORT + servers - 1}`
  const origin = isReference
    ? 'It started from the finished reference store of Splitbrain, a course on distributed consistency.'
    : 'It was written as the final project of Splitbrain, a course on distributed consistency.'
  const commands = [program?.build, program?.program].flatMap((command) => (command ? `\`${command}\`` : []))
  const [needs, entry, compiled, changes] =
    program === null
      ? ['There is nothing to install.', 'beginning at `start.ts`', 'both', 'After a change']
      : [
          `\`npm start\` also runs ${commands.join(' and ')} in \`store/\`, so you need the tools for that.`,
          'a program that reads events and writes effects as lines of JSON',
          'the runtime',
          'After a change to the runtime',
        ]
  return `# ${name}

A ${servers === 1 ? '' : 'replicated '}key-value store that speaks the Redis protocol.
${origin}

## Running it

You need Node.js 26 or later, on Linux or macOS. ${needs}

\`\`\`sh
npm start            # ${count(servers, 'server')} on ${ports}
redis-cli SET a 1    # in another terminal
redis-cli GET a
\`\`\`

\`npm start -- --port N\` chooses other ports, and \`--servers N\` another cluster size. The data is kept in \`data/\`, and
\`--fresh\` deletes it. Each server prints its process id, so you can \`kill -9\` it; the next \`npm start\` recovers it.

The commands are \`GET\`, \`MGET\`, \`EXISTS\`, \`SET\` (with \`NX\` or \`IFEQ\`), \`DEL\`, \`INCR\`, \`INCRBY\`, \`DECR\`, \`DECRBY\` and
\`PING\`. Unlike in Redis, a command on several keys isn't atomic, and a \`MULTI\` transaction is aborted without any effect.
${groups > 1 || stages[7]?.result === 'passed' ? shardsText(groups) : ''}
## Stages

The course checks each stage in a deterministic simulator that injects crashes and network faults. These are the results
for the code in \`store/\` as it was exported. A stage repeats the checks of the earlier ones, so its pass counts for them too.

| stage | promise | result |
|---|---|---|
${rows.join('\n')}

## The code

| folder | contents |
|---|---|
| \`store/\` | the store, ${entry} |
| \`runtime/\` | Splitbrain's runtime, under the MIT license: TCP links, a write-ahead log with group commit, and the Redis front end |
| \`dist/\` | ${compiled}, compiled to JavaScript |

${changes}, run \`npm install\` once. \`npm start\` then rebuilds \`dist/\` when needed, and \`npm run typecheck\` checks the types.

## Limits

The servers listen on 127.0.0.1 only and have no authentication. All data must fit in memory, and a key or a value can
have ${MAX_ARGUMENT_BYTES / 1024} KiB. A request that has no result after ${GIVE_UP_MS / 1000} s gets a \`TIMEOUT\` error, and may still take effect.
\`runtime/limits.ts\` lists the other limits.
`
}
