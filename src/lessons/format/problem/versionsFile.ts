/** Reads and writes `problems/NN-slug.json`, in which `audit --update` records the versions of a lesson's problems. */
import * as v from 'valibot'
import { attempt } from '../../../core/base/errors.ts'
import { hashText } from '../../../core/base/random.ts'
import type { LocalizableText } from '../../../core/base/text/localizableText.ts'
import { isValidView } from '../../../core/base/views/validateView.ts'
import type { View } from '../../../core/base/views/view.ts'
import { currentPicture } from '../../../migrations/problems/currentPicture.ts'
import { type Family, KEYS, type ScriptRow, type Version } from './family.ts'

export interface RecordedFamily {
  readonly id: string
  /** A fingerprint of the setup. While it is the same, so is the state that a seed stands for. */
  readonly setup: number
  /** A fingerprint of everything that the keys depend on, apart from the protocol. */
  readonly script: number
  readonly versions: readonly Version[]
}

const KEY = v.picklist(KEYS)
const VIEW = v.custom<View>(isValidView)
const LOCALIZABLE_TEXT = v.custom<LocalizableText>((localizable) =>
  isValidView({ kind: 'table', columns: [''], rows: [[localizable]] }),
)
const VERSION = v.object({
  seed: v.number(),
  key: KEY,
  mistaken: v.array(KEY),
  picture: v.pipe(VIEW, v.transform(currentPicture)),
  witness: v.nullable(VIEW),
  working: v.optional(v.pipe(v.array(LOCALIZABLE_TEXT), v.length(2))),
})
const FILE = v.object({
  schemaVersion: v.literal(1),
  problems: v.array(
    v.object({
      id: v.string(),
      setup: v.number(),
      script: v.number(),
      versions: v.pipe(v.array(VERSION), v.nonEmpty()),
    }),
  ),
})

/** Returns the path of a lesson's versions, relative to the folder of lessons. */
export function versionsFile(lessonFile: string): string {
  return `problems/${lessonFile.replace(/\.md$/, '.json')}`
}

/** A missing file has the text null, and no families. Returns null for a damaged file. */
export function parseVersions(text: string | null): readonly RecordedFamily[] | null {
  return text === null ? [] : attempt(() => v.parse(FILE, JSON.parse(text)).problems, null)
}

/** Each version gets one line, so that a diff shows which ones have changed. */
export function versionsText(families: readonly RecordedFamily[]): string {
  const problems = families.map(({ id, setup, script, versions }) => {
    const lines = versions.map((version) => `    ${JSON.stringify(version)}`)
    return `  {"id": ${JSON.stringify(id)}, "setup": ${setup}, "script": ${script}, "versions": [\n${lines.join(',\n')}\n  ]}`
  })
  return `{"schemaVersion": 1, "problems": [\n${problems.join(',\n')}\n]}\n`
}

export function fingerprintsOf(family: Family): Pick<RecordedFamily, 'setup' | 'script'> {
  const { setup, future, goal, mistakes, candidates, seeds } = family
  const textOf = (rows: readonly ScriptRow[]): string => rows.map(({ text }) => text).join('\n')
  return {
    setup: hashText(textOf(setup.filter(({ text }) => !text.startsWith('show ')))),
    script: hashText(`${candidates} ${seeds}\n${textOf([...setup, ...future, goal, ...mistakes])}`),
  }
}
