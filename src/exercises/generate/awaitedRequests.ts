/** Finds the requests without which another is never answered, as at a barrier. */
import { isInput } from '../../core/world/inputs.ts'
import type { ClientRequest, Protocol } from '../../core/world/model.ts'
import { makeModel } from '../../core/world/protocol.ts'
import { byHand } from '../../library/kit/script/scriptedRun.ts'

/** It has a client of its own, because a client waits for one reply at a time. */
export type AwaitedRequest = Pick<ClientRequest, 'to' | 'body'> & { readonly client: string }

/** Returns the same request for each other node of its role, if it is an input or is answered only once they all have one. */
export function awaitedRequests(protocol: Protocol, first: AwaitedRequest): readonly AwaitedRequest[] {
  const model = makeModel(protocol, { properties: [] })
  const { names, roleOf } = model.cluster
  const others = names
    .filter((name) => roleOf[name] === roleOf[first.to] && name !== first.to)
    .map((to) => ({ ...first, to, client: `${first.client}-${to}` }))
  if (isInput(protocol, first.body.type)) return others
  const isAnswered = (requests: readonly AwaitedRequest[]): boolean =>
    requests
      .reduce((run, { to, body, client }) => run.request(to, body, client), byHand(model).drawPicks())
      .wait(5000)
      .sent.some(({ to }) => to === first.client)
  try {
    return others.length > 0 && !isAnswered([first]) && isAnswered([first, ...others]) ? others : []
  } catch {
    // The caller's own runs report a protocol that throws or never rests.
    return []
  }
}
