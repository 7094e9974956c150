/** Copies text through the terminal with OSC 52, which also works over SSH. */
import { t } from '../../src/core/base/text/language.ts'
import { type Line, toned } from '../../src/core/base/views/view.ts'

/** A size limit that every terminal with clipboard support accepts. Some terminals ignore longer text. */
const MAX_BYTES = 74_000

/** Returns the escape sequence that copies `text`, or null if the text is too long. */
export function clipboardSequence(text: string): string | null {
  const bytes = Buffer.from(text, 'utf8')
  return bytes.length > MAX_BYTES ? null : `\u001b]52;c;${bytes.toString('base64')}\u0007`
}

/**
 * Returns the notice shown after copying. Terminals don't confirm that the copy worked, and tmux often blocks
 * it by default, so the notice includes troubleshooting advice.
 */
export function copiedNotice(what: string, env: { readonly [name: string]: string | undefined }): Line {
  const unless =
    env['TMUX'] === undefined
      ? t('If it is not on your clipboard, this terminal does not let programs copy.')
      : t('If it is not on your clipboard, run: tmux set -s set-clipboard on')
  return [...toned('good', t('Copied {what}.', { what })), ...toned('dim', ` ${unless}`)]
}
