/** The look of logs, and of the legend that they share with quorums. */
export const LOGS_STYLE = `.logs{container-type:inline-size;font:12px/1.2 var(--sans,system-ui,sans-serif);color:var(--dim)}.logs *{box-sizing:border-box}
.log-grid{display:none;grid-template-columns:minmax(78px,112px) var(--tracks);gap:6px 5px;justify-content:center;text-align:center;overflow-wrap:anywhere}
.log-grid small{font-size:12px}.log-grid>small:first-child{text-align:left}
@container(width<314px){.log-room0{display:grid}}@container(314px<=width<416px){.log-room1{display:grid}}
@container(416px<=width<600px){.log-room2{display:grid}}@container(width>=600px){.log-room3{display:grid}}
.log-who{grid-column:1;display:flex;flex-direction:column;justify-content:center;min-height:var(--entry);text-align:left}
.log-who b{font-size:15px;font-weight:700;color:var(--ink)}.log-leads{color:var(--hue);font-weight:600}.log-down{color:var(--h-bad);font-weight:600}.log-down b{color:var(--dim)}
.log-grid>.log-who{min-height:max(44px,var(--entry))}
.log-entry,.log-none,.log-snapshot,.log-after{display:flex;flex-wrap:wrap;align-items:center;align-content:center;justify-content:center;gap:0 .3em;border-radius:8px}
.log-entry{padding:0 2px;border:1.5px solid color-mix(in srgb,var(--hue) 55%,var(--surface));background:color-mix(in srgb,var(--hue) 14%,var(--surface));color:var(--hue)}
.log-entry b{font-weight:600;font-size:16px;line-height:1.1}.log-long .log-entry b{flex-basis:100%;font-size:13px}.log-entry s{font-weight:400;font-size:13px;color:var(--h-bad)}
.log-entry.log-open{border:1.5px dashed var(--hue);background:var(--surface)}
.log-none{background:color-mix(in srgb,var(--line) 22%,#0000)}
.log-snapshot{background:repeating-linear-gradient(135deg,var(--soft) 0 5px,#0000 5px 8px);box-shadow:inset 0 0 0 1px var(--line)}
.log-fresh{box-shadow:0 0 0 2px color-mix(in srgb,var(--hue) 35%,#0000)}
.log-entry.log-discarded{border:1.5px dotted var(--h-bad);background:none;color:var(--h-bad)}.log-discarded>*{text-decoration:line-through}
.log-replaced{box-shadow:0 0 0 2px var(--h-warn)}.log-lost{box-shadow:0 0 0 2px var(--h-bad)}
.log-same{--probe:var(--h-good)}.log-differs{--probe:var(--h-bad)}.log-probed{outline:2px solid var(--probe);outline-offset:1px}
.log-lane{grid-column:1/-1;display:grid;grid-template-columns:subgrid;height:calc(var(--entry) + 23px);padding:18px 0 5px;box-shadow:0 1px var(--line)}.log-lane:has(+.log-wall>b){box-shadow:none}.log-lane .log-who{min-height:0}.log-lane .log-who b{font-size:12px}
.log-packet{display:grid;grid-template-columns:subgrid;margin:0 -3px;padding:3px;border-radius:11px;background:var(--surface);box-shadow:0 0 0 1px var(--line),0 3px 8px #0002}
.log-packet:not(.log-stuck) .log-entry{border-color:var(--hue);background:var(--hue);color:var(--surface)}
.log-stuck{background:none;box-shadow:none;outline:1px dashed var(--h-bad)}.log-stuck .log-entry{border-color:#0000;background:none}
.log-after{position:relative;flex-flow:column nowrap}.log-after b{color:var(--hue)}
.log-after i{position:absolute;left:calc(50% - 9px);top:-24px;width:18px;border-radius:50%;background:var(--probe);color:var(--surface);font-style:normal;font-weight:700;font-size:14px;line-height:18px}
.log-after i::before,.log-after i::after{content:'';position:absolute;left:8px;top:-3px;height:4px;border-left:2px solid var(--probe)}.log-after i::after{top:17px}
.log-wall{grid-column:1/-1;display:flex;align-items:center;gap:8px;height:14px;color:var(--hue);white-space:nowrap}
.log-wall:has(b)::after{content:'';flex:1;height:9px;background:repeating-linear-gradient(135deg,var(--hue) 0 1.5px,#0000 1.5px 6px);opacity:.55}
.log-traffic{display:flex;flex-direction:column;align-items:center;justify-content:center;gap:2px 4px;margin-top:8px}
.logs .log-traffic p{display:flex;gap:4px;height:18px;margin:0;font-size:12px;white-space:nowrap}.log-traffic span{padding:0 7px;border-radius:9px;background:var(--soft);line-height:18px}
@container(width>=600px){.log-traffic{flex-direction:row}}
.log-points{display:flex;flex-wrap:wrap;justify-content:center;gap:16px 28px}.log-points>div{flex:1 1 var(--least);max-width:100%}.log-points>div>b{display:block;margin-bottom:6px;padding-bottom:4px;border-bottom:1px solid var(--line);font-size:13px;color:var(--ink)}.log-points .log-grid{justify-content:start}
:is(.logs,.quorums) p.legend{display:flex;flex-wrap:wrap;justify-content:center;gap:3px 12px;min-height:15px;margin:10px 0 0;font-size:12px}.legend span{display:flex;align-items:center;gap:5px}.legend b{color:var(--hue)}.legend s{color:var(--h-bad)}
.logs .legend i{width:16px;height:12px;border:1.5px solid color-mix(in srgb,var(--hue) 55%,var(--surface));border-radius:3px;background:var(--tint)}.logs .legend .log-open{border:1.5px dashed var(--hue);background:none}
.logs,.quorums{print-color-adjust:exact}`
