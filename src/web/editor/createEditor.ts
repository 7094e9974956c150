/** Creates a CodeMirror editor for an answer, a cell or a protocol. */
import { autocompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete'
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands'
import { javascript } from '@codemirror/lang-javascript'
import { bracketMatching, indentOnInput } from '@codemirror/language'
import { linter, lintKeymap } from '@codemirror/lint'
import { searchKeymap } from '@codemirror/search'
import { Annotation, EditorState, type Extension, StateEffect, StateField } from '@codemirror/state'
import {
  Decoration,
  type DecorationSet,
  EditorView,
  highlightSpecialChars,
  hoverTooltip,
  keymap,
  lineNumbers,
} from '@codemirror/view'
import { el } from '../page/element.ts'
import type { Assistant, Description } from './assistant.ts'
import { editorTheme } from './editorTheme.ts'
import { EDITOR_WORDS } from './words.ts'

export interface EditorOptions {
  readonly text: string
  /** The name that a screen reader announces. */
  readonly label: string
  /** `plain` has no colors, and leaves the Tab key alone. Default: `typescript`. */
  readonly language?: 'typescript' | 'plain'
  readonly assistant?: Assistant
  /** Matches a part of the first line that stays in the text, but isn't shown. */
  readonly hidden?: RegExp
  /** Called after each change that the user makes. */
  onChange?(text: string): void
  /** Called on Ctrl+Enter and Ctrl+S. */
  onRun?(): void
}

export interface Editor {
  text(): string
  /** Replaces the text as one step that the user can undo, without calling `onChange`. */
  setText(text: string): void
  /** Focuses the editor. With a 1-based line, it also moves the cursor there. */
  focus(line?: number, column?: number): void
  /** Highlights these 1-based lines until the next call, and scrolls to the first. */
  markLines(lines: readonly number[]): void
  destroy(): void
}

const fromProgram = Annotation.define<true>()
const setMarks = StateEffect.define<DecorationSet>()
const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (set, { effects, changes }) => effects.find((one) => one.is(setMarks))?.value ?? set.map(changes),
  provide: (field) => EditorView.decorations.from(field),
})

export function createEditor(parent: HTMLElement, options: EditorOptions): Editor {
  const { text, label, language = 'typescript', assistant, hidden, onChange, onRun } = options
  const isCode = language === 'typescript'
  const run = (): boolean => {
    onRun?.()
    return onRun !== undefined
  }
  const extensions = [
    keymap.of(['Mod-Enter', 'Mod-s'].map((key) => ({ key, run }))),
    keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, ...searchKeymap, ...lintKeymap]),
    [history(), lineNumbers(), highlightSpecialChars(), editorTheme, marks, EditorView.lineWrapping],
    isCode
      ? [
          javascript({ typescript: true }),
          bracketMatching(),
          closeBrackets(),
          indentOnInput(),
          keymap.of([indentWithTab]),
        ]
      : [],
    assistant ? assistance(assistant) : [],
    hidden ? hiding(hidden) : [],
    EditorView.contentAttributes.of({
      'aria-label': label,
      tabindex: '0',
      ...(isCode && { 'aria-description': EDITOR_WORDS.leave }),
    }),
    EditorView.updateListener.of(({ docChanged, transactions, state }) => {
      if (docChanged && !transactions.some((one) => one.annotation(fromProgram)))
        onChange?.(state.doc.toString())
    }),
  ]
  const view = new EditorView({ parent, state: EditorState.create({ doc: text, extensions }) })
  const lineAt = (line: number) => view.state.doc.line(Math.max(1, Math.min(line, view.state.doc.lines)))
  return {
    text: () => view.state.doc.toString(),
    setText(insert) {
      if (insert === view.state.doc.toString()) return
      view.dispatch({
        changes: { from: 0, to: view.state.doc.length, insert },
        annotations: fromProgram.of(true),
      })
    },
    focus(line, column = 1) {
      if (line !== undefined) {
        const anchor = Math.min(lineAt(line).from + column - 1, lineAt(line).to)
        view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) })
      }
      view.focus()
    },
    markLines(lines) {
      const starts = [...new Set(lines.map((line) => lineAt(line).from))]
      const set = Decoration.set(
        starts.map((at) => Decoration.line({ class: 'cm-marked' }).range(at)),
        true,
      )
      view.dispatch({ effects: setMarks.of(set) })
      // CodeMirror's own scrolling would also move the page, away from whatever asked for the marks.
      if (starts[0] !== undefined) view.scrollDOM.scrollTop = view.lineBlockAt(starts[0]).top - 40
    },
    destroy: () => view.destroy(),
  }
}

function hiding(pattern: RegExp): Extension {
  const rangesOf = ({ doc }: EditorState): DecorationSet => {
    const found = pattern.exec(doc.line(1).text)
    return Decoration.set(
      found ? Decoration.replace({}).range(found.index, found.index + found[0].length) : [],
    )
  }
  return [
    EditorView.decorations.compute(['doc'], rangesOf),
    EditorView.atomicRanges.of(({ state }) => rangesOf(state)),
  ]
}

function assistance(assistant: Assistant): Extension {
  return [
    autocompletion({
      override: [
        async (context) => {
          const word = context.matchBefore(/[\w$]*/)!
          if (word.text === '' && !context.explicit && context.matchBefore(/\./) === null) return null
          const [text, at] = [context.state.doc.toString(), context.pos]
          const info = async ({ label }: { readonly label: string }) =>
            about(await assistant.describe?.(text, at, label))
          const options = (await assistant.complete(text, at)).map((one) => ({ ...one, info }))
          return { from: word.from, validFor: /^[\w$]*$/, options }
        },
      ],
    }),
    linter(async ({ state }) => {
      const mistakes = (await assistant.diagnose?.(state.doc.toString())) ?? []
      return mistakes.map((one) => ({ ...one, severity: 'error' }))
    }),
    hoverTooltip(async ({ state }, pos) => {
      const dom = about(await assistant.describe?.(state.doc.toString(), pos))
      return dom && { pos, above: true, create: () => ({ dom }) }
    }),
  ]
}

function about(description: Description | null | undefined): HTMLElement | null {
  if (!description) return null
  return el('div', 'cm-about', el('code', '', description.signature), description.text)
}
