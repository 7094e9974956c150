title: "Course"

# Names the folder that holds a learner's answers and progress. Don't change it during the term.
id: course-ywa9

# Shuffles the options of predictions. To keep the order of one, add shuffle=no to its first line.
shuffle: true

# Fails the audit for every problem that readers would see, such as an image that can't be shown.
strict: true

# The set of rules that the audit enforces. Rules from later releases are only advice until you raise this number.
rules: 3

# Homework. Each assignment has a due date and lists exercises with their weights:
# assignments:
#   hw1:
#     title: Clocks
#     due: 2027-03-01
#     exercises:
#       - vector-clock: 60
#       - token-bucket: 40

# Markdown files in a folder pages/, such as pages/syllabus.md, become pages of the course website.

# The lessons in teaching order, both your own and built-in ones. To add a date: "- first-faults: 2027-02-15".
# To list the built-in lessons: npx splitbrain lessons --course splitbrain
lessons:
  - first-faults
  - 00-example # to remove it, delete this line and its file
  - 41-votes
