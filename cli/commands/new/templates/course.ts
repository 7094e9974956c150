/** The file templates for a new course. */

export interface NewCourse {
  readonly id: string
  readonly title: string
  /** The command that starts the program, such as `npx splitbrain`. */
  readonly program: string
}

/** No other lesson gets this number, so the example is never in the way. */
export const EXAMPLE = '00-example'

export const GITIGNORE = `# Installed packages and caches
node_modules/
.cache/

# Editor settings that contain paths on this machine
/tsconfig.json

# The results of the grade command, which contain students' names and marks
*-grades/
`

/** Returns the contents of each file, keyed by its path relative to the course folder. */
export function courseFiles({ id, title, program }: NewCourse): { readonly [path: string]: string } {
  return {
    'course.yaml': `title: ${JSON.stringify(title)}

# Names the folder that holds a learner's answers and progress. Don't change it during the term.
id: ${id}

# Shuffles the options of predictions. To keep the order of one, add shuffle=no to its first line.
shuffle: true

# Fails the audit for every problem that readers would see, such as an image that can't be shown.
strict: true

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
# To list the built-in lessons: ${program} lessons --course splitbrain
lessons:
  - first-faults
  - ${EXAMPLE} # to remove it, delete this line and its file
`,
    'lessons/README.md': `# Lessons

Each lesson is a file named \`NN-name.md\`. Create one with \`${program} new lesson NAME\`.
`,
    'exercises/README.md': `# Exercises

Each exercise is a folder named \`NN-name\`. Create one with \`${program} new exercise NAME\`.
`,
    'protocols/README.md': `# Protocols

Each file defines a protocol, which a lesson selects with a \`cluster\` line. Create one with \`${program} new protocol NAME\`.
`,
  }
}
