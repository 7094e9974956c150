/** The editor's sentences. */
import { t } from '../../core/base/text/language.ts'

export const EDITOR_WORDS = {
  leave: t('To move the focus out of the editor, press Escape and then Tab.'),
}
