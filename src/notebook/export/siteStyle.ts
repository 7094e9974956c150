/** The additional styles that the website uses on top of the standalone page styles. */
export const SITE_STYLE = `.skip{position:absolute;left:-99rem}.skip:focus{left:1rem;top:.5rem;background:var(--back);padding:.3em .6em}
nav.site{display:flex;flex-wrap:wrap;gap:.3rem 1.4rem;max-width:46rem;margin:0 auto;padding:1rem 1rem 0}
footer{max-width:46rem;margin:0 auto;padding:0 1rem}
nav.contents ul{columns:17rem;padding-left:1.2em;margin:0 0 2em}
nav.next{display:flex;flex-wrap:wrap;justify-content:space-between;gap:.6rem 2rem;margin-top:3em;padding-top:1em;border-top:1px solid var(--line)}
.map{list-style:none;padding:0}.map li{margin:.6em 0}.map .facts{display:block;margin:0}
dt{font-weight:600;margin-top:1em}dd{margin:0}dd .facts{display:block;margin:0}
form{display:flex;flex-wrap:wrap;gap:.4rem}form label{flex-basis:100%}
form input{flex:1 1 12rem;min-width:0}form input,form button{font:inherit;padding:.3em .6em}
#found p{margin:.2em 0 1em}
@media print{nav,.skip{display:none}body{font-size:11pt}section,figure{break-inside:avoid}}`
