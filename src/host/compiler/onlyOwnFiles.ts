/** Provides the esbuild plugin that restricts what an answer may import. */

import type { OnResolveArgs, PartialMessage, Plugin } from 'esbuild'
import { MAX_SOURCE_BYTES } from '../sandbox/limits.ts'
import { type AnswerFolder, baseName } from './answerFolder.ts'
import { placeOfOffset } from './readSourceMap.ts'

/** Returns a plugin that allows an answer to import only `splitbrain` and files in its own folder. */
export function onlyOwnFiles(folder: AnswerFolder): Plugin {
  return {
    name: 'only-own-files',
    setup(bundle) {
      bundle.onResolve({ filter: /.*/ }, (args) =>
        args.kind === 'entry-point' ? { path: folder.entry } : resolveImport(args, folder),
      )
      bundle.onLoad({ filter: /\.[cm]?[jt]s$/ }, async ({ path }) => {
        const contents = await folder.read(path).catch((error: NodeJS.ErrnoException) => error)
        if (typeof contents !== 'string') return { errors: [unreadError(path, contents)] }
        if (contents.length > MAX_SOURCE_BYTES)
          return { errors: [{ text: `${baseName(path)} is larger than ${MAX_SOURCE_BYTES} bytes` }] }
        const fence = fenceLine(contents)
        if (fence !== null) return { errors: [fenceError(folder.nameOf(path), fence)] }
        return { contents, loader: 'ts' }
      })
    },
  }
}

function unreadError(path: string, { code }: NodeJS.ErrnoException): PartialMessage {
  const why = code === 'EACCES' || code === 'EPERM' ? 'you have no right to' : `the system reports ${code}`
  return {
    text: `${baseName(path)} cannot be read: ${why}`,
    notes: [{ text: 'put a copy that you can read in its place' }],
  }
}

function resolveImport(args: OnResolveArgs, folder: AnswerFolder) {
  if (args.path === 'splitbrain') return { path: args.path, external: true }
  if (!args.path.startsWith('.'))
    return {
      errors: [
        {
          text: `"${args.path}" cannot be imported: a node sees only its state, its messages and ctx, so that every run can be replayed`,
          notes: [{ text: "import from 'splitbrain', or from a file beside this one" }],
        },
      ],
    }
  const found = folder.find(args.importer, args.path)
  if (found === 'missing') return { errors: [{ text: `there is no file "${args.path}"` }] }
  if (found !== 'outside') return found
  return {
    errors: [
      {
        text: `"${args.path}" lies outside the folder of the code`,
        notes: [{ text: 'keep all its files in one folder' }],
      },
    ],
  }
}

/**
 * Returns the 1-based line of the first Markdown code fence, or null if there is none. Fences usually come
 * from pasting a chat response. The compiler wouldn't reject them, because it parses the fenced code as a
 * template literal.
 */
function fenceLine(text: string): number | null {
  const code = text.replace(/\/\*.*?\*\//gs, (comment) => comment.replace(/[^\n]/g, ' '))
  const found = /^[ \t]*```/m.exec(code)
  return found === null ? null : placeOfOffset(code, found.index).line
}

function fenceError(file: string, line: number): PartialMessage {
  return {
    text: 'this line is a Markdown fence and not code',
    location: { file, line, column: 0 },
    notes: [{ text: 'remove it, the fence at the end, and any text around the code' }],
  }
}
