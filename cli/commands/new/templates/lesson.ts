/** The template for a new lesson, with one prediction and one scenario for the author to adapt. */

export function lessonText(title: string, exercises: readonly string[] = []): string {
  return `---
title: ${title}
unit: Tools
needs: []
exercises: [${exercises.join(', ')}]
sources:
  - Gray, Notes on Data Base Operating Systems, 1978, section 5.8.3
---

Begin with a situation from somebody's work.

\`\`\`predict id=prediction
What will happen?
- [ ] What most people expect :: Say why it is not so.
- [x] What happens :: Say why.
\`\`\`

\`\`\`scenario id=run
cluster two-phase-commit tm rm1 rm2
request client tm begin tx=t1
deliver all
check AC1
----
\`\`\`

Say in one sentence what the picture means, and ask the next question.
`
}
