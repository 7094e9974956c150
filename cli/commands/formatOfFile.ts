/** Determines which format the name of an output file asks for. */
import { extname } from 'node:path'

const FORMATS = {
  '.html': 'html',
  '.htm': 'html',
  '.md': 'md',
  '.markdown': 'md',
  '.ipynb': 'ipynb',
  '.svg': 'svg',
  '.xml': 'moodle',
  '.json': 'json',
} as const

/** Returns null if there is no file, or if no command writes a format with its extension. */
export function formatOfFile(file: string | null): (typeof FORMATS)[keyof typeof FORMATS] | null {
  const extension = extname(file ?? '').toLowerCase()
  return Object.hasOwn(FORMATS, extension) ? FORMATS[extension as keyof typeof FORMATS] : null
}
