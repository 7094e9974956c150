/** Stops with an error, although the handler catches it. */
import { checkApp, createPostgres } from 'splitbrain/app'

const db = createPostgres('CREATE TABLE stock (free int)')

checkApp('a misspelled column', {
  requests: { ann: () => db.query('SELECT fre FROM stock').catch(() => null) },
  atEnd: { Ended: ({ ann }) => ann === null },
})
