# Raft's log replication, alone and under the key-value store. A faulty variant belongs to one protocol, so
# each protocol has its own tests.
tests:
  - name: raft-log elects only by a majority of durable votes from one term
    scenario: |
      cluster raft-log n1 n2 n3 n4
      fire n1 election
      fire n3 election
      deliver RequestVote n2 from n1
      crash n2
      restart n2
      deliver RequestVote n2 from n3
      expect sent RequestVoteResult from n2 to n3 voteGranted=false
      fire n1 election
      deliver RequestVoteResult n1
      drop RequestVote n4 from n1
      deliver RequestVote n4 from n1
      deliver RequestVoteResult n1
      expect no announced elected
      deliver all
      expect announced elected by n1 term=2
  - name: raft-log keeps its leader, and answers a deposed one with the new term
    scenario: |
      cluster raft-log n1 n2 n3
      run 600ms
      expect announced elected by n1 term=1
      expect no sent RequestVote term=2
      partition n1 | n2 n3
      fire n2 election
      run 5ms
      heal
      fire n1 heartbeat
      deliver AppendEntries n3 from n1
      expect sent AppendEntriesResult from n3 to n1 term=2 success=false
  - name: raft-log with Pre-Vote and CheckQuorum replaces only a leader without a majority
    scenario: |
      cluster raft-log n1 n2 n3 preVote=true checkQuorum=true
      run 300ms
      partition n1 | n3
      run 400ms
      expect no sent PreVoteResult term=2
      expect no sent PreVote term=3
      expect no announced resigned
      partition n1 | n2
      run 500ms
      expect announced resigned by n1
      expect announced elected term=2
  - name: raft-log rejects a longer log of an older term, and repairs it
    scenario: |
      cluster raft-log n1 n2 n3
      fire n1 election
      run 10ms
      partition n1 | n2 n3
      request ann n1 submit command=a
      request bob n1 submit command=b
      run 5ms
      fire n2 election
      run 10ms
      request cid n2 submit command=c
      run 5ms
      crash n1
      restart n1
      fire n1 election
      fire n1 election
      heal
      deliver all
      expect no announced elected by n1 term=3
      fire n3 election
      deliver all
      expect announced truncate by n1 index=1
      check LogMatching
  - name: a leader stops sending the entries that a follower has acknowledged
    scenario: |
      cluster raft-log n1 n2
      fire n1 election
      run 10ms
      request ann n1 submit command=a
      run 60ms
      expect sent AppendEntries to n2 prevLogIndex=1
  - name: a leader does not commit an entry of an earlier term by counting replicas
    scenario: |
      cluster raft-log n1 n2 n3
      situation uncommitted entry of an old term
      fire n1 heartbeat
      deliver all
      expect sent AppendEntriesResult from n3 term=3 answered=1
      expect no announced commit

harmless:
  - bugs: ['raft-log:rule.mayCommit=previous-term']
    reason: Only a leader of a term in between could overwrite the entry, and there is no such term.
  - bugs:
      - raftLogRules:conflict:unchecked:56ac
      - raftReplication:replication.on.AppendEntriesResult:reversed:ce4d
    reason: >-
      After a rejection, the leader goes back further than necessary. The follower keeps the entries that it
      already has, so the only cost is a longer message.
  - bugs:
      - raft-log:rule.backtrack=one
      - raft-kv:rule.backtrack=one
      - raft-key-value:rule.backtrack=one
    reason: >-
      This is the basic algorithm of Figure 2 of the paper. It finds the same entry in more round trips.
  - bugs:
      - raft-log:rule.followerCommit=log-end
      - raft-kv:rule.followerCommit=log-end
      - raft-key-value:rule.followerCommit=log-end
    reason: >-
      Every AppendEntries extends to the end of the leader's log, so leaderCommit never exceeds its last
      entry, and both rules return leaderCommit.
  - bugs:
      - raft-log:rule.firstEntry=no-op
    reason: >-
      This is the no-op that section 8 of the paper recommends.
  - bugs:
      - raftReplication:replication.commitMajority:off-by-one:dd22
    reason: >-
      If the index equals the commit index, the rest of the function commits nothing and schedules nothing.
  - bugs:
      - raftReplication:replication.followers:no-dedup:c1a4
    reason: >-
      Some followers get each AppendEntries twice, which the network may cause anyway. Majorities are
      counted over the groups, and not over this list.

unrelated:
  - claim: RAFT-9
    bugs:
      - raft-log:rule.isFree=always
    reason: >-
      Voting twice in a term breaks ElectionSafety, which is the subject of RAFT-5. This claim is about the
      comparison of logs.
  - claim: RAFT-2
    bugs:
      - multi-paxos:rule.chooseValue=lowest-ballot
    reason: >-
      The claim contrasts a leader that learns entries from the promises with one that must have them before
      its election. Which of two reported values wins is the subject of the Paxos lessons.
