/** The nodes of ticket-server, bundled into one file without types. Rewrite them so that others can read them. */
// @ts-nocheck
import { defineNode } from "splitbrain";
var defineProtocol = (definition) => definition;

var rules = {
  /** Puts the number on disk before it is given out. */
  force: (ctx) => ctx.disk.sync()
};
var server = (is) => defineNode({
  /** Runs at the first boot and after every restart. */
  start: (ctx) => ({ given: ctx.disk.read("given") ?? 0 }),
  on: {
    take(state, message, ctx) {
      state.given += 1;
      ctx.disk.write("given", state.given);
      is.force(ctx);
      ctx.output({ type: "ticket", number: state.given });
      ctx.reply(message, { type: "take_ok", number: state.given });
    }
  }
});
var ticketServer = defineProtocol({
  name: "ticket-server",
  rules,
  roles: (is) => ({ server: server(is) })
});

// <stdin>
var nodes = ticketServer.roles(ticketServer.rules ?? {});
var server2 = nodes["server"];
export {
  server2 as server
};
