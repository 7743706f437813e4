"""When an epoch ends, and which validator set follows ([EPOCH-1], [EPOCH-2])."""

import random
from collections import Counter

import pytest

from harness import evm
from harness.bridge import DAY, HOUR, PLENTY, RULES, Bridge
from harness.chain import ALGO, OTHER, aborts

ASLEEP = "too little stake has a recent heartbeat"


def test_a_new_set_goes_to_each_connected_chain(chain):
    """[EPOCH-1]"""
    bridge = Bridge(chain).activate([30 * ALGO, 60 * ALGO])
    link = bridge.connect()
    bridge.registry.add_stake(9 * ALGO, bridge.keys[0].address)
    bridge.next_epoch(*bridge.keys)
    rows = [(bridge.keys[0].address, 39 * ALGO), (bridge.keys[1].address, 60 * ALGO)]
    assert link.sent_payloads() == [evm.table(2, chain.now + 30 * DAY, rows, u=33 * ALGO - 1, r=33 * ALGO - 1)]


def test_the_largest_set_fits_its_announcement(chain):
    """[AVM-2]: 126 members."""
    bridge = Bridge(chain, validators_max=126).activate([10 * ALGO] * 126)
    link = bridge.connect()
    bridge.next_epoch(*bridge.keys)
    assert link.sent_payloads() == [
        evm.table(2, chain.now + 30 * DAY, [(key.address, 10 * ALGO) for key in bridge.keys])
    ]


def test_an_epoch_ends_early_when_a_twentieth_has_changed(chain, bridge):
    """[EPOCH-2]"""
    bridge.heartbeat(*bridge.keys)
    bridge.registry.add_stake(5 * ALGO - 1, bridge.keys[0].address)
    chain.now += HOUR - 1
    with aborts("too young"):
        bridge.registry.end_epoch(PLENTY)
    chain.now += 1
    with aborts("too little has changed"):
        bridge.registry.end_epoch(PLENTY)
    bridge.registry.add_stake(1, bridge.keys[0].address)
    chain.now += HOUR - 1
    with aborts("too little has changed"):
        bridge.registry.end_epoch(PLENTY)
    chain.now += 1
    bridge.registry.end_epoch(PLENTY)
    assert bridge.state().active_stake == 105 * ALGO


def test_more_than_two_thirds_must_be_awake(chain):
    """[EPOCH-2]"""
    bridge = Bridge(chain).activate([10 * ALGO] * 3)
    with aborts(ASLEEP):
        bridge.next_epoch(*bridge.keys[:2])
    chain.now += DAY
    bridge.heartbeat(bridge.keys[2])
    bridge.registry.end_epoch(PLENTY)


def test_the_stake_floor_holds(chain):
    """[EPOCH-2]"""
    bridge = Bridge(chain).activate([10 * ALGO, 10 * ALGO + 1])
    bridge.registry.resign(bridge.keys[1].address)
    with aborts("below the floor"):
        bridge.next_epoch(bridge.keys[0])
    bridge.registry.add_stake(1, bridge.keys[0].address)
    bridge.next_epoch(bridge.keys[0])


def test_the_floor_starts_at_its_rule_and_rises_to_a_quarter_of_the_stake(chain):
    """[EPOCH-2]"""
    with aborts("below the floor"):
        Bridge(chain, stake_floor=10 * ALGO + 1).activate([10 * ALGO])
    bridge = Bridge(chain, stake_floor=ALGO).activate([100 * ALGO])
    chain.now += 23 * DAY - 1
    bridge.next_epoch(*bridge.keys)
    assert bridge.state().stake_floor == ALGO
    bridge.next_epoch(*bridge.keys)
    assert bridge.state().stake_floor == 25 * ALGO


def join(bridge, name, stake):
    """Bond a stake, and begin an epoch that includes it."""
    key = evm.Key(name)
    bridge.register(key, stake)
    bridge.keys = (*bridge.keys, key)
    bridge.next_epoch(*bridge.keys)
    return key


def resign(bridge, key):
    """Begin an epoch without a key."""
    bridge.registry.resign(key.address)
    bridge.keys = tuple(other for other in bridge.keys if other is not key)
    bridge.next_epoch(*bridge.keys)


def test_stake_that_leaves_within_30_days_does_not_raise_the_floor(bridge):
    """[EPOCH-2]: separate visits do not add up."""
    for visit in range(2):
        visitor = join(bridge, visit, 900 * ALGO)
        for _ in range(4):
            bridge.next_epoch(*bridge.keys)
        resign(bridge, visitor)
        assert (bridge.state().active_stake, bridge.state().stake_floor) == (100 * ALGO, 50 * ALGO)


def test_the_floor_follows_the_least_stake_of_the_30_days(chain, bridge):
    """[EPOCH-2]"""
    join(bridge, 0, 300 * ALGO)
    visitor = join(bridge, 1, 3_600 * ALGO)
    chain.now += 16 * DAY
    bridge.next_epoch(*bridge.keys)
    assert bridge.state().stake_floor == 100 * ALGO
    resign(bridge, visitor)


def test_a_bridge_that_grew_a_hundredfold_and_was_abandoned_begins_no_epoch(chain, bridge):
    """[EPOCH-2]"""
    large = join(bridge, 0, 9_900 * ALGO)
    chain.now += 23 * DAY
    bridge.next_epoch(*bridge.keys)
    assert bridge.state().stake_floor == 2_500 * ALGO
    with aborts("below the floor"):
        resign(bridge, large)
    chain.now += 365 * DAY
    with aborts("below the floor"):
        bridge.next_epoch(*bridge.keys)


def test_a_member_is_left_out_after_30_days_of_silence(chain):
    """[EPOCH-2]: the silence counts from the first epoch."""
    bridge = Bridge(chain).activate([10 * ALGO, 90 * ALGO])
    chain.now += 23 * DAY
    bridge.next_epoch(bridge.keys[1])
    assert bridge.state().active_stake == 100 * ALGO
    bridge.next_epoch(bridge.keys[1])
    assert bridge.state().active_stake == 90 * ALGO


def test_only_more_than_half_of_the_stake_leaves_the_silent_out(chain):
    """[EPOCH-2]"""
    bridge = Bridge(chain).activate([50 * ALGO, 50 * ALGO])
    chain.now += 30 * DAY
    with aborts(ASLEEP):
        bridge.next_epoch(bridge.keys[0])
    bridge.registry.add_stake(1, bridge.keys[0].address)
    bridge.next_epoch(bridge.keys[0])
    assert bridge.state().active_stake == 50 * ALGO + 1


def test_an_expired_set_returns_its_deposit_to_the_payer(chain, bridge):
    balance = chain.balances[OTHER]
    chain.now += 7 * DAY
    bridge.heartbeat(*bridge.keys)
    bridge.registry.end_epoch(PLENTY, sender=OTHER)
    with aborts("the epoch has not ended"):
        bridge.registry.forget_table(2)
    bridge.next_epoch(*bridge.keys)
    chain.now += 23 * DAY
    with aborts("has not expired"):
        bridge.registry.forget_table(2)
    chain.now += 1
    assert chain.balances[OTHER] < balance
    bridge.registry.forget_table(2)
    assert chain.balances[OTHER] == balance
    with aborts("already deleted"):
        bridge.registry.forget_table(2)


def test_the_set_of_a_streams_first_epoch_is_never_deleted(chain, bridge):
    """A node reads that set at each start."""
    bridge.connect(1)
    bridge.next_epoch(*bridge.keys)
    bridge.next_epoch(*bridge.keys)
    bridge.connect(2)
    bridge.next_epoch(*bridge.keys)
    chain.now += 31 * DAY
    for epoch in (1, 3):
        with aborts("a stream begins with this validator set"):
            bridge.registry.forget_table(epoch)
    bridge.registry.forget_table(2)


def third(total):
    return (total - 1) // 3 if total else 0


class SolidityEpochs:
    """`endEpoch` and `_choose` of Epochs.sol, and `_beginWith` of StakeLimits.sol, line by line.

    Algorand has no staking module and no replacement of keys, so `settled` and `inherited` are left out.
    """

    def __init__(self, now, stakes):
        self.stakes = dict(stakes)
        self.before = dict(stakes)
        self.awake_at = Counter()
        self.bonded_at = dict.fromkeys(stakes, now)
        self.first_started_at = self.started_at = now
        self.slashed = 0
        self.floor = -(-sum(stakes.values()) // 2)
        self.pending_floor, self.pending_since = sum(stakes.values()) // 4, now

    def choose(self, now):
        rows, sums = {}, Counter()
        for key in sorted(self.stakes):
            had = self.before.get(key, 0)
            stake = self.stakes[key]
            keeps = min(stake, had)
            is_awake = now <= self.awake_at[key] + DAY
            if not is_awake or now < self.bonded_at[key] + RULES["epoch_seconds_min"]:
                stake = keeps
            if is_awake:
                sums["awake"] += stake
            elif now > max(self.awake_at[key], self.first_started_at) + 30 * DAY:
                stake = 0
                sums["silent"] += keeps
            sums["total"] += max(stake, keeps)
            sums["kept"] += min(stake, had)
            if stake:
                rows[key] = stake
        return rows, sums

    def end_epoch(self, now):
        """Begin the next epoch, or return the Algorand application's words for the error."""
        present = sum(self.before.values())
        if now < self.started_at + RULES["epoch_seconds_min"] and self.slashed * 20 < present:
            return "too young"
        rows, sums = self.choose(now)
        total = sum(rows.values())
        if now < self.started_at + RULES["epoch_seconds_max"]:
            if (present + total - 2 * sums["kept"]) * 20 < present:
                return "too little has changed"
            sums["total"] = max(sums["total"], present - self.slashed)
        others = sums["total"] - sums["silent"]
        if sums["awake"] < max(others - third(others), sums["total"] - max(sums["total"] - 1, 0) // 2):
            return ASLEEP
        if total < self.floor:
            return "below the floor" if rows else "would be empty"
        self.before, self.started_at, self.slashed = rows, now, 0
        held = min(self.pending_floor, total // 4)
        if held <= self.floor or now >= self.pending_since + 30 * DAY:
            self.floor, held, self.pending_since = max(self.floor, held), total // 4, now
        self.pending_floor = held
        return None


class EpochRun:
    """Applies each random step to the registry and to the transcription."""

    def __init__(self, chain, chance):
        self.chain, self.chance = chain, chance
        # Tiny stakes often meet the rules' thresholds exactly.
        stakes = [chance.randint(1, 12) for _ in range(5)]
        self.bridge = Bridge(chain, bond_min=0).activate(stakes)
        self.link = self.bridge.connect()
        self.keys = {key.address: key for key in self.bridge.keys}
        self.model = SolidityEpochs(chain.now, dict(zip(self.keys, stakes, strict=True)))
        self.offline = set()
        self.results = Counter()

    def any_candidate(self):
        return self.chance.choice(sorted(self.model.stakes))

    def wait(self):
        self.chain.now += self.chance.choice([1, HOUR - 1, HOUR, HOUR, DAY, DAY, 6 * DAY, 7 * DAY, 15 * DAY, 30 * DAY])

    def heartbeats(self):
        for address in self.model.stakes.keys() - self.offline:
            self.bridge.heartbeat(self.keys[address])
            self.model.awake_at[address] = self.chain.now

    def toggle_node(self):
        self.offline ^= {self.any_candidate()}

    def register(self):
        stakes = self.model.stakes
        key, stake = evm.Key(len(self.keys)), self.chance.randint(1, 12)
        if len(stakes) == RULES["validators_max"]:
            stake += stakes.pop(min(sorted(stakes), key=stakes.get))
        self.bridge.register(key, stake)
        self.keys[key.address], stakes[key.address], self.model.bonded_at[key.address] = key, stake, self.chain.now

    def add_stake(self):
        address, amount = self.any_candidate(), self.chance.randint(1, 4)
        self.bridge.registry.add_stake(amount, address)
        self.model.stakes[address] += amount
        self.model.bonded_at[address] = self.chain.now

    def leave(self):
        if len(self.model.stakes) > 1:
            address = self.any_candidate()
            stake = self.model.stakes.pop(address)
            if self.chance.random() < 0.6:
                self.bridge.registry.resign(address)
                if self.chance.random() < 0.4:
                    self.bridge.registry.add_stake(0, address)
                    self.model.stakes[address], self.model.bonded_at[address] = stake, self.chain.now
            else:
                self.link.report(self.keys[address])
                self.model.slashed += self.model.before.get(address, 0)

    def end_epoch(self):
        refusal = self.model.end_epoch(self.chain.now)
        self.results[refusal] += 1
        if refusal:
            with aborts(refusal):
                self.bridge.registry.end_epoch(PLENTY)
        else:
            self.bridge.registry.end_epoch(PLENTY)
            epoch = self.results[None] + 1
            assert self.bridge.table(epoch) == evm.table(epoch, self.chain.now + 30 * DAY, self.model.before.items())
            assert self.bridge.state().stake_floor == self.model.floor


@pytest.mark.parametrize("seed", range(12))
def test_selection_agrees_with_the_solidity_contract(chain, seed):
    """[EPOCH-1], [EPOCH-2]"""
    run = EpochRun(chain, random.Random(seed))
    steps = {run.wait: 5, run.heartbeats: 5, run.toggle_node: 1, run.register: 3, run.add_stake: 2, run.leave: 2}
    for step in run.chance.choices(list(steps), list(steps.values()), k=120):
        step()
        run.end_epoch()
    assert run.results[None] > 0
