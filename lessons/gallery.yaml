# The gallery: a title, a sentence, a lesson and at least two steps for every built-in protocol. Three make a guided tour.
#
#   lesson    the lesson's id, and optionally #the-anchor of a section
#   cluster   the nodes and settings that follow "cluster PROTOCOL"
#   ignores   the properties that the protocol doesn't promise, and that its runs here don't report
#   cards     "folded" or "none" leaves the stage to the protocol's own picture
#
# A step continues the run of the previous one.
#
#   button    the invitation that leads to the step
#   with      starts a new run instead, with these further settings
#   diagram   the types of the messages to draw, if the step plays on a space-time diagram
#   setup     commands that are skipped over, separated by semicolons
#   play      commands that the visitor watches, with derived narration; or a list of "do" and "says", to narrate them
#   violates  the properties that have been violated when the step ends, which a test checks
#   says      what has happened, in the words and numbers of the final picture, and in at most three lines of a terminal

deposit:
  title: Retries and idempotency
  says: A shop asks a bank to book a payment, and retries until the bank confirms it.
  lesson: first-faults
  cluster: delay=10
  steps:
    - play: request ann shop pay id=o1; run 22ms
      says: >-
        Ann pays for order o1. The bank books 10 and notes o1 in its ledger. Its confirmation is on the way, so the
        shop still lists o1 as unconfirmed. What if the network loses it?
    - button: Lose the confirmation
      play: drop added; run 125ms
      says: >-
        The shop can't tell a lost request from a lost reply, so it times out and retries. The bank finds o1 in its
        ledger and only confirms it again. The balance stays at 10.
    - button: Try a bank that doesn't check
      with: rule.isNew=always
      setup: request ann shop pay id=o1; run 22ms
      play: drop added; run 115ms
      violates: EffectOnce
      says: >-
        The same reply is lost, but this bank books every request that it receives. Its ledger has o1 twice, and its
        balance is 20. A retry is safe only if the receiver deduplicates it.

two-generals:
  title: The two generals
  says: Two generals must attack together, but any letter between them may be lost.
  lesson: first-faults#the-two-generals-problem
  cluster: letters=3 delay=10
  steps:
    - play: request king north plan; run 31ms
      says: >-
        North proposes the attack, and south confirms. North now commits to it and sends a last letter, for which
        south is waiting.
    - button: Lose the last letter
      play: drop letter; run 20ms
      violates: Together
      says: >-
        North attacks alone. More letters wouldn't help, because the sender of the last one never knows whether it
        arrived.

lamport-clocks:
  title: Lamport clocks
  says: Each node keeps one counter, so that a cause always has a smaller timestamp than its effect.
  lesson: order#lamport-clocks
  ignores: StrongClockCondition
  steps:
    - play: request user carl act; run 2ms; request user ann tell to=bob; run 3ms
      says: >-
        Carl does something on his own, so his clock is 1. Ann sends Bob a message stamped 1, and Bob moves his clock
        past that stamp, to 2. The table lists each node's events by their stamps.
    - button: Have Bob write to Carl
      play: request user bob tell to=carl; run 3ms
      says: >-
        Bob sends at 3, so Carl's clock jumps from 1 to 4. A smaller timestamp doesn't prove a cause, though: Carl's
        event 1 never influenced Bob's event 2.

vector-clocks:
  title: Vector clocks
  says: Each node keeps a counter for every node, so timestamps reveal which events are concurrent.
  lesson: order#vector-clocks
  steps:
    - play: request user carl act; run 2ms; request user ann tell to=bob; run 3ms
      says: >-
        The three numbers count the events of Ann, Bob and Carl. Bob hears from Ann and reaches 1 1 0, while Carl acts
        alone and has 0 0 1. Neither vector covers the other, so those events are concurrent.
    - button: Have Bob write to Carl
      play: request user bob tell to=carl; run 3ms
      says: >-
        Carl takes the maximum of each entry and counts his own event, which gives 1 2 2. His clock now includes Ann's
        event, although she never wrote to him.

causal-broadcast:
  title: Causal broadcast
  says: A group chat in which nobody sees an answer before its question.
  lesson: order#causal-broadcast
  steps:
    - play: request user ann write text=question; run 1ms; delay post carl by 20ms; run 2ms
      says: >-
        Ann posts a question. Bob receives it at once, but Carl's copy is delayed. Each tile counts the posts that its
        node has shown from each author, so Carl's count for Ann is still 0.
    - button: Have Bob answer
      play: request user bob write text=answer; run 25ms
      says: >-
        The answer reached Carl first, but its counts showed that he had missed a post. In the list of events, newest
        first, he holds it back, shows the question, and only then shows the answer.

chandy-lamport:
  title: Chandy-Lamport snapshots
  says: Markers let an auditor count the money in two accounts while payments are still in flight.
  lesson: order#distributed-snapshots
  steps:
    - play: request user ann pay to=bob; run 1ms; delay payment by 10ms; request auditor bob record; run 2ms
      says: >-
        Ann's payment of $10 is still in flight when Bob records his $100. His marker makes Ann record her $90, so
        neither balance includes the payment. Will the snapshot find it?
    - button: Let the payment arrive
      play: run 15ms
      says: >-
        Channels are FIFO, so the payment arrives before Ann's marker, while Bob is still recording her channel. He
        adds it to his snapshot, and the total is $200.
    - button: Let the marker overtake it
      with: network=bag
      play: request user ann pay to=bob; run 1ms; delay payment by 10ms; request auditor bob record; run 17ms
      violates: SnapshotTotal CompleteCut
      says: >-
        Without FIFO, Ann's marker arrives first, and Bob stops recording. The payment raises his balance to $110, but
        the snapshot adds up to only $190.

dual-write:
  title: Dual writes
  says: An order service calls the inventory inside a local transaction, and hopes that both commit.
  lesson: two-phase-commit#dual-writes
  steps:
    - play: request client orders place tx=t1; run 2ms
      says: >-
        The order service opens transaction t1 and asks the inventory to deduct an item. The inventory commits, which
        leaves a stock of 9, and its reply is on the way.
    - button: Lose the reply
      play: drop deducted; run 105ms
      violates: AC1
      says: >-
        The order service times out, so t1 is “rolled back” there, but stays “committed” at the inventory. An item is
        gone, and there is no order for it.

two-phase-commit:
  title: Two-phase commit
  says: A coordinator collects a vote from every participant, and then tells them all to commit or abort.
  lesson: two-phase-commit
  cluster: tm rm1 rm2 rm3 delay=15
  steps:
    - play: request client tm begin tx=t1; run 32ms
      says: >-
        The coordinator, tm, asks for votes on transaction t1. The participants, rm1 to rm3, vote Yes: each is now
        “prepared”, locks its row a, and waits for the decision. What if the coordinator dies right now?
    - button: Crash the coordinator
      play: crash tm; run 130ms
      violates: NonBlocking
      says: >-
        The participants are in doubt. They can't tell whether tm decided before it crashed, so they hold their locks
        until it returns. Why don't they just give up?
    - button: Let them give up after a timeout
      with: rule.inDoubt=abort
      setup: request client tm begin tx=t1; run 32ms
      play: run 15ms
      says: >-
        In this new run, a participant aborts if it waits too long. The coordinator has just decided to commit, but
        rm3 doesn't know yet. What if it never hears?
    - button: Cut off rm3
      play: partition rm3 | tm rm1 rm2; run 190ms
      violates: AC1
      says: >-
        While the others commit, rm3 times out and aborts. Giving up is worse than blocking, so a participant that has
        voted Yes must wait.

commit-recovery:
  title: Presumed abort
  says: Two-phase commit in which a coordinator with no record of a transaction answers “abort”.
  lesson: recovery#presumed-abort-and-presumed-commit
  steps:
    - play: run 1ms
      says: >-
        The participants, rm1 and rm2, have voted Yes, so they are “prepared” and in doubt. The coordinator, tm,
        hasn't written anything to its log yet.
    - button: Crash and restart the coordinator
      play: crash tm; run 5ms; restart tm; run 205ms
      violates: NonBlocking
      says: >-
        The participants were blocked while tm was down. It restarts with “no record” of the transaction, so it can't
        have committed. It answers their inquiries with abort, which frees them.

standby-commit:
  title: Commit with a standby coordinator
  says: Two-phase commit with a second coordinator that takes over when the first goes silent.
  lesson: paxos-commit#a-standby-coordinator
  steps:
    - play: run 1ms
      says: >-
        The participants, rm1 and rm2, have voted Yes, so they are “prepared” and in doubt. The standby's timer runs
        while it waits for a decision from the coordinator, tm.
    - button: Crash the coordinator
      play: crash tm; run 110ms
      says: >-
        The standby times out, collects the votes again and commits. That works here, but it can't tell a dead
        coordinator from a slow one, so it can't safely abort when a vote is missing.

paxos-commit:
  title: Paxos Commit
  says: Three coordinators agree on each participant's vote, so losing one of them blocks nobody.
  lesson: paxos-commit
  steps:
    - play: run 1ms
      says: >-
        The participants, rm1 and rm2, vote Yes and are “prepared”. Unlike in two-phase commit, they send their votes
        to all three coordinators, of which tm1 is the leader.
    - button: Crash the leader
      play: crash tm1; run 120ms
      says: >-
        After a timeout, tm2 starts ballot 1. It learns both votes from a majority of the coordinators, and commits
        without tm1.

tcommit:
  title: The specification of atomic commit
  says: The rules that any commit protocol must obey, as one node with no messages.
  lesson: exploring#specifications-and-invariants
  steps:
    - play: fire spec next pick=0; fire spec next pick=1
      says: >-
        The node “spec” holds the states of three participants: rm1 and rm2 have prepared, and rm3 is still working.
        Any of them may still abort, but none may commit until all have prepared.
    - button: Have the third one prepare
      play: >-
        fire spec next pick=2; fire spec next pick=0 pick=1; fire spec next pick=1 pick=1; fire spec next pick=2
        pick=1; expect announced decide decision=commit
      says: >-
        With all three prepared, rm1 may commit. After that nobody may abort, so all end up committed. A protocol is
        correct if every one of its runs corresponds to such moves.

two-phase-lamport:
  title: Two-phase commit, as in TLA+
  says: A model without disks or crashes, small enough to check every state.
  lesson: exploring#exploring-the-state-space
  steps:
    - play: fire rm1 prepare; fire rm2 prepare; deliver Prepared tm from rm1; deliver Prepared tm from rm2
      says: >-
        Participants rm1 and rm2 prepare, and the coordinator, tm, lists their Yes votes. It may commit only when it
        has also heard from rm3, which is still working.
    - button: Have rm3 abort
      play: fire rm3 chooseToAbort; fire tm abort; deliver Abort rm1; deliver Abort rm2
      says: >-
        A participant that hasn't prepared may abort on its own. The coordinator can then only abort, and the prepared
        participants follow it.

three-phase-commit:
  title: Three-phase commit
  says: An extra phase lets the participants finish without the coordinator, if crashes are detected perfectly.
  lesson: three-phase-commit
  cluster: mayStop=c
  steps:
    - play: >-
        request client c begin; deliver begin; deliver canCommit p1; deliver canCommit p2; deliver vote c from p1;
        deliver vote c from p2; deliver preCommit p1; deliver preCommit p2
      says: >-
        The participants, p1 and p2, vote Yes. Before it commits, the coordinator, c, sends PreCommit, which tells
        them that the vote was unanimous. All three are now “preCommitted”.
    - button: Stop the coordinator
      play: fire c stop; deliver all
      says: >-
        The failure detector reports that c has stopped, so it is “believed down”. The participants compare their
        states, find that they are both “preCommitted”, and commit without it.

inquiry-commit:
  title: An extra round before the vote
  says: Asking “can you commit?” before two-phase commit adds a phase, but doesn't prevent blocking.
  lesson: three-phase-commit#an-extra-round-before-the-vote
  steps:
    - play: run 3ms
      says: >-
        The coordinator, c, first asks whether the participants could commit, and then asks for their binding votes.
        Both vote Yes and are in doubt.
    - button: Crash the coordinator
      play: crash c; run 10ms
      violates: NonBlocking
      says: >-
        Both participants stay “prepared” and in doubt, exactly as in two-phase commit. An extra round helps only if
        it comes between the vote and the decision.

xa:
  title: XA transactions
  says: >-
    A transaction manager runs two-phase commit across databases, and recovers the branches that a crash leaves
    behind.
  lesson: xa
  cluster: tm1 rm1 rm2
  steps:
    - play: run 1ms
      says: >-
        The manager, tm1, asks the databases rm1 and rm2 to prepare their branches of its first transaction, tm1-1.
        Both do, and hold their locks until it decides.
    - button: Crash and restart the manager
      play: crash tm1; run 10ms; restart tm1; run 6ms
      violates: NonBlocking
      says: >-
        The branches were blocked while tm1 was down. After its restart, it asks each database for prepared branches,
        and finds no commit record for them, so tm1-1 ends in “abort”.

outbox:
  title: Transactional outbox
  says: A service writes a change and its event in one transaction, and a relay publishes the event later.
  lesson: outbox#the-transactional-outbox
  ignores: AtOnce
  steps:
    - play: request client orders pay tx=t1; run 3ms
      says: >-
        The order service commits payment t1, together with an event in its outbox. The event hasn't reached the
        broker yet.
    - button: Crash and restart the service
      play: crash orders; run 5ms; restart orders; run 25ms
      says: >-
        The outbox is on disk, so the relay publishes the event after the restart. The stock service applies it, and
        records it in its inbox to detect duplicates.

half-message:
  title: Half messages
  says: A broker hides a message until the sender's local transaction has committed.
  lesson: outbox
  ignores: AtOnce
  steps:
    - play: request client orders pay tx=t1; run 2ms
      says: >-
        The order service sends its event before it commits payment t1. The broker stores it as a half message, which
        the stock service can't see.
    - button: Crash the service before it commits
      play: crash orders; run 5ms; restart orders; run 60ms
      says: >-
        The broker hears nothing, so it asks the restarted service about t1. The payment never committed, so the
        broker discards its half message, and the stock service's tile stays empty.

tcc:
  title: Try, Confirm, Cancel (TCC)
  says: Each service reserves what a transaction needs, and a coordinator then confirms or cancels every reservation.
  lesson: tcc
  steps:
    - play: request ann app begin tx=t1; run 2ms
      says: >-
        In the Try phase, the shop reserves one item and the bank reserves 30. Neither holds a lock, so the rest
        remains available to others.
    - button: Crash and restart the coordinator
      play: crash app; run 5ms; restart app; run 5ms
      violates: NonBlocking
      says: >-
        The reservations were blocked while the coordinator, app, was down. It restarts, finds no decision in its log,
        and cancels both, so “reserved” is 0 again.

saga:
  title: Sagas
  says: A trip is booked one service at a time. If a step fails, the earlier ones are undone by compensations.
  lesson: saga
  cluster: trip flight hotel car amounts=1,1,0
  steps:
    - play: request client trip begin; run 7ms
      says: >-
        In saga s1, the orchestrator, trip, books the flight and the hotel, but the car is refused, as the amount left
        is 0. It begins to undo the bookings in reverse order, at step 2. What if it dies halfway?
    - button: Crash the orchestrator
      play: crash trip; run 10ms
      says: >-
        The hotel's booking is “undone”, so its amount of free rooms is 1 again, but the flight is still “done”. Every
        step has committed on its own, so other customers can see this half-finished trip.
    - button: Restart the orchestrator
      play: restart trip; run 8ms
      says: >-
        The orchestrator reads its saga log and repeats the last compensation, which the hotel recognizes as a
        duplicate. It then cancels the flight, so both show “undone”.

saga-choreography:
  title: Choreographed sagas
  says: A saga with no orchestrator, in which each service passes the work to its neighbor.
  lesson: saga#choreography
  cluster: amounts=1,1,0
  steps:
    - play: request client flight begin; run 2ms
      says: >-
        In saga s1, the flight service books its last seat, which leaves an amount of 0, and notifies the hotel. The
        hotel does the same, and notifies the car rental. No node knows the state of the whole trip.
    - button: Find that no car is left
      play: run 10ms
      says: >-
        The car is “refused”, and the refusal travels back along the chain. The hotel and then the flight show
        “undone”, and each has its amount of 1 back.

seata-at:
  title: Seata's AT mode
  says: >-
    In this simplified model, a database commits its part at once, and keeps an undo log in case the global
    transaction fails.
  lesson: tcc#seatas-at-mode
  steps:
    - play: request ann tc begin tx=t1 amount=30 fails=true; run 2ms
      says: >-
        The bank commits a withdrawal of 30 locally, and notes “100 to 70” in its undo log. The coordinator, tc, holds
        a global lock on the row for this transaction, t1, which is about to fail.
    - button: Read the balance now
      play: request bob bank read; run 10ms
      says: >-
        Bob reads 70, just before the undo log restores 100. The global lock keeps out other writers, but it doesn't
        prevent a dirty read.

leases:
  title: Leases
  says: >-
    A cache may answer reads on its own for a limited time, during which the server promises not to change the value.
  lesson: leases
  ignores: NeverWaits
  steps:
    - setup: request bob server put value=old; run 3ms
      play: request ann a get; run 5ms; request ann a get; run 3ms
      says: >-
        Cache a fetches the value, “old”, with a 40 ms lease, and answers Ann's second read by itself. Before a write,
        the server must recall that lease. What if it can't reach a?
    - button: Cut off a, and write
      play: partition a | server b; request bob server put value=new; run 10ms
      says: >-
        The recall is lost, so the server lists Bob's value, “new”, under blocked writes. Cache a still holds its
        lease, and may still be serving “old”.
    - button: Wait for the lease to expire
      play: run 30ms
      says: >-
        The cache stops using its copy shortly before the server considers the lease over, and only then does the
        write proceed. A lease limits the wait without needing a message.
    - button: Try a server that doesn't wait
      with: rule.mayWrite=at-once
      setup: request bob server put value=old; run 3ms; request ann a get; run 8ms
      play: partition a | server b; request bob server put value=new; run 3ms; request ann a get; run 3ms
      violates: NoStaleReadUnderLease Linearizable
      says: >-
        Cache a is cut off again, but this server writes at once. Bob's write has completed, yet Ann then reads the
        old value from the cache.

write-lease:
  title: Write leases
  says: One node at a time holds a numbered lease that allows it to write.
  lesson: leases#leases-as-locks
  steps:
    - play: request ann a put value=A; run 8ms
      says: >-
        Node a obtains a lease from the server, numbered with token 1, and writes A under it. Nobody else may write
        until that lease ends.
    - button: Crash the holder, and write at b
      play: crash a; request bob b put value=B; run 42ms
      says: >-
        The server can't tell whether a is dead, so b has to wait until the lease expires, as the chart shows. It then
        gets token 2 and writes B.

fencing-token:
  title: Fencing tokens
  says: Every lease has a number, and the storage rejects a write with a lower number than it has already seen.
  lesson: leases#leases-as-locks
  steps:
    - play: request ann a put value=A; run 3ms; delay write by 60ms
      says: >-
        Worker a acquires the lock with token 1 and sends its write. The network delays that write for longer than the
        lease lasts.
    - button: Let b take the lock and write
      play: run 45ms; request bob b put value=B; run 16ms
      says: >-
        The lease expires, and b writes B with token 2. When the delayed write arrives with token 1, the storage
        refuses it and keeps B, although a still believes that it is “holding” the lock.

lock-store:
  title: A lock that expires
  says: Two workers increment a counter under a lock that expires, so that a dead worker can't hold it forever.
  lesson: locks
  steps:
    - play: run 3ms
      says: >-
        Ann gets the lock with token 1 and reads the counter, which is the store's value, while Bob waits. What if she
        stalls now, as in a long garbage collection?
    - button: Pause Ann
      play: pause ann; run 46ms
      says: >-
        Her lock expires. Bob gets it with token 2, and raises the store's value to 1. Ann has noticed nothing, and
        her tile still says “holding”.
    - button: Resume Ann
      play: resume ann; run 3ms
      says: >-
        Ann writes the result of her old read. The store has already seen token 2, so it refuses token 1, and she has
        to start over. That number is a fencing token.
    - button: Try a store that ignores tokens
      with: rule.accepts=always
      setup: run 3ms; pause ann; run 46ms
      play: resume ann; run 3ms
      violates: NoLostUpdate FencedMonotonic CountedOnce
      says: >-
        Ann resumes after the same pause, and this store accepts her late write. Both workers are done with an
        increment, but the store's value is 1. The lock alone didn't protect it.

redlock:
  title: Redlock
  says: A worker holds a lock once a majority of independent servers have granted it.
  lesson: locks#safe-release-failover-and-redlock
  cluster: ann bob s1 s2 s3 workMs=30 retryMs=5
  steps:
    - play: run 3ms
      says: >-
        Ann and Bob ask all three servers for the lock. Ann's requests arrive first, and two grants are a majority, so
        she is “holding” it. Each server will expire her grant at 41 ms on its own clock.
    - button: Make two clocks jump ahead
      play: clock s2 +40ms; clock s3 +40ms; run 8ms
      violates: SingleBelief
      says: >-
        The clocks of s2 and s3 jump 40 ms ahead, so Ann's grant expires early there, and Bob's retry wins that
        majority. Both workers' tiles now say “holding”.

lock-failover:
  title: A lock across a failover
  says: A lock is stored on a master, whose replica can be promoted.
  lesson: locks#safe-release-failover-and-redlock
  steps:
    - play: run 4ms
      says: >-
        Ann asks for the lock. This master copies it to the replica before it answers, so the lock would survive a
        failover. Redis, by default, doesn't wait.
    - button: Replicate asynchronously, and fail over
      with: rule.awaitsCopy=never
      play: >-
        fire ann attempt; deliver set master; deliver yes ann; drop copy; crash master; request sentinel replica
        promote; run 5ms
      violates: SingleBelief
      says: >-
        The master grants Ann the lock and crashes, and its copy for the replica is lost. The promoted replica has
        never heard of her, so it grants the lock to Bob as well.

row-locks:
  title: Row locks
  says: Two transactions increment the same database row, and a lock makes them take turns.
  lesson: locks
  steps:
    - play: run 2ms
      says: >-
        Ann and Bob both want to read the counter and add 1. Ann locks the row first and reads 0,
        so the database lists Bob as waiting.
    - button: Let Ann commit
      play: run 10ms
      says: Her commit releases the lock. Bob reads her value, 1, and writes 2, so neither update is lost.

two-phase-locking:
  title: Two-phase locking
  says: Transactions lock everything that they read or write, and hold the locks until they commit.
  lesson: serializability#two-phase-locking
  steps:
    - play: run 2ms
      says: >-
        Each row is an hour in a meeting room. Ann wants to book hour 9, and Bob hour 10, which would overlap. Each
        finds no rows nearby, and holds a shared lock on the hours checked: 8-10 and 9-11.
    - button: Let both try to book
      play: run 20ms
      says: >-
        Each write waits for the other's lock, which is a deadlock. The database aborts Bob, whose retry sees Ann's
        meeting and books nothing. The only row is 9=1: hour 9 is booked.

mvcc:
  title: MVCC and snapshot isolation
  says: A write adds a new version of a row, so each transaction can read a snapshot of the past without locking.
  lesson: serializability#mvcc-and-snapshots
  cards: folded
  steps:
    - with: job=count level=snapshot
      play:
        - do: run 2ms
          says: >-
            Ann and Bob each want to add 1 to a counter in row 1. Both take a snapshot at timestamp 0, when it is
            empty.
        - do: run 2ms
          says: >-
            Ann commits first, which adds a version at timestamp 1. Bob's snapshot lacks it, so his write to that row
            is aborted.
      says: >-
        Ann has committed, and Bob is aborted. Her version lies to the right of his line, so he never saw it, and his
        write would have erased her update.
    - button: Let Bob retry
      play:
        - do: run 2ms
          says: Bob retries with a new snapshot. His line moves past Ann's version, so he reads the value 1.
        - do: run 2ms
          says: He commits the value 2, as another version of the same row.
      says: >-
        The row now has two versions, and the database keeps both: that is multiversion concurrency control (MVCC).
        Each client reads only the versions to the left of its line, so nobody waited for a lock.
    - button: Have them write different rows
      with: level=snapshot
      play:
        - do: run 2ms
          says: >-
            Now they want the same room for two hours: Ann from 9, and Bob from 10. Both snapshots show no bookings.
        - do: run 2ms
          says: A booking is a row named after its hour. Ann writes row 9 and Bob writes row 10, so both may commit.
      violates: Serializable
      says: >-
        The room is double-booked from 10 to 11. Each booking lies to the right of the other client's line, so neither
        saw the other. Snapshot isolation only checks for writes to the same row, and misses this write skew.
    - button: Raise the level to serializable
      with: ""
      play:
        - do: run 2ms
          says: Again both see a free room, but this time the database remembers which hours each of them has read.
        - do: run 2ms
          says: Ann commits row 9. Each client has now missed the other's booking, so the database aborts Bob.
      says: >-
        Only Ann has the room, and Bob is aborted. Serializable snapshot isolation (SSI) also tracks what each
        transaction has read, and aborts one if each missed the other's write. Reads still take no locks.

percolator:
  title: Percolator
  says: A client coordinates its own two-phase commit, and one of the rows records the decision.
  lesson: percolator
  cluster: ann carl oracle acct1 acct2 laterMs=20 retryMs=10
  cards: folded
  steps:
    - play:
        - says: >-
            Ann wants to move money between two rows, acct1 and acct2. Either both balances must change, or neither.
        - do: run 6ms
          says: She takes a snapshot at timestamp 7, and reads the balances 10 and 2.
        - do: run 3ms
          says: >-
            She locks each row and stores its new balance, which nobody may read yet. The first lock is the primary.
        - do: run 4ms
          says: >-
            She gets timestamp 8, and replaces the primary lock with a committed version. This one write decides the
            transfer.
        - do: run 3ms
          says: Then she commits acct2 in the same way.
      says: >-
        The balances were 10 and 2, and from timestamp 8 they are 3 and 9. Ann locked both rows, and then committed
        them one at a time. What if she crashes between the two commits?
    - button: Crash Ann between the commits
      with: ""
      setup: run 13ms
      play:
        - do: crash ann
          says: In this new run, Ann has committed acct1, the primary. She crashes, and leaves acct2 locked.
        - do: run 13ms
          says: >-
            Another client, Carl, wants to read both balances. He reads 3 from acct1, but runs into the lock on acct2.
        - do: run 11ms
          says: The lock names its primary, so Carl checks acct1. It is committed, so he commits acct2 for Ann.
        - do: run 4ms
          says: Now he can read the new balance of acct2.
      says: >-
        Carl has rolled the transfer forward: both rows are committed at timestamp 8, and he reads 3 and 9. Nobody had
        to wait for Ann to return, because the primary row records the decision.
    - button: Crash Ann before she commits
      with: ""
      setup: run 9ms
      play:
        - do: crash ann
          says: In this new run, Ann has locked both rows, but crashes before she commits either.
        - do: run 15ms
          says: Carl runs into the primary lock on acct1, and waits for a while.
        - do: run 9ms
          says: The primary is still not committed, so he rolls it back. Now Ann can never commit.
        - do: run 10ms
          says: He rolls back acct2 as well, and reads the old balances.
      says: >-
        Both rows are rolled back, and Carl reads 10 and 2. Whenever Ann crashes, the primary row tells the next
        client whether to finish her transfer or undo it, so nobody sees half of it.

commit-wait:
  title: Commit wait
  says: As in Spanner, a server acknowledges a write only once its timestamp is certain to be in the past.
  lesson: ids-and-clocks#ordering-across-generators
  steps:
    - play: request ann s1 put value=A; run 12ms
      says: >-
        Clocks may be wrong by 4 ms. Server s1 stamps Ann's write with the latest time that it could be, 5, and waits
        out the uncertainty before it replies.
    - button: Set s2's clock back, and write there
      play: clock s2 -3ms; request bob s2 put value=B; run 12ms
      says: >-
        Bob's write began after Ann's had finished. Despite the slow clock it gets the higher timestamp, 14 against 5,
        although the servers never exchange a message.

hybrid-clocks:
  title: Hybrid logical clocks
  says: A timestamp combines the highest clock reading that a node has seen with a counter.
  lesson: leases
  cluster: ann bob
  ignores: StrongClockCondition
  steps:
    - play: clock ann +5ms; request user ann act; request user bob act; run 2ms
      says: >-
        Ann's clock is 5 ms ahead. She and Bob act at the same instant, and stamp their events 6,0 and 1,0: a clock
        reading and a counter.
    - button: Have Ann write to Bob
      play: request user ann tell to=bob; run 3ms
      says: >-
        The message is stamped 8,0, which is in Bob's future. He adopts that reading and raises the counter, to 8,1,
        so that receiving still comes after sending.

snowflake:
  title: Snowflake IDs
  says: A generator builds unique IDs from a timestamp, its worker number and a sequence number.
  lesson: ids-and-clocks#snowflake-ids
  cluster: g1
  steps:
    - setup: run 10ms
      play: request ann g1 next; run 2ms; request bob g1 next; run 2ms
      says: >-
        Ann's ID, 1110, reads 11-1-0: timestamp 11 ms, worker 1, sequence 0. Bob's is 13-1-0. The limit on disk is a
        time that g1 would wait for after a restart. What if its clock goes back to 11?
    - button: Set the clock back
      play: clock g1 -4ms; request carl g1 next; run 3ms
      says: >-
        The list of events shows the clock jump by -4 ms, but g1 keeps its last timestamp, 13, and raises the sequence
        instead. Carl gets 1311, or 13-1-1, rather than a duplicate of Ann's 1110.

id-segments:
  title: ID segments
  says: Generators reserve ranges of IDs from a database, and hand them out from memory.
  lesson: ids-and-clocks#database-segments
  steps:
    - play: request ann g1 next; run 5ms; request ann g2 next; run 5ms
      says: >-
        Each generator reserves 1,000 IDs on its first request, which raises the database's counter to 2000. So g1 has
        handed out 1 and g2 1001, and their unused IDs won't need the database.
    - button: Crash and restart g1
      play: crash g1; restart g1; request ann g1 next; run 5ms
      says: >-
        The generator has forgotten its range, so it reserves a new one and returns 2001. A crash leaves a gap, but
        never a duplicate.

fallback:
  title: Graceful degradation
  says: A checkout calls an optional service, and does without it if it doesn't respond.
  lesson: base#harvest-and-yield
  ignores: Harvest
  steps:
    - play: request ann shop checkout order=o1; run 5ms
      says: >-
        For Ann's checkout, the shop fetches suggestions from the advice service, and returns the complete page,
        “paid”.
    - button: Crash the advice service
      play: crash advice; request bob shop checkout order=o2; run 55ms
      says: >-
        The shop waits 50 ms, and then completes Bob's checkout without suggestions: “paid (degraded)”. It gives up part
        of the answer in order to stay available.

circuit-breaker:
  title: Circuit breaker
  says: After repeated timeouts, a shop stops calling a service, and probes it later.
  lesson: staying-available#circuit-breakers
  steps:
    - play:
        - do: crash advice
          says: At each checkout, the shop asks the advice service what else to suggest. Now that service crashes.
        - do: request ann shop checkout order=o1; request bob shop checkout order=o2; run 55ms
          says: Ann and Bob check out. The shop calls the service for each of them, and gets no answer.
      says: >-
        The advice service is down, so two checkouts each wait 50 ms in vain, and end “degraded”, without advice.
        Those failures turn the shop's breaker from closed to open.
    - button: Send another checkout
      play: request carl shop checkout order=o3; run 5ms
      says: With the breaker open, the shop doesn't call the service at all. Carl gets his degraded page in 2 ms.
    - button: Restart the service, and try later
      play: restart advice; run 200ms; request ann shop checkout order=o4; deliver checkout
      says: >-
        After 200 ms the breaker is half-open, and lets one call through as a probe. That is the request for Ann's new
        checkout, which is now on its way.
    - button: Deliver the probe
      play: run 5ms
      says: The service answers the probe, so the breaker is closed again, and Ann's page has its advice.

token-bucket:
  title: Token bucket
  says: A rate limiter admits a short burst, and then one call per interval.
  lesson: staying-available#rate-limiting
  steps:
    - play: request ann api call; request bob api call; request carl api call; run 3ms
      says: >-
        Three calls arrive together. The bucket holds two tokens, so Ann and Bob are admitted and Carl is refused. The
        tile measures the bucket in refill time, 10 ms per token, and it is now empty.
    - button: Wait 10 ms, and call again
      play: run 10ms; request carl api call; run 3ms
      says: >-
        By 14 ms, the bucket has gained 13 ms of refill. Carl's second call spends 10 of them on a token, which
        leaves 3, and is admitted.

retry-storm:
  title: Retry storm
  says: A service stalls briefly, and its callers' retries keep it overloaded afterward.
  lesson: staying-available#retry-storms
  cluster: payments stallMs=5000 attempts=3
  steps:
    - setup: run 10s
      play: run 3s
      says: >-
        The service can handle 100 calls a second. In the table, its load is 80, all answered in time (goodput), until
        a five-second stall begins. Goodput drops to 0, and the callers' retries triple the load to 240.
    - button: Skip to a minute after the stall
      setup: run 62s
      play: run 1s
      violates: Recovers
      says: >-
        The stall is long over, but the table still shows a load of 240 and a goodput of 0. Calls
        time out in the queue and are retried, so the overload sustains itself: a metastable failure.

sessions:
  title: Sessions behind a load balancer
  says: Instances of a service keep user sessions in a shared store, so any of them can serve any user.
  lesson: staying-available
  steps:
    - play: request ann balancer login; run 8ms
      says: >-
        The balancer routes Ann's login to its first instance, which is a. That instance saves her session in the store.
    - button: Crash her instance
      play: crash a; request ann balancer show; run 58ms
      says: >-
        The balancer times out and routes her to the second, which is b. It finds the session in the store, so Ann gets her
        basket without logging in again.

rolling-upgrade:
  title: Rolling upgrade
  says: During an upgrade, the old and the new version of a server must understand each other's messages.
  lesson: staying-available
  steps:
    - play: request ann new show; run 5ms
      says: >-
        The new version renames the price field from “cents” to “amount”. Here it asks the old server for a price, and
        still understands the old field, so Ann sees EUR 49.90.
    - button: Ask the old server instead
      play: request bob old show; run 5ms
      says: >-
        The new server replies with both fields, so the old one finds the price too, and Bob also sees EUR 49.90. The
        old field can be removed only when no old server is left.

reconciliation:
  title: Reconciliation
  says: A periodic job compares the records of two services, and reports what doesn't match.
  lesson: staying-available
  steps:
    - play: request ann payments pay order=o1; run 3ms
      says: >-
        Ann pays for order o1. The payment service notifies the stock service once, without retries, and the order
        ships.
    - button: Take a payment while stock is down
      play: crash stock; request bob payments pay order=o2; run 5ms; restart stock; run 1005ms
      says: >-
        Stock is down and misses the notification, so after its restart it has no o2, which payments has as paid. When
        the job next compares the records, it finds the gap: see “alarm o2” in the list of events.

last-writer-wins:
  title: Last writer wins
  says: Both replicas accept writes, and the write with the higher version replaces the other.
  lesson: base#multi-leader-replication-and-conflicts
  steps:
    - play: partition a | b; request ann a put value=A; run 2ms; request bob b put value=B; run 3ms
      says: >-
        The network is partitioned. Ann writes A at a and Bob writes B at b, and both writes are acknowledged. A
        version is a counter and the name of the replica: “1 a” and “1 b”.
    - button: Heal the network
      play: heal; run 100ms
      says: >-
        The replicas exchange their states and converge on B, because “1 b” beats “1 a”: a tie goes to the higher
        name. Ann's write disappears without an error.

g-counter:
  title: Grow-only counter
  says: Each replica counts its own increments, and the value is the sum of all the counts.
  lesson: base#lost-updates-and-counters
  steps:
    - play: partition a | b; request ann a add by=1; request bob b add by=1; run 5ms
      says: >-
        During a partition, each replica accepts one increment and counts it under its own name, as a:1 or b:1. Both
        show the value 1.
    - button: Heal the network
      play: heal; run 100ms
      says: >-
        The replicas merge by taking the maximum of each entry, and both show 2. Neither increment is lost, and
        merging again would change nothing.

pn-counter:
  title: Counter with decrements
  says: Two grow-only counters, one for increments and one for decrements, make a counter that can go down.
  lesson: base#lost-updates-and-counters
  steps:
    - play: partition a | b; request ann a add by=3; request bob b subtract by=1; run 5ms
      says: >-
        During a partition, a adds 3 and b subtracts 1. Replica b shows −1, because it can't check a limit without
        coordination.
    - button: Heal the network
      play: heal; run 100ms
      says: The replicas merge the increments and the decrements separately, and both arrive at 2.

or-set:
  title: Observed-remove set
  says: Every add gets a unique tag, and a remove affects only the tags that it has seen.
  lesson: base#sets-and-removal
  steps:
    - setup: request ann a add element=milk; run 5ms
      play: partition a | b; request ann a remove element=milk; request bob b add element=milk; run 5ms
      says: >-
        Both replicas had milk, added with the tag ann.1. During a partition, Ann removes that tag at a, while Bob
        adds milk again at b, with the tag bob.1.
    - button: Heal the network
      play: heal; run 95ms
      says: >-
        Ann's remove covers only the tag ann.1. Bob's tag, bob.1, survives the merge, so the value is milk on both
        replicas.

tombstones:
  title: Tombstones
  says: A delete leaves a marker, so that a replica that missed it can't bring the row back.
  lesson: base#garbage-collecting-tombstones
  steps:
    - play: partition a | b; request ann a remove element=milk; run 5ms
      says: During a partition, Ann deletes milk at a, which stores a tombstone. Replica b still has the row.
    - button: Heal the network
      play: heal; run 250ms
      says: >-
        The tombstone wins over b's row, so both values are empty. Once both replicas were known to have the
        tombstone, it was collected, which is why the tiles no longer show it.

read-repair:
  title: Read repair
  says: A read compares the replicas, and updates those that are stale.
  lesson: base#read-repair-and-hinted-handoff
  steps:
    - play: request ann a put value=A; run 1ms; drop write c; run 3ms
      says: >-
        Ann's write is sent to each replica once, as version “1 a”: the first write, made at a. The message to c is
        lost, and nobody retries it, so c stays empty.
    - button: Read the value
      play: request bob a get; run 6ms
      says: >-
        Replica a asks the others for their versions, returns the newest to Bob, and sends it to c, which now has A
        too. A value that nobody reads would stay stale.

gossip:
  title: Gossip
  says: Each site regularly compares its data with a random peer, so an update spreads like an epidemic.
  lesson: gossip
  cluster: a b c d e f g h delay=10
  steps:
    - play: request ann a put key=x value=A; run 135ms pick=random
      says: >-
        Ann writes x=A at site a. In the first round of gossip, every site contacts a random peer, and g learns the
        update.
    - button: Crash the site that took the write
      play: crash a; run 200ms pick=random
      says: >-
        The update keeps spreading, because every site that has it passes it on. Two rounds later, only the tile of e
        is still empty. Press Play to see it catch up.

rumor:
  title: Rumor mongering
  says: A site pushes a new update to random peers, and stops once it meets one that already has it.
  lesson: gossip#rumor-mongering
  cluster: a b c d e f
  steps:
    - play: request ann a put key=x value=A; run 55ms pick=random
      says: >-
        Ann writes x=A at site a, which tells a random peer, c. Only sites with a fresh rumor send anything.
    - button: Crash the site that took the write
      play: crash a; run 160ms pick=random
      says: >-
        The others keep spreading the rumor, and here every tile ends up with A. That isn't guaranteed, because they
        may all lose interest too early.

epidemic:
  title: How fast gossip spreads
  says: In every round, each node contacts one random peer, so an update spreads like an epidemic.
  lesson: gossip#push-pull-and-speed-of-convergence
  cluster: push pull both pull.way=pull both.way=push-pull runs=1 roundMs=10
  cards: none
  steps:
    - play:
        - do: run 10ms
          says: >-
            Each field has 1,000 nodes, and one starts with an update. Nodes push it to a peer, pull it from one, or
            do both.
        - do: run 80ms
          says: The number of nodes with the update doubles in every round, and triples with push-pull.
        - do: run 40ms
          says: Pull ends quickly, because a node that lacks the update now finds it almost anywhere.
        - do: run 60ms
          says: With push, the last few nodes have to wait until somebody happens to pick them.
      says: >-
        Reaching all 1,000 nodes takes 18 rounds with push, 13 with pull, and 9 with both. Push is slow at the end,
        when nearly every message goes to a node that already has the update.
    - button: Try five times as many nodes
      with: n=5000
      play:
        - do: run 110ms
          says: Each field now has 5,000 nodes, but a few more doublings make up for that.
        - do: run 120ms
          says: The curves have the same shape as before, and end only a little later.
      says: >-
        Reaching 5,000 nodes takes 22, 15 and 11 rounds instead of 18, 13 and 9, because the time grows only with the
        logarithm of the population.

heartbeats:
  title: Heartbeats
  says: Members send each other heartbeats, and declare a silent member dead.
  lesson: failure-detection#heartbeats-and-timeouts
  steps:
    - play: run 55ms
      says: >-
        Both members send a heartbeat every 50 ms, so each lists the other as alive. A heartbeat restarts the
        receiver's 100 ms timeout.
    - button: Cut the link between them
      play: partition a | b; run 100ms
      says: >-
        Each declares the other dead, although both are running. A timeout can't distinguish a crash from a network
        failure.

swim:
  title: SWIM
  says: Each member pings one random peer at a time, and asks others to try before it suspects that peer.
  lesson: failure-detection#swim-and-indirect-probes
  steps:
    - setup: run 95ms
      play: run 10ms pick=random
      says: >-
        Once per period, every member pings one other and receives an acknowledgment. All three are listed as alive.
    - button: Crash c
      play: crash c; run 200ms pick=random
      says: >-
        When its ping goes unanswered, b asks a to ping c on its behalf. That fails too, so both list c as a suspect,
        which gives it time to object. Press Play to see it declared dead.

swim-crowd:
  title: SWIM at scale
  says: Each node simulates a whole SWIM cluster, and measures how long it takes to detect a crash.
  lesson: failure-detection#detection-time-and-message-load
  cluster: ten hundred thousand ten.n=10 thousand.n=1000 runs=10
  steps:
    - play: run 1ms
      says: >-
        Each tile is a cluster of ten, a hundred or a thousand members, of which one crashes. The first member notices
        after 1 or 2 periods of pinging, and the last one knows after 7, 10 or 13.
    - button: Repeat it nine times
      play: run 10ms
      says: >-
        In the tenth crash too, “first notices” is at most 3 periods, whatever the size of the cluster. Only “last
        knows” grows with the size, and slowly.

single-copy-register:
  title: A single server
  says: One server stores one value, which is the behavior that replicated systems try to imitate.
  lesson: histories#histories-and-linearizability
  steps:
    - play: request ann s1 put value=A; run 3ms; request bob s1 get; run 3ms
      says: >-
        Ann writes A, and Bob then reads A. With only one copy, every read sees the latest write, so the register is
        linearizable.
    - button: Crash the server, and read
      play: crash s1; request bob s1 get; run 5ms
      violates: Available
      says: Bob gets no response. One copy is consistent, but it tolerates no failure.

replicated-register:
  title: Asynchronous replication
  says: A primary acknowledges a write before its replicas have it.
  lesson: histories#replication-lag-and-session-guarantees
  steps:
    - play: partition p r1 | r2; request ann p put value=A; run 4ms
      says: >-
        Replica r2 is cut off. The primary, p, acknowledges Ann's write of A anyway, and only r1 receives it. Its
        version, “1 p”, means the first write, made at p.
    - button: Read from r2
      play: request bob r2 get; run 3ms
      violates: Linearizable
      says: >-
        The replica stays available, but Bob reads “(empty)” after A was acknowledged, a stale read. During a
        partition, r2 can't both respond and be up to date.

cart:
  title: A replicated shopping cart
  says: Both replicas accept new items during a partition, and merge their carts afterward.
  lesson: base#version-vectors-and-siblings
  ignores: Convergence NothingLost
  steps:
    - play: partition n1 | n2; request ann n1 add item=milk; request bob n2 add item=eggs; run 4ms
      says: >-
        During a partition, Ann adds milk at n1 and Bob adds eggs at n2, so the carts differ. A version is a counter
        and the replica that wrote it.
    - button: Heal the network, and keep shopping
      play: heal; request ann n1 add item=tea; run 4ms; request bob n2 add item=jam; run 4ms
      says: >-
        Ann adds tea and Bob adds jam. Each write sends the whole cart to the other replica, which takes the union, so
        both end up with all four items.

abd:
  title: Quorum reads and writes (ABD)
  says: Every operation queries a majority of the servers and then updates a majority, with no leader.
  lesson: cap#quorums-and-the-abd-algorithm
  steps:
    - play: partition s1 s2 | s3; request ann s1 put value=A; run 8ms
      says: >-
        Although s3 is cut off, Ann's write of A succeeds, because s1 and s2 are a majority, or quorum. Its version,
        “1 s1”, means the first write, made at s1.
    - button: Crash s1, heal, and read at s3
      play: crash s1; heal; request bob s3 get; run 8ms
      says: >-
        The partition heals, and s3 asks a majority. Any two majorities overlap, so it learns A from s2. It makes sure
        that a majority has that value before it answers Bob.

hot-row:
  title: A hot row
  says: When every client needs the same lock, the time for which it is held limits the throughput.
  lesson: cap
  cluster: one many holdMs=5
  steps:
    - play: run 20ms
      says: >-
        Each tile is a database row with 1,000 waiting clients. A turn holds the lock for 5 ms, so both rows have
        served only 4 requests in 20 ms.
    - button: Batch 100 requests per turn
      with: many.batch=100
      play: run 20ms
      says: >-
        The row called “many” now serves 400 requests in the same time. The lock is no faster, but each turn does more
        work.

key-placement:
  title: Consistent hashing
  says: Keys and servers are hashed onto a ring, so a new server takes over only its own share of the keys.
  lesson: consistent-hashing
  cluster: router nodes=4 points=3
  ignores: EvenKeys EvenRequests
  cards: none
  steps:
    - play:
        - says: Four nodes share 10,000 keys. A hash function gives each node three points on a ring, and each key one.
        - do: request operator router join node=n5
          says: A key belongs to the next node clockwise, and has that node's color. Now a fifth node, n5, joins.
        - do: run 2ms
          says: Its three points cut into existing arcs, and only the keys just before them move.
      says: >-
        The new node, n5, took over only the arcs that end at its three points. Of 10,000 keys, 2,195 moved, about a
        fifth: the large dots, in their old node's color. Every other key stayed where it was.
    - button: Compare with hash mod N
      with: scheme=modulo
      play:
        - do: request operator router join node=n5
          says: This run has no ring. A key's node is its hash modulo 4, the number of nodes.
        - do: run 2ms
          says: When n5 joins, the divisor becomes 5, which changes the result for most keys.
      violates: Monotone
      says: >-
        Without a ring, the same join moves 7,985 keys instead of 2,195. Every row is a mix of colors, because most
        keys moved between the old nodes for no reason. In a cache, each would be a miss.
    - button: Give each node more points on the ring
      with: points=100
      play:
        - do: request operator router join node=n5
          says: The first ring was uneven, because a few random points make unequal arcs. Here each node has 100.
        - do: run 2ms
          says: When n5 joins, its points take many short arcs from all around the ring.
      says: >-
        With 100 points per node, called virtual nodes, the rows are nearly even: 1,751 to 2,446 keys, instead of 681
        to 3,331. The new node still takes only about a fifth, a little from everyone.

hash-slots:
  title: Hash slots
  says: As in Redis Cluster, a slot of keys moves between servers while a client keeps reading.
  lesson: consistent-hashing#hash-slots-in-redis-cluster
  ignores: KeysStay
  steps:
    - play: request operator a move key={ann}name to=b; run 6ms
      says: >-
        The keys {ann}name and {ann}town share a slot, which an operator is moving from a to b. So far, only {ann}name
        has left a. The client, app, still believes that a owns the slot.
    - button: Read a key that has moved
      play: request ann app get key={ann}name; run 8ms
      says: >-
        The client asks a for the name, and is redirected to b. The read costs an extra round trip, but returns “Ann”.
        Meanwhile the move ends, and “2326:b” says that b owns slot 2326.

shard-handoff:
  title: Moving a shard
  says: A controller moves a shard from one server to another while clients write to it.
  lesson: sharding#moving-a-shard-under-writes
  steps:
    - play: run 1ms
      says: >-
        Ann and Bob each append a row to shard x on s1: [ann1 bob1]. The controller, ctl, then orders a move, numbered
        as epoch 1, so s1 freezes the shard and sends it to s2.
    - button: Crash and restart the destination
      play: crash s2; run 5ms; restart s2; run 50ms
      says: >-
        The transfer is lost, so the shard stays frozen until a retry succeeds. Only when s2 is serving both rows does
        s1 delete its copy, which is now “absent”.

online-migration:
  title: Online migration
  says: A job copies a row to a new database and switches over, while the application keeps updating it.
  lesson: sharding#dual-writes-backfill-and-cutover
  steps:
    - play: deliver scan; deliver row; deliver update; deliver put from old; run 20ms
      says: >-
        The job reads version 1 of the row from the database “old”, but the application's version 2 reaches “new”
        first. That keeps the higher version, so both have version 2 when the job switches over.
    - button: Let the backfill overwrite rows
      with: rule.overwrites=always
      play: deliver scan; deliver row; deliver update; deliver put from old; run 20ms
      violates: NoLostWrite
      says: >-
        In the same race, the job's stale copy overwrites version 2, so “new” has version 1 while “old” has 2. After
        the switch, an acknowledged write is gone.

paxos:
  title: Paxos
  says: Proposers compete to have one value chosen by a majority of acceptors, and that choice never changes.
  lesson: paxos
  cluster: propose=false delay=5
  steps:
    - play:
        - do: partition p1 a1 a2 | p2 a3
          says: >-
            The proposers p1 and p2 each want the acceptors a1, a2 and a3 to choose a value. A partition cuts off p2
            and a3.
        - do: request ann p1 propose value=A; run 16ms
          says: >-
            Ann asks p1 for A. It starts a numbered attempt, called a ballot. Each acceptor promises to refuse lower
            ballots, and reports any vote that it has cast.
        - do: run 15ms
          says: With promises from a majority, and no vote reported, p1 asks the acceptors to vote for A.
      says: >-
        Proposer p1 collects promises from a1 and a2, and then their votes for A in ballot 0. Two of
        three is a majority, or quorum, so A is chosen. Behind the partition, p2 and a3 know nothing about it.
    - button: Crash p1, heal, and propose B
      play: crash p1; heal; request bob p2 propose value=B; run 32ms
      says: >-
        Proposer p2 wants B, but any majority includes an acceptor that voted for A, and its promise reports that
        vote. So p2 must propose A in ballot 1. The acceptors vote for it again, and p2 decides A too.
    - button: Let p2 insist on its own value
      with: rule.chooseValue=own
      setup: partition p1 a1 a2 | p2 a3; request ann p1 propose value=A; run 31ms
      play: crash p1; heal; request bob p2 propose value=B; run 32ms
      violates: Agreement
      says: >-
        Again p1 crashes and the partition heals, but p2 ignores the reported votes. The acceptors obey its higher
        ballot and vote for B. Ann was told A and Bob is told B, so two different values have been chosen.

paxos-duel:
  title: Dueling proposers
  says: A small model of Paxos, in which two proposers can interrupt each other forever.
  lesson: paxos#livelock-and-leaders
  steps:
    - play: fire p1 attempt; deliver prepare a1; deliver promise p1; deliver prepare a2; deliver promise p1
      says: >-
        Proposer p1 starts ballot 0. Acceptors a1 and a2, a majority, promise to reject any lower ballot, so p1 is
        about to ask them to accept its value.
    - button: Let p2 interrupt
      play: fire p2 attempt; run 6ms
      says: >-
        Proposer p2 gets promises for ballot 1, so a2 rejects p1's proposal. Then p1 starts again with ballot 2, and
        may do the same to p2. Safety holds, but progress needs a leader.

multi-paxos:
  title: Multi-Paxos
  says: A stable leader runs phase 1 once, and then needs one round trip for each command in the log.
  lesson: multi-and-fast-paxos#multi-paxos-and-the-stable-leader
  steps:
    - setup: fire n1 election; run 5ms
      play: request ann n1 submit command=a; run 5ms
      says: >-
        The leader, n1, already has promises (phase 1) for every slot of the log. It commits Ann's command a in slot 1
        with a single round of votes (phase 2).
    - button: Crash the leader
      play: crash n1; run 266ms; request bob n3 submit command=b; run 5ms
      says: >-
        Server n3 times out, and runs phase 1 with a higher ballot. It keeps command a, and commits Bob's command in
        the next slot.

fast-paxos:
  title: Fast Paxos
  says: Proposers send values straight to the acceptors, which saves a round unless two values collide.
  lesson: multi-and-fast-paxos#fast-paxos
  steps:
    - play: run 3ms
      says: >-
        Proposers p1 and p2 send A and B straight to the four acceptors. A arrives first, so all four vote for
        A in ballot 0. Both proposers decide A after a single round trip.
    - button: Make the values collide
      with: ''
      play: partition p1 a1 a2 | p2 a3 a4; run 1ms; heal; run 5ms
      says: >-
        A brief partition splits fast ballot 0 into two votes for A and two for B, but it needs three alike. After the
        heal, p1 recovers with classic ballot 1, a second round trip, and every acceptor votes for A in it.

paxos-lamport:
  title: The specification of Paxos
  says: Paxos as one node without a network, in which each step is any move that the rules allow.
  lesson: paxos#the-two-phases-of-a-ballot
  steps:
    - play: run 6ms pick=random
      says: >-
        The node “spec” holds the state of three acceptors. All three promise ballot 0, and then a3 votes for A in it.
    - button: Take more steps
      play: run 14ms pick=random
      says: >-
        A second vote chooses A. Ballot 1 then starts, learns of the earlier votes, and can only choose A again, so
        every acceptor ends with a vote for A in ballot 1.

paxos-register:
  title: A write-once register
  says: Three servers use Paxos to agree on the first value that a client writes.
  lesson: paxos
  steps:
    - play: request ann s1 put value=A; deliver all
      says: >-
        Server s1 proposes Ann's value, A. It collects promises, then a majority of votes for A in ballot 0, and
        tells the others that A is decided.
    - button: Crash s1, and read at s2
      play: crash s1; request bob s2 get; deliver get; deliver get_ok; expect sent get_ok value=A
      says: >-
        The decision can never change, so s2 answers Bob with A (get_ok) without a message to any other server.

raft-election:
  title: Raft elections
  says: Servers elect a leader by majority, and each votes only once per term.
  lesson: raft-election
  steps:
    - play: run until elected; run 3ms
      says: >-
        Every server starts a random timer. The first to run out, n1, becomes a candidate in term 1. All three
        have voted for n1, so it is the leader.
    - button: Crash the leader
      play: crash n1; run until elected; run 3ms
      says: The heartbeats stop, so n2 times out and starts term 2. Its own vote and that of n3 are a majority.

raft-election-watched:
  title: Split votes in Raft
  says: Random election timeouts keep five servers from all becoming candidates at once.
  lesson: raft-election#split-votes-and-randomized-timeouts
  steps:
    - play: run until elected; run 3ms
      says: The timeouts differ, so n1 asks for votes before anyone else does, and wins at the first attempt.
    - button: Give every server the same timeout
      with: rule.timeoutMs=equal
      play: run 310ms
      says: >-
        All five time out together and vote for themselves, term after term. There are never two leaders, but there is
        never one either.

raft-log:
  title: Raft log replication
  says: A leader copies commands to every server's log, and commits each once a majority has stored it.
  lesson: raft-log
  cluster: n1 n2 n3 n4 n5 delay=10
  steps:
    - setup: fire n1 election; run 45ms
      play: request ann n1 submit command=a; run 45ms
      says: >-
        The leader of term 1, n1, appends Ann's command a to its log, and commits it once a majority has a copy.
        What if the leader ends up on the smaller side of a partition?
    - button: Cut off the leader, and send it b
      play: partition n1 n2 | n3 n4 n5; request bob n1 submit command=b; run 35ms
      says: >-
        The leader appends b, but can reach only n2. Two of five is no majority, so b isn't committed, and Bob gets no
        reply.
    - button: Let the majority elect a leader
      play: run until elected; run 25ms; request carl n3 submit command=c; run 45ms
      says: >-
        The other three time out and elect n3 in term 2. Two servers now call themselves leader, but only n3 can
        commit, and it commits c.
    - button: Heal the network
      play: heal; run 70ms
      says: >-
        The old leader sees the higher term and steps down. Its side replaces b with c, so all logs agree. No client
        was ever told that b had succeeded.

raft-kv:
  title: A key-value store on Raft
  says: Reads and writes are entries in a Raft log, which every server applies in the same order.
  lesson: raft-log#client-sessions
  steps:
    - setup: fire n1 election; run 10ms
      play: request ann n1 write key=x value=1; run 6ms
      says: >-
        The leader, n1, logs Ann's write of x=1, after the empty “no-op” entry with which every leader begins. Once a
        majority has stored it, n1 applies it to its map and acknowledges it.
    - button: Crash the leader, and read x
      play: crash n1; run until elected; run 3ms; request bob leader read key=x; run 6ms; expect sent read_ok value=1
      says: >-
        The others elect n3, whose log already has the write. Bob's read goes through the log too, as the entry “read x”,
        and returns 1.

raft-key-value:
  title: Raft with request forwarding
  says: Clients may ask any server, and a follower forwards their requests to the leader.
  lesson: cap
  steps:
    - setup: fire n1 election; run 10ms
      play: request ann n3 write key=x value=1; run 8ms
      says: >-
        Ann sends x=1 to the follower n3. It forwards the write to the leader, n1, which commits it in every log,
        after the empty “no-op” entry with which a leader begins.
    - button: Cut off n3, and read on both sides
      play: partition n1 n2 | n3; request bob n3 read key=x; request carl n2 read key=x; run 8ms
      says: >-
        Both ask for x. Carl, on the majority side, reads 1. Bob gets no answer from n3, because this
        store chooses consistency over availability.

raft-reads:
  title: Raft reads with ReadIndex
  says: A leader answers a read without logging it, after confirming that it is still the leader.
  lesson: raft-reads
  steps:
    - setup: fire n1 election; run 10ms
      play: request ann n1 write key=x value=1; run 5ms; request bob n1 read key=x; run 5ms
      says: >-
        The logs have the leader's empty “no-op” entry and Ann's write of x=1, but not Bob's read. The leader
        only exchanges a round of heartbeats before it returns 1.
    - button: Cut off the leader, and read again
      play: partition n1 | n2 n3; request bob n1 read key=x; run 10ms
      says: >-
        No majority confirms n1, so Bob's read gets no answer. For all that n1 knows, a new leader has already changed
        x.

raft-at-scale:
  title: Raft with snapshots
  says: Servers replace old log entries with a snapshot, so that the log doesn't grow forever.
  lesson: raft-at-scale#snapshots-and-log-compaction
  cluster: snapshotEvery=2
  steps:
    - setup: fire n1 election; run 10ms
      play: crash n3; request ann n1 write key=x value=1; run 5ms; request ann n1 write key=y value=2; run 5ms
      says: >-
        While n3 is down, the others commit x=1 and y=2. They save their map in a snapshot, and discard the entry x=1
        from their logs. The log of n3 has only the leader's empty “no-op” entry.
    - button: Restart n3
      play: restart n3; run 90ms
      says: >-
        The leader no longer has the entry x=1, so it sends its snapshot instead. The entry y=2 follows, and the map
        of n3 now has both values.

raft-groups:
  title: Multi-Raft
  says: Data is split among several Raft groups, each with its own log.
  lesson: raft-at-scale#multi-raft
  cluster: n1 groups=2
  steps:
    - setup: run 400ms
      play: request ann n1 transfer from=a to=b amount=30; run 4ms
      says: >-
        Accounts a and b belong to Raft groups 1 and 0, which both run on n1 here. A transfer of 30 takes one entry in
        each group's log, and leaves a with 70 and b with 30.
    - button: Read the total during a transfer
      play: request ann n1 transfer from=a to=b amount=30; request bob n1 total; run 6ms
      violates: SumKept
      says: >-
        Another 30 moves, and the accounts end at 40 and 60. But Bob reads between the two entries, and sees a total
        of 70 instead of 100. A transaction across groups needs atomic commit.

raft-members:
  title: Raft membership changes
  says: The set of voting servers is itself an entry in the log, so it can change while the cluster runs.
  lesson: raft-membership
  steps:
    - setup: fire n1 election; run 10ms
      play: request ann n1 write key=x value=1; run 6ms
      says: >-
        In the initial configuration, n1, n2 and n3 vote. Server n4 also shows as a follower, but is only a learner:
        it receives the log, and doesn't count toward a majority.
    - button: Make n4 a voter
      play: request admin n1 change members=n1,n2,n3,n4; run 12ms
      says: >-
        The leader appends the new configuration, {n1 n2 n3 n4}, and each server uses it as soon as it is in its log.
        A commit now needs three of the four.

raft-complete:
  title: Raft with every extension
  says: A key-value store that combines ReadIndex, membership changes and snapshots.
  lesson: raft-at-scale
  steps:
    - setup: fire n1 election; run 10ms
      play: request ann n1 write key=x value=1; run 6ms
      says: >-
        The leader, n1, commits Ann's write of x=1, after its own empty “no-op” entry. Only the configuration {n1 n2
        n3} votes, while n4 and n5 follow the log as learners.
    - button: Crash the leader, and read x
      play: crash n1; run until elected; run 3ms; request bob leader read key=x; run 6ms; expect sent read_ok value=1
      says: >-
        The two remaining voters elect n3. It confirms its leadership with a round of heartbeats, and answers Bob's
        read with 1, without logging it.

zab:
  title: Zab
  says: >-
    ZooKeeper's broadcast protocol, in which a new leader adopts the most recent history before it proposes anything.
  lesson: zab
  cluster: delay=5 pingMs=100
  steps:
    - setup: fire n1 election; run 40ms
      play:
        - do: request ann n1 submit command=a
          says: The three servers must keep the same log of commands. Ann sends the command a to their leader, n1.
        - do: run 5ms
          says: >-
            The leader appends it, and proposes it with the zxid 1.1: the first command of its term of office, epoch 1.
        - do: run 5ms
          says: Both followers append a to their logs, and acknowledge it.
        - do: run 10ms
          says: Once a majority has a, the leader commits it, and tells Ann and the followers.
      says: >-
        The leader of epoch 1, n1, proposes command a, and commits it once a majority has it in their logs. Ann is
        told its position, 1. What if one follower falls behind?
    - button: Cut off n3, and commit b
      play:
        - do: partition n1 n2 | n3
          says: A partition cuts off n3. Can the other two go on without it?
        - do: request bob n1 submit command=b; run 10ms
          says: Bob submits b. The leader proposes it, but only n2 receives the proposal.
        - do: run 10ms
          says: When n2 acknowledges it, the leader commits b, and replies to Bob.
      says: >-
        The other two are still a majority, so b is committed without n3. Now suppose that the leader dies, and the
        stale n3 takes over.
    - button: Crash the leader
      play:
        - do: crash n1; heal
          says: The leader crashes, and the partition heals. The committed b must survive, although n3 lacks it.
        - do: fire n3 election
          says: Without a leader, n3 times out. It asks the others to follow it in epoch 2.
        - do: run 5ms
          says: >-
            n2 agrees, and sends its history: the commands numbered 1.1 and 1.2, which are a and b.
        - do: run 5ms
          says: That history is more recent than its own, so n3 adopts it, and becomes the leader.
        - do: run 20ms
          says: Once n2 confirms that their logs match, the new leader commits b too.
      says: >-
        The partition heals, and n3 starts epoch 2. It first asks a majority for their histories and adopts the most
        recent, that of n2, so b survives.
    - button: Let n3 lead without a majority
      with: rule.quorum=alone
      setup: >-
        fire n1 election; run 40ms; request ann n1 submit command=a; run 25ms; partition n1 n2 | n3; request bob n1
        submit command=b; run 25ms; fire n3 election; run 5ms
      play:
        - says: >-
            This new run has a bug: n3, still cut off and without b, has made itself leader without asking a majority.
        - do: request carl n3 submit command=c
          says: Carl sends the command c to n3.
        - do: run 12ms
          says: It commits c alone, in position 2, where n1 and n2 have committed b.
      violates: CommitsSurvive StateMachineSafety RequestsApplied
      says: >-
        In this new run, n3 took over while still cut off, so it never learned of b. Two commands are committed in the
        same position: Bob and Carl are both told that theirs is at position 2.

zookeeper:
  title: ZooKeeper reads
  says: Writes go through the leader, but every server answers reads from its own memory.
  lesson: zookeeper#local-reads
  steps:
    - setup: fire n1 election; run 10ms
      play: partition n1 n2 | n3; request ann n1 write key=x value=1; run 6ms
      says: While n3 is cut off, the other two commit Ann's write of x=1.
    - button: Read x at n3
      play: request bob n3 read key=x; run 3ms
      says: >-
        Bob is told that there is no x. ZooKeeper allows such stale reads in exchange for speed, and a client that
        needs fresh data calls sync first.

zookeeper-lock:
  title: The ZooKeeper lock recipe
  says: Workers queue up as numbered znodes, and the lowest number holds the lock.
  lesson: zookeeper#the-lock-recipe
  cluster: workMs=300
  steps:
    - play: run 8ms
      says: >-
        Ann creates znode 1, an entry in ZooKeeper (zk), and holds the lock with that number as her token. Bob gets
        number 2, so he watches znode 1 and waits.
    - button: Crash Ann
      play: crash ann; run 100ms
      says: >-
        Her pings stop, her session expires, and zk deletes her znode, which leaves only 2:bob. Bob's watch fires, and
        he is now holding the lock.

kafka-partition:
  title: Kafka replication
  says: A leader acknowledges a record once all in-sync replicas (the ISR) have it, so any of them can take over.
  lesson: kafka#in-sync-replicas-and-the-high-watermark
  cluster: records=2 inFlight=1
  cards: folded
  steps:
    - play:
        - do: run 1ms
          says: A producer sends the record m1 to the leader, b1, which appends it to its log.
        - do: run 1ms
          says: The followers, b2 and b3, copy it.
        - do: run 1ms
          says: Once both have confirmed, the leader moves its line past m1, and acknowledges it to the producer.
        - do: run 3ms
          says: The producer sends a second record, m2, and the followers copy that too.
      says: >-
        Record m1 lies before the leader's line, the high watermark, so it is committed and consumers may read it. The
        followers have m2 as well, but the leader doesn't know that yet. What if it crashes now?
    - button: Crash the leader
      play:
        - do: crash b1
          says: The leader crashes before it can commit m2.
        - do: request admin ctl elect broker=b2; run 2ms
          says: >-
            The controller, a separate server that appoints leaders, removes b1 from the ISR and makes b2 the leader.
        - do: run 6ms
          says: When b3 confirms that it has m2, the new leader moves its line past that record.
      says: >-
        The new leader came from the ISR, so it had every acknowledged record. It has committed m2 as well, and
        nothing is lost.
    - button: Acknowledge early, as with acks=1
      with: rule.acks=leader records=1
      play:
        - do: partition b1 | b2 b3
          says: In this new run, a partition cuts the leader off from its followers.
        - do: run 3ms
          says: The leader acknowledges m1 as soon as it has appended it, without waiting for them.
      violates: TwoCopies
      says: >-
        The producer has been told that m1 is stored, but because of the partition, only b1 has it. What if b1 crashes
        now?
    - button: Crash the leader, and heal
      play:
        - do: crash b1; heal
          says: The leader crashes with the only copy of m1, and the partition heals.
        - do: request admin ctl elect broker=b2; run 5ms
          says: The controller elects b2, which is still in the ISR.
      violates: TwoCopies NoLostRecord
      says: >-
        The new leader is b2, whose log is empty. The producer was told that m1 is stored, and will never resend it,
        so an acknowledged record is lost.

kafka-group:
  title: Kafka consumer groups
  says: One consumer applies a partition's records to a database, and commits its offset to the group.
  lesson: kafka#offset-commits-and-rebalancing
  steps:
    - play: run 2ms
      says: >-
        The group assigns the partition to consumer c1, which applies record 0 to the database. It hasn't reported
        that yet, so the group's offset, where a successor would start, is still 0.
    - button: Crash c1, and rebalance
      play: crash c1; fire group session; run 12ms
      says: >-
        Consumer c2 takes over in generation 1, from offset 0, so it processes record 0 again. The database recognizes
        the duplicate, and the table shows each record applied once (1×).

oral-messages:
  title: The Byzantine generals
  says: Lieutenants relay the commander's order and take the majority, which defeats one traitor among four generals.
  lesson: oral-messages
  steps:
    - play: run 1ms; byzantine l1 tells all value=retreat; run 20ms
      says: >-
        The commander, c, orders an attack, which each lieutenant hears directly and via the others. The traitor l1
        relays “retreat”, marked ≠, but l2 and l3 each hear “attack” twice and outvote him.
    - button: Try it with only three generals
      with: ''
      setup: cluster oral-messages c l1 l2
      play: run 1ms; byzantine l1 tells l2 value=retreat; run 20ms
      violates: IC2
      says: >-
        Now l2 hears one “attack” and one “retreat”, and can't tell who is lying. He falls back on retreating, against
        a loyal commander's order.

signed-messages:
  title: Signed messages
  says: Generals sign every order that they relay, so a traitor can refuse to relay an order but can't forge one.
  lesson: signed-messages
  steps:
    - play: run 1ms
      says: >-
        The commander, c, signs an order to attack. The lieutenants, l1 and l2, are about to countersign it and relay
        it to each other. What if l1 is a traitor?
    - button: Have l1 change the order
      play: byzantine l1 tells l2 value=retreat; run 20ms
      says: >-
        The traitor relays “retreat”, marked ≠ in the table, but the commander's signature doesn't match that order.
        So l2 discards it, and its choice stays “attack”. What if the commander himself lies?
    - button: Make the commander the traitor
      with: ''
      play: byzantine c tells l2 value=retreat; run 21ms
      says: >-
        He signs “attack” for l1 and “retreat” for l2. After relaying, both hold both orders, which proves the
        treason. They apply the same default, and retreat together.
    - button: Stop checking signatures
      with: rule.mayBelieve=any
      setup: run 1ms
      play: byzantine l1 tells l2 value=retreat; run 20ms
      violates: IC2
      says: >-
        The traitor l1 forges “retreat” again, and this time l2 believes it. He blames the loyal commander, and
        disobeys him.

pbft:
  title: PBFT
  says: Four replicas execute the same commands in the same order, even if one of them lies.
  lesson: pbft
  cards: folded
  steps:
    - diagram: prePrepare prepare commit submit_ok
      setup: request ann r0 submit command=A
      play:
        - says: Ann submits the command A to r0, the primary. The other three replicas are backups.
        - do: run 1ms
          says: >-
            The primary chooses the order. It proposes A to the backups, with the sequence number 1.
        - do: run 1ms
          says: The primary might be lying, so each backup tells everyone what it was told, in a prepare.
        - do: run 1ms
          says: A replica that sees three of the four, a quorum, agree on A sends everyone a commit.
        - do: run 2ms
          says: With commits from a quorum, each replica executes A, and Ann gets her reply.
      says: >-
        Ann's command took three rounds: r0 proposed it, the prepares showed that a quorum of three had the same
        proposal, and the commits that a quorum knew this. Only then did they execute A. Why not just trust r0?
    - button: Have the primary lie
      diagram: prePrepare prepare commit
      with: ""
      setup: byzantine r0; request ann r0 submit command=A; request bob r0 submit command=B; run 1ms; drop 4; drop 4; drop 4
      play:
        - says: In this new run, Ann has submitted A and Bob has submitted B. The primary, r0, is faulty.
        - do: byzantine r0 tells r3 prePrepare seq=1 command=B
          says: It tells r1 and r2 that command number 1 is A, but tells r3 that it is B.
        - do: run 1ms
          says: >-
            The backups compare notes: r1 and r2 send prepares for A, and r3 sends them for B.
        - do: run 1ms
          says: A has three votes, from r0, r1 and r2, so they send commits. B has too few, so r3 sends none.
        - do: run 2ms
          says: The replicas with a quorum execute A as number 1. Nobody executes B.
      says: >-
        The lie failed. Any two quorums of three share an honest replica, which votes only once, so just one command
        can become number 1. The misled r3 executes nothing, rather than the wrong command.
    - button: Crash the primary instead
      diagram: viewChange
      with: ""
      setup: crash r0; request ann r1 submit command=A; request ann r2 submit command=A; request ann r3 submit command=A; run 1ms
      play:
        - says: In this new run, r0 is down. Ann has sent A to the backups, which wait for a proposal in vain.
        - do: run 200ms
          says: >-
            They time out, and each sends a VIEW-CHANGE for view 1, whose primary is r1. None has a prepared
            command to hand over.
        - do: run 1ms
          says: The next primary, r1, waits until it has three such votes.
      says: >-
        The replicas take turns as primary, and each turn is called a view. All three have voted for view 1, with
        no prepared commands to hand over, so r1 takes over. Can they finish without r0?
    - button: Continue without r0
      diagram: prePrepare prepare commit submit_ok
      play:
        - do: run 1ms
          says: The backups r2 and r3 accept the new primary's proposal, and send their prepares.
        - do: run 3ms
          says: All three agree on A, so they send commits. Every message to r0 is lost.
      says: >-
        Three of four are still a quorum, so they execute A and reply to Ann. One faulty replica can delay the others,
        even as the primary, but it can't stop them or make them execute conflicting commands.

primary-backup:
  title: Primary-backup failover
  says: A primary copies each write to a backup, which a view service promotes if the primary goes silent.
  lesson: failover
  steps:
    - play: request ann s1 put value=A; run 6ms
      says: >-
        The primary, s1, acknowledges Ann's write only after the backup, s2, has it. The node “views” assigns these
        roles in numbered views, now view 1. What if the primary is cut off, but still running?
    - button: Cut off the primary, and write B
      play: partition s1 | s2 s3 views; request bob s1 put value=B; run 300ms
      says: >-
        The view service promotes s2, while s1 still believes that it is the primary. But s1 can't reach its backup,
        so it never acknowledges B, and no promise is broken.
    - button: Try asynchronous replication
      with: rule.mayReply=at-once
      setup: request ann s1 put value=A; run 6ms
      play: partition s1 | s2 s3 views; request bob s1 put value=B; run 300ms
      violates: NoLostWrite
      says: >-
        This primary acknowledges Bob's write without waiting. When s2 takes over, its writes have A but not B, so B is lost:
        the cost of a split brain.

cache-aside:
  title: Cache-aside
  says: A reader fills the cache after a miss, and a writer deletes the entry after updating the database.
  lesson: caching
  steps:
    - play: delay update by 3ms; run 3ms; delay row by 6ms; run 10ms
      says: >-
        Ann misses the cache, gets a lease to fill it, and reads the price 10. While her reply is delayed, Bob writes
        12 and deletes the entry, which cancels her lease. The cache rejects her stale 10, and stays empty.
    - button: Run the same race without leases
      with: rule.leases=none rule.outbox=none
      play: delay update by 3ms; run 3ms; delay row by 6ms; run 10ms
      violates: NoStaleEntry
      says: >-
        Ann's reply is delayed again, but there are no leases, and only the writer deletes entries. Bob's delete finds
        nothing, and Ann then fills the cache with 10. The database says 12, but readers keep getting 10.

uniform-broadcast:
  title: Uniform reliable broadcast
  says: Every node relays each post, and delivers it once a majority has it.
  lesson: broadcast#uniform-reliable-broadcast
  steps:
    - play: request user ann write text=A; deliver write; fire ann transmit; deliver post bob
      says: >-
        Ann's post A has reached Bob, who now knows of two holders, a majority, and delivers it. Her message to Carl is
        still buffered. What if she crashes now?
    - button: Crash Ann
      play: crash ann; run 10ms
      says: >-
        The crash erases Ann's send buffer, but Bob relays A, so Carl delivers it too.
    - button: Deliver without waiting for a majority
      with: rule.quorum=one
      play: request user ann write text=A; deliver write; crash ann
      says: >-
        This time Ann delivers A at once, and crashes with both messages buffered. She may have acted on a post that Bob
        and Carl will never see.

total-order-broadcast:
  title: Total order broadcast
  says: Nodes sort posts by Lamport timestamp, and deliver each once no earlier one can arrive.
  lesson: broadcast#total-order-without-a-sequencer
  steps:
    - play: request user ann write text=A; request user bob write text=B; deliver write ann; deliver write bob; deliver post carl from bob
      says: >-
        Ann posts A and Bob posts B, both with timestamp 1. B reaches Carl first, but stays in his queue, because he has
        heard nothing from Ann.
    - button: Deliver the other messages
      play: run 10ms
      says: >-
        Every node has now heard timestamp 1 from both others. The tie goes to Ann, so all three deliver A and then B.
    - button: Deliver without waiting
      with: rule.isStable=at-once
      play: request user ann write text=A; request user bob write text=B; run 10ms
      violates: TotalOrder
      says: >-
        Each author delivers its own post at once, so Ann has delivered A and then B, but Bob has delivered B and then A.

sequencer-broadcast:
  title: Broadcast through a sequencer
  says: One node numbers the posts, and every node delivers them in that order.
  lesson: broadcast#total-order-broadcast
  steps:
    - play: request user bob write text=A; request user carl write text=B; run 10ms
      says: Bob and Carl post at the same time. Ann, the sequencer, numbers both posts, so everyone delivers A and then B.
    - button: Replace a crashed sequencer
      with: ""
      play: request user bob write text=A; deliver write; deliver post crash=1; deliver numbered; request user carl promote; deliver promote; request user carl write text=B; deliver write
      violates: Validity TotalOrder
      says: In this new run, Ann gives A number 1, tells only Bob, and crashes. Carl takes over, and gives number 1 to B.

clock-sync:
  title: Clock synchronization
  says: As in NTP, a host estimates its offset from a time server, and bounds the error by half the network delay.
  lesson: spanner#clock-synchronization
  steps:
    - play: request ann host sync; run 6ms
      says: >-
        Both clocks are right, and each message takes 1 ms. The host measures an offset of 0, but it can't know that
        the two delays were equal, so it allows for an error of 1 ms.
    - button: Delay the reply
      play: request ann host sync; run 4ms; delay time by 6ms; run 8ms
      says: >-
        The reply takes 7 ms, so the offset comes out as -3 ms although the clocks still agree. The bound has grown to
        4 ms, which covers the true offset.

safe-time:
  title: Safe time at a follower
  says: A follower of Spanner answers a read only once that snapshot can no longer change.
  lesson: spanner#reads-at-followers
  steps:
    - play: request app leader prepare value=B at=14; request app leader write value=C at=20; run 5ms; request bob follower read at=18; run 5ms
      says: The follower's log has reached 20, but B is prepared at 14. Its safe time is 13, so Bob's read at 18 waits.
    - button: Commit the prepared transaction
      play: request app leader commit value=B at=16; run 5ms
      says: B commits at 16, the safe time jumps to 20, and Bob's read returns B.

spanner:
  title: Spanner
  says: Two shards timestamp their transactions with TrueTime, so that a reader gets a snapshot without locks.
  lesson: spanner#read-write-transactions
  steps:
    - play:
        - do: request ann s1 write value=debit other=credit; run 3ms
          says: Ann's transfer writes both shards. s2 prepares, and s1 picks the latest time that it could be, 7.
        - do: run 10ms
          says: s1 waits until 7 has certainly passed, and only then commits.
      says: >-
        Clocks may be wrong by 4 ms, so commit wait took 9 ms. Both shards now have their half of the transfer under
        the same timestamp, 7.
    - button: Read while a commit is delayed
      with: ""
      setup: request ann s1 write value=debit other=credit; run 12ms; delay commit by 8ms
      play:
        - do: request bob reader read; run 3ms
          says: In this new run, s2 hasn't heard of the commit yet. It holds Bob's read at 17.
        - do: run 9ms
          says: The commit arrives, and s2 answers.
      says: >-
        Bob reads both the debit and the credit. His read took no locks, but it had to wait for a prepared
        transaction that could commit below its timestamp.
    - button: Skip commit wait
      with: rule.commitWaitMs=none
      setup: clock s1 +4ms; clock s2 -4ms; clock reader -4ms
      play:
        - do: request ann s1 write value=exclude; run 2ms
          says: s1's clock is 4 ms fast, and the others are 4 ms slow. Ann excludes a user, at timestamp 9.
        - do: request ann s2 write value=grant; run 2ms
          says: She then grants access at s2, which picks 3.
        - do: request bob reader read; run 4ms
          says: Bob reads both shards at 5.
      violates: StrictSerializable
      says: >-
        Bob sees the grant, at 3, but not the earlier exclusion, at 9. Without commit wait, s1 acknowledged a
        timestamp that was still in the future.
