title: "Tickets"

# The name of this course in the workspaces of learners. A course with another id does not see their answers.
id: ticket-course

# The lessons in their order: your own, and those that come with splitbrain ("npx splitbrain lessons --course splitbrain"
# lists them). With a date: "- first-faults: 2027-02-15".
lessons:
  - leases: 2027-02-15
  - 35-tickets
