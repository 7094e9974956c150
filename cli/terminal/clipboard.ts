/** Copying through the terminal itself (OSC 52), which works over ssh too. */
import { type Line, toned } from '../../src/base/view.ts'

/** Every terminal that allows copying accepts this much. Some ignore a longer text. */
const MAX_BYTES = 74_000

/** The sequence that asks the terminal to copy a text; null if the text is too long. */
export function clipboardSequence(text: string): string | null {
  const bytes = Buffer.from(text, 'utf8')
  return bytes.length > MAX_BYTES ? null : `\u001b]52;c;${bytes.toString('base64')}\u0007`
}

/** What to say after copying. No terminal answers whether it did: in tmux it often does not, until it is told to. */
export function copiedNotice(what: string, env: { readonly [name: string]: string | undefined }): Line {
  const unless =
    env['TMUX'] === undefined
      ? 'If it is not on your clipboard, this terminal does not let programs copy.'
      : 'If it is not on your clipboard, run: tmux set -s set-clipboard on'
  return [...toned('good', `Copied ${what}.`), ...toned('dim', ` ${unless}`)]
}
