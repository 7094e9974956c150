/** Names messages and outputs as a protocol labels them, and marks the data in those names. */

import { canonicalText, type Json } from '../base/canonical.ts'
import { EMPTY_TEXT } from '../base/emptyText.ts'
import { data, joined, type LocalizableText, label, labelAround } from '../base/text/localizableText.ts'
import type { Body } from '../node/node.ts'
import { bodyText } from '../world/choice.ts'
import { bodyData } from '../world/choiceFact.ts'
import type { Model } from '../world/model.ts'
import type { World } from '../world/world.ts'

/** Returns the label for a message's arrow, or the whole message if it lacks a field that the label shows. */
export function labelOf(model: Model, body: Body, isLong = false): string {
  const label = (isLong ? model.protocol.longLabel : undefined) ?? model.protocol.label
  if (label === undefined) return body.type
  const text = label(body, (by, value, signature) => verifySignature(model, by, value, signature))
  return /(?<![a-z])undefined\b/.test(text) && !canonicalText(body).includes('undefined')
    ? bodyText(body)
    : text
}

export function verifySignature(model: Model, by: string, value: Json, signature: Json): boolean {
  if (typeof signature !== 'string' || !model.cluster.names.includes(by)) return false
  return model.signatures.verify(by, canonicalText(value), signature)
}

/**
 * A message's label is data in every language, because it mixes the protocol's names with values. Only our
 * placeholder for a missing value is translated.
 */
export function messageLabel(model: Model, body: Body, isLong = false): LocalizableText {
  const text = labelOf(model, body, isLong)
  if (!text.includes(EMPTY_TEXT)) return data(text)
  const parts = text.split(EMPTY_TEXT).flatMap((part, i) => (i === 0 ? [part] : [label(EMPTY_TEXT), part]))
  return joined(parts, '')
}

/** A protocol can hide an output from diagrams by giving it an empty label. */
export function outputLabel(model: Model, body: Body): LocalizableText {
  const text = labelOf(model, body)
  return text === body.type || text === bodyText(body) ? bodyData(body) : labelAround(text, wordsIn(body))
}

/** Returns the words that a run was given: the names of its nodes and clients, its settings, and its requests' fields. */
export function givenWords({ cluster, assignment }: Model, { clients }: World): ReadonlySet<string> {
  const requests = Object.values(clients).flatMap((operations) =>
    operations.map(({ request }) => request as Body),
  )
  const given = [...requests, ...Object.values(assignment).map(({ config }) => config as Body)]
  const values = given.flatMap(({ type: _, ...fields }) =>
    Object.values(fields).filter((one) => typeof one === 'string'),
  )
  return new Set([...cluster.names, ...Object.keys(clients), ...values])
}

/** Collects the words in a body's values. A sentence in a field is no value. */
function wordsIn({ type: _, ...fields }: Body): ReadonlySet<string> {
  const words = new Set<string>()
  const visit = (value: Json | undefined): void => {
    if (typeof value === 'string' && value.split(' ').length <= 2)
      for (const word of value.match(/[\w-]+/g) ?? []) words.add(word)
    if (typeof value !== 'object' || value === null) return
    Object.values(value).forEach(visit)
  }
  Object.values(fields).forEach(visit)
  return words
}
