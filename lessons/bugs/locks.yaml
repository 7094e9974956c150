tests:
  - name: a Redlock worker acquires the lock from a majority, however often a minority denies it
    scenario: |
      cluster redlock ann bob s1 s2 s3
      crash s1
      restart s1
      fire ann attempt
      deliver set s1
      dup no
      deliver no
      deliver no
      deliver set s2
      deliver set s3
      deliver yes
      deliver yes
      expect announced holds by ann

  - name: a restarted store still refuses a write that an earlier read has fenced off
    occurs: ['fenced:token=1', 'wrote:number=2']
    scenario: |
      cluster lock-store
      run 4ms
      delay write by 200ms
      run 40ms
      crash store
      restart store
      deliver write store from ann
      deliver write store from bob
      check NoLostUpdate

  - name: a restarted worker doesn't reuse the token of a grant from before its crash
    occurs: [put_ok@bob]
    scenario: |
      cluster fencing-token
      request ann a put value=A
      run 2ms
      dup grant
      delay grant by 10ms
      run 8ms
      crash a
      restart a
      request bob a put value=B
      deliver put
      drop acquire
      run 1s
      check AcknowledgedIsWritten

  - name: a worker ignores a late refusal of a write that has since succeeded
    occurs: [refused@a, put_ok@ann]
    scenario: |
      cluster fencing-token
      request ann a put value=A
      request bob b put value=B
      run 3ms
      delay write by 60ms
      run 61ms
      dup refused
      delay refused by 200ms
      run 1s
      expect no announced granted number=4
      check AcknowledgedIsWritten Progress

harmless:
  - bugs: [fencedStorage:fencedStorage.on.read:off-by-one:0532]
    reason: A read with the highest token stores that same token again, which only costs a sync.
  - bugs: [lockStore:worker.on.value:no-dedup:afb1]
    reason: >-
      Two reads with one token return the same value unless that token's own write came between them, and
      then the store deduplicates the second write.
  - bugs: [lockFailover:lockFailover.roles.quorum:small-quorum:32b6]
    reason: >-
      The worker counts grants only when one arrives, so it still needs one. It only stops giving up early
      after two denials, and its retry timer ends the attempt instead.
  - bugs: [lockWorker:release:no-dedup:aedc]
    reason: >-
      The worker also sends its release to the servers that denied it, and a server deletes only a lock with
      the id of this finished attempt.
  - bugs: [rowDatabase:lock:no-dedup:f51e]
    reason: The list of locked rows is only searched and is discarded as a whole, so a repeated row changes nothing.
  - bugs: [rowDatabase:rowReplica.on.copy:off-by-one:9fdd]
    reason: Each version of a row has one value, so applying a version again stores what the replica already has.
  - bugs: [fencingToken:mayUse:no-expiry:e469, fencing-token:rule.mayUse=always]
    reason: >-
      The storage compares the tokens, so a write under an expired lease is either refused or still the newest.
      The worker's look at its clock only saves a message.
  - bugs: [leases:server.on.put:no-timer:af33]
    reason: The correct server has no limit on how long a write waits, so only a faulty variant runs this line.

unrelated:
  - claim: LEA-9b
    bugs: ['leases:rule.recoverMs=minus-margin']
    reason: The shorter wait fails only if the clocks drift during a restart, which the claim's runs leave out.
  - claim: LEA-3
    bugs: [leases:mayRead:no-expiry:69b9, leases:rule.mayRead=always, leases:rule.mayRead=to-the-end]
    reason: A cache that uses its lease for too long serves stale reads, but the claim is only that it saves requests.
  - claim: CAP-2
    bugs: [fencedStorage:fencedStorage.on.write:reversed:1750]
    reason: These workers read first, and the read has already stored their token, so the two numbers are equal.
