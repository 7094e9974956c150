/** Explains the scenario commands on a slide to an audience that can't type `help`. */

import { t } from '../../../src/core/base/text/language.ts'
import type { Line } from '../../../src/core/base/views/view.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { findCommand } from '../../../src/core/scenario/selectCommand.ts'
import { withCurrentName } from '../../../src/migrations/scenario/formerWords.ts'

/** Renders a row for each command in `lines`, with its help, and for each network model or rule that they set. */
export function renderCommandLegend(lines: readonly string[], width: number): readonly Line[] {
  const meanings = new Map<string, string>()
  for (const line of lines) {
    const [name = '', ...words] = line.trim().split(/\s+/)
    const command = findCommand(commands, name)
    if (command !== undefined) meanings.set(name, command.says)
    for (const word of words) {
      const meaning = explainSetting(word)
      if (meaning !== null) meanings.set(word.split('=')[0]!, meaning)
    }
  }
  if (meanings.size === 0) return []
  const rows = [...meanings].map(([name, says]) => [{ text: name, tone: 'dim' as const }, { text: says }])
  return renderView({ kind: 'table', columns: ['', ''], rows }, { width })
}

function explainSetting(word: string): string | null {
  if (word.startsWith('rule.')) return t('Replaces this rule of the protocol with a variant.')
  switch (withCurrentName(word)) {
    case 'network=bag':
      return t('Messages may arrive in any order.')
    case 'network=set':
      return t('Messages may arrive in any order, and more than once.')
    case 'network=fifo':
      return t('Each link delivers its messages in the order sent.')
    default:
      return null
  }
}
