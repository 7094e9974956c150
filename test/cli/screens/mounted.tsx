/** Mounts a component on a fake terminal of any size, so that tests can send keys and read the screen. */
import { EventEmitter } from 'node:events'
import { stripVTControlCharacters } from 'node:util'
import { render } from 'ink'
import type { ReactElement } from 'react'
import { expect, onTestFinished, vi } from 'vitest'
import { NotebookStorage } from '../../../cli/course/notebookStorage.ts'
import type { Place } from '../../../cli/hooks/navigation.ts'
import { NotebookStorageContext } from '../../../cli/hooks/notebookStorage.ts'
import { type OpenPlace, ScreenStack } from '../../../cli/hooks/screenStack.ts'
import type { Size } from '../../../cli/lines/frame.ts'
import { App } from '../../../cli/screens/App.tsx'

/** The input sequence for each key name that `type` accepts in angle brackets. */
const SEQUENCES: { readonly [name: string]: string } = {
  enter: '\r',
  // Use the kitty protocol's encoding, because Ink would wait for more input after a bare escape.
  esc: '\u001b[27u',
  tab: '\t',
  'shift-tab': '\u001b[Z',
  backspace: '\u007f',
  up: '\u001b[A',
  down: '\u001b[B',
  right: '\u001b[C',
  left: '\u001b[D',
  home: '\u001b[H',
  end: '\u001b[F',
  pgup: '\u001b[5~',
  pgdn: '\u001b[6~',
  'ctrl-c': '\u0003',
  'ctrl-d': '\u0004',
  'ctrl-o': '\u000f',
  'ctrl-r': '\u0012',
  'ctrl-t': '\u0014',
  'ctrl-w': '\u0017',
  'ctrl-y': '\u0019',
  'alt-up': '\u001b[1;3A',
  'alt-enter': '\u001b\r',
  'shift-enter': '\u001b[13;2u',
  'ctrl-enter': '\u001b[13;5u',
  undo: '\u001f',
  'ctrl-u': '\u0015',
}

export class Mounted {
  /** The lessons and exercises that were opened. */
  readonly visited: Place[] = []
  /** Sets a callback that runs once, while the next frame is being written. */
  set onFrame(call: () => void) {
    this.#stdout.onFrame = call
  }

  /** The text that was last copied to the clipboard. */
  copied: string | null = null
  readonly stack: ScreenStack
  /** Closes the screen early, for tests that open many. Otherwise it is closed when the test ends. */
  readonly close: () => void
  readonly #stdout: FakeStdout
  readonly #stdin = new FakeStdin()

  private constructor(
    screen: ReactElement,
    size: Size,
    openPlace?: OpenPlace,
    storage = new NotebookStorage({ workspace: undefined }),
  ) {
    this.#stdout = new FakeStdout(size, (text) => {
      this.copied = text
    })
    this.stack = new ScreenStack((place, navigation) => {
      this.visited.push(place)
      return openPlace?.(place, navigation) ?? null
    })
    this.stack.show(screen)
    const instance = render(
      <NotebookStorageContext value={storage}>
        <App stack={this.stack} />
      </NotebookStorageContext>,
      {
        stdout: this.#stdout as unknown as NodeJS.WritableStream,
        stdin: this.#stdin as unknown as NodeJS.ReadableStream,
        debug: true,
        interactive: true,
        exitOnCtrlC: false,
        patchConsole: false,
      },
    )
    this.stack.ended = instance.unmount
    this.close = () => this.stack.end(0)
    onTestFinished(this.close)
  }

  /** Mounts a screen. Pass `openPlace` if the test navigates to other screens. */
  static async open(
    screen: ReactElement,
    size: Size = { columns: 80, rows: 24 },
    openPlace?: OpenPlace,
    storage?: NotebookStorage,
  ): Promise<Mounted> {
    const mounted = new Mounted(screen, size, openPlace, storage)
    await drawn()
    return mounted
  }

  /** Types the given characters, treating names in angle brackets as keys, as in `n<enter>`. */
  async type(keys: string): Promise<void> {
    for (const [, name, text] of keys.matchAll(/<([a-z-]+)>|([\s\S])/g)) {
      this.#stdin.write(name === undefined ? text! : SEQUENCES[name]!)
      await drawn()
    }
  }

  /** Sends several keys in a single write, as a terminal may do. */
  write(text: string): void {
    this.#stdin.write(text)
  }

  async paste(text: string): Promise<void> {
    this.#stdin.write(`\u001b[200~${text}\u001b[201~`)
    await drawn()
  }

  async resize(columns: number, rows: number): Promise<void> {
    this.#stdout.resize({ columns, rows })
    await drawn()
  }

  get lines(): readonly string[] {
    return stripVTControlCharacters(this.#stdout.frame).split('\n')
  }

  get text(): string {
    return this.lines.join('\n')
  }

  /** Waits until the screen matches, and prints the whole screen on failure. */
  async sees(what: string | RegExp): Promise<void> {
    // The limit only ends a test that hangs. On a busy machine, a screen's first import can take many seconds.
    await vi.waitFor(() => expect(this.text).toMatch(what), { timeout: 50_000 })
  }
}

/** Waits for a key press to be rendered, which happens in the next turn of the event loop. */
async function drawn(): Promise<void> {
  for (let turn = 0; turn < 2; turn++) await new Promise((resolve) => setImmediate(resolve))
}

class FakeStdout extends EventEmitter {
  readonly isTTY = true
  columns: number
  rows: number
  frame = ''
  onFrame: (() => void) | null = null

  constructor(
    size: Size,
    readonly copied: (text: string) => void,
  ) {
    super()
    this.columns = size.columns
    this.rows = size.rows
  }

  resize(size: Size): void {
    Object.assign(this, size)
    this.emit('resize')
  }

  write(text: string, done?: () => void): boolean {
    const copy = /^\u001b\]52;c;([^\u0007]*)\u0007$/.exec(text)
    if (copy !== null) this.copied(Buffer.from(copy[1]!, 'base64').toString())
    else if (stripVTControlCharacters(text) !== '') {
      this.frame = text
      const { onFrame } = this
      this.onFrame = null
      onFrame?.()
    }
    done?.()
    return true
  }
}

class FakeStdin extends EventEmitter {
  readonly isTTY = true
  #data: string | null = null

  write(data: string): void {
    this.#data = data
    this.emit('readable')
  }

  read(): string | null {
    const data = this.#data
    this.#data = null
    return data
  }

  setEncoding(): void {}
  setRawMode(): void {}
  ref(): void {}
  unref(): void {}
}
