/**
 * Builds the website's scripts and fonts into `.build/web/`. Some are large, so a rebuild of the program leaves
 * them alone: `export --all` runs this file in a clone, and it rebuilds those whose sources have changed.
 */
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { phrasesIn } from '../../src/lessons/translate/phrasesIn.mjs'
import { modified } from './isStale.cjs'
import { licenseNotices } from './licenseNotices.mjs'
import { packedWasm, typeLibraries } from './webPlugins.mjs'

const self = fileURLToPath(import.meta.url)
const root = join(dirname(self), '..', '..')
/** As a script, this file accepts another folder in place of `.build/`. */
const target = (process.argv[1] === self && process.argv[2]) || join(root, '.build')
const out = join(target, 'web')
const stamps = join(target, 'webStamps')

/**
 * @typedef {object} Bundle
 * @property {string} entry
 * @property {'page' | 'worker'} runsIn `loadBundle` returns the exports of a page's bundle, and adds the CSS that
 *   it imports to the page. `startWorker` runs a worker's bundle.
 * @property {import('esbuild').BuildOptions} [options]
 */

/** The SQL parser imports these modules only in Node. */
const WITH_SQL_PARSER = { plugins: [packedWasm], external: ['node:*', 'fs', 'path', 'crypto'] }

/** @type {Record<string, Bundle>} */
const BUNDLES = {
  page: { entry: 'src/web/page/main.ts', runsIn: 'page' },
  templates: { entry: 'src/web/page/installTemplates.ts', runsIn: 'worker' },
  player: { entry: 'src/web/player/mountPlayer.tsx', runsIn: 'page' },
  playerWorker: { entry: 'src/web/player/engine/playerWorker.ts', runsIn: 'worker' },
  exercise: { entry: 'src/web/exercise/main.ts', runsIn: 'page' },
  exerciseRunner: { entry: 'src/web/exercise/runner.ts', runsIn: 'page' },
  work: { entry: 'src/web/exercise/workPanel.ts', runsIn: 'page' },
  checkWorker: { entry: 'src/web/exercise/check/checkWorker.ts', runsIn: 'worker' },
  clusterWorker: { entry: 'src/web/exercise/check/clusterWorker.ts', runsIn: 'worker' },
  compilerWorker: { entry: 'src/web/exercise/check/compilerWorker.ts', runsIn: 'worker' },
  typesWorker: {
    entry: 'src/web/editor/typesWorker.ts',
    runsIn: 'worker',
    options: { plugins: [typeLibraries] },
  },
  marks: { entry: 'src/web/page/marks.ts', runsIn: 'page' },
  plan: { entry: 'src/web/page/plan.ts', runsIn: 'page' },
  lesson: { entry: 'src/web/lesson/main.ts', runsIn: 'page' },
  cells: { entry: 'src/web/lesson/lessonCells.ts', runsIn: 'page' },
  incident: { entry: 'src/web/incident/main.ts', runsIn: 'page' },
  kernel: { entry: 'src/web/kernel/kernelWorker.ts', runsIn: 'worker' },
  app: { entry: 'src/web/app/mountBlock.ts', runsIn: 'page' },
  appCells: { entry: 'src/web/app/liveBlock.ts', runsIn: 'page' },
  appWorker: { entry: 'src/web/app/appWorker.ts', runsIn: 'worker', options: WITH_SQL_PARSER },
  appCheckWorker: {
    entry: 'src/web/exercise/check/appCheckWorker.ts',
    runsIn: 'worker',
    options: WITH_SQL_PARSER,
  },
  appCompilerWorker: { entry: 'src/web/exercise/check/appCompilerWorker.ts', runsIn: 'worker' },
  editor: { entry: 'src/web/editor/createEditor.ts', runsIn: 'page' },
  compilerData: {
    entry: 'src/web/editor/compilerData.ts',
    runsIn: 'page',
    options: { plugins: [packedWasm] },
  },
}

/** Files that are copied unchanged, by their name in the website. */
const COPIES = {
  'favicon.svg': 'src/web/page/favicon.svg',
  'preview.png': 'src/web/page/preview.png',
  'inter.woff2': 'node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2',
  'newsreader.woff2': 'node_modules/@fontsource-variable/newsreader/files/newsreader-latin-wght-normal.woff2',
}

/** The sources with phrases in the search page's script, which is built with the program. */
const SEARCH_PAGE = ['src/lessons/search/searchWording.ts', 'src/core/base/text/phrasing.ts']

/** Brings `.build/web/` up to date. Concurrent calls are safe, because each file is moved into place whole. */
export async function bundleWeb() {
  const began = Date.now()
  // A read-only clone fails here, before any work is wasted.
  if (!existsSync(out)) accessSync(existsSync(target) ? target : root, constants.W_OK)
  const built = await Promise.all(
    Object.entries(BUNDLES).map(([name, bundle]) => freshen(name, bundle, began)),
  )
  for (const [name, file] of Object.entries(COPIES)) write(join(out, name), readFileSync(join(root, file)))
  const inputs = Object.fromEntries([...built.flat(), ...Object.values(COPIES)].map((file) => [file, {}]))
  write(join(out, 'licenses.txt'), licenseNotices(root, [{ outputs: { all: { inputs } } }]))
  const phrases = [...Object.keys(inputs), ...SEARCH_PAGE]
    .filter((file) => file.startsWith('src/'))
    .flatMap((file) => phrasesIn(file, readFileSync(join(root, file), 'utf8')))
  write(join(out, 'phrases.json'), JSON.stringify([...new Set(phrases)].sort()))
}

/**
 * Builds a bundle unless it is newer than its sources, and returns their paths.
 * @param {string} name
 * @param {Bundle} bundle
 * @param {number} began
 * @returns {Promise<string[]>}
 */
async function freshen(name, { entry, runsIn, options }, began) {
  const [script, stamp] = [join(out, `${name}.js`), join(stamps, `${name}.json`)]
  if (existsSync(script) && existsSync(stamp)) {
    /** @type {{ began: number, inputs: string[] }} */
    const last = JSON.parse(readFileSync(stamp, 'utf8'))
    const sources = [self, ...['package-lock.json', ...last.inputs].map((file) => join(root, file))]
    if (sources.every((file) => existsSync(file) && modified(file) < last.began)) return last.inputs
  }
  const { build } = await import('esbuild')
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: [entry],
    outdir: out,
    bundle: true,
    platform: 'browser',
    format: 'iife',
    target: 'es2023',
    minify: true,
    legalComments: 'none',
    logLevel: 'silent',
    ...(runsIn === 'page' && { globalName: 'bundle' }),
    ...options,
    define: { 'process.env.NODE_ENV': '"production"', ...options?.define },
    write: false,
    metafile: true,
  })
  const [code, css] = ['.js', '.css'].map((end) => outputFiles.find(({ path }) => path.endsWith(end))?.text)
  const style =
    css === undefined
      ? ''
      : `document.head.appendChild(document.createElement("style")).textContent=${JSON.stringify(css)};`
  // A page on `file:` can't fetch a worker's code, so it reads the source text of this function instead.
  const value =
    runsIn === 'page'
      ? `(()=>{"use strict";${style}${code};return bundle})()`
      : `function(){"use strict";${code}}`
  write(script, `/*! Third-party licenses: licenses.txt */\n(self.splitbrain??={})["${name}"]=${value}\n`)
  const inputs = Object.keys(metafile.inputs).filter((file) => existsSync(join(root, file)))
  write(stamp, JSON.stringify({ began, inputs }))
  return inputs
}

/**
 * @param {string} file
 * @param {string | Uint8Array} contents
 */
function write(file, contents) {
  // In a read-only clone, an up-to-date build must still succeed.
  if (existsSync(file) && readFileSync(file).equals(Buffer.from(contents))) return
  const draft = join(stamps, `draft-${process.pid}`)
  for (const folder of [out, stamps]) mkdirSync(folder, { recursive: true })
  writeFileSync(draft, contents)
  renameSync(draft, file)
}

if (process.argv[1] === self) await bundleWeb()
