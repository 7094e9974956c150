/** bundleProgram: the whole program as one script, whose compiled code `cli/runScript.cjs` keeps from one start to the next. */
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { join } from 'node:path'
import { build } from 'esbuild'
import { LazySegmenter } from './lazySegmenter.mjs'

/**
 * Builds `cli.cjs`: one expression, an async function of `require` and `importMeta`. A module could not be kept with the
 * functions that were compiled while it ran, and a script of esbuild's own formats may not wait at its top level, as Ink does.
 * Its last line names the build.
 * @param {import('esbuild').BuildOptions & { readonly outdir: string }} common
 */
export async function bundleProgram(common) {
  const { metafile } = await build({
    ...common,
    metafile: true,
    entryPoints: { cli: 'cli/main.ts' },
    outExtension: { '.js': '.cjs' },
    banner: { js: `(async (require, importMeta) => {"use strict";${LazySegmenter}` },
    footer: { js: '})' },
    splitting: false,
    minify: true,
    define: {
      ...common.define,
      'import.meta': 'importMeta',
      'Intl.Segmenter': 'LazySegmenter',
      // With `fetch`, yoga-layout fetches the WebAssembly in its own file, and Node loads its HTTP client for that.
      fetch: 'undefined',
    },
    plugins: [requireInsteadOfImport],
  })
  const file = join(common.outdir, 'cli.cjs')
  const script = readFileSync(file, 'utf8')
    .replaceAll(IMPORT, 'importMeta.load(')
    // Only patterns have other characters. Without them the script takes half the memory, and is read in a fifth of the time.
    .replaceAll(/[^\0-\x7f]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`)
  writeFileSync(file, `${script}//${createHash('sha256').update(script).digest('hex').slice(0, 32)}\n`)
  return metafile
}

/** Imports of what lies outside of the bundle. A script cannot import by itself, so the file that runs it does. */
const IMPORT = /\bimport\((?="[\w:/]+"\))/g

/** Modules that the course map does not need. Each is loaded when something that it exports is used. */
const LOADED_WHEN_USED = ['node:child_process', 'node:crypto', 'node:readline', 'node:zlib', 'marked', 'yaml']

/**
 * A script has no import statements: what lies outside of the bundle is required when the file that imports it runs.
 * Everything is required by name: with `module.exports = require(...)` each file that imports a module would get an object with a getter for
 * all that it exports, which takes 10 ms of the start.
 */
const requireInsteadOfImport = {
  name: 'require-instead-of-import',
  /** @param {import('esbuild').PluginBuild} bundle */
  setup(bundle) {
    const namespace = 'required'
    bundle.onResolve({ filter: /^[a-z]/ }, ({ path, kind }) =>
      kind === 'import-statement' && (isBuiltin(path) || LOADED_WHEN_USED.includes(path))
        ? { path, namespace }
        : null,
    )
    bundle.onLoad({ filter: /./, namespace }, async ({ path }) => ({
      contents: await moduleText(path),
      resolveDir: import.meta.dirname,
    }))
  },
}

/** @param {string} path */
async function moduleText(path) {
  const names = Object.keys(await import(path)).filter((name) => /^\w+$/.test(name) && name !== 'default')
  const get = LOADED_WHEN_USED.includes(path) ? USE_LATER : '(name) => load()[name]'
  return [
    `const load = () => require(${JSON.stringify(path)})`,
    `const get = ${get}`,
    'export default /* @__PURE__ */ load()',
    ...names.map((name) => `const ${name}_ = /* @__PURE__ */ get("${name}"); export { ${name}_ as ${name} }`),
  ].join('\n')
}

/** Stands for a function or a class of a module that is not loaded yet. */
const USE_LATER = `(name) => new Proxy(function () {}, {
  get: (_, key) => load()[name][key],
  apply: (_, self, given) => Reflect.apply(load()[name], self, given),
  construct: (_, given) => Reflect.construct(load()[name], given),
})`
