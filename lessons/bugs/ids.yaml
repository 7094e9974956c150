# The ID generators.
harmless:
  - bugs: ['snowflake:rule.timestamp=capped']
    reason: The timestamp may lag behind the clock, but it never decreases.
