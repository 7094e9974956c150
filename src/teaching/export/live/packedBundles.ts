/** Packs the scripts and data that a live page loads on first use into inert elements, for `loadBundle` to unpack. */
import { gzipSync } from 'node:zlib'
import { currentLanguage, type Phrases } from '../../../core/base/text/language.ts'
import { folderOf } from '../../../core/protocols/index.ts'
import type { Sources } from '../../../host/protocolLoader/compiledModule.ts'
import { linkModule } from '../../../host/protocolLoader/linkModule.ts'
import { sourcePlatform } from '../../../host/protocolLoader/nodeSourcePlatform.ts'
import type { ProtocolCode } from '../../../host/protocolLoader/sourcePlatform.ts'
import { type Cell, cellsOf, chainTo, isAppCell, type Lesson } from '../../../lessons/format/lesson.ts'
import type { HtmlWriter } from '../../html/htmlWriter.ts'
import type { ExportInput } from '../exportInput.ts'
import { type LiveLesson, liveLesson } from '../liveLesson.ts'
import type { SiteFile } from '../sitePage.ts'
import { protocolScripts } from '../siteProtocols.ts'
import { dataScript } from '../siteScripts.ts'
import { usedProtocols } from './usedProtocols.ts'

export interface LiveCode {
  /** The notebook's own protocols, after those of the course that anyone may read. */
  readonly protocols: readonly ProtocolCode[]
  /** The names of the private protocols, whose cells remain recordings. */
  readonly withheld: readonly string[]
  /** The translations of what runs can display. Empty in English. */
  readonly runPhrases: Phrases
}

const BUNDLES = ['lesson', 'cells', 'editor', 'player', 'kernel']
/** The compiler is several times the size of the rest, so only a page with a `ts app` block gets it. */
const APP_BUNDLES = ['app', 'appCells', 'appWorker', 'compilerData']

export function packedBundles(
  input: ExportInput,
  writer: HtmlWriter,
  { protocols, withheld, runPhrases }: LiveCode,
  built: ReadonlyMap<string, Buffer>,
): readonly string[] {
  const bundle = (name: string): SiteFile => ({
    name: `web/${name}.js`,
    text: `${built.get(`web/${name}.js`)}`,
  })
  const { lesson } = input
  const live = liveNotebook(input, writer, withheld)
  const scripts = [
    ...BUNDLES.map(bundle),
    ...(cellsOf(lesson).some(isAppCell) ? APP_BUNDLES.map(bundle) : []),
    ...protocolScripts(protocols, quotableSources(lesson)),
    dataScript(`lessons/${lesson.id}`, { ...live, lesson: { ...live.lesson, parts: [] } }),
    dataScript(`lessons/${lesson.id}.cells`, live.lesson),
  ]
  if (currentLanguage() !== 'en') scripts.push(bundle('templates'), dataScript('runs', runPhrases))
  return scripts.map(
    ({ name, text }) => `<script type="text/plain" data-path="${name}">${packed(text)}</script>`,
  )
}

/** Returns gzip in Base64, which has no character that could end an element or an attribute. */
export function packed(contents: string | Buffer): string {
  return gzipSync(contents).toString('base64')
}

function liveNotebook(input: ExportInput, writer: HtmlWriter, withheld: readonly string[]): LiveLesson {
  const { lesson } = input
  const live = liveLesson(input, writer, withheld)
  const canRun = (cell: Cell): boolean =>
    cell.kind === 'scenario' &&
    chainTo(lesson, cell).every(({ problem }) => problem === undefined) &&
    !usedProtocols(lesson, cell).some((name) => withheld.includes(name))
  const runnable = cellsOf(lesson).filter(canRun)
  return {
    ...live,
    course: null,
    lesson: { ...live.lesson, isNotebook: true },
    runs: runnable.map(({ id }) => ({ id, protocol: null })),
    required: [],
  }
}

/** Returns the source of the built-in families that the notebook runs. All of them would add half to the page. */
function quotableSources(notebook: Lesson): Sources {
  const all = sourcePlatform.builtInSources()
  const names = cellsOf(notebook).flatMap((cell) => usedProtocols(notebook, cell))
  const folders = names.flatMap((name) => folderOf(name) ?? [])
  const files = new Set(folders.map((folder) => `${folder}/index.ts`))
  for (const file of files)
    for (const imported of linkModule(file, all[file]!).imports) if (imported in all) files.add(imported)
  return Object.fromEntries(Array.from(files, (file) => [file, all[file]!]))
}
