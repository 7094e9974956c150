/** Dispatches key presses to the foreground screen one at a time, and renders the screen between them. */
import { useApp, useInput, usePaste, useStdout } from 'ink'
import {
  createContext,
  type ReactNode,
  use,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { type KeyPress, parseKeys } from '../terminal/keyPresses.ts'
import {
  type ActionOf,
  actionFor,
  type Binding,
  KEYS,
  type KeyLabels,
  type ScreenName,
} from '../terminal/keys.ts'
import { lentTerminal } from '../terminal/lentTerminal.ts'
import { entriesOf, keysEntry, type MenuEntry } from '../terminal/menu.ts'
import { MenuContext, type OpenMenu, SetMenuContext, useMenu } from './menu.ts'

/** Receives key presses and pasted text while its screen is in the foreground. */
interface Listener {
  /** Called before each key press is handled. */
  before?(): void
  /** Handles a key press. Returns false if the key is not bound. */
  press?(key: KeyPress): boolean
  /** Handles pasted text. Returns false if there is no text input. */
  paste?(text: string): boolean
}

interface Keyboard {
  /** Adds a listener, which takes priority over earlier ones. Returns a function that removes it. */
  listen(listener: Listener): () => void
  /** Hands the terminal to another program while `run` executes. Queued key presses are discarded. */
  lend(run: () => void | Promise<void>): Promise<void>
}

const KeyboardContext = createContext<Keyboard>({
  listen: () => () => {},
  lend: async (run) => run(),
})

interface KeysProps {
  /**
   * Whether to dispatch key presses. While this is false, for example when a screen is loading, key presses
   * are queued.
   */
  readonly isReady?: boolean
  readonly children: ReactNode
}

export function Keys({ isReady = true, children }: KeysProps) {
  const { suspendTerminal } = useApp()
  const { stdout } = useStdout()
  const listeners = useRef(new Set<Listener>())
  const queue = useRef<((listener: Listener) => boolean | undefined)[]>([])
  const isBusy = useRef(false)
  const isLent = useRef(false)
  const [drawn, setDrawn] = useState(0)
  const [menu, setMenu] = useState<OpenMenu | null>(null)

  const next = useEffectEvent((): void => {
    while (!isBusy.current && isReady) {
      const event = queue.current.shift()
      if (event === undefined) return
      const newestFirst = [...listeners.current].reverse()
      for (const listener of newestFirst) listener.before?.()
      if (!newestFirst.some(event)) continue
      isBusy.current = true
      // React batches this update with the updates that the key handler made. Once it has rendered, the
      // listeners are ready for the next key.
      setDrawn((count) => count + 1)
    }
  })
  // Runs after the screens' layout effects, which register their updated listeners.
  useLayoutEffect(() => {
    isBusy.current = false
    if (!isReady || queue.current.length === 0) return
    const turn = setImmediate(next)
    return () => clearImmediate(turn)
  }, [drawn, isReady])

  const add = (events: readonly ((listener: Listener) => boolean | undefined)[]): void => {
    if (isLent.current) return
    queue.current.push(...events)
    next()
  }
  useInput((input, flags) => add(parseKeys(input, flags).map((key) => (listener) => listener.press?.(key))))
  usePaste((text) => add([(listener) => listener.paste?.(text)]))

  const keyboard = useMemo(
    (): Keyboard => ({
      listen(listener) {
        listeners.current.add(listener)
        return () => listeners.current.delete(listener)
      },
      async lend(run) {
        if (isLent.current) return
        isLent.current = true
        queue.current = []
        // Accept keys as soon as the screen is redrawn, which happens before `suspendTerminal` returns.
        const takeBack = () => {
          isLent.current = false
        }
        await suspendTerminal(() => lentTerminal(stdout, run).finally(takeBack))
      },
    }),
    [suspendTerminal, stdout],
  )
  return (
    <KeyboardContext value={keyboard}>
      <SetMenuContext value={setMenu}>
        <MenuContext value={menu}>{children}</MenuContext>
      </SetMenuContext>
    </KeyboardContext>
  )
}

/** Returning `false` passes the key on to other listeners. */
type Handler = (key: KeyPress) => unknown

/** A handler for each action in a key table. That of `menu` is optional, and runs before the menu opens. */
type Actions<S extends ScreenName> = { readonly [action in Exclude<ActionOf<S>, 'menu'>]: Handler } & {
  readonly menu?: Handler
}

/** Binds one handler to every action in a key table, such as all the text editing keys. */
export function everyAction<S extends ScreenName>(table: S, act: Handler): Actions<S> {
  return Object.fromEntries(KEYS[table].map(({ action }) => [action, act])) as Actions<S>
}

interface KeysOptions<S extends ScreenName> {
  readonly isActive?: boolean
  /** Whether to keep every key but the global ones from the listeners underneath. */
  readonly isModal?: boolean
  /** The menu entries that differ from the table's now. An empty one leaves out an action that can't run. */
  readonly says?: KeyLabels<S>
  /** Whether the menu ends with the keys of every screen, which a notebook replaces by Jupyter's. */
  readonly listsCommonKeys?: boolean
  /** Returns the entries that come first in the menu, which are the moves of the selection. */
  readonly moves?: () => readonly MenuEntry[]
  /**
   * Receives the text typed with keys that have no binding. Also receives pasted text, unless `pasted` is
   * set.
   */
  readonly typed?: (text: string) => unknown
  readonly pasted?: (text: string) => unknown
}

/** Binds a screen's or mode's keys for as long as the screen is in the foreground, and opens its menu. */
export function useKeys<S extends ScreenName>(
  table: S,
  actions: Actions<S>,
  options: KeysOptions<S> = {},
): void {
  const {
    isActive = true,
    isModal = false,
    typed,
    pasted = typed && ((text) => typed(oneLine(text))),
  } = options
  const { listen } = use(KeyboardContext)
  const showMenu = useMenu()
  const handlers: { readonly [action: string]: Handler | undefined } = actions
  // The screen may render again while the menu is open, so an entry looks up its handler when it runs.
  const run = useEffectEvent(({ action, keys }: Binding) =>
    handlers[action]?.({ name: keys[0] ?? '', text: '' }),
  )
  const openMenu = (): void => {
    const says: { readonly [action: string]: string | undefined } = options.says ?? {}
    const bindings = KEYS[table].map((one: Binding) => ({ ...one, says: says[one.action] ?? one.says ?? '' }))
    const entries = [
      ...(options.moves?.() ?? []),
      ...entriesOf(bindings, run),
      ...(options.listsCommonKeys === false ? [] : [keysEntry()]),
    ]
    showMenu({ title: t('More'), entries })
  }
  const press = useEffectEvent((key: KeyPress): boolean => {
    const action: string | null = actionFor(table, key.name)
    if (action === null) {
      const isTyped = typed !== undefined && key.text !== '' && typed(key.text) !== false
      return isTyped || (isModal && actionFor('everywhere', key.name) === null)
    }
    if (handlers[action]?.(key) === false) return false
    if (action === 'menu') openMenu()
    return true
  })
  const paste = useEffectEvent((text: string): boolean => pasted !== undefined && pasted(text) !== false)
  useLayoutEffect(() => (isActive ? listen({ press, paste }) : undefined), [listen, isActive])
}

/** Calls `callback` before each key press is handled. */
export function useBeforeKeys(callback: () => void): void {
  const { listen } = use(KeyboardContext)
  const before = useEffectEvent(callback)
  useLayoutEffect(() => listen({ before }), [listen])
}

/**
 * Intercepts Ctrl-C. `stop` should return true if it stopped something, in which case the key press is
 * consumed.
 */
export function useInterrupt(stop: () => boolean): void {
  const { listen } = use(KeyboardContext)
  const press = useEffectEvent((key: KeyPress): boolean => key.name === 'ctrl-c' && stop())
  useLayoutEffect(() => listen({ press }), [listen])
}

/** Returns a function that hands the terminal to another program, such as an editor. */
export function useLend(): Keyboard['lend'] {
  return use(KeyboardContext).lend
}

function oneLine(text: string): string {
  return text.replace(/[\u0000-\u001f\u007f-\u009f]+/g, ' ')
}
