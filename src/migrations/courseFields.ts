/** The fields that a stored `course.yaml` may have, and that no longer mean anything. */
export const IGNORED_COURSE_FIELDS: readonly string[] = ['rules']
