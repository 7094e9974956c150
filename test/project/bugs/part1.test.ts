/** Checks a share of the planted bugs. */
import { findBugs } from './findBugs.ts'

findBugs(import.meta.filename)
