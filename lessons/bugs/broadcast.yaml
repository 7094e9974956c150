# Causal, uniform and total order broadcast.
tests:
  - name: a repeated request isn't counted as another post
    scenario: |
      cluster causal-broadcast ann bob
      request user ann write text=question
      deliver all
      request user ann write text=question
      deliver all
      request user ann write text=reminder
      deliver all
      expect sent post text=reminder stamp={"ann":2,"bob":0}

harmless:
  - bugs: ['totalOrderBroadcast:precedes:off-by-one:cc56']
    reason: The comparison is reached only if the timestamps differ.
unrelated:
  - claim: BCAST-3
    bugs: ['totalOrderBroadcast:isStable:off-by-one:81ec']
    reason: Waiting for a higher timestamp only stops progress, and the claim is about safety.
