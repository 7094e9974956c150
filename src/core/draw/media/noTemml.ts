/** Replaces `#temml` in a browser, because pages get their formulas already typeset. */
import type Temml from 'temml'

export function loadTemml(): typeof Temml {
  throw new Error('formulas are typeset when the website is exported')
}
