/** Writes the lines that start a cluster. */
import { type Json, sameCanonical } from '../../base/canonical.ts'
import type { Body } from '../../node/node.ts'
import type { Origin, Session } from '../session.ts'
import { writeValue } from '../words.ts'

/** Leaves out the search budgets, which change no run, and the options that the language has no words for. */
export function writeCluster(session: Session, origin: Origin = session.current.origin): string {
  const { program, names, params, rules } = origin
  const { seed, wire, disk, signatures, timing, delayMs, forcedWriteMs } = origin.options
  const options = {
    seed,
    network: wire,
    disk,
    signatures,
    timing,
    delay: delayMs?.join('..'),
    'forced-write': forcedWriteMs,
  }
  const usual = session.protocols.find(({ name }) => name === program)?.cluster ?? []
  return [
    'cluster',
    program,
    ...(sameCanonical(names, usual) ? [] : names),
    ...writeSettings(params),
    ...rules.map((rule) => `rule.${rule}`),
    ...writeSettings(options),
  ].join(' ')
}

export function writeClients({ clients = {} }: Origin): string[] {
  return Object.entries(clients).map(
    ([name, requests]) =>
      `client ${name} ${requests.map(({ to, body }) => writeRequest(to, body)).join(' then ')}`,
  )
}

export function writeRequest(to: string, { type, ...fields }: Body): string {
  return [to, type, ...writeSettings(fields)].join(' ')
}

export function writeSettings(values: { readonly [name: string]: Json | undefined }): string[] {
  return Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : `${name}=${writeValue(value)}`,
  )
}
