/** The rules of the task, each with the first hint for an answer that breaks it. */
export const coordinatorRules = {
  prepare: {
    says: 'On `begin`, immediately send `prepare` to every participant.',
    hint: 'ctx.broadcast sends to all participants. Every begin needs it, even while other transactions are open.',
    section: 'The prepare phase and the commit phase',
    card: 'send PREPARE to every participant',
  },
  commit: {
    says: 'Decide commit as soon as every participant has voted yes, and never without all of those votes.',
    hint: 'Keep the names of the yes voters for each tx. A vote can arrive twice, and in any order.',
    section: 'The prepare phase and the commit phase',
    card: 'if it was a yes, and `votes` now has every participant',
  },
  no: {
    says: 'Decide abort as soon as a no arrives.',
    hint: 'One no is enough, whichever votes came before it.',
    section: 'The prepare phase and the commit phase',
    card: 'else on a no or a timeout',
  },
  patience: {
    says: 'Otherwise, abort only after a crash or after waiting more than 60 ms for the votes.',
    hint: 'Give each transaction its own timer. An inquire, a duplicate or another transaction is no reason to abort.',
    section: 'What a 2PC node does on a timeout',
    card: 'else on an inquiry',
  },
  finish: {
    says: 'Unless you crash, output `decide`, reply to the client, and send the `decision` to every participant whose yes you had received, all within 5 seconds of `begin`.',
    hint: 'Arm one timer per tx in begin and leave it running. Commit, no and timeout all need the same steps, with the from and op of that begin.',
    section: 'The prepare phase and the commit phase',
    card: 'send the `decision` to every participant',
  },
  final: {
    says: 'A decision is final: every output, message and reply must report the same one, even after a crash.',
    hint: 'Write and sync the decision before you reveal it, and stop collecting votes for that tx. Keep a commit record, however old, until every participant has sent ack.',
    section: 'Durable votes and decisions',
    card: 'fsync before announcing',
  },
  inquire: {
    says: 'Answer an `inquire` about a decided transaction within 3 seconds, unless its sender has already sent `ack`.',
    hint: 'Look the decision up on the disk, and answer every inquire, not only the first.',
    section: 'In-doubt transactions and blocking',
    card: 'if it has a `decision`: reply with it',
  },
  unknown: {
    says: 'Answer within the same time if you have no record of the transaction.',
    hint: 'Without a record, tm cannot have told anyone to commit. Which decision is safe?',
    section: 'Durable votes and decisions',
    card: "else if it isn't collecting `votes`",
  },
  resume: {
    says: 'If a crash interrupted the transaction, decide it within 5 seconds of an `inquire`.',
    hint: 'After a restart, either abort an undecided transaction or resume it with a new timer.',
    section: 'Durable votes and decisions',
    card: "else if it isn't collecting `votes`",
  },
}

export const RECOVERY = {
  says: 'Once all nodes and the network work again, every participant that has voted must decide within 20 seconds.',
  hint: 'Keep retrying for as long as the outage lasts. If you back off, cap the interval well below 20 seconds.',
}

/** The same rule, for a participant that has stopped asking. */
export const keepAsking = {
  says: RECOVERY.says,
  hint: 'tm answered every inquire, but the participant had stopped asking about this tx. Only its own decision may cancel the timer, and start has to arm it again.',
  section: 'In-doubt transactions and blocking',
}

export const participantRules = {
  vote: {
    says: 'On the first `prepare`, immediately send and output your vote as `votes` dictates, unless the transaction is already aborted.',
    hint: 'Check that your record belongs to exactly this tx, then call both ctx.output and ctx.send.',
    section: 'The prepare phase and the commit phase',
    card: 'else vote now',
  },
  sameVote: {
    says: 'Never change your vote, even after a crash.',
    hint: 'Write and sync every vote, also a no, before you output or send it. Keep the record, and read it back in start.',
    section: 'Durable votes and decisions',
    card: 'fsync before voting',
  },
  inDoubt: {
    says: 'Commit only when you are told to, and after a yes, abort only when you are told to.',
    hint: 'A participant in doubt can only ask. Neither a timeout nor the outcome of another tx reveals the decision.',
    after: {
      crash:
        'A participant in doubt can only ask. Neither a timeout, a restart nor the outcome of another tx reveals the decision.',
    },
    section: 'In-doubt transactions and blocking',
    card: 'if in doubt: keep the lock',
  },
  apply: {
    says: 'When the `decision` arrives for a transaction that you voted on, output `decide` immediately if you have not done so yet.',
    hint: 'Can you still find the transaction? Commit and abort both need the output.',
    after: {
      crash:
        'Can you still find the transaction, also after a restart? Commit and abort both need the output.',
    },
    section: 'The prepare phase and the commit phase',
    card: 'else log the decision',
  },
  final: {
    says: 'Never output a different decision.',
    hint: 'Output the decision in the message, and never overwrite a stored one.',
    section: 'Durable votes and decisions',
    card: 'if it already has an outcome',
  },
  name: {
    says: 'Use each `tx` exactly as you received it, even after a restart.',
    hint: 'A tx can be empty, or contain spaces and punctuation. To get it back from a disk key, cut off your prefix instead of splitting the key.',
  },
  ack: {
    says: 'If you send `ack`, first make the decision durable, because `tm` may then forget a commit and answer a late `inquire` with abort.',
    hint: 'Write and sync the decision before you send ack, and keep the record so that you can ignore a later abort.',
    section: 'Forgetting a decision',
  },
}
