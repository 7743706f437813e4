"""Rate limits, delayed payouts and their cancellation ([AVM-8])."""

import random

import pytest

from harness import evm
from harness.bridge import DAY, HOUR, PLENTY, THERE
from harness.chain import ADMIN, GUARDIAN, OTHER, USER, aborts
from harness.tokens import UINT64_MAX, payout_of, ticket_of


def wait_of(token, amount):
    """Execute an incoming transfer, and return for how many seconds its payout waits."""
    before = token.balance()
    entry = token.arrive(amount)
    if token.balance() == before + amount:
        return 0
    delayed = token.chain.emitted("PayoutDelayed")[-1]
    assert delayed.payout == payout_of(entry)
    return delayed.ready_at - token.chain.now


def assert_ready_after(token, payout, seconds):
    token.chain.now += seconds - 1
    with aborts("the payout is not ready"):
        token.app.release(payout, OTHER)
    token.chain.now += 1
    token.app.release(payout, OTHER)


def test_the_excess_waits_until_the_limit_has_refilled(token):
    token.send(1_000)
    token.limit(100, 3)
    before = token.balance()
    token.arrive(100)
    entry = token.arrive(10)
    assert token.balance() == before + 100
    token.assert_solvent()
    assert_ready_after(token, payout_of(entry), 4)
    assert token.balance() == before + 110
    token.assert_solvent()


def test_nothing_waits_longer_than_a_week(wrapped):
    wrapped.limit(1)
    assert_ready_after(wrapped, payout_of(wrapped.arrive(2**63)), 7 * DAY)


def test_unused_capacity_is_not_saved_up(chain, wrapped):
    wrapped.limit(100)
    chain.now += DAY
    assert [wait_of(wrapped, amount) for amount in (100, 1)] == [0, 1]


def test_depositing_a_payout_again_frees_no_capacity(token):
    token.send(1_000)
    token.limit(25)
    token.arrive(25, USER)
    token.send(25)
    assert wait_of(token, 25) == 25
    token.assert_solvent()


def test_a_deposit_does_not_pay_for_its_own_forged_refund(asset):
    asset.limit(25)
    for _ in range(2):
        asset.fail(asset.send(25))
    assert asset.balance() == 25


def test_small_payouts_pass_beside_a_queued_large_one(token):
    token.send(20 * DAY)
    token.limit(100)
    assert [wait_of(token, amount) for amount in (10 * DAY, 1, 99, 1)] == [7 * DAY, 0, 0, 1]
    token.assert_solvent()


def test_queued_payouts_are_staggered(chain, wrapped):
    wrapped.app.add_slots(PLENTY, THERE, 2)
    wrapped.limit(100, 2)
    assert [wait_of(wrapped, 2 * DAY) for _ in range(2)] == [DAY - 50, 2 * DAY - 50]
    chain.now += HOUR
    assert [wait_of(wrapped, amount) for amount in (100, 2 * DAY, 20 * DAY)] == [0, 3 * DAY - HOUR, 7 * DAY]


@pytest.mark.parametrize(("seconds", "next_wait"), [(HOUR, 1), (HOUR + 1, 0)])
def test_a_payout_is_queued_if_it_would_wait_over_an_hour(chain, wrapped, seconds, next_wait):
    wrapped.limit(100)
    assert wait_of(wrapped, 100 + seconds) == seconds
    chain.now += HOUR
    assert wait_of(wrapped, 1) == next_wait


def test_a_new_limit_empties_the_queue(wrapped):
    for _ in range(2):
        wrapped.limit(100)
        assert wait_of(wrapped, DAY) == DAY - 100


def test_small_payouts_pass_while_large_ones_hold_all_slots(link, wrapped):
    wrapped.limit(100)
    for amount in (DAY, DAY, DAY, 100):
        wrapped.arrive(amount)
    assert [outcome for _index, outcome in link.outcomes()[-2:]] == [evm.FAILED, evm.EXECUTED]
    assert wrapped.balance() == 100
    wrapped.app.add_slots(PLENTY, THERE, 1)
    assert wait_of(wrapped, DAY) == 3 * DAY


def test_an_unfunded_refund_is_queued_once_it_is_funded(asset):
    entry = asset.send(DAY)
    asset.arrive(DAY)
    asset.limit(100)
    asset.fail(entry)
    asset.send(DAY + 100)
    asset.app.release(ticket_of(entry), OTHER)
    assert wait_of(asset, 100) == 0
    assert_ready_after(asset, ticket_of(entry), DAY - 100)
    asset.assert_solvent()


@pytest.mark.parametrize("seed", range(3))
def test_no_period_releases_more_than_twice_the_limit(chain, wrapped, seed):
    chance, capacity, rate = random.Random(seed), 10_000, 2
    wrapped.app.add_slots(PLENTY, THERE, 40)
    wrapped.limit(capacity, rate)
    payouts = []
    for _ in range(40):
        chain.now += chance.choice([0, 0, 0, 1, 600, HOUR])
        amount = chance.choice([1, capacity // 2, capacity, capacity, 2 * capacity])
        wait = wait_of(wrapped, amount)
        payouts.append((chain.now, chain.now + wait, amount))
        if wait == 0:
            wrapped.send(amount)
    assert {arrived == ready for arrived, ready, _ in payouts} == {True, False}
    for start, _, _ in payouts:
        for end in (ready for _, ready, _ in payouts if start <= ready < start + 7 * DAY):
            released = sum(amount for arrived, ready, amount in payouts if start <= arrived and ready <= end)
            assert released <= 2 * (capacity + rate * (end - start))


def test_the_highest_limit_does_not_overflow(chain, wrapped):
    fastest = (UINT64_MAX - 1) // (7 * DAY)
    with aborts("the limit is too high"):
        wrapped.limit(1, fastest + 1)
    with aborts("never refills"):
        wrapped.limit(1, 0)
    wrapped.limit(1, fastest)
    wrapped.arrive(wrapped.available() - 1)
    chain.now += 20 * DAY
    wrapped.arrive(1)
    assert wrapped.balance() == 1


def test_a_full_queue_does_not_overflow(wrapped):
    wrapped.limit(2**63, (2**63 - 1) // (7 * DAY))
    for _ in range(3):
        wrapped.app.cancel(payout_of(wrapped.arrive(wrapped.available())), sender=ADMIN)
    assert [wait_of(wrapped, amount) for amount in (2**63, 2**62)] == [0, 7 * DAY]


def test_removing_the_limit_ends_a_wait_but_not_a_pause(link, wrapped):
    wrapped.limit(1)
    payout = payout_of(wrapped.arrive(1_000))
    wrapped.limit(0)
    link.inbox.pause(THERE, sender=GUARDIAN)
    with aborts("the stream is paused"):
        wrapped.app.release(payout, OTHER)
    link.inbox.resume(THERE, sender=GUARDIAN)
    wrapped.app.release(payout, OTHER)
    assert wrapped.balance() == 1_000


def test_without_a_slot_a_transfer_fails_and_restarts_the_notices(link, wrapped):
    wrapped.limit(1)
    for _ in range(3):
        assert evm.DISTURBANCE not in link.sent_payloads()
        wrapped.arrive(5)
    assert evm.DISTURBANCE in link.sent_payloads()
    wrapped.app.add_slots(PLENTY, THERE, 1)
    wrapped.arrive(5)
    assert [outcome for _index, outcome in link.outcomes()[-3:]] == [evm.EXECUTED, evm.FAILED, evm.EXECUTED]
    wrapped.assert_solvent()


def test_a_cancelled_arrival_opens_a_claim_on_its_source(link, token):
    token.send(100)
    token.limit(1)
    available = token.available()
    entry = token.arrive(5)
    token.app.cancel(payout_of(entry), sender=ADMIN)
    assert link.sent_payloads()[-2:] == [evm.DISTURBANCE, evm.cancellation(entry)]
    assert token.available() == available
    token.assert_solvent()
    with aborts("no such payout"):
        token.app.cancel(payout_of(entry), sender=ADMIN)


def test_a_cancelled_refund_is_paid_when_its_answer_comes_again(link, asset):
    entry = asset.send(5)
    asset.limit(1)
    answer = asset.fail(entry)
    asset.app.cancel(ticket_of(entry), sender=ADMIN)
    assert link.sent_payloads()[-1] == evm.cancellation(answer)
    asset.limit(0)
    asset.fail(entry)
    assert asset.balance() == 5
    asset.assert_solvent()


def test_cancelling_an_unfunded_refund_adds_no_escrow(asset):
    entry = asset.send(5)
    asset.arrive(5)
    asset.fail(entry)
    asset.app.cancel(ticket_of(entry), sender=ADMIN)
    assert asset.available() == 0
