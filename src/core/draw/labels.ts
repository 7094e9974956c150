/** Names messages and outputs as a protocol labels them, and marks the data in those names. */

import { canonicalText, type Json } from '../base/canonical.ts'
import { EMPTY_TEXT } from '../base/emptyText.ts'
import { attempt } from '../base/errors.ts'
import { joinParts, type Label, listParts, shortenLabel } from '../base/label.ts'
import {
  counted,
  data,
  joined,
  type LocalizableText,
  label,
  labelAround,
} from '../base/text/localizableText.ts'
import { withoutHiddenFields } from '../node/hiddenField.ts'
import type { Body } from '../node/node.ts'
import { bodyText } from '../world/choice.ts'
import { bodyData } from '../world/choiceFact.ts'
import type { Model } from '../world/model.ts'
import type { World } from '../world/world.ts'

/** A list or an object that takes more characters than this is only counted. */
const MAX_COMPOUND_LENGTH = 40

/** Returns the name and every part. A message without a label, or with just its type, has its fields as parts. */
export function listLabelParts(model: Model, body: Body): string[] {
  const label = readLabel(model, body)
  return label === null || label === body.type ? listFieldParts(body) : listParts(label)
}

/** Returns the whole label, for a medium that has room for it. */
export function fullLabel(model: Model, body: Body): string {
  return joinParts(listLabelParts(model, body))
}

/** Returns the label of a message's arrow. */
export function labelOf(model: Model, body: Body): string {
  return joinParts(shortenLabel(readWholeLabel(model, body)))
}

export function readWholeLabel(model: Model, body: Body): Label {
  return readLabel(model, body) ?? listFieldParts(body)
}

/** Returns null if the protocol has no labels, or if the message lacks a field that its label needs, as a learner's may. */
function readLabel(model: Model, body: Body): Label | null {
  const fits = (by: string, value: Json, signature: Json): boolean =>
    verifySignature(model, by, value, signature)
  const label = attempt(() => model.protocol.label?.(body, fits) ?? null, null)
  const lacksField = /(?<![a-z])undefined\b/.test(String(label)) && !canonicalText(body).includes('undefined')
  return lacksField ? null : label
}

function listFieldParts({ type, ...fields }: Body): string[] {
  const parts = Object.entries(withoutHiddenFields(fields)).map(([name, value]) => {
    const text = formatValue(value)
    if (typeof value !== 'object' || value === null || text.length <= MAX_COMPOUND_LENGTH)
      return `${name}=${text}`
    return `${name}=${Array.isArray(value) ? `[${counted(value.length, 'item').text}]` : '{…}'}`
  })
  return [type, ...parts]
}

export function formatValue(value: Json): string {
  if (value === null || value === '') return EMPTY_TEXT
  if (typeof value === 'string') return /[\s="]/.test(value) ? JSON.stringify(value) : value
  if (typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return `[${value.map(formatValue).join(' ')}]`
  const fields = Object.entries(value).map(([name, field]) => `${name}=${formatValue(field)}`)
  return `{${fields.join(' ')}}`
}

export function verifySignature(model: Model, by: string, value: Json, signature: Json): boolean {
  if (typeof signature !== 'string' || !model.cluster.names.includes(by)) return false
  return model.signatures.verify(by, canonicalText(value), signature)
}

/**
 * A message's label is data in every language, because it mixes the protocol's names with values. Only our
 * placeholder for a missing value is translated.
 */
export function messageLabel(model: Model, body: Body): LocalizableText {
  return markLabel(labelOf(model, body))
}

export function markLabel(text: string): LocalizableText {
  if (!text.includes(EMPTY_TEXT)) return data(text)
  const parts = text.split(EMPTY_TEXT).flatMap((part, i) => (i === 0 ? [part] : [label(EMPTY_TEXT), part]))
  return joined(parts, '')
}

/** A protocol can hide an output from diagrams by giving it an empty label. */
export function outputLabel(model: Model, body: Body): LocalizableText {
  const label = readLabel(model, body) ?? body.type
  const text = joinParts(listParts(label))
  if (text === body.type || text === bodyText(body)) return bodyData(body)
  return typeof label === 'string' ? labelAround(text, wordsIn(body)) : markLabel(text)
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
