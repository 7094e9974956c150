/** Uses each single word of the Chinese catalogs as a value, a key and a name, and finds it unchanged in every view. */
// @module-tag long
// @module-tag full
// isolated: it changes the language

import { afterAll, beforeAll, expect, test } from 'vitest'
import { setLanguage } from '../../../cli/course/chooseLanguage.ts'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { nodeFacts } from '../../../cli/lines/trace/sight.ts'
import { INPUT_KEYS } from '../../../cli/terminal/bindings/inputKeys.ts'
import { catchError } from '../../../src/core/base/errors.ts'
import { once } from '../../../src/core/base/once.ts'
import { inEnglish, say, sayLive, sayScene, t } from '../../../src/core/base/text/language.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { narrate } from '../../../src/core/draw/figure/narrate.ts'
import { sceneAt } from '../../../src/core/draw/figure/sceneAt.ts'
import { stepFacts } from '../../../src/core/draw/figure/stepFacts.ts'
import { stepDetails } from '../../../src/core/draw/inspect.ts'
import { sightSections } from '../../../src/core/draw/inspectView.ts'
import { eventText } from '../../../src/core/draw/live/eventText.ts'
import { liveViewOf } from '../../../src/core/draw/live/liveViewOf.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import { runPhrases } from '../../../src/lessons/translate/useLanguage.ts'
import { viewHtml } from '../../../src/teaching/html/viewHtml.ts'

beforeAll(() => setLanguage('zh-CN'))
afterAll(() => setLanguage('en'))

/** The debugger takes a field called `timers` for the node's timers, in every language. */
const WORDS = Object.keys(runPhrases('zh-CN', process.cwd(), ['commands', 'checks', 'runs'])).filter(
  (word) => /^[a-z]+$/.test(word) && word !== 'timers',
)

const SHOWN = ['timeline', 'state', 'cluster', 'network', 'disk', 'history', 'choices', 'moves', 'spans']
const WIDTH = 300

/** `first` is a node, and `second` a value or a key. */
const SCENARIOS = {
  register: (first, second) => [
    `cluster replicated-register ${first} r1`,
    `request ann ${first} put value=${second}`,
    'run 50ms',
    'request ann r1 get',
    'step',
  ],
  commit: (first, second) => [
    `cluster two-phase-commit tm ${first} rm2`,
    `request ann tm begin tx=${second}`,
    'deliver begin',
    'step',
    'crash tm',
    'check',
  ],
  saga: (first, second) => [`cluster saga o ${first} s2`, `request ann o begin saga=${second}`, 'run 20ms'],
  set: (first, second) => [`cluster or-set ${first} b`, `request ann b add element=${second}`, 'run 120ms'],
  paxos: (first, second) => [
    `cluster paxos p1 p2 a1 a2 a3 p1.value=${second}`,
    `request ${first} p1 propose value=${second}`,
    'run 30ms',
    'show votes',
  ],
}

/** Returns what the terminal, a screen reader and the browser show for a scenario, by the name of the view. */
function shownBy(lines: readonly string[]): Map<string, string> {
  const session = newSession()
  const shown = new Map<string, string>()
  const add = (name: string, view) => {
    shown.set(name, viewText(view, { width: WIDTH }))
    shown.set(`${name}, aloud`, viewText(view, { width: WIDTH, sentences: true }))
    shown.set(`${name}, HTML`, viewHtml(view, '').replace(/<[^>]*>/g, ' '))
  }
  for (const [i, line] of [...lines, ...SHOWN.map((what) => `show ${what}`)].entries()) {
    const { view, note, marking } = session.execute(line)
    const name = i < lines.length ? `line ${i + 1}` : line
    if (view !== null) add(name, view)
    shown.set(`${name}, note`, say({ text: note ?? '', marking }))
  }
  const run = session.current
  const { model, worlds, moments } = run
  const scenes = worlds.map((_, at) => sceneAt(run, at))
  const facts = moments.flatMap((step, i) => stepFacts(model, step, scenes[i]!, scenes[i + 1]!).facts)
  const live = sayLive(liveViewOf(run, moments.length))
  const texts = (value: unknown): string =>
    JSON.stringify(value, (key, part) => (key.startsWith('marking') ? undefined : part))
  const sight = stepDetails({ model, worlds, moments }, moments.length, moments.at(-1)!, 1)

  for (const { title, view, sentences } of sightSections(sight))
    shown.set(`debugger, ${title}`, viewText(view, { width: WIDTH }) + sentences.join(' '))
  return shown
    .set(
      'debugger',
      model.cluster.names
        .flatMap((node) => nodeFacts(sight, node, 500))
        .map(lineText)
        .join('\n'),
    )
    .set('scenes', texts(scenes.map(sayScene)))
    .set('narration', narrate(facts))
    .set('live view', texts([live.nodes, live.inFlight]) + live.events.map(eventText).join('; '))
}

function timesIn(text: string, word: string): number {
  return text.match(new RegExp(`(?<![A-Za-z])${word}(?![A-Za-z])`, 'g'))?.length ?? 0
}

/** A made-up word of the same length sorts and wraps like the real one. */
function standIn(word: string, last: string): string {
  return `${word.slice(0, -1)}${last}`.replace(/(?<=^.)./, word.length > 2 ? 'q' : last)
}

for (const [name, lines] of Object.entries(SCENARIOS))
  test(`no word is translated as data: ${name}`, {
    timeout: 900_000,
    tags: name === 'set' ? ['ci'] : [],
  }, () => {
    const unusable: string[] = []
    const translated = WORDS.flatMap((first, i) => {
      const words = [first, WORDS[(i + 1) % WORDS.length]!]
      const others = [standIn(words[0]!, 'z'), standIn(words[1]!, 'j')]
      try {
        const [real, neutral] = [shownBy(lines(...words)), shownBy(lines(...others))]
        // A word that collides with a field of the protocol may be missing in English too.
        const english = once(() => inEnglish(() => shownBy(lines(...words))))
        return [...real].flatMap(([view, text]) =>
          words.flatMap((word, n) =>
            timesIn(text, word) < timesIn(neutral.get(view) ?? '', others[n]!) &&
            timesIn(english().get(view), word) >= timesIn(neutral.get(view), others[n]!)
              ? `${word} in ${view}`
              : [],
          ),
        )
      } catch (error) {
        // A few words mean something to the command that they appear in.
        if (!(error instanceof ScenarioProblem)) throw error
        unusable.push(`${first}: ${error.message}`)
        return []
      }
    })
    expect(unusable.slice(3)).toEqual([])
    expect(translated).toEqual([])
  })

test.each([
  [
    ['cluster primary-backup master slave backup monitor', 'crash master', 'run 1s'],
    'show timeline',
    '主节点 slave，备份节点 backup',
  ],
  [
    ['cluster two-phase-commit', 'request ann tm begin tx=t1', 'deliver begin', 'step'],
    'show state',
    'row a by t1',
  ],
  [['cluster saga', 'request ann trip begin saga=s1', 'run 50ms'], 'show disk', 'state done, times 1'],
  [
    ['cluster two-phase-commit', 'request ann tm begin tx=t1'],
    'show choices',
    'tm 收到 ann 发来的 begin row=a tx=t1',
  ],
  [['cluster two-phase-commit'], '帮助', '列出'],
])('%j, then %s', (lines, last, expected) => {
  const session = newSession()
  for (const line of lines) session.execute(line)
  expect(viewText(session.execute(last).view, { width: WIDTH })).toContain(expected)
})

test.each([
  ['crash 司令', /^没有名为“司令”的节点；现有 tm、rm1、rm2/],
  ['request ann tm begin 司令', /：row、tx|：tx、row/],
  ['fire tm nothing', /^没有名为“nothing”的 tm 的定时器；一个也没有$/],
  ['check ac9', /^没有名为“ac9”的性质/],
  ['partition tm，rm1 | rm2', /^，（U\+FF0C）只是看起来像 ,$/],
  ['cluster raft-log rule.matched=on', /它有 .*rule.matched=nothing/],
])('the error of %s is in Chinese', (line, expected) => {
  const session = newSession()
  session.execute('cluster two-phase-commit')
  const { message, marking } = catchError(ScenarioProblem, () => session.execute(line))
  expect(say({ text: message, marking })).toMatch(expected)
})

test('a list of names without any word gets Chinese commas too', () => {
  const session = newSession()
  session.execute('cluster raft-log')
  const { message, marking } = catchError(ScenarioProblem, () => session.execute('crash n9'))
  expect([message, say({ text: message, marking })]).toEqual([
    'no node is called "n9"; there are n1, n2, n3',
    '没有名为“n9”的节点；现有 n1、n2、n3',
  ])
})

test.each([
  ['图 2', '这次运行会成为图 2 下方的一张图。'],
  ['所选文字', '这次运行会成为所选文字下方的一张图。'],
])('a sentence about %s has a space only after a number', (name, expected) => {
  expect(t('The run becomes a figure below {name}.', { name })).toBe(expected)
})

test('the label of a key is an action, and no status shares its phrase', () => {
  const labels = Object.values(INPUT_KEYS).flatMap((keys) =>
    keys.map((key) => t('label' in key ? key.label : '')),
  )
  expect(labels).toContain('完成')
  expect(labels.filter((label) => label.startsWith('已'))).toEqual([])
})

test('the report of a fuzzer ends in a whole sentence', { tags: 'ci' }, () => {
  const session = newSession()
  session.execute('cluster two-phase-commit rule.inDoubt=commit')
  const { note, marking } = session.execute('fuzz AC1 AC3 seeds=20')
  expect(say({ text: note, marking })).toMatch(/^(?:AC\d：随机种子 \d+，.*?从 \d+ 步缩减到 \d+ 步；?){2}$/)
})

test('replicas that hold different words look different', { tags: 'ci' }, () => {
  const shown = shownBy([
    'cluster replicated-register p r1',
    'request ann p put value=refused',
    'deliver all',
    'request ann p put value=rejected',
    'deliver put',
  ])
  expect(shown.get('show state')).toMatch(/节点.*rejected.*refused/s)
})
