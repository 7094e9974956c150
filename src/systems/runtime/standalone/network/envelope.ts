/** A message in transit, and its form between servers: one line of JSON. */
import type { JsonText } from '../node/jsonText.ts'
import type { Body, OperationId } from '../splitbrain.ts'

/** `from` and `to` name servers or clients. */
export interface Envelope<B = Body> {
  readonly from: string
  readonly to: string
  readonly op: OperationId | null
  readonly body: B
}

export function encodeEnvelope({ from, to, op, body }: Envelope<JsonText>): string {
  return `[${JSON.stringify(from)},${JSON.stringify(to)},${JSON.stringify(op)},${body}]\n`
}

/** Returns null if the line isn't an envelope. */
export function decodeEnvelope(line: string): Envelope | null {
  try {
    const [from, to, op, body] = JSON.parse(line)
    const hasOp = op === null || (typeof op.client === 'string' && typeof op.n === 'number')
    const isValid =
      typeof from === 'string' && typeof to === 'string' && hasOp && typeof body.type === 'string'
    return isValid ? { from, to, op, body } : null
  } catch {
    return null
  }
}

/** Returns the server on which a server or a client runs. A client's name begins with its server's, as in `n1-…`. */
export function hostOf(name: string): string {
  const dash = name.indexOf('-')
  return dash < 0 ? name : name.slice(0, dash)
}
