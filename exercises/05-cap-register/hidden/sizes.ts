/** Tests the register with long values and many concurrent requests. */
import type { Body } from 'splitbrain/checks'
import { message } from '../../shared/bulkRun.ts'
import { meshOf, type Start, sampleOf, withLongAndMany } from '../../shared/largeSizes.ts'

const SERVERS = ['n1', 'n2']

function servesEveryClient(start: Start, values: readonly string[]): void {
  for (const server of SERVERS) {
    const run = start(...meshOf('server', SERVERS))
    const serve = (to: string, requests: readonly Body[], reply: Body): void => {
      run.forget().receiveAll(requests.map((body, i) => message(`client${i}`, to, body)))
      run.expect(
        requests.map((_, i) => message(to, `client${i}`, reply)),
        1000,
      )
    }
    serve(
      server,
      values.map((value) => ({ type: 'put', value })),
      { type: 'put_ok' },
    )
    serve(
      server,
      values.map(() => ({ type: 'get' })),
      { type: 'get_ok' },
    )
    for (const value of sampleOf(values).map((one) => `2${one}`)) {
      serve(server, [{ type: 'put', value }], { type: 'put_ok' })
      run.wait(1100)
      for (const reader of SERVERS) serve(reader, [{ type: 'get' }], { type: 'get_ok', value })
    }
  }
}

export function expectRulesAtLargeSizes(): void {
  withLongAndMany(
    'on a healthy network, every concurrent request succeeds, and a later put is visible on both servers a second afterward',
    servesEveryClient,
  )
}
