/** Tests the key binding tables and the parsing of terminal input. */
import { describe, expect, test } from 'vitest'
import { parseKeys } from '../../../cli/terminal/keyPresses.ts'
import { actionFor, type Binding, KEYS } from '../../../cli/terminal/keys.ts'

const { everywhere, ...tables } = KEYS
const screens: readonly (readonly [string, readonly Binding[]])[] = Object.entries(tables)

function allKeys({ keys, aliases = [] }: Binding): string[] {
  return [...keys, ...aliases]
}

describe('key bindings', () => {
  test.each(screens)('%s binds no key twice and no global key', (_, bindings) => {
    const keys = [...everywhere, ...bindings].flatMap(allKeys)
    expect(keys.filter((key, i) => keys.indexOf(key) !== i)).toEqual([])
  })

  test.each(screens)('%s lists each action once', (_, bindings) => {
    const actions = bindings.map((binding) => binding.action)
    expect(new Set(actions).size).toBe(actions.length)
  })

  test('every screen has a key that exits it', () => {
    for (const [screen, bindings] of screens)
      expect(
        bindings.some((b) => ['back', 'quit', 'leave', 'clear', 'close', 'no'].includes(b.action)),
        screen,
      ).toBe(true)
  })
})

/** The actions that each of the twelve keys and each shortcut may have, wherever a screen shows it. */
const MEANINGS: { readonly [key: string]: readonly string[] } = {
  esc: ['back', 'leave', 'close', 'clear'],
  up: ['up', 'left', 'older'],
  down: ['down', 'right', 'newer'],
  p: ['play'],
  x: ['crash', 'break'],
  w: ['takeOver'],
  h: ['hint'],
  e: ['edit'],
  '/': ['find', 'filter'],
  '?': ['menu'],
  t: ['timeline'],
  c: ['code', 'commands'],
  r: ['request'],
  s: ['evidence'],
  ':': ['prompt'],
  v: ['editor'],
  '#': ['note'],
  g: ['glossary'],
  y: ['copy'],
  '|': ['partition'],
  '<': ['slower'],
  '>': ['faster'],
  L: ['language'],
  V: ['pictures'],
  Z: ['fullScreen'],
  q: ['back', 'quit'],
}
const TWELVE = /^(?:enter|esc|up|down|left|right|tab|shift-tab|[1-9pxhe/?])$/
const SHORTCUTS = /^[cw:gt#y]$/

/** A question's y and n, a suspect's letter and the `?` that closes a menu are labels, and a notebook has Jupyter's keys. */
const LABELS = [
  'confirm yes',
  'confirm no',
  'incident cite',
  'menu back',
  'notebook run',
  'notebook add',
  'notebook moveUp',
  'notebook moveDown',
]

describe.each(screens)('the keys of %s', (screen, bindings) => {
  test('mean what they mean everywhere, unless they are silent aliases', () => {
    const strays = bindings.flatMap(({ action, keys }) =>
      keys
        .filter((key) => (key in MEANINGS || /^[^1-9]$/.test(key)) && !MEANINGS[key]?.includes(action))
        .filter(() => !LABELS.includes(`${screen} ${action}`))
        .map((key) => `${key}: ${action}`),
    )
    expect(strays).toEqual([])
  })

  test('have no alias among the twelve keys, nor one that gives a shortcut of every screen another meaning', () => {
    const isStray = (action: string, key: string): boolean =>
      TWELVE.test(key) || (SHORTCUTS.test(key) && !MEANINGS[key].includes(action) && screen !== 'notebook')
    expect(
      bindings.flatMap(({ action, aliases = [] }) => aliases.filter((key) => isStray(action, key))),
    ).toEqual([])
  })

  test('name no alias in the footer, and fit a column of the menu', () => {
    expect(bindings.filter(({ keys, label }) => label && keys.length === 0)).toEqual([])
    expect(bindings.filter(({ says = '' }) => !/^(?:[A-Z].{0,31})?$/.test(says))).toEqual([])
  })
})

describe('parsing terminal input', () => {
  test('splits a single write into several keys', () => {
    expect(parseKeys('jj ', {}).map((p) => p.name)).toEqual(['j', 'j', 'space'])
  })

  test("maps Ink's flags to key names", () => {
    expect(parseKeys('', { upArrow: true })).toEqual([{ name: 'up', text: '' }])
    expect(parseKeys('', { rightArrow: true, ctrl: true })).toEqual([{ name: 'ctrl-right', text: '' }])
    expect(parseKeys('', { tab: true, shift: true })).toEqual([{ name: 'shift-tab', text: '' }])
    expect(parseKeys('b', { meta: true })).toEqual([{ name: 'alt-b', text: '' }])
    expect(parseKeys('p', { ctrl: true })).toEqual([{ name: 'ctrl-p', text: '' }])
    expect(parseKeys('', { escape: true, meta: true })).toEqual([{ name: 'esc', text: '' }])
  })

  test('parses a line ending as Enter', () => {
    expect(parseKeys('ab\r', {}).map((p) => p.name)).toEqual(['a', 'b', 'enter'])
    expect(parseKeys('\n', {}).map((p) => p.name)).toEqual(['enter'])
  })

  test('the action of a key depends on the screen', () => {
    expect(actionFor('lesson', 'space')).toBe('pageDown')
    expect(actionFor('map', 'space')).toBeNull()
  })
})
