/** Tests that common Markdown means the same in the terminal and on the website, and that the rest is reported. */
import { expect, test } from 'vitest'
import { lineText } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { lineOfProblem, mediaOf } from '../../../src/lessons/format/media/mediaOf.ts'
import { htmlWriter } from '../../../src/teaching/html/htmlWriter.ts'
import { portableMarkdown } from '../../../src/teaching/html/portableMarkdown.ts'

const text = (markdown: string) => renderMarkdown(markdown, 80).map(lineText).join('\n').trim()
const html = (markdown: string) => htmlWriter((href) => href).prose(markdown)
const problems = (markdown: string) => mediaOf([{ markdown }]).problems.map(({ problem }) => problem)

test.each([
  ['10<sup>3</sup> and x<sub>*i*</sub> and 2<sup>k-1</sup>', '10³ and xᵢ and 2^(k−1)', '10<sup>3</sup>'],
  ['commit<br/>release', 'commit\nrelease', 'commit<br>release'],
  ['Promise<Ballot>, and x<y but z>w', 'Promise<Ballot>, and x<y but z>w', 'Promise&lt;Ballot&gt;'],
  [String.raw`If \(a \to b\), stop`, 'If a → b, stop', '<math>'],
  [String.raw`\[ L(a) < L(b) \]`, 'L(a) < L(b)', '<math display="block"'],
  [String.raw`See \[1\]`, 'See [1]', 'See [1]'],
  ['```math\nn + 1\n```', 'n + 1', '<math display="block"'],
  ['\\begin{align}\nR + W &> N \\\\\n2W &> N\n\\end{align}', 'R + W > N\n    2W > N', '<mtable'],
  ['> [!NOTE]\n> Sync first.', '│ Note: Sync first.', '<strong>Note:</strong>'],
  ['> [!note]\n> Sync first.', '│ Note: Sync first.', '<strong>Note:</strong>'],
  ['10<SUP>3</sup>', '10³', '10<sup>3</sup>'],
  ['GitHub has $`n + 1`$ too', 'GitHub has n + 1 too', '<math>'],
  ['It is ~~safe~~ fast', 'It is ~~safe~~ fast', '<del>safe</del>'],
  ['a &rarr; b &#8804; c &amp;lt;', 'a → b ≤ c &lt;', 'a &rarr; b'],
  ['[Ask](mailto:a@b.org)', 'Ask (a@b.org)', 'href="mailto:a@b.org"'],
  ['A fee of $5/month, or 50$ a year.', 'A fee of $5/month, or 50$ a year.', '$5/month'],
  ['账户有$100，转出30$之后', '账户有$100，转出30$之后', '$100'],
  [String.raw`$\cancel{x}$ and $\underbrace{a+b}_{n}$`, 'x\u0338 and (a + b)ₙ', '<math>'],
])('%j', (markdown, shown, tag) => {
  expect(text(markdown)).toBe(shown)
  expect(html(markdown)).toContain(tag)
  expect(problems(markdown)).toEqual([])
})

test('an <img> tag is an image, and a description is plain text', () => {
  const tag = '<img src="ring.svg" width="200" alt="A ring">'
  expect(text(`${tag}\n\nNext.`)).toBe('[Image: A ring]\n\nNext.')
  expect(html(tag)).toBe('<p><img src="ring.svg" alt="A ring" width="200"></p>')
  expect(problems(tag)).toEqual(['ring.svg does not exist'])
  expect(html('![*a* `b` &amp; c](a.png)')).toContain('alt="a b &amp; c"')
})

test('an export for other programs has dollar signs, except in code', () => {
  expect(portableMarkdown('If \\( a \\), but `\\(b\\)` and `<img src=c>`')).toBe(
    'If $a$, but `\\(b\\)` and `<img src=c>`',
  )
})

test.each([
  ['| a |\n|---|\n| $|Q| > n/2$ |', 'the table cuts this formula'],
  ['<div align="center">a</div>', 'this HTML tag'],
  ['a <img src=x onerror=y>', 'this HTML tag'],
  ['an <ins>underlined</ins> word', 'this HTML tag is shown as text: <ins>'],
  ['<details open>', 'this HTML tag'],
  ['a | b\n--- | ---\n`x|y` | lost', 'the table drops "lost"'],
  ['[a](https://a.org "A title")', 'its title is not shown'],
  ['&alpha;', 'shows this entity as text'],
  ['$ n + 1 $', 'with its dollar signs'],
  ['![a](my pic.png)', 'this image is shown as text'],
  ['Paxos[^1] is hard.', 'this footnote'],
  ['the $(n-1)$th', 'with its dollar signs'],
  ['$2 ab$', 'with its dollar signs'],
  ['```mermaid\ngraph TD\n```', 'this diagram is shown as code'],
  [`$${'x+'.repeat(1000)}x$`, 'over 2000 characters'],
  [String.raw`$\def\a{xx}\def\b{\a\a}\b$`, 'only one macro'],
  [String.raw`$\def\a{xx\a}\a$`, 'Too many expansions'],
])('%j is reported', (markdown, problem) => {
  expect(problems(markdown).join()).toContain(problem)
})

test('each occurrence of a problem has its own line, which is not that of the same text as code', () => {
  const markdown = '`<b>`\n\n- <b>\n- a\n- <b>\n\n> <b>\n'
  expect(mediaOf([{ markdown }]).problems.map((one) => lineOfProblem(one, markdown))).toEqual([3, 5, 7])
})

test.each([
  'It costs $10 and $20.',
  'Between $5-$10, or US$5.',
  'Set $HOME/$USER.',
  'Use $set/$inc, or $gt,$lt.',
  'The regex ^a$ or ^b$ matches.',
  'From $100→$70 and ($30).',
])('%j needs no advice', (markdown) => {
  expect(problems(markdown)).toEqual([])
})
