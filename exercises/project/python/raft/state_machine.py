"""The replicated state machine: the data, and a session for each client that makes its retries harmless."""
from contract import execute, ok


class StateMachine:
    def __init__(self, data, sessions):
        self.data = data
        self.sessions = sessions  # The "seq" and "result" of each client's latest write.

    def image(self):
        """Without the sessions in the snapshot, a retry would run again after a restore."""
        return {"data": self.data, "sessions": self.sessions}

    def apply_once(self, write):
        """Executes a write unless it has run before, because a retried write can be in the log twice.

        Returns the reply, or None if the client has moved on and no longer needs one.
        """
        session = self.sessions.get(write["client"])
        if session and write["seq"] <= session["seq"]:
            return ok(session["result"]) if write["seq"] == session["seq"] else None
        value, result = execute(self.data.get(write["key"]), write)
        if value is None:
            self.data.pop(write["key"], None)
        else:
            self.data[write["key"]] = value
        self.sessions[write["client"]] = {"seq": write["seq"], "result": result}
        return ok(result)
