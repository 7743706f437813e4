"""Rate limits, delayed payouts and their cancellation ([AVM-8])."""

from harness import evm
from harness.bridge import DAY, PLENTY, THERE
from harness.chain import ADMIN, GUARDIAN, OTHER, aborts
from harness.tokens import UINT64_MAX, payout_of, ticket_of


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


def test_departures_give_room_back_but_none_is_saved_up(chain, wrapped):
    wrapped.limit(100)
    wrapped.arrive(100)
    wrapped.send(1_000)
    wrapped.arrive(100)
    chain.now += DAY
    wrapped.arrive(100)
    wrapped.arrive(1)
    assert wrapped.balance() == 300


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
