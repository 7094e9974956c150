/** Compiles a store and the runtime to plain JavaScript. It is JavaScript itself, so that it needs no compiler. */
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** @typedef {typeof import('esbuild')} Esbuild */

const OPTIONS = /** @type {const} */ ({
  bundle: true,
  platform: 'node',
  format: 'esm',
  target: 'node26',
  logLevel: 'silent',
  tsconfigRaw: {},
})

/** @type {import('esbuild').Plugin} */
const LIBRARY = {
  name: 'splitbrain',
  setup(build) {
    build.onResolve({ filter: /^splitbrain$/ }, ({ path }) => ({ path, namespace: 'library' }))
    build.onLoad({ filter: /./, namespace: 'library' }, () => ({
      contents: 'export const defineNode = (definition) => definition',
    }))
  },
}

/**
 * Returns the store in `folder` as one module. Its source map names the files relative to that folder.
 * @param {Esbuild} esbuild
 * @param {string} folder
 * @param {import('esbuild').Plugin[]} plugins
 */
export async function bundleStore(esbuild, folder, plugins = []) {
  const { outputFiles } = await esbuild.build({
    ...OPTIONS,
    absWorkingDir: folder,
    entryPoints: ['./start.ts'],
    outfile: 'store.mjs',
    write: false,
    loader: { '.js': 'ts' },
    sourcemap: 'inline',
    sourcesContent: false,
    plugins: [LIBRARY, ...plugins],
  })
  return outputFiles.map(({ text }) => text).join('')
}

/**
 * Builds `dist/` from `store/` and `runtime/` in an exported repository.
 * @param {Esbuild} esbuild
 * @param {string} root
 */
export async function bundleRepository(esbuild, root) {
  const store = isProgram(root) ? null : await bundleStore(esbuild, join(root, 'store'))
  await esbuild.build({
    ...OPTIONS,
    absWorkingDir: root,
    entryPoints: ['runtime/main.ts', 'runtime/serverProcess.ts'],
    outdir: 'dist',
    outExtension: { '.js': '.mjs' },
  })
  if (store !== null) {
    mkdirSync(join(root, 'dist', 'store'), { recursive: true })
    writeFileSync(join(root, 'dist', 'store', 'store.mjs'), store)
  }
  writeFileSync(join(root, STAMP), sourceHash(root))
}

/**
 * A store in another language is exported with its settings, and is built by its own command.
 * @param {string} root
 */
function isProgram(root) {
  return existsSync(join(root, 'store', 'project.json'))
}

const STAMP = join('dist', 'sources.sha256')

/**
 * Returns whether the sources have changed since `dist/` was built. Git doesn't keep modification times.
 * @param {string} root
 */
export function isStale(root) {
  return !existsSync(join(root, STAMP)) || readFileSync(join(root, STAMP), 'utf8') !== sourceHash(root)
}

/** @param {string} root */
function sourceHash(root) {
  const hash = createHash('sha256')
  for (const folder of isProgram(root) ? ['runtime'] : ['store', 'runtime'])
    for (const name of readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).sort()) {
      const file = join(root, folder, name)
      if (/\.[cm]?[jt]sx?$|\.json$/.test(name) && statSync(file, { throwIfNoEntry: false })?.isFile())
        hash.update(`${folder}/${name}\0`).update(readFileSync(file))
    }
  return `${hash.digest('hex')}\n`
}
