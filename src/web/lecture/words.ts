/** The text of the full-screen mode and of the embedding dialog. */
import { t } from '../../core/base/text/language.ts'

export const WORDS = {
  fullScreen: t('Full screen'),
  leave: t('Leave full screen'),
  keys: t('← → or Page Up and Page Down'),
  embed: t('Embed'),
  snippet: t('Paste this HTML into a page or into slides.'),
  fromDisk: t('This address works only on this computer. To share it, copy it from the published site.'),
  copied: t('It is on your clipboard.'),
  close: t('Close'),
  notFound: (name: string): string =>
    t('This page has nothing to embed under the name “{name}”. Copy the snippet again.', { name }),
}
