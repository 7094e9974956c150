/** What repl --answer draws. Students receive this file. Without it, they see their nodes' own state. */
import type { AnswerPicture } from 'splitbrain/checks'

export const picture: AnswerPicture = {
  outputs: {
    ticket: ({ number }) => ({ status: `issued ${number}`, values: { 'last ticket': number } }),
  },
}
