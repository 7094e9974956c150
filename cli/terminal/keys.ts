/** Looks up the key bindings of every screen, from which the footers and the menu are generated. */
import type { Binding } from './bindings/binding.ts'
import { COURSE_KEYS } from './bindings/courseKeys.ts'
import { DEBUGGER_KEYS } from './bindings/debuggerKeys.ts'
import { DIALOG_KEYS } from './bindings/dialogKeys.ts'
import { FIGURE_KEYS } from './bindings/figureKeys.ts'
import { GALLERY_KEYS } from './bindings/galleryKeys.ts'
import { INCIDENT_KEYS } from './bindings/incidentKeys.ts'
import { INPUT_KEYS } from './bindings/inputKeys.ts'
import { LESSON_KEYS } from './bindings/lessonKeys.ts'
import { PRACTICE_KEYS } from './bindings/practiceKeys.ts'
import { STORE_KEYS } from './bindings/storeKeys.ts'
import { keyName } from './keyName.ts'

export type { Binding }

export const KEYS = {
  ...COURSE_KEYS,
  ...LESSON_KEYS,
  ...FIGURE_KEYS,
  ...INPUT_KEYS,
  ...DEBUGGER_KEYS,
  ...PRACTICE_KEYS,
  ...GALLERY_KEYS,
  ...INCIDENT_KEYS,
  ...STORE_KEYS,
  ...DIALOG_KEYS,
} as const

export type ScreenName = keyof typeof KEYS
export type ActionOf<S extends ScreenName> = (typeof KEYS)[S][number]['action']

/** Returns the action bound to a key on a screen, or null. Enter with a modifier is Enter, unless it has a binding. */
export function actionFor<S extends ScreenName>(screen: S, name: string): ActionOf<S> | null {
  const table: readonly Binding[] = KEYS[screen]
  const bound = table.find(({ keys, aliases }) => keys.includes(name) || aliases?.includes(name))
  if (bound === undefined && name.endsWith('-enter')) return actionFor(screen, 'enter')
  return (bound?.action ?? null) as ActionOf<S> | null
}

/** Texts that replace those in a screen's table. An empty one hides the action. */
export type KeyLabels<S extends ScreenName> = { readonly [action in ActionOf<S>]?: string }

/** Returns a screen's bindings with some footer labels replaced. */
export function relabelBindings<S extends ScreenName>(screen: S, labels: KeyLabels<S>): readonly Binding[] {
  const words: { readonly [action: string]: string | undefined } = labels
  return KEYS[screen].map((binding: Binding) => ({
    ...binding,
    label: words[binding.action] ?? binding.label ?? '',
  }))
}

/** Shows `count` as the last digit of the binding that takes a number. */
export function withDigits(bindings: readonly Binding[], count: number): readonly Binding[] {
  const shown = count === 1 ? '1' : `1-${count}`
  return bindings.map((binding) => (binding.keys[0] === '1' ? { ...binding, shown } : binding))
}

export function shownKey(binding: Binding): string {
  return binding.shown ?? keyName(binding.keys[0] ?? '')
}
