/** The key bindings of the cell editor, the prompt and the REPL. */
import { type Binding, type KeyTables, MENU } from './binding.ts'

/** The editing keys shared by all text inputs. */
const EDITING_KEYS = [
  { action: 'left', keys: ['left', 'ctrl-b'], says: 'One character left' },
  { action: 'right', keys: ['right', 'ctrl-f'], says: 'One character right' },
  { action: 'wordLeft', keys: ['alt-b', 'ctrl-left', 'alt-left'], says: 'One word left' },
  { action: 'wordRight', keys: ['alt-f', 'ctrl-right', 'alt-right'], says: 'One word right' },
  { action: 'start', keys: ['ctrl-a', 'home'], says: 'Start of the line' },
  { action: 'end', keys: ['ctrl-e', 'end'], says: 'End of the line' },
  { action: 'erase', keys: ['backspace', 'ctrl-h'], says: 'Erase the previous character' },
  { action: 'eraseNext', keys: ['delete', 'ctrl-d'], says: 'Erase the character after' },
  { action: 'eraseWord', keys: ['ctrl-w', 'alt-backspace'], says: 'Erase the previous word' },
  { action: 'eraseToStart', keys: ['ctrl-u'], says: 'Erase to the start' },
  { action: 'eraseToEnd', keys: ['ctrl-k'], says: 'Erase to the end' },
  { action: 'restore', keys: ['ctrl-y'], says: 'Insert what was erased' },
] as const satisfies readonly Binding[]

export type EditingAction = (typeof EDITING_KEYS)[number]['action']

export const INPUT_KEYS = {
  edit: [
    { action: 'runIt', keys: ['ctrl-r'], aliases: ['ctrl-enter'], label: 'run' },
    // Many terminals send a plain Enter for the other two. In a shell, Ctrl-O runs a line and fetches the next.
    { action: 'runAndLeave', keys: ['ctrl-o', 'shift-enter', 'alt-enter'] },
    { action: 'leave', keys: ['esc'], aliases: ['ctrl-s'], label: 'finish', isRight: true },
    { action: 'complete', keys: ['tab'], label: 'complete' },
    { action: 'undo', keys: ['ctrl-_'], aliases: ['ctrl-/'], label: 'undo' },
    { action: 'newline', keys: ['enter'], label: 'new line' },
    { action: 'up', keys: ['up', 'ctrl-p'] },
    { action: 'down', keys: ['down', 'ctrl-n'] },
    ...EDITING_KEYS,
    { action: 'pageUp', keys: ['pgup'] },
    { action: 'pageDown', keys: ['pgdn'] },
  ],
  prompt: [
    { action: 'submit', keys: ['enter'], aliases: ['shift-enter'], label: 'run the line' },
    {
      action: 'complete',
      keys: ['tab'],
      label: 'complete',
    },
    { action: 'older', keys: ['up', 'ctrl-p'], label: 'earlier', says: 'An older line' },
    { action: 'newer', keys: ['down', 'ctrl-n'], says: 'A newer line' },
    {
      action: 'leave',
      keys: ['esc'],
      label: 'leave',
      isRight: true,
    },
    { action: 'pageUp', keys: ['pgup'], label: 'scroll' },
    { action: 'pageDown', keys: ['pgdn'] },
    ...EDITING_KEYS,
    { action: 'undo', keys: ['ctrl-_'], aliases: ['ctrl-/'], says: 'Undo the last edit' },
  ],
  repl: [
    {
      action: 'leave',
      keys: ['esc'],
      isRight: true,
      label: 'leave',
    },
    {
      action: 'world',
      keys: ['ctrl-t'],
      label: 'debug',
      says: 'Debug this run',
    },
    { action: 'history', keys: ['ctrl-r'], label: 'search', says: 'Search earlier lines' },
    { action: 'completions', keys: ['tab'] },
    { action: 'clip', keys: [], says: 'Add to a notebook' },
    { action: 'end', keys: ['ctrl-d'], says: 'Leave' },
    MENU,
  ],
} as const satisfies KeyTables
