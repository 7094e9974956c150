/** The text that a figure's script adds to it. */
import { t } from '../../core/base/text/language.ts'

export const WORDS = {
  play: t('Play'),
  pause: t('Pause'),
  previous: t('Previous step'),
  next: t('Next step'),
  more: t('More'),
  step: t('Step'),
  allSteps: t('All steps'),
  wholeAlgorithm: t('Whole algorithm'),
  option: (control: string, option: string): string => t('{control}: {option}', { control, option }),
}
