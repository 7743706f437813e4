"""The four applications, and a remote chain whose validators sign whatever the test appends."""

import hashlib

from algopy import UInt64
from eth_utils import keccak

from harness import evm
from harness.applications import Recorder
from harness.chain import ADMIN, ALGO, GUARDIAN, MIN_BALANCE, OTHER, USER, VERIFIER, Pay, key_account
from harness.codec import plain
from mallard.inbox.application import Inbox
from mallard.outbox.application import Outbox
from mallard.registry.application import StakeRegistry
from mallard.tokens.application import TokenBridge

HOUR = 3_600
DAY = 24 * HOUR
HERE, THERE = 4_160, 31_337
WINDOW = 25
NOTICE = 10 * DAY
PRICE = 1_000_000
MESSAGE_GAS = 550_000
# More than any deposit or fee. The applications return the change.
PLENTY = 10_000 * ALGO
KEPT_DEPOSIT = 15_700
BOND_DEPOSIT = 146_900
REMOTE_OUTBOX, REMOTE_INBOX, REMOTE_SENDER, SUBMITTER = (letter * 20 for letter in (b"o", b"i", b"s", b"u"))
BUNDLE_HEADER = keccak(b"header")
FALSE_ACC = b"x" * 32
RULES = {
    "bond_min": 10 * ALGO,
    "validators_max": 6,
    "epoch_seconds_min": HOUR,
    "epoch_seconds_max": 7 * DAY,
    "table_seconds": 30 * DAY,
    "evidence_seconds": 2 * DAY,
    "growth_seconds": 0,
    "stake_floor": 0,
}


def words(*numbers):
    """Return a struct of uint64 fields."""
    return b"".join(number.to_bytes(8) for number in numbers)


class Bridge:
    """The applications of one Algorand network, before the first epoch."""

    def __init__(self, chain, **rules):
        self.chain = chain
        self.outbox = chain.deploy(Outbox, HERE, GUARDIAN, NOTICE)
        self.inbox = chain.deploy(Inbox, self.outbox.id, WINDOW)
        self.registry = chain.deploy(StakeRegistry, self.outbox.id, words(*(RULES | rules).values()))
        self.tokens = chain.deploy(TokenBridge, self.outbox.id)
        self.outbox.set_writers(PLENTY, self.inbox.id, self.registry.id, self.tokens.id, sender=ADMIN)
        self.registry.initialize(PLENTY)
        self.keys = ()

    def activate(self, stakes=(100 * ALGO,)):
        """Begin the first epoch."""
        self.keys = evm.sorted_keys("local", len(stakes))
        for key, stake in zip(self.keys, stakes, strict=True):
            self.register(key, stake)
            self.registry.admit(key.address, sender=ADMIN)
        self.registry.activate(PLENTY, len(stakes), sum(stakes), sender=ADMIN)
        return self

    def register(self, key, stake, owner=USER, endpoint=b"node:9000"):
        """Bond a stake for a key."""
        digest = evm.key_proof_digest(HERE, self.registry.address, evm.account_address(owner), key.address)
        self.registry.register(stake + BOND_DEPOSIT, key.address, endpoint, key.sign(digest), sender=owner)

    def heartbeat(self, *keys):
        """Send a heartbeat from each key's account."""
        for key in keys:
            self.registry.awake(key.address, sender=key_account(key.address))

    def next_epoch(self, *keys):
        """End the epoch once it has its longest length, with heartbeats from the keys."""
        self.chain.now += RULES["epoch_seconds_max"]
        self.heartbeat(*keys)
        self.registry.end_epoch(PLENTY)

    def state(self):
        """Return the registry's state."""
        return plain(self.registry.contract.state.value)

    def bond(self, key):
        """Return a key's bond."""
        bonds = self.registry.contract.bonds
        return plain(bonds[bonds._key_type(key.address)])

    def table(self, epoch):
        """Return the local validator set of an epoch."""
        return self.registry.data.boxes[b"t" + epoch.to_bytes(8)][32:]

    def open(self, remote=THERE, *, limits=(8_000_000, 64, 65_536), message_gas=MESSAGE_GAS, price=PRICE):
        """Open the stream to a chain."""
        self.outbox.open(PLENTY, remote, REMOTE_OUTBOX, REMOTE_INBOX, words(*limits), message_gas, price, sender=ADMIN)

    def connect(self, remote=THERE, *, pages=4, stakes=(10, 20, 30, 40), price=PRICE):
        """Connect a chain in both directions."""
        self.open(remote, price=price)
        link = Link(self, remote, stakes)
        self.inbox.add_source(PLENTY, remote, pages, link.table(1), sender=ADMIN)
        return link

    def deploy(self, contract_class):
        """Create an application on this bridge, and pay its minimum balance."""
        app = self.chain.deploy(contract_class, self.outbox.id)
        self.chain.submit(Pay(MIN_BALANCE, app.account, ADMIN))
        return app


class Link:
    """Both streams between the bridge and one remote chain."""

    def __init__(self, bridge, remote, stakes):
        self.bridge, self.chain, self.inbox, self.outbox = bridge, bridge.chain, bridge.inbox, bridge.outbox
        self.remote = remote
        self.keys = evm.sorted_keys("remote", len(stakes))
        self.stakes = stakes
        self.recorder = bridge.deploy(Recorder)
        self.entries = []
        self._accs = [bytes(32)]

    def table(self, epoch, seconds=30 * DAY):
        """Return the remote validator set."""
        rows = [(key.address, stake) for key, stake in zip(self.keys, self.stakes, strict=True)]
        return evm.table(epoch, self.chain.now + seconds, rows)

    def append(self, payload=b"hello", *, recipient=None, flags=0, deadline=0, fee=0):
        """Append an entry on the remote chain; by default a message to the Recorder."""
        recipient = recipient or self.recorder.address
        place = (self.remote, HERE, len(self.entries) + 1)
        entry = evm.Entry(*place, REMOTE_SENDER, recipient, 50_000, flags, deadline, fee, payload)
        self.entries.append(entry)
        self._accs.append(evm.accumulate([entry], self._accs[-1]))
        return entry

    def append_system(self, payload, *, recipient=evm.NOBODY, flags=0):
        """Append a system entry on the remote chain."""
        return self.append(payload, recipient=recipient, flags=evm.SYSTEM | flags)

    def delivery(self, first=None, last=None, *, rows=None, keys=None, **attested):
        """Build the two calls that accept entries; by default all new ones, signed by all validators."""
        source = self.source()
        entries = self.entries[(source.count if first is None else first - 1) : last]
        count = entries[-1].index
        attestation = {"source": self.remote, "destination": HERE, "epoch": source.epoch, "count": count}
        attestation |= {"sequence": source.sequence + 1, "acc": self._accs[count], "header": BUNDLE_HEADER}
        attestation |= {"inbox": self.inbox.address, "outbox": REMOTE_OUTBOX}
        digest = evm.attestation_digest(**attestation | attested)
        rows = range(len(self.keys)) if rows is None else rows
        keys = [self.keys[row] for row in rows] if keys is None else keys
        keys_hash = hashlib.sha256(b"".join(key.address for key in keys)).digest()
        proof = self.inbox.call("note_signers", digest, keys_hash, sender=VERIFIER)
        signatures = b"".join(key.sign(digest) for key in keys)
        proof.signatures = (signatures[:4_096], signatures[4_096:])
        sequence = attested.get("sequence", attestation["sequence"])
        bundle = (self.remote, entries[0].index, evm.hashes(entries), sequence, BUNDLE_HEADER, bytes(rows))
        shown = entries[-1].payload if entries[-1].flags & evm.SYSTEM and entries[-1].recipient == evm.NOBODY else b""
        return proof, self.inbox.call("accept", *bundle, entries[-1].header, shown)

    def accept(self, first=None, last=None, **options):
        """Accept entries in one delivery."""
        self.chain.submit(*self.delivery(first, last, **options))

    def pending(self, payload=b"hello", **fields):
        """Append and accept one entry."""
        entry = self.append(payload, **fields)
        self.accept()
        return entry

    def pending_system(self, payload, **fields):
        """Append and accept one system entry."""
        entry = self.append_system(payload, **fields)
        self.accept()
        return entry

    def pending_many(self, count, **fields):
        """Append messages, and accept them in deliveries of 64."""
        entries = [self.append(**fields) for _ in range(count)]
        for entry in entries[::64]:
            self.accept(last=entry.index + 63)
        return entries

    def settling(self, method, entry, *, submitter=SUBMITTER, payload=None, page_hashes=None):
        """Build a call of `execute` or `give_up`."""
        if page_hashes is None:
            number = (entry.index - 1) // 64
            base = self.page_bases().get(number, (0,))[0]
            page_hashes = evm.hashes(self.entries[max(base, 64 * number) : 64 * number + 64])
        payload = entry.payload if payload is None else payload
        return self.inbox.call(method, self.remote, entry.index, submitter, entry.header, page_hashes, payload)

    def execute(self, *entries, **options):
        """Execute entries in one group."""
        self.chain.submit(*(self.settling("execute", entry, **options) for entry in entries))

    def give_up(self, *entries, **options):
        """Give up entries in one group."""
        self.chain.submit(*(self.settling("give_up", entry, **options) for entry in entries))

    def deliver_system(self, payload, **fields):
        """Append, accept and execute one system entry."""
        entry = self.pending_system(payload, **fields)
        self.execute(entry)
        return entry

    def send(self, payload=b"hi", *, flags=0, gas_limit=50_000, deadline=0, payment=PLENTY):
        """Send a message from an account, and return its index."""
        return self.outbox.send(payment, self.remote, b"r" * 20, gas_limit, flags, deadline, payload)

    def report(self, key, *, count=10**6, sequence=1, acc=FALSE_ACC, inbox=REMOTE_INBOX):
        """Have a key sign an attestation for the outgoing stream, and report it from the account OTHER."""
        numbers = {"destination": self.remote, "epoch": 1, "sequence": sequence, "count": count}
        digest = evm.attestation_digest(
            inbox, self.outbox.address, source=HERE, acc=acc, header=BUNDLE_HEADER, **numbers
        )
        self.bridge.registry.report(words(*numbers.values()) + acc + BUNDLE_HEADER, key.sign(digest), sender=OTHER)

    def source(self):
        """Return the Inbox's state of the stream."""
        return plain(self.inbox.contract.sources[UInt64(self.remote)])

    def stream(self):
        """Return the Outbox's state of the stream."""
        return plain(self.outbox.contract.streams[UInt64(self.remote)])

    def fill_segment(self):
        """Complete a segment of the backlog, and return the index of its last message.

        All messages but that one are only counted, because sending thousands would take too long.
        """
        skipped = 499 - self.stream().segment_messages
        self.outbox.contract.streams[UInt64(self.remote)].count += skipped
        self.outbox.contract.streams[UInt64(self.remote)].segment_messages += skipped
        return self.send()

    def page_bases(self):
        """Return the count, bundle number, epoch and accumulator of each page's base, by page number."""
        prefix = b"p" + self.remote.to_bytes(8)
        return {
            int.from_bytes(name[9:]): (*(int.from_bytes(page[at : at + 8]) for at in (256, 264, 272)), page[280:312])
            for name, page in self.inbox.data.boxes.items()
            if name.startswith(prefix)
        }

    def outcomes(self):
        """Return the index and outcome of each settled entry, in the order of settlement."""
        return [(event.index, event.outcome) for event in self.chain.emitted("Settled") if event.source == self.remote]

    def sent(self):
        """Return the outgoing entries as a node reads them: a long payload is the last argument of a call."""
        arguments = (call.arguments[-1][2:] for call in self.chain.calls if call and call.app is self.outbox)
        payloads = {keccak(argument): argument for argument in arguments}
        entries = []
        for event in self.chain.emitted("Sent"):
            if event.destination == self.remote:
                *fields, payload_hash = vars(event.header).values()
                payload = event.payload if keccak(event.payload) == payload_hash else payloads[payload_hash]
                entries.append(evm.Entry(HERE, self.remote, event.index, *fields, payload))
        return entries

    def sent_payloads(self):
        """Return the payloads of the outgoing entries."""
        return [entry.payload for entry in self.sent()]
