/** Adapts `libpg-query`, which is PostgreSQL's own parser compiled to WebAssembly. */
import type { parseSync } from 'libpg-query'
import { memoize } from '../../core/app/memoize.ts'
import type { ParseSql } from '../../core/app/sql/parseTree.ts'

export function wrapParser(parse: typeof parseSync): ParseSql {
  return memoize((text): ReturnType<ParseSql> => {
    if (text.includes('\0')) return { syntaxError: 'invalid message format' }
    try {
      return { statements: text.trim() === '' ? [] : (parse(text).stmts ?? []).map(({ stmt }) => stmt!) }
    } catch (error) {
      if (error instanceof Error && error.name === 'SqlError') return { syntaxError: error.message }
      throw error
    }
  })
}
