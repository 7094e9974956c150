tests:
  - name: the generals send only the letters in their plan
    scenario: |
      cluster two-generals north south letters=2
      request king north plan
      deliver all
      expect sent letter n=2
      expect no sent letter n=3

unrelated:
  - claim: MS-4
    bugs: ['deposit:rule.isNew=last-entry']
    reason: The claim's runs retry the latest payment. This rule fails only if another payment comes in between.
