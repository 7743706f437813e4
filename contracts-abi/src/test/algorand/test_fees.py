"""The fees of the remote chain's validators ([DLV-4])."""

import random

import pytest

from harness import evm
from harness.bridge import KEPT_DEPOSIT, SUBMITTER, THERE
from harness.chain import ALGO, MIN_BALANCE, USER, AbortError, Pay, aborts, key_account

FEE = 1_600_000
SHARED = FEE // 16


def hold(link):
    """Send a message whose fee is FEE."""
    link.send(b"", gas_limit=1_050_000)


def credit(link, submitter, fees=FEE):
    link.deliver_system(evm.outcomes(1, fees, [evm.EXECUTED]), recipient=submitter)


def fund(link, keys):
    link.chain.submit(*(Pay(MIN_BALANCE, key_account(key.address), USER) for key in keys))


def pay_all(link):
    return [link.inbox.pay_fees(THERE, key.address) for key in link.keys]


def test_the_submitter_earns_15_parts_and_all_share_one_by_stake(chain, link):
    """[AVM-1]: a bridge key's account receives its fees."""
    fund(link, link.keys)
    for times in (1, 2):
        hold(link)
        credit(link, link.keys[1].address)
        assert pay_all(link) == [10_000, 20_000 + FEE - SHARED, 30_000, 40_000]
        assert chain.balances[key_account(link.keys[0].address)] == MIN_BALANCE + times * 10_000
        with aborts("no fees are due"):
            link.inbox.pay_fees(THERE, link.keys[1].address)
    assert link.outbox.balance() == link.outbox.min_balance() + link.stream().reserve


def test_an_outsiders_fees_go_to_the_next_validator_that_delivers(link):
    hold(link)
    hold(link)
    credit(link, SUBMITTER)
    with aborts("no fees are due"):
        link.inbox.pay_fees(THERE, SUBMITTER)
    credit(link, link.keys[3].address)
    assert link.inbox.pay_fees(THERE, link.keys[3].address) == 2 * (FEE - SHARED + 40_000)


def test_earnings_wait_until_they_pay_for_their_box(link):
    hold(link)
    credit(link, link.keys[0].address, 18_452)
    assert link.stream().waiting == 17_299
    credit(link, link.keys[0].address, 1)
    assert link.stream().waiting == 0


def test_a_receipt_credits_only_what_its_own_chain_holds(bridge, link):
    other = bridge.connect(2)
    hold(link)
    hold(other)
    credit(link, link.keys[3].address, 2**128 - 1)
    assert link.inbox.pay_fees(THERE, link.keys[3].address) == FEE - SHARED + 40_000
    assert (link.stream().held, other.stream().held) == (0, FEE)


def test_unpaid_shares_pass_to_the_next_set_and_delivery_fees_stay(link):
    former = link.keys
    successor = evm.Key("successor")
    fund(link, [*former, successor])
    hold(link)
    credit(link, former[1].address)
    assert link.inbox.pay_fees(THERE, former[0].address) == 10_000
    link.pending_system(evm.table(2, 2**40, [(successor.address, 1)]))
    assert link.inbox.pay_fees(THERE, former[1].address) == FEE - SHARED
    assert link.inbox.pay_fees(THERE, successor.address) == SHARED - 10_000


class FeeRun:
    """Random traffic on one stream, with an own account of what went in and out."""

    def __init__(self, link, chance):
        self.link, self.chance = link, chance
        self.charged = self.held = self.paid = 0
        self.reserve = link.stream().reserve

    def send(self):
        balance = self.link.chain.balances[USER]
        self.link.send(gas_limit=self.chance.randint(10_000, 2_000_000), flags=self.chance.randint(0, 16))
        fee = self.link.chain.emitted("Sent")[-1].header.fee
        self.charged += fee
        self.held += fee
        self.reserve += balance - self.link.chain.balances[USER] - fee

    def receipt(self):
        fees = self.chance.choice([0, 1, 20_000, self.held // 3, self.held, 2**100])
        credit(self.link, self.chance.choice(CANDIDATES).address, fees)
        self.held -= min(fees, self.held)

    def pay(self, key=None):
        account = key_account((key := key or self.chance.choice(CANDIDATES)).address)
        balance = self.link.chain.balances[account]
        try:
            self.link.inbox.pay_fees(self.link.remote, key.address)
        except AbortError as error:
            if "no fees are due" not in str(error):
                raise
        self.paid += self.link.chain.balances[account] - balance

    def keep(self):
        if self.reserve >= KEPT_DEPOSIT:
            self.link.deliver_system(b"\x06" + bytes(32))
            self.reserve -= KEPT_DEPOSIT

    def change_set(self):
        keys = [key for key in CANDIDATES if self.chance.random() < 0.6] or CANDIDATES
        rows = [(key.address, self.chance.randint(1, 2 ** self.chance.choice([2, 90]))) for key in keys]
        self.link.pending_system(evm.table(self.link.source().epoch + 1, 2**40, rows))
        self.link.keys = keys

    def check(self):
        """Check the stream's books, and return what the Outbox owes for it beyond the deposits of boxes."""
        stream = self.link.stream()
        prefix = b"f" + self.link.remote.to_bytes(8)
        earned = [int.from_bytes(value) for name, value in self.link.outbox.data.boxes.items() if name[:9] == prefix]
        owed = stream.held + stream.shared - stream.shares_paid + stream.waiting + sum(earned)
        assert (stream.held, stream.reserve, owed) == (self.held, self.reserve, self.charged - self.paid)
        return owed + stream.reserve - 17_300 * len(earned)


CANDIDATES = evm.sorted_keys("remote", 6)


@pytest.mark.parametrize("seed", range(4))
def test_fees_are_conserved(bridge, seed):
    """Each microALGO in the Outbox belongs to a box, a reserve or a validator, and all of it can be paid out."""
    chance = random.Random(seed)
    runs = [FeeRun(bridge.connect(remote, price=price), chance) for remote, price in ((1, 7_919), (2, ALGO))]
    fund(runs[0].link, CANDIDATES)
    for _ in range(150):
        run = chance.choice(runs)
        chance.choices([run.send, run.receipt, run.pay, run.keep, run.change_set], [4, 4, 5, 1, 1])[0]()
        assert bridge.outbox.balance() == bridge.outbox.min_balance() + sum(run.check() for run in runs)
    for run in runs:
        run.send()
        run.link.send(b"", gas_limit=2_000_000)
        credit(run.link, run.link.keys[0].address, 2**100)
        for key in CANDIDATES:
            run.pay(key)
    # Only the rounding of each validator's share remains.
    for stream in (run.link.stream() for run in runs):
        assert stream.held + stream.waiting + stream.shared - stream.shares_paid < len(CANDIDATES)
