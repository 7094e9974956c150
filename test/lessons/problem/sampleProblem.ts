/** A small lesson with one generated problem, and the means to vary and record it. */
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { auditProblems } from '../../../src/lessons/problem/auditProblems.ts'

export const SOURCE = `---
title: Reads
unit: Tools
---

\`\`\`problem id=read draws=90
Can Bob's read return a? Can it return b?
----
cluster abd s1 s2 s3
2 times: request {id} {x} put value={id}; deliver put; scatter {2..5};
  scatter loss=1; crash {x}; restart {x}
show cluster
each a|b
request bob s1 get; deliver get; drop query {s2|s3}; deliver all
does get_ok@bob:value={?}
mistake count>=1 :: A replica isn't enough.
----
The newest value in a majority wins.
\`\`\`
`

export function audit(source: string, recorded: string | null = null, updates = true) {
  return auditProblems(parseLesson('01-reads.md', source, recorded), recorded, SESSION_INPUT, updates)
}

export const RECORDED = audit(SOURCE).text!

export const LESSON = parseLesson('01-reads.md', SOURCE, RECORDED)

export const versionsIn = (text: string | null) => JSON.parse(text!).problems[0].versions
