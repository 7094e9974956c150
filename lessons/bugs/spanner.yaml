# Clock synchronization and Spanner.
tests:
  - name: a commit doesn't undo the promise made to a waiting read
    scenario: |
      cluster spanner
      clock reader +4ms
      clock s2 -4ms
      request ann s1 write value=A other=B
      run 11ms
      request bob reader read
      run 1ms
      delay commit by 1ms
      run 1ms
      request cy s2 write value=C
      run 40ms
      expect announced served at=20 value=B
      expect sent write_ok to cy at=21
  - name: a read sees the version that has exactly its timestamp
    scenario: |
      cluster spanner
      request ann s1 write value=A
      request bob reader read
      run 20ms
      expect announced served at=5 value=A
  - name: a read doesn't wait for a write with a higher timestamp
    scenario: |
      cluster spanner
      clock reader -4ms
      request ann s1 write value=A
      request bob reader read
      run 4ms
      expect sent read_ok to bob
  - name: a follower answers a read at exactly its safe time, with the write of that timestamp
    scenario: |
      cluster safe-time
      request app leader write value=A at=10
      request bob follower read at=10
      deliver all
      expect sent read_ok to bob values=A
  - name: a leader moves a late write above its log
    scenario: |
      cluster safe-time
      request app leader write value=A at=10
      deliver all
      request app leader write value=B at=5
      deliver all
      expect sent entry value=B at=11

harmless:
  - bugs: ['safeTime:follower.answerReads:off-by-one:7a6e']
    reason: A read that stays in the queue is answered again with the same snapshot, and its client ignores that reply.

unrelated:
  - claim: SPAN-3
    bugs: ['spanner:rule.isSafe=none-pending']
    reason: It only makes some reads wait longer, and the claim is about reads that must wait.
