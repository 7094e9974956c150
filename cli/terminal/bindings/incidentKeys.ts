/** The key bindings of an incident. */
import { BACK, DIGITS, DOWN, type KeyTables, MENU, UP } from './binding.ts'

export const INCIDENT_KEYS = {
  incident: [
    { action: 'proceed', keys: ['enter'] },
    UP,
    DOWN,
    // A suspect's letter is its label. A fifth needs the capital, since `e` edits.
    { action: 'cite', keys: ['a', 'b', 'c', 'd', 'E'], aliases: ['A', 'B', 'C', 'D'] },
    { action: 'fix', ...DIGITS },
    { action: 'nextNode', keys: ['tab', 'right'] },
    { action: 'previousNode', keys: ['shift-tab', 'left'] },
    { action: 'filter', keys: ['/'], says: 'Find in all logs' },
    { action: 'hint', keys: ['h'], says: 'Hint' },
    { action: 'another', keys: [], aliases: ['n'], says: 'Investigate another night' },
    { action: 'ticket', keys: [], says: 'Read the ticket' },
    { action: 'logs', keys: [], aliases: ['l'], says: 'Read the logs' },
    { action: 'figure', keys: [], aliases: ['f'], says: 'Play the search of your fix' },
    { action: 'lesson', keys: [], aliases: ['o'], says: 'Open its lesson' },
    { action: 'pageUp', keys: ['pgup'] },
    { action: 'pageDown', keys: ['pgdn'], aliases: ['space'] },
    { action: 'first', keys: ['home'] },
    { action: 'last', keys: ['end'] },
    BACK,
    MENU,
  ],
} as const satisfies KeyTables
