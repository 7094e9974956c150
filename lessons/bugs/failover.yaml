tests:
  - name: a healthy cluster keeps its view
    scenario: |
      cluster primary-backup
      run 700ms
      expect no announced formed
      crash s1
      run 400ms
      expect announced promoted by s2

  - name: a lost log is sent again, for a request, a new view and a restart
    scenario: |
      cluster primary-backup
      request ann s1 put value=A
      deliver put
      drop replicate
      fire s1 retry
      drop replicate
      run 150ms
      expect sent put_ok to ann
      fire views timeout s1
      deliver view s2
      drop replicate
      crash s2
      restart s2
      drop replicate
      run 150ms
      expect announced serving by s2 view=2

  - name: a late log doesn't shorten the backup's
    occurs: [promoted, put_ok@bob]
    scenario: |
      cluster primary-backup
      request ann s1 put value=A
      deliver put
      delay replicate by 20ms
      request bob s1 put value=B
      run 30ms
      fire views timeout s1
      deliver all
      check NoLostWrite

  - name: a late duplicate doesn't overwrite a newer write
    occurs: [get_ok@carl]
    scenario: |
      cluster primary-backup
      request ann s1 put value=A
      dup put
      deliver put
      delay put by 20ms
      run 10ms
      request bob s1 put value=B
      run 20ms
      request carl s1 get
      run 10ms
      check Linearizable

  - name: an acknowledgment from an earlier view doesn't count
    scenario: |
      cluster primary-backup
      request ann s1 put value=A
      deliver put
      deliver replicate
      fire views timeout s2
      deliver view s1
      deliver ack
      expect no sent put_ok
      deliver all
      expect sent put_ok to ann

  - name: a restarted view service continues from its last view
    scenario: |
      cluster primary-backup
      fire views timeout s1
      deliver all
      crash views
      restart views
      crash s2
      run 500ms
      expect announced promoted by s3 view=3

  - name: a promotion that had to wait happens once the backup has caught up
    scenario: |
      cluster primary-backup
      crash s1
      run 301ms
      delay replicate by 350ms
      crash s2
      run 700ms
      expect announced promoted by s3 view=3

  - name: a server never returns to an older view
    scenario: |
      cluster primary-backup
      fire views timeout s2
      delay view by 20ms
      fire views timeout s3
      run 10ms
      expect announced serving by s1 view=3
      run 20ms
      expect no announced serving view=2
      request ann s1 put value=A
      run 10ms
      expect sent put_ok to ann view=3

  - name: a restarted server still fences the old primary
    scenario: |
      cluster primary-backup
      fire views timeout s1
      deliver view s2
      crash s2
      restart s2
      request ann s1 put value=A
      deliver all
      expect no sent put_ok

  - name: a restarted primary keeps the entries that it has sent
    occurs: [put_ok@bob, promoted]
    scenario: |
      cluster primary-backup
      request ann s1 put value=A
      deliver all
      crash s1
      restart s1
      request bob s1 put value=B
      deliver all
      fire views timeout s1
      deliver all
      check NoLostWrite

  - name: a replaced primary's longer log is discarded when it becomes the backup
    occurs: [get_ok@carl]
    scenario: |
      cluster primary-backup
      fire views timeout s1
      deliver all
      request ann s1 put value=A
      request bob s2 put value=B
      deliver all
      fire views timeout s3
      deliver all
      fire views timeout s2
      deliver all
      request carl s1 get
      deliver all
      expect sent get_ok to carl value=B

  - name: a backup isn't promoted before it has the log
    occurs: [put_ok@ann]
    scenario: |
      cluster primary-backup
      request ann s1 put value=A
      deliver all
      explore NoLostWrite timeouts=3

  - name: a spare that crashes and restarts disturbs nobody
    scenario: |
      cluster primary-backup
      run 150ms
      crash s3
      run 400ms
      restart s3
      expect no announced formed
      expect no sent replicate

  - name: with min-replicas, only the primary polls, and every acknowledgment restarts its timeout
    scenario: |
      cluster primary-backup rule.mayReply=until-timeout
      run 50ms
      request ann s1 put value=A
      run 10ms
      partition s1 | s2 s3 views
      run 60ms
      request bob s1 put value=B
      run 10ms
      expect sent put_ok to bob
      expect no sent replicate from s3

harmless:
  - bugs: ['primary-backup:rule.isFenced=other-view']
    reason: The backup learns the view through its next heartbeat, and accepts the primary's retry.
  - bugs: ['replicaServer:adopt:off-by-one:fc8b']
    reason: Adopting the current view again stores it once more, and a primary repeats its state transfer.
  - bugs: ['replicaServer:replicaServer.submit:no-dedup:49fc']
    reason: A client whose request was duplicated gets the same reply twice.
  - bugs: ['viewService:viewService.on.heartbeat:off-by-one:4df2']
    reason: A server that is up to date also receives the view, and ignores it.
