/** Tests where the fold after a prediction begins and ends. */
import { expect, test } from 'vitest'
import { foldAnswers } from '../../../src/teaching/export/answers/foldAnswers.ts'

const TAGS: { readonly [sign: string]: string } = {
  H: '<h2 id="a">H</h2>',
  h: '<h3 id="b">h</h3>',
  '(': '<details>(',
  ')': '</details>',
  '.': '<p>.</p>',
}

/** `?` is a prediction, `!` a challenge, `r` a run, `(` and `)` the author's fold, and `[` opens an answer's fold. */
test.each([
  ['H?r.Hr', 'H?[r.)Hr'],
  ['?.H.Hr.', '?[.)H.Hr.'],
  ['?H.Hr', '?H[.)Hr'],
  ['?.hr', '?[.hr)'],
  ['?H.rH.', '?H[.r)H.'],
  ['?r?r.H', '?[r?[r.))H'],
  ['??r', '??[r)'],
  ['?r(Hr).H', '?[r(Hr).)H'],
  ['(h?rh?r).', '(h?[r)h?[r)).'],
  ['!.rH.', '![.r)H.'],
  ['!H.', '!H.'],
  ['!?rH', '![?[r))H'],
  ['?r.H??', '?[r.)H??'],
  ['(?).', '(?).'],
])('%s becomes %s', (signs, folded) => {
  const parts = signs.match(/[?!r]|[^?!r]+/g)!.map((html) => {
    if (html === '!') return { kind: 'challenge', html } as const
    if (html === '?' || html === 'r') return { kind: html === '?' ? 'predict' : 'scenario', html } as const
    return { kind: 'prose', html: [...html].map((sign) => TAGS[sign]).join('\n') } as const
  })
  const shown = foldAnswers(parts)
    .join('')
    .replace(/<details class="answer".*?<\/summary>/g, '[')
    .replaceAll('</details>', ')')
    .replace(/<[^>]*>|\n/g, '')
  expect(shown).toBe(folded)
})
