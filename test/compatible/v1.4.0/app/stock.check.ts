/** Checks imported handlers. The second check fails. */
import { checkApp, createPostgres } from 'splitbrain/app'
import { reserve, reserveAfterReading } from './stock.ts'

createPostgres('CREATE TABLE stock (free int); INSERT INTO stock VALUES (1)', { isolation: 'read committed' })

const atEnd = { OneWinner: ({ ann, bob }) => ann !== bob }

checkApp('conditional update', { requests: { ann: reserve, bob: reserve }, atEnd, expect: 'held', maxSchedules: 50 })
checkApp('read, then write', { requests: { ann: reserveAfterReading, bob: reserveAfterReading }, atEnd })
