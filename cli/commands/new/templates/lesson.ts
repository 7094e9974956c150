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

Open with a real incident or a practical problem.

\`\`\`predict id=prediction
What will happen?
- [ ] What most people expect :: Explain why this is wrong.
- [x] What happens :: Explain why.
\`\`\`

\`\`\`scenario id=run
cluster two-phase-commit tm rm1 rm2
request client tm begin tx=t1
deliver all
check AC1
----
\`\`\`

Explain the diagram in one sentence, and then ask the next question.
`
}
