# Oral and signed messages.
tests:
  - name: a traitor can't relay an order in another general's name
    scenario: |
      cluster oral-messages c l1 l2 l3 m=1 order=attack
      explore IC2 byzantine=l1 lies=2

harmless:
  - bugs: ['signed-messages:rule.decide=prefer-attack']
    reason: Loyal lieutenants hold the same set, and it has both orders only if the commander is a traitor.
  - bugs: ['signed-messages:rule.rounds=m-plus-two']
    reason: The extra round only delays the decision.
  - bugs: [signedMessages:lieutenant.on.order:unchecked:81b0]
    reason: After the last round the lieutenant has decided, and an order that long is never relayed.
  - bugs: [signedMessages:lieutenant.on.order:no-dedup:4e72]
    reason: >-
      A valid chain with the lieutenant's own signature carries an order that it already has, so nothing is
      stored or relayed.
  - bugs: [signedMessages:lieutenant.on.order:no-dedup:eb1d]
    reason: The order is also sent to lieutenants that have signed it, and they reject it.

unrelated:
  - claim: BYZ-1
    bugs: [oralMessages:lieutenant.timers.round:off-by-one:f690]
    reason: The lieutenants reach the same decision one round later, and the claim doesn't count rounds.
