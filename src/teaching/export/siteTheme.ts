/** The website's colors and fonts, which the stylesheets of its scripts also use, and the look of its cells. */

export const THEME = `@font-face{font-family:Inter;src:url(web/inter.woff2);font-weight:100 900;font-display:swap}
@font-face{font-family:Newsreader;src:url(web/newsreader.woff2);font-weight:200 800;font-display:swap}
:root{--sans:Inter,system-ui,sans-serif;--serif:Newsreader,Georgia,serif;--mono:ui-monospace,'DejaVu Sans Mono',Menlo,Consolas,monospace;--back:#faf8f4;--card:#fff;--soft:#f3f0e9;--ink:#22242b;--dim:#5f626d;--line:#e0dbd0;--good:#176f43;--bad:#b02e27;--warn:#8f5304;--accent:#2557ba}
@media screen and (prefers-color-scheme:dark){:root{--back:#15171c;--card:#1a1d23;--soft:#21242c;--ink:#e7e6e2;--dim:#a2a6b2;--line:#343844;--good:#6fcf97;--bad:#f28b82;--warn:#e0b552;--accent:#8ab0ff}}
body{font:16px/1.65 var(--sans)}[hidden]{display:none!important}svg.sb{--back:var(--card)}
h1{font:500 clamp(2rem,6vw,2.7rem)/1.08 var(--serif);letter-spacing:-.02em}h2{font:500 1.8rem/1.2 var(--serif);letter-spacing:-.01em;margin-bottom:.5em}
:root:lang(zh){--han:'PingFang SC','Hiragino Sans GB','Microsoft YaHei','Noto Sans CJK SC','Source Han Sans SC';--sans:Inter,var(--han),sans-serif;--serif:var(--sans);--mono:ui-monospace,'DejaVu Sans Mono',Menlo,Consolas,var(--han),monospace}
body:lang(zh){line-height:1.8}:is(h1,h2):lang(zh){font-weight:600;line-height:1.35;letter-spacing:0}h1:lang(zh){font-size:clamp(1.7rem,5vw,2.2rem)}h2:lang(zh){font-size:1.45rem}
.claim blockquote:lang(zh){font-size:1.15rem;line-height:1.7}section>.kind:lang(zh){font-size:14px}
:focus-visible{outline:2px solid var(--accent);outline-offset:2px}
.button{padding:.5rem .9rem;border:1px solid var(--line);border-radius:8px;background:var(--card);color:var(--ink);font:500 14px/1.3 var(--sans);text-decoration:none;cursor:pointer}
.button:hover{border-color:var(--dim)}.button[aria-disabled=true]{cursor:default}.button.primary{border-color:var(--ink);background:var(--ink);color:var(--back)}`

/** The recording of a lab, and the cells that ask a question. */
export const CELL_STYLE = `main figure.run{max-width:46rem;padding:0;border:1px solid var(--line);border-radius:12px;background:var(--card);overflow:clip}
main figure.run>*,main figure.run details>*{max-width:none}
.run figcaption{padding:.6rem 1rem 0;background:var(--soft);font:12px var(--mono)}
.run :is(pre,.result){margin:0;padding:.7rem 1rem;border-radius:0;background:none}.run :is(.commands,pre.code){background:var(--soft)}
.run .picture{margin:.3rem 0 0}main .run details.text{margin:0;padding:0 1rem .5rem}details.text>summary{font-size:13px}.run .text pre{padding-inline:0}
main :is(section.predict,section.claim,section.challenge){margin:1.8em 0;padding-left:1.1em}
section>.kind{font-size:12px;letter-spacing:.06em;text-transform:uppercase}section.challenge>.kind{font-size:14px;letter-spacing:0;text-transform:none}section>.kind+p{margin-top:0}
.claim blockquote{font:1.3rem/1.4 var(--serif)}main header .facts{margin:.7em 0 .6em}main>header{margin-bottom:1.2em}
@media(max-width:30rem){main :is(section.predict,section.claim,section.challenge){padding-left:.7em}}`
