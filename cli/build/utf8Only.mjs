/** Replaces the `encoding` package, whose tables of legacy charsets would add 500 kB. Catalogs arrive decoded. */
export default { convert: (/** @type {string} */ text) => Buffer.from(text) }
