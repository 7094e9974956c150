"""One durable server with sessions, which passes stage 2."""
from contract import execute, ok
from lockstep import run


class Store:
    def __init__(self, ctx):
        self.ctx = ctx
        self.data = {}
        self.sessions = {}
        if ctx.disk.torn("log"):
            ctx.disk.truncate("log", len(ctx.disk.records("log")) - 1)
        for request in ctx.disk.records("log"):
            self.apply(request)

    def apply(self, request):
        self.data[request["key"]], result = execute(self.data.get(request["key"]), request)
        self.sessions[request["client"]] = (request["seq"], result)

    def on_request(self, message):
        request = message.body
        if request["seq"] > self.sessions.get(request["client"], (-1, None))[0]:
            self.ctx.disk.append("log", request)
            self.ctx.disk.sync()
            self.apply(request)
        seq, result = self.sessions[request["client"]]
        if seq == request["seq"]:
            self.ctx.reply(message, ok(result))

    on_get = on_set = on_del = on_incr = on_cas = on_request


run(Store)
