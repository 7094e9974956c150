/** The key bindings of a figure on a screen of its own. */
import { BACK, DIGITS, DOWN, FIRST, FULL_SCREEN, type KeyTables, LAST, MENU, SELECT, UP } from './binding.ts'
import { CLIP, HERE, PLAY, PROMPT, QUIT } from './lessonKeys.ts'

const PLAY_FIGURE = { ...PLAY, says: 'Play the figure', ...HERE } as const
const SKIP = { action: 'skip', keys: ['tab'], says: 'Skip the figure', ...HERE } as const
const TAKE_OVER = { action: 'takeOver', keys: ['w'], says: 'Take over from this step', ...HERE } as const

export const FIGURE_KEYS = {
  figure: [
    { action: 'proceed', keys: ['enter'], label: 'read on' },
    { action: 'next', keys: ['right', 'pgdn'], aliases: ['l'], shown: '←→', label: 'step' },
    { action: 'previous', keys: ['left', 'pgup'] },
    { action: 'number', ...DIGITS },
    { action: 'break', keys: ['x'] },
    { action: 'commands', keys: ['c'], says: 'Details and commands', ...HERE },
    PLAY_FIGURE,
    SKIP,
    PROMPT,
    { action: 'algorithm', keys: [], aliases: ['a', 'A'], says: 'Whole algorithm', ...HERE },
    { action: 'timeline', keys: ['t'], says: 'Timeline', ...HERE },
    TAKE_OVER,
    CLIP,
    { ...FULL_SCREEN, ...HERE },
    QUIT,
    UP,
    DOWN,
    FIRST,
    LAST,
    BACK,
    MENU,
  ],
  /** The figure of a `ts app` block, whose only control chooses the check. */
  appFigure: [
    { action: 'proceed', keys: ['enter'], label: 'read on' },
    { action: 'next', keys: ['right', 'pgdn'], aliases: ['l'], shown: '←→', label: 'step' },
    { action: 'previous', keys: ['left', 'pgup'] },
    { action: 'number', ...DIGITS },
    { ...TAKE_OVER, label: 'take over' },
    { action: 'code', keys: ['c'], label: 'code', says: 'Show or hide the code', ...HERE },
    PLAY_FIGURE,
    SKIP,
    QUIT,
    UP,
    DOWN,
    FIRST,
    LAST,
    BACK,
    MENU,
  ],
  takeOver: [
    { action: 'proceed', keys: ['enter'], label: 'run' },
    ...SELECT,
    { action: 'undo', keys: ['left'], aliases: ['u', 'backspace'], label: 'undo', says: 'Undo', ...HERE },
    { action: 'nextFaults', keys: ['tab'] },
    { action: 'number', ...DIGITS },
    { action: 'reset', keys: ['home'], says: 'Start over', ...HERE },
    QUIT,
    BACK,
    MENU,
  ],
} as const satisfies KeyTables
