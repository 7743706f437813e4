"""Registration, the growth cap and unbonding."""

import pytest

from harness import evm
from harness.bridge import BOND_DEPOSIT, DAY, HERE, PLENTY, Bridge
from harness.chain import ADMIN, ALGO, OTHER, USER, aborts

NEW, NEWER = evm.Key("new"), evm.Key("newer")
TOO_FAST = "the stake grows too fast"


def test_a_key_proof_binds_the_chain_the_registry_the_owner_and_the_key(bridge):
    """[AVM-1]"""
    right = {"chain": HERE, "registry": bridge.registry.address, "owner": evm.account_address(USER), "key": NEW.address}
    wrong = {"chain": 1, "registry": bridge.inbox.address, "owner": evm.account_address(OTHER), "key": NEWER.address}
    proofs = [NEW.sign(evm.key_proof_digest(**right | {name: value})) for name, value in wrong.items()]
    for proof in (*proofs, NEWER.sign(evm.key_proof_digest(**right))):
        with aborts("the key proof is wrong"):
            bridge.registry.register(PLENTY, NEW.address, b"", proof)
    bridge.registry.register(PLENTY, NEW.address, b"", NEW.sign(evm.key_proof_digest(**right)))
    assert (bridge.bond(NEW).owner, bridge.bond(NEW).stake) == (USER, PLENTY - BOND_DEPOSIT)
    with aborts("already registered"):
        bridge.register(NEW, 10 * ALGO, OTHER)


@pytest.mark.parametrize(("bond_min", "least"), [(10 * ALGO, 10 * ALGO), (0, 1)])
def test_a_bond_has_a_minimum(chain, bond_min, least):
    bridge = Bridge(chain, bond_min=bond_min)
    with aborts("the bond is too low"):
        bridge.register(NEW, least - 1)
    bridge.register(NEW, least)


def test_an_unknown_key_has_no_heartbeat_and_no_unbonding(bridge):
    with aborts("not registered"):
        bridge.heartbeat(NEW)
    with aborts("not registered"):
        bridge.registry.shorten_unbonding(NEW.address)


def test_an_endpoint_has_at_most_259_bytes(bridge):
    with aborts("longer than 259 bytes"):
        bridge.register(NEW, 10 * ALGO, endpoint=b"x" * 260)
    bridge.register(NEW, 10 * ALGO, endpoint=b"x" * 259)
    bridge.registry.update_endpoint(NEW.address, b"host:1")
    assert (bridge.bond(NEW).endpoint_length, bridge.bond(NEW).endpoint) == (6, b"host:1".ljust(259, b"\0"))


def test_the_administrator_chooses_the_first_set(chain):
    bridge = Bridge(chain, validators_max=1)
    registry = bridge.registry
    with aborts("not registered"):
        registry.admit(NEW.address, sender=ADMIN)
    with aborts("would be empty"):
        registry.activate(PLENTY, 0, 0, sender=ADMIN)
    bridge.register(NEW, 10 * ALGO)
    bridge.register(NEWER, 20 * ALGO)
    registry.admit(NEWER.address, sender=ADMIN)
    with aborts("already a candidate"):
        registry.admit(NEWER.address, sender=ADMIN)
    with aborts("all places are taken"):
        registry.admit(NEW.address, sender=ADMIN)
    registry.leave_out(NEWER.address, sender=ADMIN)
    registry.withdraw(NEWER.address)
    registry.admit(NEW.address, sender=ADMIN)
    with aborts("the first epoch has not begun"):
        registry.end_epoch(PLENTY)
    for expected in ((2, 10 * ALGO), (1, 11 * ALGO)):
        with aborts("the candidates have changed"):
            registry.activate(PLENTY, *expected, sender=ADMIN)
    registry.activate(PLENTY, 1, 10 * ALGO, sender=ADMIN)
    assert bridge.table(1) == evm.table(1, chain.now + 30 * DAY, [(NEW.address, 10 * ALGO)])
    for method in (registry.admit, registry.leave_out):
        with aborts("the first epoch has begun"):
            method(NEW.address, sender=ADMIN)
    with aborts("the first epoch has begun"):
        registry.activate(PLENTY, 1, 10 * ALGO, sender=ADMIN)


def test_a_newcomer_displaces_the_weakest_candidate(chain):
    bridge = Bridge(chain, validators_max=3).activate([30 * ALGO, 20 * ALGO, 40 * ALGO])
    with aborts("must exceed the weakest"):
        bridge.register(NEW, 20 * ALGO)
    bridge.register(NEW, 20 * ALGO + 1)
    assert [bridge.bond(key).is_listed for key in (*bridge.keys, NEW)] == [True, False, True, True]
    with aborts("unbonding period has not ended"):
        bridge.registry.withdraw(bridge.keys[1].address)
    with aborts("must exceed the weakest"):
        bridge.registry.add_stake(1, bridge.keys[1].address)
    bridge.registry.add_stake(2, bridge.keys[1].address)
    assert [bridge.bond(key).is_listed for key in (*bridge.keys, NEW)] == [True, True, True, False]


def test_a_bond_returns_only_in_the_epoch_in_which_it_left(chain):
    bridge = Bridge(chain).activate([10 * ALGO, 10 * ALGO, 100 * ALGO])
    back, gone, _stays = bridge.keys
    for key in (back, gone):
        bridge.registry.resign(key.address)
    bridge.registry.add_stake(0, back.address)
    bridge.next_epoch(bridge.keys[2])
    assert bridge.state().active_stake == 110 * ALGO
    with aborts("not a candidate"):
        bridge.registry.add_stake(ALGO, gone.address)
    with aborts("has not left"):
        bridge.registry.shorten_unbonding(back.address)
    chain.now += 100 * DAY
    with aborts("unbonding period has not ended"):
        bridge.registry.withdraw(back.address)


def test_a_tenth_of_the_stake_may_come_in_each_period(chain):
    """[EPOCH-2]"""
    bridge = Bridge(chain, growth_seconds=10 * DAY).activate([1_000 * ALGO - 9])
    with aborts(TOO_FAST):
        bridge.register(NEW, 100 * ALGO + 1)
    bridge.register(NEW, 60 * ALGO)
    for days, room in ((0, 40 * ALGO), (1, 10 * ALGO), (50, 100 * ALGO)):
        chain.now += days * DAY
        with aborts(TOO_FAST):
            bridge.registry.add_stake(room + 1, NEW.address)
        bridge.registry.add_stake(room, NEW.address)


def test_the_least_bond_passes_while_the_allowance_is_unused(chain):
    """[EPOCH-2]"""
    bridge = Bridge(chain, growth_seconds=10 * DAY, validators_max=2).activate([20 * ALGO, 20 * ALGO])
    with aborts(TOO_FAST):
        bridge.register(NEW, 20 * ALGO + 2)
    bridge.register(NEW, 20 * ALGO + 1)
    chain.now += 50 * DAY
    with aborts(TOO_FAST):
        bridge.register(NEWER, 20 * ALGO + 1)
    chain.now += 1
    bridge.register(NEWER, 20 * ALGO + 1)


def test_a_returning_bond_may_add_the_least_that_gets_a_place(chain):
    """[EPOCH-2]"""
    bridge = Bridge(chain, growth_seconds=DAY, validators_max=2).activate([20 * ALGO, 30 * ALGO])
    key = bridge.keys[0].address
    bridge.register(NEW, 20 * ALGO + 1)
    chain.now += 5 * DAY
    with aborts(TOO_FAST):
        bridge.registry.add_stake(20 * ALGO + 3, key)
    bridge.registry.add_stake(20 * ALGO + 2, key)
    assert bridge.bond(bridge.keys[0]).is_listed


def test_with_a_free_place_only_a_returning_bond_may_add_the_minimum_bond(chain):
    """[EPOCH-2]"""
    bridge = Bridge(chain, growth_seconds=DAY).activate([20 * ALGO, 30 * ALGO])
    key = bridge.keys[0].address
    with aborts(TOO_FAST):
        bridge.registry.add_stake(10 * ALGO, key)
    bridge.registry.resign(key)
    with aborts(TOO_FAST):
        bridge.registry.add_stake(10 * ALGO + 1, key)
    bridge.registry.add_stake(10 * ALGO, key)


def test_the_allowance_comes_back_at_the_rate_of_its_epoch(chain):
    bridge = Bridge(chain, growth_seconds=14 * DAY).activate([1_000 * ALGO])
    key = bridge.keys[0]
    bridge.registry.add_stake(100 * ALGO, key.address)
    bridge.next_epoch(key)
    with aborts(TOO_FAST):
        bridge.registry.add_stake(60 * ALGO + 1, key.address)
    bridge.registry.add_stake(60 * ALGO, key.address)


def test_a_bond_is_locked_until_its_set_has_expired_and_evidence_could_arrive(chain, bridge):
    """[EPOCH-5]"""
    key = bridge.keys[0].address
    with aborts("unbonding period has not ended"):
        bridge.registry.withdraw(key)
    chain.now += DAY
    bridge.registry.resign(key)
    with aborts("not a candidate"):
        bridge.registry.resign(key)
    chain.now += 31 * DAY - 1
    with aborts("unbonding period has not ended"):
        bridge.registry.withdraw(key)
    chain.now += 1
    balance = chain.balances[USER]
    bridge.registry.withdraw(key)
    assert chain.balances[USER] == balance + 100 * ALGO + BOND_DEPOSIT
    assert bridge.registry.balance() == bridge.registry.min_balance()
    with aborts("not registered"):
        bridge.registry.withdraw(key)


def test_unbonding_is_shortened_once_all_chains_have_confirmed(chain):
    """[EPOCH-5]"""
    bridge = Bridge(chain).activate([10 * ALGO, 100 * ALGO])
    links = [bridge.connect(1), bridge.connect(2)]
    key = bridge.keys[0]
    with aborts("has not left"):
        bridge.registry.shorten_unbonding(key.address)
    bridge.registry.resign(key.address)
    links[1].deliver_system(evm.confirmation(2))
    bridge.next_epoch(bridge.keys[1])
    for link in links:
        with aborts("may still trust the key"):
            bridge.registry.shorten_unbonding(key.address)
        link.deliver_system(evm.confirmation(2))
    links[0].deliver_system(evm.confirmation(1))
    free_at = chain.now + 2 * DAY
    for _ in range(2):
        bridge.registry.shorten_unbonding(key.address, sender=OTHER)
        assert bridge.bond(key).free_at == free_at
        chain.now += DAY
    bridge.registry.withdraw(key.address)


def test_a_returning_bond_keeps_its_heartbeat(chain):
    """[EPOCH-2]: only 30 days without a heartbeat leave a member out."""
    bridge = Bridge(chain).activate([40 * ALGO, 60 * ALGO])
    chain.now += 31 * DAY
    bridge.heartbeat(*bridge.keys)
    bridge.registry.resign(bridge.keys[0].address)
    bridge.registry.add_stake(0, bridge.keys[0].address)
    bridge.registry.end_epoch(PLENTY)
    assert bridge.state().active_stake == 100 * ALGO
