/**
 * Fills the placeholders in the final project's briefs and checks with the names of a store's language.
 *
 * A placeholder contains its own wording for TypeScript. In a brief, it is a code span or a passage between
 * `<!--NAME-->` and `<!--/-->`, so the file also reads well on GitHub. In a check, it is `{{ NAME }}`.
 */

import { t } from '../../core/base/text/language.ts'
import type { Exercise } from './exercise.ts'

export type StoreLanguage = 'typescript' | 'python' | 'go' | 'other'

/** A language without an entry uses the wording for TypeScript. */
type Wordings = { readonly [language in StoreLanguage]?: string }

const everywhere = (text: string): Wordings => ({ python: text, go: text, other: text })

const APPLY: Wordings = {
  python: 'ctx.output({"type": "apply", "index": …, "id": …})',
  go: 'ctx.Output("apply", map[string]any{"index": …, "id": …})',
  other: '["output", {"type": "apply", "index": …, "id": …}]',
}
const NULL: Wordings = { python: 'None', go: 'nil' }

const NAMES = new Map<string, Wordings>([
  ['start.ts', { python: 'store.py', go: 'store.go' }],
  ['contract.ts', { python: 'contract.py', go: 'contract.go' }],
  ['start', { python: '__init__' }],
  ['execute', { go: 'Execute' }],
  [
    'execute in contract.ts',
    { python: 'execute in contract.py', go: 'Execute in contract.go', other: 'PROTOCOL.md' },
  ],
  ['null', NULL],
  ['===', everywhere('==')],
  ["{ type: 'ok', result }", everywhere('{"type": "ok", "result": …}')],
  ["{ type: 'retry', leader }", everywhere('{"type": "retry", "leader": …}')],
  ["ctx.output({ type: 'apply', index, id })", APPLY],
  ["output { type: 'apply', index, id }", APPLY],
  ['ctx.self', { python: 'ctx.name', go: 'ctx.Self', other: 'self' }],
  ['ctx.peers', { go: 'ctx.Peers', other: 'peers' }],
  ['ctx.config.groups', { go: 'ctx.Config.Groups', other: 'config.groups' }],
  ['ctx.config.owners', { go: 'ctx.Config.Owners', other: 'config.owners' }],
  [
    "{ type: 'move', shard, to, client, seq }",
    everywhere('{"type": "move", "shard": …, "to": …, "client": …, "seq": …}'),
  ],
  ['ctx.config.batch', { go: 'ctx.Config.Batch', other: 'config.batch' }],
  [
    'ctx.config.electionMs',
    { python: 'ctx.config.election_ms', go: 'ctx.Config.ElectionMs', other: 'config.electionMs' },
  ],
  [
    'ctx.config.snapshotEvery',
    { python: 'ctx.config.snapshot_every', go: 'ctx.Config.SnapshotEvery', other: 'config.snapshotEvery' },
  ],
  ['ctx.disk', { go: 'ctx.Disk', other: 'the disk' }],
  ['ctx.disk.delete', { go: 'ctx.Disk.Delete', other: 'delete' }],
  ['ctx.disk.dropPrefix', { python: 'ctx.disk.drop_prefix', go: 'ctx.Disk.DropPrefix', other: 'dropPrefix' }],
  ['ctx.disk.torn', { go: 'ctx.Disk.Torn', other: 'for {"torn": true}' }],
])

/** These are functions, because they depend on the language of the course. */
const PASSAGES = new Map<string, () => Wordings>([
  ['files', () => ({ other: t('`PROTOCOL.md` describes the events, effects, requests and faults.') })],
  ['defines', () => ({ other: t('`PROTOCOL.md` defines') })],
  ['call', () => ({ other: t('answer with') })],
  [
    'inspect',
    () => ({
      python: t('add a method `inspect(self)` that returns a dict'),
      go: t('add a method `Inspect() *Description`'),
      other: t('answer the `inspect` event of `PROTOCOL.md`'),
    }),
  ],
  ['null', () => NULL],
  ['typescript', () => everywhere('')],
])

/** If the opening marker ends a line, both markers are removed together with their line breaks. */
const PASSAGE = /<!--(\w+)-->(\n?)(.*?)<!--\/-->\2/gs

export function fillBrief(brief: string, language: StoreLanguage = 'typescript'): string {
  return brief
    .replace(PASSAGE, (_, name: string, __, text: string) => PASSAGES.get(name)?.()[language] ?? text)
    .replace(/`([^`]+)`/g, (_, code: string) => `\`${NAMES.get(code)?.[language] ?? code}\``)
}

/** Leaves other text in double braces alone, because the checks of any exercise pass through here. */
export function fillHint(hint: string, language: StoreLanguage = 'typescript'): string {
  return hint.replace(/\{\{ (.+?) \}\}/g, (whole, name: string) =>
    NAMES.has(name) ? (NAMES.get(name)![language] ?? name) : whole,
  )
}

/** Returns a stage whose brief and hints are filled from its `templates`. Other exercises have none. */
export function fillStage(exercise: Exercise, language?: StoreLanguage): Exercise {
  const { templates } = exercise
  if (templates === undefined) return exercise
  const checks = exercise.checks.map((check) => ({
    ...check,
    hints: (templates.hints[check.name] ?? check.hints).map((hint) => fillHint(hint, language)),
  }))
  return { ...exercise, task: fillBrief(templates.task, language), checks }
}
