/** The text of a puzzle's board. */
import { t } from '../../core/base/text/language.ts'

export const WORDS = {
  instructions: t(
    'Tap a message to deliver it, or a timer to fire it. ✕ drops a message. You may also leave either waiting.',
  ),
  blocked: t('not possible now'),
  par: t('Par is the length of the shortest solution.'),
  more: t('More'),
  below: t('↓ More moves below'),
  undo: t('Undo'),
  startOver: t('Start over'),
  hint: t('Hint'),
  showSolution: t('Show a solution'),
  share: t('Share this solution'),
  link: t('Link to this solution'),
  copied: t('The link is on your clipboard.'),
  watch: t('Watch the run'),
  story: t('Your steps'),
  commands: t('Commands'),
  command: t('Type a command, such as “help”'),
  execute: t('Execute'),
}
