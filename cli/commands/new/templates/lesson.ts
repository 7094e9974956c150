/** The template for a new lesson: a complete example with a prediction, a figure with controls, and a claim. */

export function lessonText(title: string, exercises: readonly string[] = []): string {
  return `---
title: ${title}
exercises: [${exercises.join(', ')}]
sources:
  - Gray, Notes on Data Base Operating Systems, 1978, section 5.8.3
---

A shop sends a payment to a bank. The reply is slow, so the shop retries.

\`\`\`predict id=prediction
How many times does the bank book the payment?
- [ ] Once: it was one payment :: The bank receives two requests and has to detect the duplicate.
- [x] That depends on the bank :: It books the payment once only if it remembers the first request.
\`\`\`

This bank books every request. Step through the failure, and then switch deduplication on:

\`\`\`scenario id=careless
# Figure: A retry books the payment twice
# Controls: rule.isNew "Deduplicate requests"
# If correct: The bank recognizes the payment's id, so it books nothing the second time.
# Setup: Ann asks the shop to pay for one order.
cluster deposit shop bank rule.isNew=always
request ann shop pay id=o1

#2: The shop sends the payment, and the bank books it.
#3: The shop's timer fires before the reply arrives, so it retries.
#4: The bank takes the retry for a new payment, and books it again.
explore EffectOnce dups=1
----
\`\`\`

A bank that stores the id of each payment is safe in every schedule with one duplicate:

\`\`\`scenario id=careful occurs=retry,effect
# Figure: A bank that deduplicates books the payment once
cluster deposit shop bank
request ann shop pay id=o1
explore EffectOnce dups=1
----
\`\`\`

\`\`\`claim id=${claimId(title)} verdict=false literal=careless:EffectOnce fixed=careful:EffectOnce
"One payment, one booking."
----
A retry is safe only if the receiver deduplicates it.
\`\`\`
`
}

export function claimId(title: string): string {
  return `${title.toUpperCase().replaceAll(' ', '-')}-1`
}
