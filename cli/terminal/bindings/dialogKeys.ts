/** The key bindings of the lists, dialogs and pages that any screen can open, and the global keys. */
import type { KeyTables } from './binding.ts'

export const DIALOG_KEYS = {
  find: [
    { action: 'open', keys: ['enter'], label: 'open', says: 'open the selection' },
    { action: 'up', keys: ['up', 'ctrl-p'], shown: '↑ ↓', label: 'choose', says: 'one up' },
    { action: 'down', keys: ['down', 'ctrl-n', 'tab'], says: 'one down' },
    { action: 'erase', keys: ['backspace'], says: 'erase one character' },
    { action: 'clear', keys: ['esc', 'ctrl-u'], label: 'show all', says: 'show everything again' },
  ],
  choose: [
    { action: 'pick', keys: ['enter'], label: 'take', says: 'choose the selection' },
    { action: 'up', keys: ['up', 'ctrl-p'], shown: '↑ ↓', label: 'choose', says: 'one up' },
    { action: 'down', keys: ['down', 'ctrl-n', 'tab'], says: 'one down' },
    { action: 'close', keys: ['esc'], label: 'leave', says: 'cancel' },
    { action: 'erase', keys: ['backspace'], says: 'erase one character of the filter' },
    { action: 'pageUp', keys: ['pgup'], says: 'ten up' },
    { action: 'pageDown', keys: ['pgdn'], says: 'ten down' },
  ],
  confirm: [
    { action: 'yes', keys: ['y', 'Y'], label: 'yes', says: 'do it' },
    { action: 'no', keys: ['n', 'N', 'esc', 'q'], label: 'no', says: 'cancel' },
  ],
  help: [
    {
      action: 'close',
      keys: ['enter', 'esc', 'q', '?'],
      shown: 'Enter',
      label: 'close',
      says: 'close this page',
    },
    { action: 'up', keys: ['up', 'k'], shown: '↑ ↓', label: 'scroll', says: 'one line up' },
    { action: 'down', keys: ['down', 'j'], says: 'one line down' },
    { action: 'pageUp', keys: ['pgup', 'b'], says: 'one page up' },
    { action: 'pageDown', keys: ['pgdn', 'space', 'f'], says: 'one page down' },
    { action: 'first', keys: ['home', 'g'], says: 'the beginning' },
    { action: 'last', keys: ['end', 'G'], says: 'the end' },
    { action: 'find', keys: ['/'], says: 'in the glossary: find a word' },
  ],
  /** The global keys, which no other table may rebind. */
  everywhere: [
    { action: 'interrupt', keys: ['ctrl-c'], says: 'stop what is running, or leave' },
    { action: 'suspend', keys: ['ctrl-z'], says: 'suspend to the shell; fg resumes' },
    { action: 'repaint', keys: ['ctrl-l'], says: 'redraw the screen' },
  ],
} as const satisfies KeyTables
