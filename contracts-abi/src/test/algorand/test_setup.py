"""Creation of the applications, and the connection of chains."""

import pytest

from harness import evm
from harness.applications import Recorder
from harness.bridge import (
    DAY,
    HERE,
    KEPT_DEPOSIT,
    PLENTY,
    REMOTE_INBOX,
    REMOTE_OUTBOX,
    RULES,
    THERE,
    Bridge,
    Link,
    words,
)
from harness.chain import ADMIN, GUARDIAN, OTHER, Pay, aborts
from mallard.inbox.application import Inbox
from mallard.outbox.application import Outbox
from mallard.registry.application import StakeRegistry
from mallard.tokens.application import TokenBridge


def test_creation_refuses_bad_parameters(chain, bridge):
    with aborts("the chain id must not be zero"):
        chain.deploy(Outbox, 0, GUARDIAN, DAY)
    with aborts("the notice is longer than a year"):
        chain.deploy(Outbox, HERE, GUARDIAN, 366 * DAY + 1)
    with aborts("not an Outbox"):
        chain.deploy(Inbox, bridge.deploy(Recorder).id, 10)
    for window in (0, 1_551):
        with aborts("the window is out of range"):
            chain.deploy(Inbox, bridge.outbox.id, window)


@pytest.mark.parametrize(
    ("rules", "reason"),
    [
        ({"validators_max": 0}, "the number of places"),
        ({"validators_max": 127}, "the number of places"),
        ({"epoch_seconds_min": 0}, "the epoch lengths"),
        ({"epoch_seconds_min": 7 * DAY + 1}, "the epoch lengths"),
        ({"table_seconds": 14 * DAY - 1}, "the trusting period"),
        ({"table_seconds": 30 * DAY + 1}, "the trusting period"),
        ({"evidence_seconds": 0}, "the evidence period"),
        ({"evidence_seconds": 366 * DAY + 1}, "the evidence period"),
    ],
)
def test_registry_refuses_bad_rules(chain, rules, reason):
    outbox = chain.deploy(Outbox, HERE, GUARDIAN, DAY)
    with aborts(reason):
        chain.deploy(StakeRegistry, outbox.id, words(*(RULES | rules).values()))


def test_writers_are_set_once_and_must_belong_to_the_outbox(chain, bridge):
    with aborts("already set"):
        bridge.outbox.set_writers(PLENTY, bridge.inbox.id, bridge.registry.id, bridge.tokens.id, sender=ADMIN)
    outbox = chain.deploy(Outbox, HERE, GUARDIAN, DAY)
    inbox = chain.deploy(Inbox, outbox.id, 10)
    registry = chain.deploy(StakeRegistry, outbox.id, words(*RULES.values()))
    tokens = chain.deploy(TokenBridge, outbox.id)
    for writers in (
        (inbox.id, bridge.registry.id, tokens.id),
        (bridge.inbox.id, registry.id, tokens.id),
        (inbox.id, registry.id, bridge.tokens.id),
    ):
        with aborts("belongs to another Outbox"):
            outbox.set_writers(PLENTY, *writers, sender=ADMIN)
    with aborts("are not set"):
        outbox.begin_epoch(5)


def test_registry_is_initialized_once(bridge):
    with aborts("already initialized"):
        bridge.registry.initialize(PLENTY)


def test_no_stream_opens_before_the_first_epoch(chain):
    with aborts("the first epoch has not begun"):
        Bridge(chain).open()


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ({"remote": HERE}, "to itself"),
        ({"limits": (0, 1, 1)}, "the bundle limits"),
        ({"limits": (1, 0, 1)}, "the bundle limits"),
        ({"limits": (1, 1, 0)}, "the bundle limits"),
        ({"limits": (8_000_001, 1, 1)}, "the bundle limits"),
        ({"limits": (1, 65, 1)}, "the bundle limits"),
        ({"limits": (1, 1, 65_537)}, "the bundle limits"),
        ({"message_gas": 549_999}, "the message gas"),
        ({"message_gas": 10_000_001}, "the message gas"),
        ({"price": 10**12 + 1}, "the price is too high"),
    ],
)
def test_open_refuses_bad_parameters(bridge, options, reason):
    with aborts(reason):
        bridge.open(**options)


def test_open_needs_both_remote_contracts(bridge):
    for contracts in ((evm.NOBODY, REMOTE_INBOX), (REMOTE_OUTBOX, evm.NOBODY)):
        with aborts("is missing"):
            bridge.outbox.open(PLENTY, THERE, *contracts, words(1, 1, 1), 550_000, 0, sender=ADMIN)


def test_each_of_at_most_14_chains_opens_once_and_gets_each_validator_set(chain, bridge):
    for remote in range(1, 15):
        bridge.open(remote)
    with aborts("already connected"):
        bridge.open(1)
    with aborts("too many chains"):
        bridge.open(15)
    bridge.next_epoch(*bridge.keys)
    assert [event.destination for event in chain.emitted("Sent")] == list(range(1, 15))


def test_a_new_stream_starts_with_the_current_epoch(bridge):
    bridge.next_epoch(*bridge.keys)
    assert bridge.connect().stream().first_epoch == bridge.outbox.confirmed_epoch() == 2


def test_add_source_refuses_bad_parameters(bridge):
    link = Link(bridge, THERE, (1, 1))

    def add(pages, table):
        bridge.inbox.add_source(PLENTY, THERE, pages, table, sender=ADMIN)

    with aborts("the chain is not connected"):
        add(2, link.table(1))
    bridge.open()
    with aborts("the window needs more pages"):
        add(1, link.table(1))
    with aborts("has expired"):
        add(2, link.table(1, seconds=0))
    for table in (link.table(0), link.table(1)[:-1], link.table(1) + link.table(1)[-32:]):
        with aborts("the validator set is invalid"):
            add(2, table)
    add(2, link.table(7))
    assert link.source().epoch == 7
    with aborts("already connected"):
        add(2, link.table(8))


def test_a_stream_needs_a_page_for_each_25_rounds_of_the_window_and_one_more(chain, monkeypatch):
    """[AVM-3]"""
    monkeypatch.setattr("harness.bridge.WINDOW", 101)
    bridge = Bridge(chain).activate()
    for pages in (0, 5):
        with aborts("the window needs more pages"):
            bridge.connect(pages + 1, pages=pages)
    bridge.connect(pages=6)


def test_the_longest_window_can_get_its_pages(chain, monkeypatch):
    """[AVM-3]"""
    monkeypatch.setattr("harness.bridge.WINDOW", 1_550)
    assert Bridge(chain).activate().connect(pages=63).source().pages_max == 63


def test_deposits_are_exactly_what_the_storage_locks(bridge):
    """[AVM-3]: pages are paid for when the stream is connected. [AVM-5]: so is a first reserve."""
    for remote in (1, 2):
        bridge.connect(remote, pages=2).pending_many(128)
        assert bridge.inbox.balance() == bridge.inbox.min_balance()
        assert bridge.outbox.balance() == bridge.outbox.min_balance() + remote * 16 * KEPT_DEPOSIT
    assert bridge.registry.balance() == bridge.registry.min_balance() + bridge.state().active_stake


def test_a_deposit_must_suffice_and_go_to_the_application(link):
    with aborts("the payment is too low"):
        link.inbox.add_pages(1, THERE, 1)
    with aborts("must go to the application"):
        link.inbox.add_pages(Pay(PLENTY, OTHER), THERE, 1)


def test_pad_makes_the_requested_inner_calls(chain, bridge):
    chain.calls.clear()
    bridge.inbox.pad(3)
    assert chain.calls[1:] == [None] * 3
