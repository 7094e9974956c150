# Raft reads that bypass the log.
tests:
  - name: the reply to a heartbeat from an earlier term confirms no read
    scenario: |
      cluster raft-reads n1 n2 n3
      fire n1 election
      run 10ms
      request ann n1 read key=x
      deliver read
      delay AppendEntries n2 by 5s
      run 5ms
      crash n1
      restart n1
      fire n1 election
      deliver all
      partition n1 | n2 n3
      fire n2 election
      deliver all
      request ann n2 write key=x value=1
      deliver all
      request bob n1 read key=x
      deliver all
      expect sent write_ok to ann
      check Linearizable

unrelated:
  - claim: RAFT-15
    bugs: ['raft-reads:rule.isUpToDate=equal']
    reason: Every read that it serves is linearizable. The cell design-read-table-run shows the read that it strands.
