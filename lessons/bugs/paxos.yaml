# Single-decree Paxos, and the register that is built on it.
tests:
  - name: a client that proposes after the decision is told the chosen value
    scenario: |
      cluster paxos p1 a1 a2 a3
      run 10ms
      request ann p1 propose value=B
      run 10ms
      expect sent propose_ok to ann value=A
  - name: a proposer uses exactly the ballots that it was given
    scenario: |
      cluster paxos p1 a1 a2 a3 ballots=2
      partition p1 | a1 a2 a3
      run 1s
      expect sent prepare ballot=1
      expect no sent prepare ballot=2
  - name: a duplicated vote counts once
    scenario: |
      cluster paxos p1 a1 a2 a3
      run 2ms
      deliver accept a1
      dup accepted p1
      deliver accepted p1
      deliver accepted p1
      expect no announced decide

harmless:
  - bugs: [paxos:mayPromise:off-by-one:991e, paxos:rule.mayPromise=higher]
    reason: >-
      This is Lamport's own rule. It only ignores a repeated prepare request, and a proposer whose promise
      was lost times out and starts a higher ballot anyway.
  - bugs: [paxos:chooseValue:off-by-one:9774]
    reason: A ballot has only one value, so it doesn't matter which of two votes from that ballot wins.
  - bugs:
      - paxos:acceptor.on.prepare:off-by-one:5412
      - paxos:acceptor.on.prepare:unchecked:3e10
    reason: >-
      The promise is never below the vote, so this only answers a prepare request for the ballot that the
      acceptor has voted in. Its proposer has left phase 1 and ignores the answer.
  - bugs: [paxos:proposer.on.accepted:no-dedup:2403]
    reason: After the decision the timer is off and no client is waiting, so the remaining lines do nothing.
  - bugs: [paxos:rule.quorum=flexible]
    reason: The two quorum sizes add up to n + 1, so every phase 1 quorum still meets every phase 2 quorum.
  - bugs: [paxosRegister:server.on.prepare:off-by-one:4dd6]
    reason: >-
      The extra promise reports the vote of its own ballot, so at most it makes the proposer send the same
      accept request again.
  - bugs: [paxosRegister:server.on.accepted:unchecked:c689]
    reason: >-
      A server starts only one ballot and receives votes for no other. A quorum of them has chosen its value,
      whatever the server has promised since.

unrelated:
  - claim: PAX-5
    bugs: [paxos:rule.force=not-ballot]
    reason: The claim is about what acceptors store, and this is the proposer's write.
  - claim: PAX-8
    bugs: [paxos:rule.force=not-promise, paxos:rule.force=not-vote]
    reason: The claim is about how proposers number their ballots, and these are the acceptor's writes.
  - claim: PAX-12
    bugs:
      - paxos:rule.chooseValue=largest
      - paxos:rule.chooseValue=lowest-ballot
      - paxos:rule.chooseValue=any
      - paxos:rule.chooseValue=most-frequent
      - paxos:rule.chooseValue=own-if-split
    reason: The claim covers promises that report no vote. These rules differ only if two values are reported.
  - claim: PAX-16
    bugs:
      - paxos:proposer.timers.attempt:off-by-one:d32e
      - paxos:proposer.timers.attempt:unchecked:7e36
    reason: They only lift the limit that bounds a search, and the proposer still retries.
