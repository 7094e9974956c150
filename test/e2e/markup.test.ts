/** Exports lessons full of malformed markup in every format, and inspects what Chromium makes of them. */

import { marked } from 'marked'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { randomStream } from '../../src/core/base/random.ts'
import type { Tone } from '../../src/core/base/views/view.ts'
import { bars } from '../../src/core/draw/chart.ts'
import { flashcardsOf } from '../../src/learner/review/flashcards.ts'
import { embeddedImage } from '../../src/lessons/format/media/findImage.ts'
import { parseLesson } from '../../src/lessons/format/parseLesson.ts'
import { LessonRun } from '../../src/lessons/run/lessonRun.ts'
import { cheatSheetDocument, cheatSheetOf, cheatSheetPage } from '../../src/teaching/export/cheatSheet.ts'
import { documentWriter } from '../../src/teaching/export/documentWriter.ts'
import { exportAnki } from '../../src/teaching/export/exportAnki.ts'
import { exportHtml } from '../../src/teaching/export/exportHtml.ts'
import { exportJupyter } from '../../src/teaching/export/exportJupyter.ts'
import { exportMarkdown } from '../../src/teaching/export/exportMarkdown.ts'
import { exportMoodle } from '../../src/teaching/export/exportMoodle.ts'
import { exportLessonPage, exportSiteFrame } from '../../src/teaching/export/exportSite.ts'
import { stillHtml } from '../../src/teaching/export/playerPages.ts'
import type { SiteCourse } from '../../src/teaching/export/siteCourse.ts'
import { htmlWriter } from '../../src/teaching/html/htmlWriter.ts'
import { portableMarkdown } from '../../src/teaching/html/portableMarkdown.ts'
import { safeMarkdown } from '../../src/teaching/html/safeMarkdown.ts'
import { viewHtml } from '../../src/teaching/html/viewHtml.ts'
import { launchChromium } from './launchChromium.ts'

const SEEDS = Number(process.env['SEEDS'] ?? 15)
const RUN = 'window.ran=1'
const PIECES = [
  ...[
    'kbd',
    'code',
    'pre',
    'script',
    'details',
    'summary',
    'sub',
    'svg',
    'math',
    'style',
    'textarea',
    'title',
    'a',
  ].flatMap((name) => [`<${name}>`, `</${name}>`, `<${name} `]),
  ...[
    `<img/src=x onerror=${RUN} `,
    `<img src=x onerror=${RUN}>`,
    `<svg/onload=${RUN} `,
    `<script>${RUN}</script>`,
  ],
  ...[`<details open ontoggle=${RUN}>`, `<kbd\nonclick=${RUN}>`, '<iframe/src=x ', '<div>', '<KBD>', '<br/>'],
  ...[
    `[a](javascript:${RUN})`,
    `![a](data:text/html,x)`,
    `[a](<java\tscript:${RUN}>)`,
    `<javascript:${RUN}>`,
  ],
  ...[
    `[a](&#106;avascript:${RUN})`,
    `[a](javascript&colon;${RUN})`,
    `[a](#"onclick="${RUN})`,
    '[a](vbscript:x)',
  ],
  ...[
    `]: javascript:${RUN}`,
    '[b',
    '[b]',
    '[`b]',
    '](',
    '![',
    '<!--',
    '-->',
    '--!>',
    '<![CDATA[',
    ']]>',
    '<?',
  ],
  ...[
    String.raw`$\frac{a}{b}<c$`,
    String.raw`$$\begin{align}a&=\overline{b}\label{main}\end{align}$$`,
    String.raw`$\text{<img src=x onerror=${RUN}>}$`,
    String.raw`$\href{javascript:${RUN}}{a}$`,
    String.raw`$\includegraphics{x}$`,
    String.raw`$\color{red}\rule{1em}{1em}$`,
  ],
  ...['$', '$$', '![a](//host.invalid/a.png)', '![a"|](../test/golden/map.svg)'],
  ...['\u001b[31m', '\u0007', '\u009b', '\u202e', '&#27;', '&#x202e;', '&', '#27;', '&lt;'],
  ...['<', '>', '"', "'", '\\', '`', '`', '``', '*', '|', ' ', ' ', 'word'],
]
const BREAKS = ['\n', '\n', '\n\n', '\n> ', '\n- ', '\n    ', '\n## ', '\n|-|-|\n']

const MATH_ATTRIBUTES =
  'display displaystyle scriptlevel style form fence separator stretchy lspace rspace width height voffset notation mathvariant mathbackground'.split(
    ' ',
  )

/** The attributes that each element may have besides `id` and `class`. */
const ELEMENTS = {
  ...Object.fromEntries(
    `p h1 h2 h3 h4 h5 h6 li dl dt dd blockquote pre code em strong del b small hr table thead tbody tr
    summary br sub sup kbd section figure figcaption header time`
      .split(/\s+/)
      .map((name) => [name, []]),
  ),
  ...Object.fromEntries(
    'math mrow mi mn mo mtext mspace mfrac msub msup menclose mstyle mtable mtr mtd'
      .split(' ')
      .map((name) => [name, MATH_ATTRIBUTES]),
  ),
  a: ['href', 'rel', 'title'],
  img: ['src', 'alt', 'title'],
  ol: ['start'],
  ul: ['data-path'],
  details: ['open'],
  span: ['data-score', 'tabindex'],
  th: ['align'],
  td: ['align'],
  div: ['tabindex', 'style'],
  nav: ['aria-label'],
}

/** Adds each text to the live page, and returns everything about it that is not allowed. */
const INSPECT = `async (texts, allowed) => {
  const problems = []
  for (const html of texts) {
    const box = document.body.appendChild(document.createElement('div'))
    box.hidden = true
    box.append(document.createRange().createContextualFragment(html))
    const found = []
    for (const element of box.querySelectorAll('*')) {
      const names = allowed[element.localName]
      if (names === undefined) found.push(element.localName)
      for (const { name, value } of element.attributes) {
        if (![...(names ?? []), 'id', 'class'].includes(name)) found.push(name)
        const isUrl = name === 'href' || name === 'src'
        if (name === 'style' && value.includes('(')) found.push(value)
        if (name === 'src' && /^data:image\\/svg\\+xml;base64,/.test(value)) continue
        if (isUrl && !/^(https?|mailto|tel|file):/.test(URL.parse(value, 'file:///')?.protocol ?? 'file:')) found.push(value)
      }
    }
    // Only an embedded image can load, and a handler in the markup runs before this listener.
    const failure = (image) => new Promise((done) => ['load', 'error'].map((name) => image.addEventListener(name, done)))
    await Promise.all([...box.querySelectorAll('img[src]')].map(failure))
    if (window.ran) found.push('a script ran')
    window.ran = 0
    if (found.length > 0) problems.push({ found, html })
    box.remove()
  }
  return problems.slice(0, 1)
}`

/** Matches a control character, or its escape in JSON. */
const CONTROL = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u202e]|(?<!\\)\\u(?:001b|0007|009b|202e)/

let browser: Browser | undefined
let page: Page

beforeAll(async () => {
  browser = await launchChromium()
  page = await browser.newPage({ offline: true })
})
afterAll(() => browser?.close())

function problemsIn(texts: readonly string[], allowed: object = ELEMENTS): Promise<unknown> {
  return page.evaluate(`(${INSPECT})(${JSON.stringify(texts)}, ${JSON.stringify(allowed)})`)
}

function markup(seed: number): { line(): string; block(): string } {
  const random = randomStream(seed, 'markup')
  const from = (pieces: readonly string[]): string =>
    Array.from({ length: random.integer(2, 9) }, () =>
      random.choose(random.chance(0.15) ? ['<kbd>', '`'] : pieces),
    ).join('')
  return {
    line: () => `x ${from(PIECES).replace(/\s/g, ' ')}`,
    block: () => from([...PIECES, ...BREAKS, ...BREAKS]).replace(/`{3,}/g, '``'),
  }
}

/** The home page's picture has nothing from the course in it. */
const STILL = stillHtml()

/** Returns every export of a generated course, and the HTML that a reader of each would be shown. */
function exportsOf(seed: number): { readonly files: readonly string[]; readonly shown: readonly string[] } {
  const { line, block } = markup(seed)
  // A comment that stays open would hide the options below it.
  const option = (): string => line().replaceAll('<!--', '<!-- -->')
  const field = (): string => JSON.stringify(line())
  const lesson = parseLesson(
    '01-a.md',
    [
      `---\ntitle: ${field()}\nunit: ${field()}\nsources: [${field()}]\n---`,
      `\`\`\`predict id=p review=yes\n${option()}\n- [x] ${option()} :: ${option()}\n- [ ] ${option()} :: ${option()}\n\`\`\``,
      `\`\`\`question id=q\n${line()}\n----\n${line()}\n\`\`\``,
      `\`\`\`ts id=t\n// ${line()}\n\`\`\``,
      `## ${line()}\n\n${block()}\n\n## Takeaways\n\n${block()}`,
    ].join('\n\n'),
  )
  const input = {
    lesson,
    cells: new LessonRun(lesson, { protocols: [], alternatives: [], commands: [] }).cells,
  }
  const sheet = cheatSheetOf(line(), [lesson])
  const course: SiteCourse = {
    title: line(),
    dateOf: () => null,
    lessons: [lesson],
    exercises: [{ id: 'e', number: '01', title: line(), lesson: 'a', task: block(), points: 1 }],
    assignments: [{ id: 'h', title: line(), due: null, showsSolution: true, exercises: [] }],
    paths: [{ id: 'short', title: line(), goal: line(), lessons: [lesson] }],
    cheatSheet: sheet,
    pages: [{ name: 'page.html', title: line(), markdown: block(), links: new Map() }],
    terms: [{ term: line(), chinese: '', says: line(), lessons: ['a'] }],
  }
  const lessonPage = exportLessonPage(input, course)
  const site = [lessonPage, ...exportSiteFrame(course, [lessonPage])].filter(
    ({ name }) => !/^search\.(?:js|html)/.test(name),
  )
  const pages = [
    exportHtml(input),
    cheatSheetPage(sheet),
    ...site.flatMap(({ name, text }) => (name.endsWith('.html') ? text : [])),
  ]
  const markdown = [exportMarkdown(input), cheatSheetDocument(sheet)]
  const notebook = exportJupyter(input)
  const cells: { cell_type: string; source: string[] }[] = JSON.parse(notebook).cells
  const anki = exportAnki(flashcardsOf([lesson]), { id: 'c', title: course.title })
  const moodle = exportMoodle(flashcardsOf([lesson]).slice(0, 1), course.title)
  const entities = { lt: '<', gt: '>', quot: '"', amp: '&' }
  return {
    files: [...site.map(({ text }) => text), ...pages, ...markdown, notebook, anki, moodle],
    shown: [
      // The frame's own elements aren't allowed in a lesson, so they are removed before the inspection.
      ...pages.map((html) =>
        html
          .replace(STILL, '')
          .replace(
            /<head>.*?<\/head>|<form role="search".*?<\/form>|<button popovertarget.*?<\/button>|<\/?(?:main|footer)[^<>]*>|(?: popover)? data-mount="\w+"(?: data-(?:page|lesson|exercise|stages)="[\w-]*")?(?: data-loading="Loading the playground…")?(?=>)|<noscript><p>The \w+ needs JavaScript\.<\/p><\/noscript>| aria-label="Your answer"| aria-current="page"|(?<=<details(?: class="fig-\w+")?) (?:open|hidden)(?=><summary>)| role="img" aria-label=""|<script type="application\/json">[^<]*<\/script>/gs,
            '',
          ),
      ),
      ...[
        ...markdown,
        ...cells.filter((one) => one.cell_type === 'markdown').map(({ source }) => source.join('')),
      ].map(render),
      ...anki.split(/[\t\n]/).map((text) => text.slice(1, -1).replaceAll('""', '"')),
      ...[...moodle.matchAll(/<text>(.*?)<\/text>/gs)].map(([, text]) =>
        text!.replace(/&(lt|gt|quot|amp);/g, (_, name: keyof typeof entities) => entities[name]),
      ),
    ],
  }
}

const render = (markdown: string): string => marked.parse(markdown, { async: false })
const seeds = (count: number): number[] => [...Array(count).keys()]

test('the inspection notices a script, an element, an attribute and an address', async () => {
  expect(
    await problemsIn([`<img src=x onerror=${RUN}><iframe></iframe><a href="javascript:x">a</a>`]),
  ).toMatchObject([{ found: ['onerror', 'iframe', 'javascript:x', 'a script ran'] }])
})

test('no export of a course holds anything but allowed elements, attributes and addresses', async () => {
  expect(await problemsIn(seeds(SEEDS).flatMap((seed) => exportsOf(seed).shown))).toEqual([])
})

test('no export of a lesson has an image from another host', () => {
  const texts = seeds(SEEDS * 30).flatMap((seed) => {
    const text = markup(seed).block()
    return [documentWriter(embeddedImage).prose(text), render(portableMarkdown(text))]
  })
  expect(texts.filter((html) => /<img src="(?!data:image\/svg)/.test(html))).toEqual([])
  for (const start of ['<img src="data:', '<math>'])
    expect(texts.some((html) => html.includes(start))).toBe(true)
})

test('no export of a course holds a control character', () => {
  for (const seed of seeds(SEEDS))
    for (const file of exportsOf(seed).files) expect(file, `seed ${seed}`).not.toMatch(CONTROL)
})

test('both sanitizers withstand many more fragments, even if every link is resolved', async () => {
  const texts = seeds(SEEDS * 30).flatMap((seed) => {
    const text = markup(seed).block()
    const { prose, inline } = htmlWriter((href) => href)
    return [prose(text), inline(text), render(safeMarkdown(text)), render(portableMarkdown(text, 'jupyter'))]
  })
  expect(await problemsIn(texts)).toEqual([])
})

test('the allowed tags still work, with entities and emphasis inside them', () => {
  expect(htmlWriter().inline('<kbd>&uarr; a<b *c*</kbd> x<sup>2</sup><br>')).toBe(
    '<kbd>&uarr; a&lt;b <em>c</em></kbd> x<sup>2</sup><br>',
  )
})

test("a bar's tone cannot leave its attribute", () => {
  const tone = `"/><img src=x onerror=${RUN}>` as Tone
  expect(viewHtml(bars('Bars', [{ label: 'a', value: 1, tone }]), 'Bars')).not.toContain('<img')
})
