tests:
  - name: a late refusal doesn't cancel a confirmed TCC transaction
    scenario: |
      cluster tcc app shop has=1 takes=1
      request ann app begin tx=t1
      deliver begin
      deliver try
      drop reserved
      request bob app begin tx=t2
      deliver begin
      dup try
      deliver try
      fire app silence t1
      deliver cancel
      deliver try
      deliver reserved
      expect announced decide by app tx=t2 decision=commit
      deliver refused
      check AC1 AC2
  - name: a late duplicate of a dead letter doesn't block the queue again
    scenario: |
      cluster outbox orders broker stock
      request alice orders pay tx=t1 poison=true
      deliver pay
      fire orders relay
      dup publish
      delay publish by 30ms
      run 10ms
      expect announced dead-letter tx=t1
      crash stock
      run 30ms
      request bob orders pay tx=t2
      run 100ms
      expect sent event tx=t2

  - name: the retry of a committed payment is never aborted
    occurs: ['pay_ok@phone:decision=commit']
    scenario: |
      cluster outbox orders broker stock commits=any
      request client orders pay tx=t1
      deliver pay pick=0
      drop pay_ok
      request phone orders pay tx=t1
      fuzz OutcomeHonored seeds=10

  - name: a client's retry completes a payment whose half message was never acknowledged
    scenario: |
      cluster half-message orders broker stock
      request client orders pay tx=t1
      deliver pay
      deliver half
      drop half_ok
      request client orders pay tx=t1
      run 50ms
      expect announced effect id=t1
      check NoLostEvent OutcomeHonored

  - name: a seat that was sold outside any saga stays sold after a restart
    scenario: |
      cluster saga trip flight hotel
      request bob flight spend amount=1
      deliver all
      crash flight
      restart flight
      request client trip begin
      run 20ms
      expect sent begin_ok outcome=compensated

  - name: a restocked room is still available after a restart
    scenario: |
      cluster saga trip hotel amounts=0
      request owner hotel restock
      deliver all
      crash hotel
      restart hotel
      request client trip begin
      run 20ms
      expect sent begin_ok outcome=completed

  - name: a Seata branch ignores an update that arrives after its rollback
    scenario: |
      cluster seata-at tc bank
      request ann tc begin tx=t1 amount=30
      deliver begin
      fire tc timeout
      deliver rollback
      deliver update
      expect no sent updated

harmless:
  - bugs: ['tcc:rule.forceDecision=confirm-only']
    reason: A restarted coordinator cancels an undecided transaction, which is the decision that it lost.
  - bugs: ['tcc:rule.onTry=any-record']
    reason: A record says canceled only after the final decision, so the coordinator ignores the reply.
  - bugs: [seataAt:finish.finished:no-dedup:ddc6]
    reason: The list is only tested for membership, so a repeated entry changes nothing.
  - bugs: [seataAt:coordinator.on.done:skip-sync:e74f]
    reason: >-
      A coordinator that loses this record repeats phase two, which is idempotent. The next transaction's
      record syncs it before that transaction can change the row.
  - bugs: [broker:saveQueue:skip-sync:be2a]
    reason: >-
      These writes only count a rejection or remove the head of the queue, and enqueue syncs each new message
      itself. After a crash the message is back at the head, so the inbox deduplicates it or it is dead-lettered
      again.
  - bugs: [broker:updateDatabase:no-dedup:f58c]
    reason: The consumer adds an id only after finding that the inbox doesn't contain it.
  - bugs: [broker:consumer.on.event.note:no-dedup:1d03]
    reason: Only the faulty in-memory variant uses this list, and only to test whether an id is in it.

unrelated:
  - claim: BASE-2
    bugs: ['outbox:rule.place=also-send']
    reason: The row still commits with the change, so no event is lost or invented. Only their order suffers.
  - claim: MQ-4
    bugs: ['outbox:rule.consume=filter']
    reason: The inbox still applies each event once. The filter only blocks later events, if an acknowledgment is lost.
  - claim: MS-1
    bugs: ['outbox:rule.place=also-send']
    reason: The row still commits with the change, so no event is lost or invented. Only their order suffers.
  - claim: MQ-2
    bugs: ['outbox:rule.place=also-send']
    reason: The row still commits with the change, so no event is lost or invented. Only their order suffers.
  - claim: MQ-1
    bugs: ['outbox:rule.place=also-send']
    reason: The row still commits with the change, so no event is lost or invented. Only their order suffers.
  - claim: MQ-1
    bugs: [broker:enqueue:no-dedup:5bc2]
    reason: The duplicate of a dead letter is rejected and dead-lettered again, which delays others but loses nothing.
  - claim: SAGA-2
    bugs: [saga:onSilence:off-by-one:b785]
    reason: It changes only a timeout of the pivot, and the claim is about steps that can be compensated.
  - claim: SAGA-1
    bugs: [saga:onRefusal:off-by-one:9ed6, saga:rule.onRefusal=undo-the-pivot]
    reason: They change only sagas with a pivot, and the claim is about steps that can be compensated.
  - claim: SAGA-1
    bugs: [saga:onRefusal:reversed:7558]
    reason: Without a pivot it only delays the compensation until the timeout, and the claim sets no deadline.
  - claim: SAGA-1
    bugs: [saga:rule.onRefusal=forward-order]
    reason: Every step is still compensated, and the claim says nothing about the order.
