/** Loads the schemas that tools have written into a real PostgreSQL, which must answer as the simulation does. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { SAMPLES } from '../core/app/postgres/schemas/samples.ts'
import { newFolder, start } from './startProgram.ts'

test.each(SAMPLES)('$tool', { timeout: 300_000 }, async ({ schema, answers }) => {
  const file = join(newFolder(), 'schema.ts')
  writeFileSync(
    file,
    `const db = createPostgres(${JSON.stringify(`${schema};\nSELECT id FROM seats`)})
     const format = ({ rows }) => rows.flatMap(Object.values).join()
     async function ann() {
       const wrong = []
       for (const [text, answer] of ${JSON.stringify(answers)})
         if ((await db.query(text).then(format, ({ code }) => code)) !== answer) wrong.push(text)
       return wrong
     }
     checkApp('test', { requests: { ann }, atEnd: { Same: ({ ann }) => ann.length === 0 } })`,
  )
  expect(await start(['run', file, '--real']).ended).toEqual({ code: 0, output: expect.stringMatching(/^✓/) })
})
