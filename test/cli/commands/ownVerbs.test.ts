/** Tests that the requests of a notebook's or a course's own protocol are verbs at its prompt. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createUserFolder } from '../../e2e/userFolder.ts'

const DESIGN = `\`\`\`ts protocol
const shop = defineNode({
  start: () => ({ stock: 10 }),
  on: {
    sell(state, request, ctx) {
      state.stock -= request.body.count
      ctx.reply(request, { type: 'sell_ok', left: state.stock })
    },
  },
})
export default defineProtocol({
  name: 'stock',
  roles: { shop },
  requests: { sell: { to: 'shop', fields: { count: 1 } } },
})
\`\`\`
`

test("a notebook's design", () => {
  const { write, run } = createUserFolder()
  write('stock.md', DESIGN)
  const { code, out } = run('repl stock.md', { input: 'sell 3\nsell 2\n' })
  expect(out).toMatch(/✓ sell_ok left=7.*✓ sell_ok left=5/s)
  expect(code).toBe(0)
})

test("a course's protocol", () => {
  const { run } = createUserFolder('--course', join(import.meta.dirname, '../../compatible/eighth/course'))
  const { code, out } = run('repl votes', { input: 'take\n' })
  expect(out).toMatch(/✓ take_ok/)
  expect(code).toBe(0)
})
