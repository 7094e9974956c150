/** The sentences that report a problem with the browser's storage. */
import { t } from '../../core/base/text/language.ts'

export const STORAGE_WORDS = {
  blocked: t(
    "This browser doesn't let the page store anything, so your work will be lost when you close the tab. Download it before you leave.",
  ),
  failing: t(
    "This browser's storage isn't responding, so earlier work may be missing here, and your latest changes may not be saved. Nothing was erased. Copy or download your changes, then reload the page.",
  ),
  full: t(
    "This browser's storage is full, so your latest changes aren't saved. Download your work before you leave.",
  ),
}
