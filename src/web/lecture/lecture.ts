/** Lets a figure, a puzzle or a tour fill the screen, where it follows the keys of a presenter's remote. */
import { button, el } from '../page/element.ts'
import { isOneFile } from '../page/oneFile.ts'
import { EMBEDDED, showSnippet } from './embedding.ts'
import { WORDS } from './words.ts'
import { zoomToFit } from './zoomToFit.ts'
import './lecture.css'

export interface Moves {
  step(by: 1 | -1): void
  /** Goes to the beginning. */
  rewind(): void
}

interface Subject {
  readonly element: HTMLElement
  /** The query and the fragment of the address that embeds it. */
  address(): string
  /** Whether to rewind when it fills the screen, which suits only a subject that has no work to lose. */
  readonly startsOver?: boolean
}

const STEPS: Readonly<Record<string, 1 | -1>> = {
  ArrowRight: 1,
  PageDown: 1,
  ' ': 1,
  ArrowLeft: -1,
  PageUp: -1,
}

/** The element stays where it is, and so keeps its state. The stylesheet hides the rest of the page. */
export class Lecture {
  /** The buttons, which belong somewhere inside the subject. */
  readonly tools: HTMLElement
  private readonly toggle = button(WORDS.fullScreen, () => this.toggleFullScreen(), 'lecture-toggle')
  private shown: { readonly listeners: AbortController; readonly top: number } | null = null

  constructor(
    private readonly subject: Subject,
    public moves?: Moves,
  ) {
    const embed = (): void => {
      // biome-ignore lint/performance/useDomNodeTextContent: The title must leave out what the caption hides.
      const title = subject.element.querySelector<HTMLElement>('figcaption, h2, .pz-head > b')?.innerText
      showSnippet(new URL(subject.address(), location.href), title ?? document.title)
    }
    this.tools = el(
      'span',
      'lecture-tools',
      el('small', {}, WORDS.keys),
      EMBEDDED === null && !isOneFile() && button(WORDS.embed, embed, 'lecture-embed'),
      (EMBEDDED === null || document.fullscreenEnabled) && this.toggle,
    )
  }

  /** Fills the window. */
  show(): void {
    if (this.shown !== null) return
    const { element } = this.subject
    this.shown = { listeners: new AbortController(), top: scrollY }
    const { signal } = this.shown.listeners
    this.mark(true)
    if (this.subject.startsOver) this.moves?.rewind()
    zoomToFit(element, signal)
    scrollTo(0, 0)
    addEventListener('keydown', (event) => this.press(event), { signal, capture: true })
    // Firefox clicks the focused button when the space bar is released.
    addEventListener('keyup', (event) => event.key === ' ' && isOurs(event) && event.preventDefault(), {
      signal,
    })
    // The browser keeps Escape to itself while it is in full screen.
    addEventListener('fullscreenchange', () => document.fullscreenElement ?? this.leave(), { signal })
    if (EMBEDDED !== null) element.addEventListener('click', openLinkOutside, { signal })
  }

  /** An embedded subject has no page to return to, so it hands the keys back to the slides around it. */
  leave(): void {
    if (this.shown === null) return
    if (document.fullscreenElement !== null) void document.exitFullscreen()
    this.toggle.textContent = WORDS.fullScreen
    if (EMBEDDED !== null) return parent.focus()
    this.shown.listeners.abort()
    this.mark(false)
    scrollTo(0, this.shown.top)
    this.shown = null
    this.toggle.focus({ preventScroll: true })
  }

  private toggleFullScreen(): void {
    if (EMBEDDED === null ? this.shown !== null : document.fullscreenElement !== null) return this.leave()
    this.show()
    this.toggle.textContent = WORDS.leave
    // If the browser refuses, the subject still fills the window.
    document.documentElement.requestFullscreen?.().catch(() => {})
  }

  private mark(isShown: boolean): void {
    const { element } = this.subject
    element.classList.toggle('is-lecture', isShown)
    for (let outer = element.parentElement!; outer.parentElement !== null; outer = outer.parentElement) {
      outer.classList.toggle('around-lecture', isShown)
      if (outer instanceof HTMLDetailsElement) outer.open = true
    }
  }

  private press(event: KeyboardEvent): void {
    if (!isOurs(event)) return
    const { key, target } = event
    if (key === 'Escape') this.leave()
    else if (key === 'Home') this.moves?.rewind()
    else if (Object.hasOwn(STEPS, key)) this.moves?.step(STEPS[key]!)
    // The space bar steps, so Enter takes its place on a switch.
    else if (key === 'Enter' && target instanceof HTMLInputElement) target.click()
    else return
    event.preventDefault()
    event.stopPropagation()
  }
}

/** A dialog and a text field keep their keys. */
function isOurs({ target, altKey, ctrlKey, metaKey }: KeyboardEvent): boolean {
  const isTyping = (target as Element).closest('input:read-write, textarea, .cm-editor') !== null
  return !(altKey || ctrlKey || metaKey || isTyping) && document.querySelector('dialog[open]') === null
}

function openLinkOutside({ target }: Event): void {
  ;(target as Element).closest('a')?.setAttribute('target', '_blank')
}
