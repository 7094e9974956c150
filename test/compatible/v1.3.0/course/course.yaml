title: Lessons of my own
id: course-sqsg
shuffle: true
strict: true
rules: 4
lessons:
  - first-faults
  - 43-races
  - 44-experiments
  - 45-charts
