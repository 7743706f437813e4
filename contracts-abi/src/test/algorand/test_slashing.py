"""Proofs of a stream's history, and slashing ([EPOCH-7])."""

import pytest

from harness import evm
from harness.bridge import DAY, FALSE_ACC, PLENTY, THERE, Bridge
from harness.chain import ALGO, OTHER, USER, aborts

UNPROVEN = "no recorded accumulator contradicts"


@pytest.fixture
def bridge(chain):
    return Bridge(chain).activate([100 * ALGO, 95 * ALGO, 1_805 * ALGO])


def test_a_bond_is_slashed_once_for_an_entry_that_was_never_sent(chain, bridge, link):
    """[EPOCH-7]"""
    key, balance = bridge.keys[0], chain.balances[OTHER]
    link.report(key, count=1)
    assert chain.balances[OTHER] == balance + 5 * ALGO
    assert [vars(event) for event in chain.emitted("Slashed")] == [{"key": key.address, "stake": 100 * ALGO}]
    assert (bridge.bond(key).stake, bridge.state().listed) == (0, 2)
    with aborts("the bond is slashed"):
        link.report(key)
    chain.now += 100 * DAY
    with aborts("the bond is slashed"):
        bridge.registry.withdraw(key.address)
    with aborts("already registered"):
        bridge.register(key, 100 * ALGO)


def test_a_true_attestation_is_no_evidence(bridge, link):
    link.send()
    with aborts(UNPROVEN):
        link.report(bridge.keys[0], count=1, acc=link.stream().acc)
    link.outbox.note_acc(PLENTY, THERE)
    with aborts(UNPROVEN):
        link.report(bridge.keys[0], count=1, acc=link.stream().acc)
    link.report(bridge.keys[0], count=1, sequence=2, acc=link.stream().acc)


def test_a_signature_for_another_deployment_or_by_an_outsider_is_no_evidence(bridge, link):
    with aborts("the signer has no bond"):
        link.report(bridge.keys[0], inbox=b"x" * 20)
    with aborts("the signer has no bond"):
        link.report(evm.Key("outsider"))


def test_a_former_accumulator_is_proven_from_a_later_one(bridge, link):
    """[EPOCH-7]"""
    for _ in range(4):
        link.send()
    entries = link.sent()
    former = evm.accumulate(entries[:1])
    with aborts("the later accumulator is not recorded"):
        link.outbox.note_former_acc(PLENTY, THERE, 1, former, evm.hashes(entries[1:]))
    link.outbox.note_acc(PLENTY, THERE)
    with aborts(UNPROVEN):
        link.report(bridge.keys[0], count=1)
    with aborts("is not recorded"):
        link.outbox.require_sent(THERE, 1, entries[0].hash, bytes(32))
    with aborts("the entry hashes are wrong"):
        link.outbox.note_former_acc(PLENTY, THERE, 1, FALSE_ACC, evm.hashes(entries[1:]))
    with aborts("beyond length"):
        link.outbox.note_former_acc(PLENTY, THERE, 1, former, evm.hashes(entries[1:]) + b"x")
    link.outbox.note_former_acc(PLENTY, THERE, 1, former, evm.hashes(entries[1:]))
    link.outbox.require_sent(THERE, 1, entries[0].hash, bytes(32))
    link.report(bridge.keys[0], count=1)


def test_a_record_is_paid_for_once(chain, link):
    balance, locked = chain.balances[USER], link.outbox.min_balance()
    link.outbox.note_acc(PLENTY, THERE)
    link.outbox.note_acc(PLENTY, THERE)
    assert balance - chain.balances[USER] == link.outbox.min_balance() - locked == 22_100


def test_a_bond_is_slashable_until_it_can_be_withdrawn(chain, bridge, link):
    """[EPOCH-5]"""
    for key in bridge.keys[:2]:
        bridge.registry.resign(key.address)
    chain.now += 32 * DAY - 1
    link.report(bridge.keys[0])
    assert bridge.state().slashed_stake == 100 * ALGO
    chain.now += 1
    with aborts("unbonding period has ended"):
        link.report(bridge.keys[1])


def test_slashing_a_twentieth_ends_the_epoch_at_once(bridge, link):
    """[EPOCH-2]"""
    bridge.heartbeat(*bridge.keys)
    link.report(bridge.keys[0])
    bridge.registry.end_epoch(PLENTY)
    assert (bridge.state().active_stake, bridge.state().slashed_stake) == (1_900 * ALGO, 0)


def test_slashing_less_does_not(bridge, link):
    bridge.heartbeat(*bridge.keys)
    link.report(bridge.keys[1])
    with aborts("too young"):
        bridge.registry.end_epoch(PLENTY)


def test_only_stake_of_the_current_set_counts_as_slashed(bridge, link):
    bridge.registry.resign(bridge.keys[0].address)
    bridge.next_epoch(*bridge.keys[1:])
    bridge.registry.add_stake(50 * ALGO, bridge.keys[1].address)
    link.report(bridge.keys[0])
    link.report(bridge.keys[1])
    assert bridge.state().slashed_stake == 95 * ALGO
