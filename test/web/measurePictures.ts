/** Plays a figure in Chromium, and lists the layout rules that its real boxes break. */

import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import type { Browser, Page } from 'playwright-core'
import { currentLanguage, currentPhrases } from '../../src/core/base/text/language.ts'
import { VIEW_STYLE } from '../../src/teaching/html/styles/viewStyle.ts'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const STYLES = [
  'html/styles/page',
  'export/styles/theme',
  'figure/figure',
  'figure/algorithm',
  'export/styles/liveAlgorithm',
  'export/styles/liveFigure',
]
const PLAYER = `import { setPhrases } from './src/core/base/text/language.ts'
import { LiveFigure } from './src/web/figure/liveFigure.ts'
Object.assign(globalThis, { LiveFigure, setPhrases })`

/** On a phone, everything from the caption to the Play button has to fit under the site's bar. */
const SCREENS = [
  { width: 390, height: 844, limit: 796 },
  { width: 1280, height: 800, limit: Infinity },
]

/** Opens an empty page with the website's styles and fonts, and the script that plays figures. */
export async function openFigurePage(browser: Browser): Promise<Page> {
  const { outputFiles } = await build({
    stdin: { contents: PLAYER, resolveDir: ROOT },
    ...{ bundle: true, write: false, outdir: ROOT },
  })
  const [script, liveStyle] = outputFiles.map(({ text }) => text)
  const fontOf = (_: string, name: string): string => {
    const file = `node_modules/@fontsource-variable/${name}/files/${name}-latin-wght-normal.woff2`
    return `data:font/woff2;base64,${readFileSync(ROOT + file, 'base64')}`
  }
  const [base, ...others] = STYLES.map((name) =>
    readFileSync(`${ROOT}src/teaching/${name}.css`, 'utf8').replace(/web\/(\w+)\.woff2/g, fontOf),
  )
  const page = await browser.newPage({ reducedMotion: 'reduce' })
  await page.setContent(`<!doctype html><style>${[base, VIEW_STYLE, ...others, liveStyle].join('\n')}</style>
<div id="column" style="position:absolute;top:0;left:1rem;width:min(46rem,100vw - 2rem)"></div>`)
  await page.addScriptTag({ content: `${script}\n${MEASURE}` })
  await page.evaluate(
    'Promise.all(["Inter", "Newsreader"].map((name) => document.fonts.load("12px " + name)))',
  )
  return page
}

/** Returns the flaws of each figure, by its name, on each screen and at every step of every setting. */
export async function measureFigures(
  page: Page,
  figures: Readonly<Record<string, string>>,
): Promise<string[]> {
  const flaws: string[] = []
  await page.evaluate(
    ([language, phrases]) => {
      globalThis.document.documentElement.lang = language
      globalThis.setPhrases(language, JSON.parse(phrases))
    },
    [currentLanguage(), JSON.stringify(currentPhrases())],
  )
  for (const { limit, ...size } of SCREENS) {
    await page.setViewportSize(size)
    for (const [name, html] of Object.entries(figures)) {
      const found: string[] = await page.evaluate((input) => globalThis.measure(...input), [html, limit])
      flaws.push(...found.map((flaw) => `${name} at ${size.width} px: ${flaw}`))
    }
  }
  return flaws
}

/** Returns the figures whose switches, picture, buttons and longest sentence don't fit one screen of a phone. */
export async function tallerThanPhone(
  page: Page,
  figures: Readonly<Record<string, string>>,
): Promise<string[]> {
  const { limit, ...size } = SCREENS[0]!
  await page.setViewportSize(size)
  const heights: number[] = await page.evaluate(
    (all) => all.map(globalThis.stepHeight),
    Object.values(figures),
  )
  return Object.keys(figures).filter((_, i) => heights[i]! > limit)
}

/** Runs in the page. A line of text counts without its leading. */
const MEASURE = `
const PICTURES = '.fig-picture,.fig>.lanes,.fig>.flow,.fig-views svg'
const BOXES = '.st-node,.st-client,.st-message,.st-note,.log-entry,.log-who,.quorum-cell>i,.quorum-heading'
const CONTROLS = '.fig-paper,.fig-transport,.fig>.lanes,.fig>.flow'
const ANCHORS = '.vars-who b,.vars-head .vars-cells>span,.id-name b,.id-head,.quorum-grid>b,.lanes b,.sd-name'
const column = document.getElementById('column')
const isShown = (element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true })
const shown = (root, selector) => [...root.querySelectorAll(selector)].filter(isShown)
const overlap = (a, b) =>
  Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1
const isTilted = ({ node }) => Boolean(node.parentElement.getScreenCTM?.().b)
// The upright box around a tilted text is mostly empty, so such a text is compared letter by letter.
function letterBoxes(one) {
  if (!isTilted(one)) return [one.box]
  const text = one.node.parentElement
  return Array.from({ length: text.getNumberOfChars() }, (_, i) => {
    const { x, y, width, height } = text.getExtentOfChar(i)
    const center = new DOMPoint(x + width / 2, y + height / 2).matrixTransform(text.getScreenCTM())
    const [dx, dy] = [Math.min(width / 2, height / 3), height / 3]
    return { left: center.x - dx, right: center.x + dx, top: center.y - dy, bottom: center.y + dy }
  })
}
function collide(a, b) {
  if (!overlap(a.box, b.box)) return false
  const others = letterBoxes(b)
  return letterBoxes(a).some((box) => others.some((other) => overlap(box, other)))
}
const leaves = (box, outer) =>
  box.left < outer.left - 1 || box.right > outer.right + 1 || box.top < outer.top - 1 || box.bottom > outer.bottom + 1
function isClipped(box, element) {
  if (element === column) return false
  const clips = getComputedStyle(element).overflowX !== 'visible'
  return (clips && leaves(box, element.getBoundingClientRect())) || isClipped(box, element.parentElement)
}
function textBoxes(root) {
  const boxes = []
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
  for (let node; (node = walker.nextNode()); ) {
    if (node.data.trim() === '' || !isShown(node.parentElement)) continue
    const range = new Range()
    range.selectNode(node)
    for (const { left, right, top, bottom, width, height } of range.getClientRects())
      if (width > 0) boxes.push({ name: '"' + node.data + '"', node, box: { left, right, top: top + height / 6, bottom: bottom - height / 6 } })
  }
  return boxes
}
function flaws(root) {
  const boxOf = (node) => ({ name: node.className, node, box: node.getBoundingClientRect() })
  const texts = textBoxes(root)
  const all = [...shown(root, BOXES).map(boxOf), ...texts]
  const lines = shown(root, '.lanes-violation').map(boxOf)
  return [
    ...texts.filter(({ box }) => lines.some((line) => overlap(line.box, box))).map(({ name }) => 'a line crosses ' + name),
    ...all.flatMap((a, i) => [
      ...(isClipped(a.box, a.node.parentElement) ? [a.name + ' is clipped'] : []),
      ...all.slice(0, i).flatMap((b) => {
        if (b.node === a.node) return []
        if (!b.node.contains(a.node)) return collide(a, b) ? [a.name + ' overlaps ' + b.name] : []
        return leaves(a.box, b.box) ? [a.name + ' sticks out of ' + b.name] : []
      }),
    ]),
  ]
}
function moved(figure, places) {
  const seen = []
  return shown(figure, '.fig-picture :is(' + ANCHORS + ')').flatMap((anchor) => {
    const name = anchor.textContent
    const key = name + ':' + seen.filter((one) => one === name).length
    seen.push(name)
    const { x, y } = anchor.getBoundingClientRect()
    const before = places.get(key) ?? { x, y }
    places.set(key, before)
    return Math.hypot(x - before.x, y - before.y) > 1 ? ['"' + name + '" moves'] : []
  })
}
function stepHeight(html) {
  column.innerHTML = html
  const figure = column.firstElementChild
  if (figure.querySelector('.fig-run')) new LiveFigure(figure)
  const parts = shown(figure, CONTROLS)
  const bottoms = (parts.length > 0 ? parts : shown(figure, '.fig-views')).map((part) => part.getBoundingClientRect().bottom)
  const sentences = shown(figure, '.fig-step,.fig-steps>p').map((step) => step.offsetHeight)
  return Math.max(0, ...bottoms) + Math.max(0, ...sentences) - figure.getBoundingClientRect().top
}
function measure(html, limit) {
  column.innerHTML = html
  const figure = column.firstElementChild
  const live = figure.querySelector('.fig-run') && new LiveFigure(figure)
  const found = new Map()
  for (const [setting, run] of Object.entries(live?.data.runs ?? { '': { steps: [] } })) {
    live?.show({ ...run, panels: run.panels ?? live.written }, 0)
    let first
    const places = new Map()
    for (let step = 0; step < Math.max(1, run.steps.length); step++) {
      live?.transport.go(step)
      const bottoms = shown(figure, CONTROLS).map((part) => part.getBoundingClientRect().bottom)
      const height = Math.max(0, ...bottoms) - figure.getBoundingClientRect().top
      first ??= height
      const all = [
        ...shown(figure, PICTURES).flatMap(flaws),
        ...moved(figure, places),
        ...(Math.abs(height - first) > 1 ? ['the height changes'] : []),
        ...(first > limit ? ['it is ' + Math.round(first) + ' px high'] : []),
      ]
      for (const flaw of all) if (!found.has(flaw)) found.set(flaw, flaw + ' (step ' + step + ' of "' + setting + '")')
    }
  }
  return [...found.values()]
}`
