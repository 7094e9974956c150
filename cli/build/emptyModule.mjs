/** An empty module that replaces an optional dependency the course doesn't use. */
export default {}
