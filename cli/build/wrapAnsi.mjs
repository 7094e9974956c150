/** Re-exports fast-wrap-ansi as a default export, so that it can replace wrap-ansi. */
export { wrapAnsi as default } from 'fast-wrap-ansi'
