/** The file templates for a new course. */

export interface NewCourse {
  readonly id: string
  readonly title: string
  /** The command that starts the program, such as `npx splitbrain`. */
  readonly program: string
}

/** Returns the contents of each file, keyed by its path relative to the course folder. */
export function courseFiles({ id, title, program }: NewCourse): { readonly [path: string]: string } {
  return {
    'course.yaml': `title: ${JSON.stringify(title)}

# The name of this course in the workspaces of learners. A course with another id does not see their answers.
id: ${id}

# The lessons in their order: your own, and those that come with splitbrain ("${program} lessons --course splitbrain"
# lists them). With a date: "- first-faults: 2027-02-15".
lessons:
  - first-faults
`,
    'lessons/README.md': `# Lessons

Each lesson is a file \`NN-name.md\`. \`${program} new lesson NAME\` writes one.
`,
    'exercises/README.md': `# Exercises

Each exercise is a folder \`NN-name\`. \`${program} new exercise NAME\` writes one.
`,
    'protocols/README.md': `# Protocols

Each file defines a protocol, which lessons name in a \`cluster\` line. \`${program} new protocol NAME\` writes one.
`,
  }
}
