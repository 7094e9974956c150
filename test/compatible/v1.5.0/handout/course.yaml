title: Distributed systems
id: systems
shuffle: true
strict: true
rules: 6
lessons: [first-faults, receipts]
assignments:
  hw1:
    title: Retries
    due: 2027-03-01 17:00
    latePenalty: 10% per day
    solution: false
    exercises:
      - book-once: 20
