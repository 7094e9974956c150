/** A notebook with a protocol of its own, and the means to export it as a live page. */
import type { SpawnSyncReturns } from 'node:child_process'
import { join } from 'node:path'
import { runCli } from '../e2e/runCli.ts'

export const fence = (info: string, text: string): string => `\n\`\`\`${info}\n${text}\n\`\`\`\n`

/** Would set `hacked`, if it ever became markup. */
export const MARKUP = '</script></template><script>self.hacked=1</script>'

const PROTOCOL = `// ${MARKUP}
const server = defineNode({
  start: () => ({ seats: 1 }),
  on: {
    book(state: { seats: number }, _, ctx) {
      if (ctx.config.checks && state.seats === 0) return
      state.seats -= 1
      ctx.output({ type: 'left', seats: state.seats })
    },
  },
})
const NeverOversold = property({
  name: 'NeverOversold',
  says: 'no seat is sold twice',
  first: 0,
  see: (seats, seen) => (seen.kind === 'output' ? seen.body.seats : seats),
  judge: { kind: 'always', broken: (seats) => (seats < 0 ? 'oversold' : null) },
})
export default defineProtocol({
  name: 'seats',
  cluster: ['server'],
  roles: () => ({ server }),
  params: { checks: { default: false, says: 'whether the server counts its seats' } },
  assign: (names, params) => ({ server: { role: 'server', peers: [], config: params } }),
  requests: { book: { to: 'server', fields: {}, says: 'books a seat' } },
  properties: [NeverOversold],
})`

const RACE = `# Figure: Two buyers ${MARKUP}
# Controls: checks=false|true "Count the seats"
# Expect: violated|held
cluster seats checks=false
request ann server book
request bob server book
explore`

export const SEATS = [
  `# Seats\n\nOne seat is left. ${MARKUP} <!-- a hidden remark -->\n`,
  fence('ts protocol', PROTOCOL),
  fence('scenario id=race', RACE),
].join('')

/** Runs the real program in `folder`, which also gets its workspace. */
export function runIn(folder: string, ...words: readonly string[]): SpawnSyncReturns<string> {
  return runCli(words, {
    cwd: folder,
    env: { SPLITBRAIN_WORKSPACE: join(folder, 'workspace') },
    maxBuffer: 20_000_000,
  })
}
