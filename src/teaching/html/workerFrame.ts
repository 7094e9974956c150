/** The document of the sandboxed frame in which the website runs a worker. */

/**
 * Starts a worker from the code that the page sends, and relays its messages through the page's port. The frame itself
 * echoes `null`, the page's ping, so it answers even while the worker is busy.
 */
export const FRAME_SCRIPT = [
  'onmessage=({data,source,ports:[port]})=>{if(source!==parent)return;',
  'const worker=new Worker(URL.createObjectURL(new Blob([data],{type:"text/javascript"})));',
  'worker.onmessage=({data})=>port.postMessage({data});',
  'worker.onerror=(event)=>{event.preventDefault();port.postMessage({error:event.message||"the worker did not start"})};',
  'port.onmessage=({data})=>(data===null?port:worker).postMessage(data)}',
].join('')

/** The worker inherits this policy, so it can compile code but can't make any request. */
const POLICY = "default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval' blob:; worker-src blob:"

export const FRAME_HTML = `<!doctype html><meta http-equiv="Content-Security-Policy" content="${POLICY}"><script>${FRAME_SCRIPT}</script>`
