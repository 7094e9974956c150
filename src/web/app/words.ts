/** The text that the script of a `ts app` block adds to it. */
import { t } from '../../core/base/text/language.ts'

export const APP_WORDS = {
  check: t('Check'),
  example: t('One of the runs that were checked'),
  byHand: (name: string): string => t('Your run of “{name}”', { name }),
  whatNext: t('What happens next?'),
  injectFault: (left: string): string => t('Or inject a fault ({left} left)', { left }),
  undo: t('Undo'),
  startOver: t('Start over'),
}
