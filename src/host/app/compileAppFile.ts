/** Compiles an application from disk, and confines its imports to its project. */
import { existsSync, realpathSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { dirname, join, sep } from 'node:path'
import type { Plugin } from 'esbuild'
import { data, sentence } from '../../core/base/text/localizableText.ts'
import { diskFolder } from '../compiler/compileAnswer.ts'
import type { CompileResult } from '../compiler/diagnostic.ts'
import { compileApp, refuseImport } from './compileApp.ts'

const IS_RESOLVING = Symbol('resolving')

/** `text` is the file's content. */
export function compileAppFile(file: string, text: string): Promise<CompileResult> {
  const entry = realpathSync(file)
  return compileApp(diskFolder(entry), [confineToProject(entry, text)])
}

/** The project is the nearest folder with a package.json, or else the file's own. Packages may be installed above it. */
function listRoots(entry: string): string[] {
  const above: string[] = []
  for (let folder = dirname(entry); !above.includes(folder); folder = dirname(folder)) above.push(folder)
  const project = above.find((folder) => existsSync(join(folder, 'package.json'))) ?? above[0]!
  return [project, ...above.map((folder) => join(folder, 'node_modules'))].map((root) => join(root, sep))
}

function confineToProject(entry: string, text: string): Plugin {
  const roots = listRoots(entry)
  return {
    name: 'only-the-project',
    setup(bundle) {
      bundle.onResolve({ filter: /.*/ }, async ({ path, kind, importer, resolveDir, pluginData }) => {
        if (kind === 'entry-point') return { path: entry }
        if (pluginData === IS_RESOLVING) return null
        if (path === 'splitbrain')
          return refuseImport(
            sentence`"run" checks a .ts file as application code`,
            sentence`import from 'splitbrain/app'; for a protocol, use "repl"`,
          )
        if (isBuiltin(path))
          return refuseImport(
            sentence`the simulation doesn't support ${data(`"${path}"`)}`,
            sentence`replace the code that needs it with a fakeApi, and pass that to your handler`,
          )
        const { errors } = await bundle.resolve(path, {
          kind,
          importer,
          resolveDir,
          pluginData: IS_RESOLVING,
        })
        return errors.length === 0
          ? null
          : refuseImport(
              sentence`"${data(path)}" can't be found`,
              sentence`correct its name, or install the package`,
            )
      })
      // Every file passes here with its links resolved, including those that a pattern imports.
      bundle.onLoad({ filter: /.*/ }, ({ path }) => {
        if (path === entry) return { contents: text, loader: 'ts' }
        if (roots.some((root) => path.startsWith(root)) && /\.(?:[cm]?[jt]s|json)$/.test(path)) return null
        return refuseImport(
          sentence`this import isn't a script or a JSON file inside the project`,
          sentence`the project is the nearest folder with a package.json, or else the folder of the checks`,
        )
      })
    },
  }
}
