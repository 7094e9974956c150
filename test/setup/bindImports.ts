/** A Vite plugin that makes calls between source files cheaper under Vitest. */
import type { Vite } from 'vitest/node'

const NAMED_IMPORT = /^import \{([^}]*)\} from (["']\.[^"']*["']);?/gm

/**
 * Makes each module in `folder` read its relative imports once, when it loads. Vitest would otherwise call a
 * getter at every use. This is safe because the source has no import cycles and reassigns no export. Line
 * numbers stay the same.
 */
export function bindImports(folder: string): Vite.Plugin {
  return {
    name: 'bind-imports',
    enforce: 'post',
    transform(code, id) {
      if (!id.startsWith(folder)) return null
      const bound = code.replace(
        NAMED_IMPORT,
        (_, names: string, from: string, at: number) =>
          `import * as module$${at} from ${from}; const {${names.replaceAll(' as ', ': ')}} = module$${at};`,
      )
      return { code: bound, map: null }
    },
  }
}
