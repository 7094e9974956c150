/** Enforces the layer order, the entry files, the size of folders, and the purity of the core. */
import { dirname } from 'node:path'
import { describe, expect, test } from 'vitest'
import { codeFiles, filesUnder, type Import, readSource, type Source } from './source.ts'

/**
 * The layers that each folder or file may import, transitively. A folder that isn't listed belongs to its
 * parent's layer.
 */
const BELOW: { readonly [folder: string]: readonly string[] } = {
  'src/core/base': [],
  'src/migrations': ['src/core/base'],
  'src/migrations/traces': ['src/core/world'],
  'src/migrations/challenges': ['src/core/scenario'],
  'src/migrations/cells': ['src/lessons/format'],
  'src/migrations/starters': ['src/host/files'],
  'src/core/node': ['src/core/base'],
  'src/core/history': ['src/core/base'],
  'src/core/app': ['src/core/run'],
  'src/host/sqlParser': ['src/core/app'],
  'src/core/world': ['src/core/node', 'src/core/history'],
  'src/core/run': ['src/core/world', 'src/migrations', 'src/migrations/traces'],
  'src/core/protocols': ['src/core/world'],
  'src/core/draw': ['src/core/run'],
  'src/core/ideas': ['src/core/draw', 'src/core/protocols'],
  'lessons/known-violations.json': [],
  'src/core/scenario': ['src/core/ideas', 'lessons/known-violations.json'],
  'src/host/files': ['src/host/compiler', 'src/migrations'],
  'src/host/processes': ['src/core/base'],
  'src/host/source': [],
  'src/host/queue': [],
  'src/host/native': ['src/core/base'],
  // The sandbox runs compiled code, and compiles nothing.
  'src/host/compiler/compiledCode.ts': ['src/core/base'],
  'src/host/compiler/locate.ts': ['src/core/base', 'src/host/compiler/compiledCode.ts'],
  'src/host/sandbox': [
    'src/core/node',
    'src/host/source',
    'src/host/processes',
    'src/host/compiler/locate.ts',
  ],
  'src/host/compiler': ['src/host/sandbox'],
  'src/host/app': ['src/host/compiler', 'src/host/sqlParser'],
  'src/host/protocolLoader': ['src/core/protocols', 'src/host/sandbox', 'src/host/files'],
  'src/host/parallel': ['src/core/scenario', 'src/host/protocolLoader', 'src/host/queue'],
  'src/systems/maelstrom': ['src/core/draw', 'src/host/files', 'src/systems/runtime/standalone'],
  'src/systems/lab': ['src/core/scenario', 'src/host/sandbox', 'src/host/files'],
  'src/systems/app/runtime': ['src/core/base'],
  'src/systems/app/gates': ['src/systems/app/runtime', 'src/systems/lab', 'src/core/app'],
  'src/systems/app/servers': ['src/systems/app/gates'],
  'src/systems/app/run': ['src/systems/app/servers'],
  'src/systems/app/search': ['src/systems/app/run'],
  'src/systems/app/file': ['src/systems/app/search', 'src/host/app'],
  'src/systems/runtime/standalone': [],
  'src/systems/lockstep': ['src/systems/runtime/standalone', 'src/host/files'],
  'src/systems/runtime': ['src/systems/runtime/standalone', 'src/host/files', 'src/core/history'],
  'src/lessons/format': ['src/systems/lab'],
  'src/lessons/search': ['src/lessons/format'],
  'src/lessons/code': ['src/core/scenario', 'src/host/protocolLoader', 'src/host/source'],
  'src/lessons/translate': ['src/lessons/format', 'src/lessons/code'],
  'src/lessons/manual': ['src/lessons/search', 'src/lessons/translate'],
  'src/lessons/run': [
    'src/host/app',
    'src/migrations/cells',
    'src/migrations/challenges',
    'src/lessons/code',
    'src/host/parallel',
  ],
  'src/lessons/notebook': ['src/lessons/run'],
  'src/lessons/incident': ['src/lessons/run'],
  'src/lessons/problem': ['src/lessons/incident'],
  'src/lessons/gallery': ['src/lessons/run'],
  'src/library/kit': ['src/core/scenario', 'src/core/protocols', 'src/systems/lockstep'],
  'src/library': ['src/library/kit', 'src/systems/app/search'],
  'src/checks.ts': ['src/library', 'src/systems/lab'],
  'src/exercises/app': ['src/library/kit', 'src/host/app'],
  'src/exercises/format': ['src/exercises/app', 'src/host/source', 'src/migrations/starters'],
  'src/exercises/check': [
    'src/exercises/format',
    'src/checks.ts',
    'src/systems/maelstrom',
    'src/systems/runtime',
    'src/lessons/code',
  ],
  'src/exercises/translate': ['src/exercises/format', 'src/lessons/translate'],
  'src/exercises/excerpt': ['src/exercises/check'],
  'src/exercises/generate': ['src/exercises/check'],
  'src/exercises/audit': ['src/exercises/check'],
  'src/exercises/live': ['src/exercises/check', 'src/lessons/run'],
  'src/learner/workspace': ['src/exercises/format', 'src/lessons/incident', 'src/lessons/notebook'],
  'src/learner/review': ['src/learner/workspace'],
  'src/learner/archive': ['src/learner/workspace'],
  'src/teaching/html': ['src/lessons/format'],
  'src/teaching/figure': ['src/teaching/html', 'src/lessons/run'],
  'src/teaching/export': [
    'src/teaching/figure',
    'src/learner/review',
    'src/lessons/manual',
    'src/lessons/gallery',
  ],
  'src/teaching/grade': ['src/exercises/check', 'src/learner/archive'],
  'src/web': ['src/teaching/export', 'src/teaching/grade', 'src/exercises/live', 'src/exercises/excerpt'],
  src: ['src/exercises/audit', 'src/teaching/export'],
  'cli/build': ['src/lessons/search', 'src/exercises/translate'],
  'cli/errors.ts': [],
  'cli/terminal': ['src/exercises/audit', 'src/exercises/excerpt', 'src/teaching/export', 'cli/errors.ts'],
  'cli/lines': ['cli/terminal', 'src/teaching/grade', 'src/systems/runtime'],
  'cli/course': ['cli/lines', 'src/exercises/translate', 'src/exercises/live'],
  'cli/limits': ['src/learner/workspace'],
  'cli/hooks': ['cli/course', 'cli/limits'],
  'cli/components': ['cli/hooks'],
  'cli/screens': ['cli/components'],
  'cli/commands': ['cli/screens', 'src/lessons/problem', 'src/exercises/generate', 'src/systems/app/file'],
  cli: ['cli/commands', 'cli/build'],
}

/** The folders of `src` in order. `migrations` isn't among them, because its parts serve different layers. */
const GROUPS = ['core', 'host', 'systems', 'lessons', 'library', 'exercises', 'learner', 'teaching', 'web']

/** The rest of the program uses each of these folders through its `index.ts`. */
const ENTRY_FOLDERS = [
  'src/core/history/foreign',
  'src/systems/lab',
  'src/systems/lockstep',
  'src/systems/maelstrom',
  'src/systems/runtime',
  'src/teaching/export',
  'src/teaching/grade',
]

/** The only imports that may go around an entry file, as prefixes of paths. */
const BYPASSES: readonly (readonly [importer: string, imported: string])[] = [
  // Both sides of the line protocol share the code that is copied into an exported store.
  ['src/systems/lockstep/', 'src/systems/runtime/standalone/'],
  // A node's process writes its disk as an exported store does, without loading the rest of the runtime.
  ['src/systems/maelstrom/diskFolder.ts', 'src/systems/runtime/standalone/disk/replaceFile.ts'],
  // The entry file starts no server in its own process, and so bundles no driver.
  ['src/systems/app/', 'src/systems/lab/privateServer.ts'],
  // These define a file format. Reading a lesson or opening a workspace must not load the code that runs it.
  ['', 'src/systems/lab/labScript.ts'],
  ['', 'src/systems/runtime/standalone/lockstep/settings.ts'],
  // The rest of exporting loads the engine and every protocol, which would delay this screen.
  ['cli/', 'src/teaching/export/cheatSheet.ts'],
  // The rest of exporting and of grading needs Node.
  ['src/web/incident/', 'src/teaching/export/figureHtml.ts'],
  ['src/web/', 'src/teaching/grade/submissions/submission.ts'],
  // The process that runs an answer loads no code that starts other processes.
  ['src/exercises/check/serve/serveWorker.ts', 'src/systems/maelstrom/'],
]

const MAX_FILES_IN_FOLDER = 40

const sources = ['src', 'cli'].flatMap(codeFiles).map((file) => readSource(file))
const exercises = codeFiles('exercises').map((file) => readSource(file))

describe('the order of the layers', () => {
  test('every folder of src and cli belongs to a layer', () => {
    const strange = sources
      .map(({ file }) => dirname(file))
      .filter((folder) => folder.includes('/') && !layerOf(folder).includes('/'))
    expect([...new Set(strange)], 'say in BELOW what these may import').toEqual([])
  })

  test('the folders of src are few, and import only from earlier ones', () => {
    const rank = (file: string): number => GROUPS.indexOf(file.split('/')[1]!)
    const grouped = sources.filter(({ file }) => /^src\/(?!migrations\/).*\//.test(file))
    expect(grouped.filter(({ file }) => rank(file) < 0).map(({ file }) => file)).toEqual([])
    const wrong = each(grouped, ({ file }, use) =>
      use.file !== null && rank(use.file) > rank(file) ? `imports ${use.file}` : null,
    )
    expect(wrong).toEqual([])
  })

  test('no file imports from a layer that is not below its own', () => {
    const wrong = each(sources, (source, use) => {
      if (use.file === null) return null
      const [own, other] = [layerOf(source.file), layerOf(use.file)]
      if (own === other || allBelow(own).has(other)) return null
      return `${own} may import ${[own, ...BELOW[own]!].join(', ')}, not ${other} (${use.from})`
    })
    expect(wrong).toEqual([])
  })

  test('an exercise imports splitbrain, its own files and, in its checks, the test library', () => {
    const wrong = each(exercises, (source, use) => {
      const folder = source.file.split('/').slice(0, 2).join('/')
      if (['splitbrain', 'splitbrain/app'].includes(use.from) || use.file?.startsWith(`${folder}/`))
        return null
      const isCheck =
        /\/hidden\/|\/picture\.ts$/.test(source.file) ||
        /^exercises\/(?:project\/)?shared\//.test(source.file)
      const isForChecks =
        ['vitest', 'splitbrain/checks'].includes(use.from) || use.file?.startsWith('exercises/shared/')
      if (isCheck && isForChecks) return null
      return `imports ${use.from}; an exercise imports 'splitbrain' and its own files`
    })
    expect(wrong).toEqual([])
  })

  test('there are no import cycles, even for types', () => {
    expect(cycles(sources)).toEqual([])
  })

  test.each(['raft', 'paxos'])('nor are there any in the finished %s store, which learners read', (store) => {
    expect(cycles(codeFiles(`exercises/project/${store}`).map((file) => readSource(file)))).toEqual([])
  })
})

describe('entry files', () => {
  const goesAround = (importer: string, imported: string): boolean =>
    ENTRY_FOLDERS.some(
      (folder) =>
        imported.startsWith(`${folder}/`) &&
        imported !== `${folder}/index.ts` &&
        !importer.startsWith(`${folder}/`),
    )
  const bypassing = sources.flatMap(({ file, imports }) =>
    imports.flatMap((use) =>
      use.file !== null && goesAround(file, use.file) ? [[file, use.file] as const] : [],
    ),
  )
  const allows = (rule: readonly [string, string], use: readonly [string, string]): boolean =>
    use[0].startsWith(rule[0]) && use[1].startsWith(rule[1])

  test('are the only way into their folders', () => {
    const wrong = bypassing.filter((use) => !BYPASSES.some((rule) => allows(rule, use)))
    expect(wrong, "export the names from the folder's index.ts").toEqual([])
  })

  test('have no exception that is no longer needed', () => {
    expect(BYPASSES.filter((rule) => !bypassing.some((use) => allows(rule, use)))).toEqual([])
  })
})

test(`no folder of src or cli has more than ${MAX_FILES_IN_FOLDER} files`, () => {
  const folders = Map.groupBy(['src', 'cli'].flatMap(filesUnder), dirname)
  const crowded = [...folders].filter(([, files]) => files.length > MAX_FILES_IN_FOLDER)
  expect(
    crowded.map(([folder]) => folder),
    'move a group of files to a subfolder',
  ).toEqual([])
})

describe('the core', () => {
  const core = sources.filter(({ file }) => /^src\/(?:core|migrations\/(?:scenario|traces))\//.test(file))

  test('touches no clock, disk, process, network or source of randomness', () => {
    const touches = core.flatMap(({ file, touches }) =>
      touches.map(({ line, world, what }) => `${file}:${line} touches the ${world} (${what})`),
    )
    expect(touches, 'take a value as an argument').toEqual([])
  })

  test('uses nothing from Node, so that it also runs in a browser', () => {
    expect(core.flatMap(({ file, needsNode }) => needsNode.map((what) => `${file} uses ${what}`))).toEqual([])
  })
})

test('the scripts of the website use nothing from Node', () => {
  const web = sources.filter(({ file }) => file.startsWith('src/web/'))
  expect(web.flatMap(({ file, needsNode }) => needsNode.map((what) => `${file} uses ${what}`))).toEqual([])
})

describe('the analysis detects', () => {
  test('a cycle and its files', () => {
    const a = readSource('src/base/a.ts', "import { b } from '../node/b.ts'\nb()")
    const b = readSource('src/node/b.ts', "export * from '../base/a.ts'")
    expect(cycles([a, b])).toEqual(['src/base/a.ts -> src/node/b.ts -> src/base/a.ts'])
  })

  test('imports of every form', () => {
    const text = "import type { A } from './a.ts'\nexport * from './b.ts'\nconst c = await import('vite')"
    expect(readSource('src/base/x.ts', text).imports).toEqual([
      { from: './a.ts', file: 'src/base/a.ts', typeOnly: true, line: 1 },
      { from: './b.ts', file: 'src/base/b.ts', typeOnly: false, line: 2 },
      { from: 'vite', file: null, typeOnly: false, line: 3 },
    ])
  })

  test('what only Node has', () => {
    const text = "import { a } from 'node:zlib'\nimport 'path'\nimport 'pako'\nBuffer.from(a.Buffer)"
    expect(readSource('src/base/x.ts', text).needsNode).toEqual(['node:zlib', 'path', 'Buffer'])
  })

  test.each([
    ['const t = Date.now()', 'clock'],
    ['const t = new Date()', 'clock'],
    ['setTimeout(() => {}, 1)', 'clock'],
    ["import { readFileSync } from 'node:fs'", 'disk'],
    ['process.exit(1)', 'process'],
    ['const x = globalThis.process', 'process'],
    ["import { spawn } from 'node:child_process'", 'process'],
    ["await fetch('x')", 'network'],
    ['Math.random()', 'dice'],
    ["import { randomInt } from 'node:crypto'", 'dice'],
    ["import { createHash } from 'node:crypto'", 'nothing'],
    ["import { serialize } from 'node:v8'", 'nothing'],
    ["import { getHeapStatistics } from 'node:v8'", 'process'],
    ['// Date.now()\nconst s = "Date.now()"', 'nothing'],
    ['function crash(process: string) { return process }', 'nothing'],
    ['const t = new Date(Date.parse(text))', 'nothing'],
    ['const t = new Date(Date.now())', 'clock'],
    ['const x: Date | null = null', 'nothing'],
    ['const x = { process: 1 }.process', 'nothing'],
  ])('%s touches %s', (text, state) => {
    expect(readSource('src/base/x.ts', text).touches[0]?.world ?? 'nothing').toBe(state)
  })
})

/** Returns the layer of a path: the file itself, or its innermost listed folder. */
function layerOf(path: string): string {
  return Object.hasOwn(BELOW, path) || path === '.' ? path : layerOf(dirname(path))
}

function allBelow(layer: string): ReadonlySet<string> {
  const found = new Set(BELOW[layer])
  // The loop also visits the layers that it adds.
  for (const below of found) for (const lower of BELOW[below]!) found.add(lower)
  return found
}

function each(list: readonly Source[], judge: (source: Source, use: Import) => string | null): string[] {
  return list.flatMap((source) =>
    source.imports.flatMap((use) => {
      const wrong = judge(source, use)
      return wrong === null ? [] : [`${source.file}:${use.line}: ${wrong}`]
    }),
  )
}

/** Returns each cycle once, as a list of files. */
function cycles(list: readonly Source[]): string[] {
  const uses = new Map(list.map((source) => [source.file, source.imports.map((use) => use.file)]))
  const found: string[] = []
  const done = new Set<string>()
  const visit = (file: string, path: readonly string[]): void => {
    const at = path.indexOf(file)
    if (at >= 0) found.push([...path.slice(at), file].join(' -> '))
    if (at >= 0 || done.has(file)) return
    for (const next of uses.get(file) ?? []) if (next !== null && uses.has(next)) visit(next, [...path, file])
    done.add(file)
  }
  for (const file of uses.keys()) visit(file, [])
  return found
}
