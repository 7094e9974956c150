/** The key bindings of exercises and reviews. */
import { HELP, type KeyTables } from './binding.ts'

export const PRACTICE_KEYS = {
  exercise: [
    {
      action: 'go',
      keys: ['enter'],
      label: 'open in editor',
      says: 'open your answer, check it, or continue once every check passes',
    },
    {
      action: 'story',
      keys: ['d'],
      label: 'debug the trace',
      says: 'step through the trace of the failed check',
    },
    { action: 'hint', keys: ['h'], label: 'hint', says: 'show the next hint for the failed check' },
    { action: 'task', keys: ['t'], label: 'task', says: 'show the task, or the verdict again' },
    { action: 'check', keys: ['c'], label: 'check', says: 'check your answer; saving the file does it too' },
    { action: 'edit', keys: ['e'], says: 'open your answer in $EDITOR' },
    { action: 'next', keys: ['n'], says: 'continue with the next lesson or exercise' },
    {
      action: 'lesson',
      keys: ['l'],
      says: 'read its lesson, at the section for the failed check; Esc comes back',
    },
    { action: 'scenario', keys: ['s'], says: 'debug one of your scenarios; press again for the next' },
    { action: 'reset', keys: ['r'], says: 'start over; a dated copy of your answer is kept' },
    { action: 'up', keys: ['up', 'k'], shown: '↑ ↓', says: 'one line up' },
    { action: 'down', keys: ['down', 'j'], says: 'one line down' },
    { action: 'pageUp', keys: ['pgup', 'b'], says: 'one page up' },
    { action: 'pageDown', keys: ['pgdn', 'space', 'f'], says: 'one page down; so does Space' },
    { action: 'first', keys: ['home', 'g'], says: 'the beginning' },
    { action: 'last', keys: ['end', 'G'], says: 'the end' },
    { action: 'back', keys: ['q', 'esc'], label: 'back', says: 'back to where you came from', isRight: true },
    HELP,
  ],
  review: [
    { action: 'proceed', keys: ['enter'], says: 'read on, show the answer, or go to the next card' },
    {
      action: 'answer',
      keys: ['1', '2', '3', '4', '5', '6', '7', '8', '9'],
      shown: '1-9',
      says: 'choose an answer or rate your own; at the end, open a lesson to revisit',
    },
    { action: 'run', keys: ['s'], says: 'see the run that demonstrates the answer' },
    { action: 'lesson', keys: ['l'], says: "open this card's lesson; Esc comes back" },
    { action: 'skip', keys: ['n'], says: 'skip this card; it stays due' },
    { action: 'up', keys: ['up', 'k'], shown: '↑ ↓', says: 'one line up' },
    { action: 'down', keys: ['down', 'j'], says: 'one line down' },
    { action: 'pageUp', keys: ['pgup', 'b'], says: 'one page up' },
    { action: 'pageDown', keys: ['pgdn', 'space', 'f'], says: 'one page down' },
    { action: 'back', keys: ['q', 'esc'], says: 'finish; every answer is already saved', isRight: true },
    HELP,
  ],
} as const satisfies KeyTables
