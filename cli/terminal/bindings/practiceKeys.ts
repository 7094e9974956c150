/** The key bindings of exercises and reviews. */
import { BACK, DIGITS, DOWN, type KeyTables, MENU, PAGES, SCROLL, UP } from './binding.ts'

const ANSWER = { keys: [], group: 'Your answer' } as const
const READ = { keys: [], group: 'Look up' } as const

export const PRACTICE_KEYS = {
  exercise: [
    { action: 'go', keys: ['enter'], label: 'open in editor' },
    { action: 'readOn', keys: [], aliases: ['v'] },
    { ...ANSWER, action: 'edit', keys: ['e'], says: 'Open it in your editor' },
    { ...READ, action: 'task', says: 'Show the task' },
    { ...READ, action: 'hint', keys: ['h'], label: 'hint', says: 'Show a hint' },
    { ...READ, action: 'lesson', aliases: ['l'], says: 'Read the lesson' },
    { ...READ, action: 'algorithm', aliases: ['a'], says: 'Show the algorithm' },
    { ...READ, action: 'next', aliases: ['n'], says: 'Go on with the course' },
    { ...ANSWER, action: 'check', says: 'Check it now' },
    { ...ANSWER, action: 'takeOver', keys: ['w'], says: 'Watch it live, and break it' },
    {
      ...ANSWER,
      action: 'story',
      keys: ['right', 'left'],
      aliases: ['d', '[', ']'],
      shown: '←→',
      says: 'Debug the failed check',
    },
    { ...ANSWER, action: 'scenario', aliases: ['s'], says: 'Debug your next scenario' },
    { ...ANSWER, action: 'reset', aliases: ['r'], says: 'Start over, keeping a backup' },
    ...SCROLL,
    BACK,
    MENU,
  ],
  review: [
    { action: 'proceed', keys: ['enter'] },
    { action: 'answer', ...DIGITS },
    { action: 'evidence', keys: ['s'], says: 'See the run that shows why' },
    { action: 'lesson', keys: [], aliases: ['l'], says: 'Read the lesson' },
    { action: 'skip', keys: ['tab'], aliases: ['n'], says: 'Skip it for now; it stays due' },
    UP,
    DOWN,
    ...PAGES,
    BACK,
    MENU,
  ],
} as const satisfies KeyTables
