/** Reads the `# Expect:` comment, with which a cell states its verdict. */
import { initialSetting, type Setting, settingsOf } from '../format/figure/controls.ts'
import { figureSpecOf } from '../format/figure/figureSpec.ts'
import type { ScenarioCell } from '../format/lesson.ts'
import { isTypoOf } from '../format/typos.ts'

export interface Expectation {
  readonly setting: Setting
  /** Null if the cell states none, in which case any verdict that it has must be `held`. */
  readonly verdict: 'held' | 'violated' | null
}

const VERDICTS = /^(?:held|violated)(?:\s*\|\s*(?:held|violated))*$/i

/**
 * Returns the reason if the comment is malformed. One word is about the cell as written, and several follow the
 * settings of its controls.
 */
export function expectationsOf(cell: ScenarioCell): readonly Expectation[] | string {
  const { controls } = figureSpecOf(cell)
  const asWritten = initialSetting(controls)
  const [comment, second] = cell.source.split('\n').flatMap(statedIn)
  if (comment === undefined) return [{ setting: asWritten, verdict: null }]
  if (second !== undefined) return 'a cell has only one "# Expect:"'
  if (comment.topic.toLowerCase() !== 'expect' || !VERDICTS.test(comment.text))
    return 'write "# Expect: held" or "# Expect: violated", or one word for each setting, as in violated|held'
  const words = comment.text.toLowerCase().split(/\s*\|\s*/) as ('held' | 'violated')[]
  const settings = words.length === 1 ? [asWritten] : settingsOf(controls)
  if (settings.length === words.length) return settings.map((setting, i) => ({ setting, verdict: words[i]! }))
  return controls.length === 0
    ? `"# Expect:" has ${words.length} words, but the cell has no valid "# Controls:"`
    : `"# Expect:" has ${words.length} words, but "# Controls:" has ${settings.length} settings`
}

/** Also finds what was only meant to be the comment, because ignoring that could let a test pass. */
function statedIn(line: string): { readonly topic: string; readonly text: string }[] {
  const [, topic, colon, text = ''] = /^\s*#\s*([a-z]+)\s*([:：])?\s*(.*?)\s*$/i.exec(line) ?? []
  if (topic === undefined || !(isTypoOf(topic, 'Expect') || isTypoOf(topic, 'Expected'))) return []
  return colon !== undefined || VERDICTS.test(text) ? [{ topic, text }] : []
}
