/** Describes a handler's effects, and the disks that a power failure between two of them can leave. */
import { say, sayLabel, t } from '../../../core/base/text/language.ts'
import { labelOf, messageLabel } from '../../../core/draw/labels.ts'
import { brief } from '../../../core/draw/state.ts'
import type { DiskImage } from '../../../core/node/node.ts'
import { type Disk, type DiskEffect, writeAll } from '../../../core/world/disk.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import type { Model } from '../../../core/world/model.ts'
import { listEffects, type StepEffect } from '../../../core/world/stepEffects.ts'

/** Returns the effects that a crash point counts. */
export function visibleEffects(step: StepRecord): StepEffect[] {
  return listEffects(step).filter(({ list }) => list !== 'logs')
}

/** Returns a predicate, such as `syncs its disk`. */
export function effectWords(model: Model, one: StepEffect): string {
  if (one.list === 'sent')
    return t('sends “{label}” to {to}', { label: say(messageLabel(model, one.body)), to: one.to })
  if (one.list === 'outputs')
    return t('reports “{text}”', { text: sayLabel(labelOf(model, one.body) || one.body.type) })
  if (one.list === 'logs' || one.effect.kind === 'sync') return t('syncs its disk')
  const { effect } = one
  const key = placeOf(effect)
  if (effect.kind === 'write') return t('writes “{key}: {value}”', { key, value: brief(effect.value) })
  if (effect.kind === 'append') return t('appends “{value}” to “{key}”', { key, value: brief(effect.record) })
  return effect.kind === 'delete' ? t('deletes “{key}”', { key }) : t('truncates “{key}”', { key })
}

/**
 * Describes each disk that can survive a crash after the first `after` effects, in the order of `Disk.survivors`.
 * Mentions only what the effects write, and what earlier writes have left in doubt.
 */
export function disksLeft(model: Model, disk: Disk, effects: readonly StepEffect[], after: number): string[] {
  const writesOf = (some: readonly StepEffect[]): DiskEffect[] =>
    some.flatMap((one) => (one.list === 'wrote' ? [one.effect] : []))
  const { survivors } = writeAll(disk, writesOf(effects.slice(0, after)), model.options.disk)
  const inDoubt = Object.keys({ ...disk.current.keys, ...disk.current.logs }).filter((name) =>
    disk.survivors.some((image) => entryOf(image, name) !== entryOf(disk.current, name)),
  )
  const written = writesOf(effects).flatMap((effect) => (effect.kind === 'sync' ? [] : placeOf(effect)))
  const names = [...new Set([...written, ...inDoubt])]
  return survivors.map((image) => names.map((name) => entryOf(image, name)).join('; '))
}

function placeOf(effect: Exclude<DiskEffect, { kind: 'sync' }>): string {
  return 'key' in effect ? effect.key : effect.log
}

/** A log is represented by its length and its last record. */
function entryOf({ keys, logs }: DiskImage, name: string): string {
  const log = logs[name] ?? []
  return log.length > 0
    ? `${name} ${log.length}: ${brief(log.at(-1)!)}`
    : `${name}: ${brief(keys[name] ?? null)}`
}
