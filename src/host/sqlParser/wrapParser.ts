/** Adapts `libpg-query`, which is PostgreSQL's own parser compiled to WebAssembly. */
import type { parseSync, SqlError } from 'libpg-query'
import { memoize } from '../../core/app/memoize.ts'
import type { ParseSql } from '../../core/app/sql/parseTree.ts'

export function wrapParser(parse: typeof parseSync): ParseSql {
  return memoize((text): ReturnType<ParseSql> => {
    if (text.includes('\0')) return { syntaxError: 'invalid message format', position: text.indexOf('\0') }
    try {
      const found = text.trim() === '' ? [] : (parse(text).stmts ?? [])
      // The parser's locations count bytes, and the last statement may have no length.
      const bytes = new TextEncoder().encode(text)
      const read = (index: number, from?: number, to?: number): string => {
        const { stmt_location: start = 0, stmt_len: length = bytes.length } = found[index]!
        return new TextDecoder().decode(bytes.subarray(from ?? start, to ?? start + length))
      }
      return { statements: found.map(({ stmt }) => stmt!), read }
    } catch (error) {
      if (!(error instanceof Error) || error.name !== 'SqlError') throw error
      return { syntaxError: error.message, position: (error as SqlError).sqlDetails?.cursorPosition ?? 0 }
    }
  })
}
