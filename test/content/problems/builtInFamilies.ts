/** Lists the course's generated problems, each with the key that its independent rule gives a picture. */
import type { View } from '../../../src/core/base/views/view.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { keyOf } from '../../../src/lessons/format/problem/family.ts'
import { familiesOf } from '../../../src/lessons/format/problem/versionCells.ts'
import { CONSENSUS_RULES } from './consensusRules.ts'
import { CONSISTENCY_RULES } from './consistencyRules.ts'

const RULES = { ...CONSENSUS_RULES, ...CONSISTENCY_RULES }

export const { lessons } = loadCourse('lessons')

export const FAMILIES = lessons.flatMap((lesson) =>
  familiesOf(lesson).map((family) => {
    const first = cellsOf(lesson)
      .filter((cell) => cell.kind === 'predict')
      .find(({ generated }) => generated?.family.id === family.id)
    const rule = RULES[family.id.replace(/^mixed-/, '')]!
    return {
      name: `${lesson.number} ${family.id}`,
      lesson,
      family,
      versions: first?.generated?.versions ?? [],
      keyByRule: (picture: View) =>
        keyOf(family.candidates.map((one) => rule(viewText(picture, { width: 74 }), one))),
    }
  }),
)
