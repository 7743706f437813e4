"""Sending: entries, prices and the backlog."""

import pytest

from harness import evm
from harness.bridge import DAY, HERE, KEPT_DEPOSIT, MESSAGE_GAS, PLENTY, PRICE, SUBMITTER, THERE
from harness.chain import ADMIN, OTHER, USER, Pay, aborts
from harness.evm import ANSWER, ASK, KEEP, RECEIPT, REFUND

# The fee of `link.send()`.
FEE = 50_000 + 200 + MESSAGE_GAS


def set_price(link, price, after=DAY):
    link.chain.now += after
    link.outbox.set_price(THERE, price, sender=ADMIN)


def receive_receipt(link, last_index):
    link.deliver_system(evm.outcomes(last_index, 0, [evm.EXECUTED]), recipient=SUBMITTER)


def test_entries_are_hashed_as_on_evm_chains(chain, link):
    """[AVM-1], [OUT-1]"""
    assert link.send(deadline=chain.now) == 1
    assert link.recorder.send(PLENTY, THERE, REFUND, bytes(3_000)) == 2
    expected = [
        evm.Entry(HERE, THERE, 1, evm.account_address(USER), b"r" * 20, 50_000, 0, chain.now, FEE, b"hi"),
        evm.Entry(HERE, THERE, 2, link.recorder.id.to_bytes(20), b"r" * 20, 50_000, REFUND, 0, 900_000, bytes(3_000)),
    ]
    assert link.sent() == expected
    assert link.stream().acc == chain.emitted("Sent")[-1].acc == evm.accumulate(expected)


def test_only_short_payloads_are_logged(chain, link):
    link.send(bytes(33))
    link.send(bytes(34))
    assert [event.payload for event in chain.emitted("Sent")] == [bytes(33), b""]


def test_send_checks_its_ranges(chain, link):
    year = 366 * DAY
    for reason, name, allowed, refused in [
        ("the payload is longer", "payload", bytes(3_000), bytes(3_001)),
        ("the gas limit", "gas_limit", 10_000, 9_999),
        ("the gas limit", "gas_limit", 2_000_000, 2_000_001),
        ("the deadline", "deadline", chain.now, chain.now - 1),
        ("the deadline", "deadline", chain.now + year, chain.now + year + 1),
        ("the flags", "flags", KEEP, KEEP | RECEIPT),
        ("the flags", "flags", 0, evm.SYSTEM),
        ("the payment is too low", "payment", FEE, FEE - 1),
        ("must go to the application", "payment", FEE, Pay(FEE, OTHER)),
    ]:
        link.send(**{name: allowed})
        with aborts(reason):
            link.send(**{name: refused})


@pytest.mark.parametrize(
    ("flags", "stored", "fee", "deposit"),
    [
        (0, 0, FEE, 0),
        (KEEP, KEEP, FEE, 0),
        (RECEIPT, RECEIPT, FEE, KEPT_DEPOSIT),
        (REFUND, REFUND, FEE, KEPT_DEPOSIT),
        (ANSWER, ANSWER | RECEIPT, FEE + 102_400, KEPT_DEPOSIT),
        (ASK, ASK | ANSWER | RECEIPT, FEE + 102_400, KEPT_DEPOSIT),
    ],
)
def test_a_sender_pays_the_quote(chain, link, flags, stored, fee, deposit):
    """[AVM-5]: a message that asks for its outcome adds one deposit to the reserve."""
    balance, reserve = chain.balances[USER], link.stream().reserve
    assert link.outbox.quote(THERE, 50_000, flags, 2) == fee + deposit
    link.send(flags=flags)
    assert chain.balances[USER] == balance - fee - deposit
    assert (link.stream().held, link.stream().reserve) == (fee, reserve + deposit)
    assert (link.sent()[0].flags, link.sent()[0].fee) == (stored, fee)


def test_fees_round_up_and_do_not_overflow(bridge):
    bridge.open(1, price=1)
    bridge.open(2, price=10**12, message_gas=10_000_000)
    assert bridge.outbox.quote(1, 10_000, 0, 0) == 1
    assert bridge.outbox.quote(2, 2_000_000, ANSWER, 3_000) == 12_402_400 * 10**6 + KEPT_DEPOSIT


def test_a_receipt_is_requested_after_every_500_messages(link):
    """[AVM-5], [OUT-6]: system entries do not count."""
    link.execute(link.pending(fee=1))
    assert [link.send(payment=FEE) for _ in range(500)] == list(range(2, 502))
    assert link.fill_segment() == 1_002
    requests = [(entry.index, entry.payload) for entry in link.sent() if entry.flags == evm.SYSTEM | RECEIPT]
    assert requests == [(502, evm.confirmation(0)), (1_003, evm.confirmation(0))]


def test_each_waiting_segment_adds_a_fee_to_the_reserve(link):
    link.fill_segment()
    link.fill_segment()
    before = link.stream()
    link.send(payment=3 * FEE)
    assert (link.stream().held, link.stream().reserve) == (before.held + FEE, before.reserve + 2 * FEE)


def test_a_full_stream_refuses_messages_but_not_system_entries(bridge, link):
    """[AVM-5], [OUT-6]"""
    ends = [link.fill_segment() for _ in range(8)]
    assert link.sent_payloads().index(evm.DISTURBANCE) == 16
    bridge.next_epoch(*bridge.keys)
    assert link.sent_payloads()[-1] == bridge.table(2)
    receive_receipt(link, ends[0] - 1)
    with aborts("the stream is full"):
        link.send()
    receive_receipt(link, ends[0])
    link.fill_segment()
    with aborts("the stream is full"):
        link.send()


def test_a_receipt_releases_the_segments_that_it_covers_and_no_future_ones(link):
    """[OUT-6]"""
    ends = [link.fill_segment() for _ in range(4)]
    states = []
    for last_index in (ends[1], 1, ends[3] - 1, 10**6):
        receive_receipt(link, last_index)
        states.append((link.stream().receipted, link.stream().segments))
    assert states == [(ends[1], 2), (ends[1], 2), (ends[3] - 1, 1), (ends[3] + 1, 0)]


def test_a_receipt_covers_an_entry_for_each_outcome(chain, link):
    link.fill_segment()
    link.deliver_system(evm.outcomes(7, 0, [evm.EXECUTED] * 3), recipient=SUBMITTER)
    assert link.stream().receipted == 9
    events = [vars(event) for event in chain.emitted("ReceiptReceived")]
    assert events == [{"destination": THERE, "first_index": 7, "outcomes": 3}]


def test_the_price_is_free_until_the_first_entry(link):
    set_price(link, 10**12, after=0)
    with aborts("too high"):
        set_price(link, 10**12 + 1)
    set_price(link, 100 * PRICE, after=0)
    link.send()
    set_price(link, 200 * PRICE)
    assert link.outbox.quote(THERE, 50_000, 0, 2) == 200 * FEE


def test_the_price_changes_twofold_a_day(link):
    link.send()
    with aborts("less than a day old"):
        set_price(link, PRICE, after=DAY - 1)
    for price in (2 * PRICE + 1, PRICE // 2 - 1):
        with aborts("changes too much"):
            set_price(link, price, after=1)
    set_price(link, 2 * PRICE, after=0)
    with aborts("less than a day old"):
        set_price(link, PRICE, after=DAY - 1)
    set_price(link, PRICE, after=1)


def test_a_price_of_zero_can_rise(bridge):
    link = bridge.connect(price=0)
    link.send(payment=0)
    with aborts("changes too much"):
        set_price(link, 100_001)
    set_price(link, 100_000)
    set_price(link, 200_000, after=30 * DAY)
    assert link.stream().price_centre == 20_000


@pytest.mark.parametrize(
    ("steps", "beyond", "centre"),
    [
        ((2_000_000, 4_000_000, 8_000_000, 10_000_000), 10_000_001, 2 * PRICE),
        ((500_000, 250_000, 125_000, 100_000), 99_999, PRICE // 2),
    ],
)
def test_the_price_range_moves_twofold_in_30_days(link, steps, beyond, centre):
    link.send()
    for price in steps:
        set_price(link, price)
    with aborts("outside its range"):
        set_price(link, beyond, after=26 * DAY - 1)
    assert not link.stream().is_range_moved
    set_price(link, beyond, after=1)
    assert link.stream().is_range_moved
    assert (link.stream().price_centre, link.stream().price_centre_moved_at) == (centre, link.chain.now)
    assert link.sent_payloads()[-1] == evm.DISTURBANCE


def test_a_disturbance_delays_the_move_of_the_price_range(link):
    link.send()
    for times in (2, 4, 8):
        set_price(link, times * PRICE)
    link.deliver_system(evm.DISTURBANCE)
    with aborts("outside its range"):
        set_price(link, 16 * PRICE, after=37 * DAY - 1)
    set_price(link, 16 * PRICE, after=1)
