{
 "schemaVersion": 1,
 "program": "two-phase-commit",
 "rules": [],
 "names": [
  "tm",
  "rm1",
  "rm2"
 ],
 "params": {},
 "options": {},
 "property": null,
 "why": null,
 "timeline": "          ann             tm              rm1             rm2\n  1 ms    ●──begin───────▶│               │               │\n  2 ms    │               ●──prepare─────▶│               │\n  2 ms    │               ●──prepare──────┼──────────────▶│\n  3 ms    │               │◀─────────yes──●               │\n  3 ms    │               │◀──────────────┼──────────yes──●\n          │               ✓ commit        │               │\n  4 ms    │               ●──commit──────▶│               │\n          │               │               ✓ commit        │\n  4 ms    │               ●──commit───────┼──────────────▶│\n          │               │               │               ✓ commit\n  4 ms    │◀──────commit──●               │               │",
 "trace": [
  {
   "kind": "request",
   "client": "ann",
   "to": "tm",
   "body": {
    "row": "a",
    "tx": "t1",
    "type": "begin"
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "ann",
    "to": "tm",
    "body": {
     "row": "a",
     "tx": "t1",
     "type": "begin"
    },
    "op": {
     "client": "ann",
     "n": 1
    }
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "tm",
    "to": "rm1",
    "body": {
     "row": "a",
     "tx": "t1",
     "type": "prepare"
    },
    "op": null
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "tm",
    "to": "rm2",
    "body": {
     "row": "a",
     "tx": "t1",
     "type": "prepare"
    },
    "op": null
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "rm1",
    "to": "tm",
    "body": {
     "tx": "t1",
     "type": "vote",
     "yes": true
    },
    "op": null
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "rm2",
    "to": "tm",
    "body": {
     "tx": "t1",
     "type": "vote",
     "yes": true
    },
    "op": null
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "tm",
    "to": "rm1",
    "body": {
     "decision": "commit",
     "tx": "t1",
     "type": "decision"
    },
    "op": null
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "tm",
    "to": "rm2",
    "body": {
     "decision": "commit",
     "tx": "t1",
     "type": "decision"
    },
    "op": null
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "tm",
    "to": "ann",
    "body": {
     "decision": "commit",
     "tx": "t1",
     "type": "begin_ok"
    },
    "op": {
     "client": "ann",
     "n": 1
    }
   }
  }
 ],
 "worlds": [
  "9ef688037417",
  "f7ea01c26a3c",
  "0b933f6fa771",
  "76913bf48baf",
  "aed27ba2c9b6",
  "5e86002d938e",
  "3fadf146afcd",
  "71484bca44e6",
  "0783495171fa",
  "691587691d1a"
 ]
}
