"""A token that crosses between the TokenBridge and a remote chain's token bridge."""

from algopy import Bytes, UInt64

from harness import evm
from harness.bridge import HERE, PLENTY, REMOTE_SENDER
from harness.chain import ADMIN, OTHER, USER, Pay
from harness.codec import plain

HOLDER = b"h" * 20
RECORD_DEPOSIT = 81_300
UINT64_MAX = 2**64 - 1
FIRST_BALANCE = 10**12


def bind(link, slots=2):
    """Bind the sender of the remote chain's messages as its token bridge."""
    link.bridge.tokens.bind_peer(PLENTY, link.remote, REMOTE_SENDER, 150_000, sender=ADMIN)
    link.bridge.tokens.add_slots(PLENTY, link.remote, slots)
    return link


def ticket_of(entry):
    """Return the name of a sent transfer's record."""
    return entry.payload[60:80]


def payout_of(entry):
    """Return the name of an incoming transfer's delayed payout."""
    return entry.source.to_bytes(12) + entry.index.to_bytes(8)


class Token:
    """A registered token of the kind "algo", "asset" or "wrapped". USER holds some, and OTHER has opted in."""

    def __init__(self, link, kind):
        self.link, self.chain, self.app = link, link.chain, link.bridge.tokens
        self.scale = 10**10 if kind == "wrapped" else 1
        if kind == "wrapped":
            self.origin = (link.remote, b"t" * 20)
            self.asset = self.app.register_wrapped(PLENTY, *self.origin, b"Token", b"TOK", 8, 10, sender=ADMIN)
        else:
            self.asset = self.chain.assets.create(USER, FIRST_BALANCE) if kind == "asset" else 0
            self.origin = (HERE, self.asset.to_bytes(20))
            self.app.register_home(PLENTY, self.asset, link.remote, sender=ADMIN)
        self.name = self.origin[0].to_bytes(8) + self.origin[1]
        for account in (USER, OTHER) if self.asset else ():
            self.chain.submit(Pay(0, account, account, self.asset))
        if kind == "wrapped":
            self.arrive(FIRST_BALANCE, USER)

    def sending(self, amount, *, fee=PLENTY, recipient=HOLDER, refund_to=OTHER, nonce=None):
        """Build USER's call of `send`. The amount may be a whole deposit."""
        deposit = amount if isinstance(amount, Pay) else Pay(amount, asset=self.asset)
        nonce = len(self.chain.events) if nonce is None else nonce
        return self.app.call("send", fee, deposit, self.link.remote, recipient, refund_to, nonce, 0, 0)

    def send(self, amount, **options):
        """Send a transfer whose refund belongs to OTHER, and return its entry."""
        index = plain(self.chain.submit(self.sending(amount, **options)))
        return next(entry for entry in self.link.sent() if entry.index == index)

    def payload(self, amount, recipient=OTHER, dust=0):
        """Return the payload of an incoming transfer."""
        units = (amount * self.scale + dust).to_bytes(32)
        return self.name + units + HOLDER + evm.account_address(recipient) + HOLDER + recipient

    def deliver(self, payload):
        """Execute a message to the TokenBridge, and return its entry."""
        entry = self.link.pending(payload, recipient=self.app.address, flags=evm.RECEIPT)
        self.link.execute(entry)
        return entry

    def arrive(self, amount, recipient=OTHER):
        """Execute an incoming transfer, and return its entry."""
        return self.deliver(self.payload(amount, recipient))

    def fail(self, entry, outcome=evm.FAILED):
        """Execute the answer to a sent transfer, and return the answer's entry."""
        return self.link.deliver_system(evm.answer(entry.index, outcome, entry.sender, b"", entry.payload))

    def limit(self, capacity, per_second=1):
        """Set the rate limit."""
        self.app.set_limit(*self.origin, self.link.remote, capacity, per_second, sender=ADMIN)

    def balance(self, account=OTHER):
        """Return how much of the token an account holds."""
        return self.chain.assets.holdings[account, self.asset] if self.asset else self.chain.balances[account]

    def available(self):
        """Return the most that can arrive."""
        return plain(self.app.contract.routes[Bytes(self.name + self.link.remote.to_bytes(8))].available)

    def assert_solvent(self):
        """Assert that the application, with only this token and chain, holds exactly what it owes."""
        payouts = self.app.contract.payouts
        records = [plain(payouts[payouts._key_type(name[1:])]) for name in self.app.data.boxes if name[:1] == b"d"]
        owed = self.available() + sum(record.amount for record in records)
        slots = plain(self.app.contract.peers[UInt64(self.link.remote)].free_slots)
        spare = self.app.balance() - self.app.min_balance() - slots * RECORD_DEPOSIT
        assert self.app.contract.tokens[Bytes(self.name)].required == owed
        assert spare == (0 if self.asset else owed)
        assert not self.asset or self.balance(self.app.account) == owed
