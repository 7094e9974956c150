/** Tests which dollar signs make a formula, and how formulas look in the terminal and in HTML. */

import { globSync, readFileSync } from 'node:fs'
import { marked } from 'marked'
import { expect, test } from 'vitest'
import { lineText } from '../../../src/core/base/views/view.ts'
import { lex } from '../../../src/core/draw/markdown/lexer.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { markdownForScreenReader } from '../../../src/core/draw/markdown/screenReader.ts'
import { isFormula } from '../../../src/core/draw/media/formulaSyntax.ts'
import { linksIn } from '../../../src/lessons/format/links.ts'
import { htmlWriter } from '../../../src/teaching/html/htmlWriter.ts'
import { portableMarkdown } from '../../../src/teaching/html/portableMarkdown.ts'

const { raw } = String
const shown = (markdown: string): string => renderMarkdown(markdown, 80).map(lineText).join('\n')

function formulasIn(markdown: string): readonly string[] {
  const found: string[] = []
  marked.walkTokens(lex(markdown), (token) => {
    if (isFormula(token)) found.push(token.tex)
  })
  return found
}

test.each([
  '$10 and $20',
  '$5-$10, or **$5**/**$10**',
  'It costs $10 each (in US$).',
  '10$/20$.',
  '安支付了$10，账单是$20。',
  '$HOME/$USER, $PATH:$PWD, $A$B and $a/$b',
  'Set $EDITOR, or run `echo $`.',
  'Use [$]a[/$], or ($?) and ($).',
  'The pid is $$, and $? is the status.',
  raw`\$n\$ and $ n $`,
])('%s has no formula', (text) => {
  expect(formulasIn(text)).toEqual([])
})

test('no released lesson, translation or exercise has a formula, even in its cells', { tags: 'full' }, () => {
  const files = globSync([
    'lessons/**/*.{md,po,yaml}',
    'exercises/**/task.md',
    'exercises/project/*.md',
    'test/compatible/**/*.md',
  ])
  const texts = files
    .filter((file) => !/README|\/hidden\//.test(file))
    .map((file) => readFileSync(file, 'utf8'))
    .filter((text) => text.includes('$'))
    .map((text) => text.replace(/^```(?:predict|claim|question|challenge)\b.*\n([\s\S]*?)^```$/gm, '$1'))
  expect(texts.length).toBeGreaterThan(5)
  expect(texts.flatMap(formulasIn)).toEqual([])
})

test('formulas are found beside prices, suffixes and Chinese', () => {
  expect(formulasIn('$5 buys the $i$th of ($2f + 1$) or $a*b$ and $c*d$, 共$n$个')).toEqual([
    'i',
    '2f + 1',
    'a*b',
    'c*d',
    'n',
  ])
})

test.each([
  [raw`\lfloor n/2 \rfloor + 1 \le -x_i^2`, '⌊n/2⌋ + 1 ≤ −xᵢ²'],
  [raw`O(n \log n) < \max(a,b)`, 'O(n log n) < max(a, b)'],
  [raw`\frac{a+b}{2c} + \frac12 n + \sqrt{n-1}`, '(a + b)/(2c) + (1/2)n + √(n − 1)'],
  [raw`\sum_{i=0}^{n} \binom{n}{i} e^{-\lambda t}`, '∑ᵢ₌₀ⁿ (n choose i)e^(−λt)'],
  [raw`t_{commit} \in \mathbf{Q}`, 't_commit ∈ Q'],
  [raw`\begin{pmatrix} a & b \\ c & d \end{pmatrix}`, '(a, b; c, d)'],
])('the terminal shows %s as %s', (tex, text) => {
  expect(shown(`$${tex}$`)).toBe(text)
})

test('a displayed formula keeps lines that look like a list, and each aligned row gets a line', () => {
  const text = `So\n$$\n${raw`\begin{aligned} a &= b`}\n- c ${raw`\\ &= d \end{aligned}`}\n$$\nholds.`
  expect(shown(text)).toBe('So\n\n    a = b − c\n    = d\n\nholds.')
  expect(markdownForScreenReader(text, 80).map(lineText).join(' ')).toContain('a = b − c')
  expect(htmlWriter().prose(text)).toMatch(/<math display="block".*<mtable/)
})

test.each([
  raw`\href{https://host.invalid}{a}`,
  raw`\url{a}`,
  raw`\includegraphics{a.png}`,
  raw`\ref{main}`,
  raw`\style{color:red}{a}`,
  raw`\def\a{\href{a}{b}}`,
  raw`\def\a{\a\a}\a`,
  raw`\textcolor{url(a)}{b}`,
  raw`\frac{1`,
])('%s stays text everywhere', (tex) => {
  expect(shown(`$${tex}$`)).toBe(`$${tex}$`)
  expect(htmlWriter().inline(`$${tex}$`)).toBe(`$${tex}$`)
  expect(portableMarkdown(`$${tex}$`)).toBe(`\\$${tex}\\$`)
})

test('exported Markdown keeps formulas and code, and hides prices from Jupyter', () => {
  const text = '$a<b$ costs $1 or $2 in `$x$ $y`'
  expect(portableMarkdown(text)).toBe('$a< b$ costs $1 or $2 in `$x$ $y`')
  expect(portableMarkdown(text, 'jupyter')).toBe(
    '$a< b$ costs <span>\\$</span>1 or <span>\\$</span>2 in `$x$ $y`',
  )
})

test('brackets in a formula are not a link', () => {
  expect(linksIn('$v[i](x)$ and [a](b)')).toMatchObject([{ href: 'b' }])
})
