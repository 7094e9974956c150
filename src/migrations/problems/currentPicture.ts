/** The first recorded problems kept the marks with which `show state` highlights the latest step. */

import { withoutChangeMarks } from '../../core/base/views/changeMarks.ts'
import type { View } from '../../core/base/views/view.ts'

export function currentPicture(recorded: View): View {
  return withoutChangeMarks(recorded)
}
