{
 "schemaVersion": 1,
 "program": "deposit",
 "rules": [],
 "names": [
  "shop",
  "bank"
 ],
 "params": {},
 "options": {},
 "property": null,
 "why": null,
 "timeline": "          client          shop            bank\n  1 ms    ●──pay─────────▶│               │\n  1 ms   the network duplicates add to bank\n  2 ms    │               ●──add─────────▶│\n          │               │               ✓ booked o1\n  2 ms    │               ●──add─────────▶│\n  3 ms    │               │◀───────added──●\n  3 ms    │               │◀───────added──●\n  4 ms    │◀────────paid──●               │",
 "trace": [
  {
   "kind": "request",
   "client": "client",
   "to": "shop",
   "body": {
    "id": "o1",
    "type": "pay"
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "client",
    "to": "shop",
    "body": {
     "id": "o1",
     "type": "pay"
    },
    "op": {
     "client": "client",
     "n": 1
    }
   }
  },
  {
   "kind": "duplicate",
   "parcel": {
    "from": "shop",
    "to": "bank",
    "body": {
     "id": "o1",
     "type": "add"
    },
    "op": null
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "shop",
    "to": "bank",
    "body": {
     "id": "o1",
     "type": "add"
    },
    "op": null
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "shop",
    "to": "bank",
    "body": {
     "id": "o1",
     "type": "add"
    },
    "op": null
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "bank",
    "to": "shop",
    "body": {
     "id": "o1",
     "type": "added"
    },
    "op": null
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "bank",
    "to": "shop",
    "body": {
     "id": "o1",
     "type": "added"
    },
    "op": null
   }
  },
  {
   "kind": "deliver",
   "parcel": {
    "from": "shop",
    "to": "client",
    "body": {
     "id": "o1",
     "type": "pay_ok"
    },
    "op": {
     "client": "client",
     "n": 1
    }
   }
  }
 ],
 "worlds": [
  "c882629ecf68",
  "3578eb77c268",
  "50317422f225",
  "66dfef2da2cf",
  "6cbfe1dbb75c",
  "6bd0f05458b7",
  "dca79c00d7f1",
  "8766d264ca72",
  "c354f9bb03b5"
 ]
}
