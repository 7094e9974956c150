{
 "schemaVersion": 1,
 "program": "ticket-server",
 "rules": [
  "force=never"
 ],
 "names": [
  "n1"
 ],
 "params": {},
 "options": {},
 "property": "Unique",
 "why": "1 was given twice",
 "timeline": "          ann             bob             n1\n  1 ms    ●──take─────────┼──────────────▶│\n          │               │               ✓ ticket 1\n          │               │               ✗ crash, unsynced writes lost\n  1 ms    │               │               ↻ restart\n  1 ms    │               ●──take────────▶│\n          │               │               ✓ ticket 1",
 "trace": [
  {
   "kind": "request",
   "client": "ann",
   "to": "n1",
   "body": {
    "type": "take"
   }
  },
  {
   "kind": "request",
   "client": "bob",
   "to": "n1",
   "body": {
    "type": "take"
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "ann",
    "to": "n1",
    "body": {
     "type": "take"
    },
    "op": {
     "client": "ann",
     "n": 1
    }
   },
   "crash": {
    "after": 2,
    "disk": 0
   }
  },
  {
   "kind": "restart",
   "node": "n1"
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "bob",
    "to": "n1",
    "body": {
     "type": "take"
    },
    "op": {
     "client": "bob",
     "n": 1
    }
   }
  }
 ],
 "worlds": [
  "c1df359b7fca",
  "abf54285e9df",
  "9161ac5aeaa3",
  "48ce44365378",
  "c879d7c851dd",
  "eaa7b5a3e93b"
 ]
}
