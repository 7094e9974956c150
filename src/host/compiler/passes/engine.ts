/** Wraps a script in the `Engine` through which a realm runs it. */
import type { Unit, Visit } from './pass.ts'

/** Chooses variable names that don't occur in the script, so that guest code can't access the counters. */
export function chooseOwnNames(visits: readonly Visit[], globals: readonly string[]): Unit['own'] {
  const used = new Set([...globals, ...visits.map(({ node }) => node['name'])])
  const fresh = (name: string) => {
    let found = `$${name}`
    for (let n = 1; used.has(found) || used.has(`${found}With`); n++) found = `$${name}${n}`
    return found
  }
  return {
    fuel: fresh('fuel'),
    depth: fresh('depth'),
    maxDepth: fresh('most'),
    stop: fresh('stop'),
    watcher: fresh('watcher'),
    loop: fresh('loop'),
  }
}

/** The realm's `stop(site, deep)` throws. The fuel then stays negative, so every later iteration or call throws too. */
export function wrapInEngine({ text, own }: Unit, globals: readonly string[]): void {
  const { fuel, depth, maxDepth, stop, watcher } = own
  text.prepend(
    `(({${[`stop:${stop}With`, ...globals].join(',')}})=>{let ${fuel}=0,${depth}=0,${maxDepth}=0,${watcher}=null;` +
      `const ${stop}=(site)=>{const deep=${fuel}>=0;${fuel}=-1;${stop}With(site,deep)};` +
      `return{fill(f,d){${fuel}=f;${depth}=0;${maxDepth}=d},watch(w){${watcher}=w},run(){\n`,
  )
  text.append('\n}}})')
}
