"""The administrator's hold of a chain's payouts ([AVM-8])."""

import pytest

from harness import evm
from harness.bridge import DAY, HOUR, NOTICE, THERE
from harness.chain import ADMIN, GUARDIAN, OTHER, aborts
from harness.tokens import payout_of, ticket_of

HELD = "the payouts are held"


def hold(link):
    link.bridge.tokens.hold_payouts(THERE, sender=ADMIN)


def end_hold(link):
    link.bridge.tokens.end_hold(THERE, sender=GUARDIAN)


def assert_held_for(token, payout, seconds):
    before = token.balance()
    token.chain.now += seconds - 1
    with aborts(HELD):
        token.app.release(payout, OTHER)
    token.chain.now += 1
    token.app.release(payout, OTHER)
    assert token.balance() > before
    token.assert_solvent()


def test_an_arrival_waits_until_a_week_after_the_last_renewal(chain, link, token):
    token.send(100)
    hold(link)
    before = token.balance()
    payout = payout_of(token.arrive(5))
    assert token.balance() == before
    chain.now += 6 * DAY
    hold(link)
    assert_held_for(token, payout, 7 * DAY)


def test_a_held_arrival_still_uses_the_rate_limit(link, wrapped):
    wrapped.limit(100)
    hold(link)
    first, second = (payout_of(wrapped.arrive(100)) for _ in range(2))
    end_hold(link)
    wrapped.app.release(first, OTHER)
    with aborts("the payout is not ready"):
        wrapped.app.release(second, OTHER)


def test_without_a_slot_an_arrival_is_rejected_until_another_is_cancelled(link, wrapped):
    hold(link)
    entries = [wrapped.arrive(5) for _ in range(3)]
    wrapped.app.cancel(payout_of(entries[0]), sender=ADMIN)
    wrapped.arrive(5)
    assert [outcome for _index, outcome in link.outcomes()[-3:]] == [evm.EXECUTED, evm.FAILED, evm.EXECUTED]
    assert wrapped.balance() == 0
    wrapped.assert_solvent()


def test_a_refund_waits(link, asset):
    entry = asset.send(5)
    hold(link)
    asset.fail(entry)
    assert_held_for(asset, ticket_of(entry), 7 * DAY)


def test_a_claim_becomes_a_waiting_refund_that_can_be_cancelled(link, asset):
    entry = asset.send(5)
    hold(link)
    cancellation = link.deliver_system(evm.cancellation(entry))
    asset.app.claim(ticket_of(entry), cancellation.index, cancellation.header)
    asset.app.cancel(ticket_of(entry), sender=ADMIN)
    end_hold(link)
    with aborts("the entry is not kept"):
        asset.app.claim(ticket_of(entry), cancellation.index, cancellation.header)
    assert asset.balance() == 0
    asset.assert_solvent()


def test_deposits_are_refused(chain, link, asset):
    hold(link)
    chain.now += 7 * DAY - 1
    with aborts(HELD):
        asset.send(5)
    chain.now += 1
    asset.send(5)


def test_exits_messages_and_set_updates_pass(link, wrapped):
    hold(link)
    assert wrapped.send(5).payload.startswith(wrapped.name)
    link.send()
    link.deliver_system(link.table(2))
    assert link.source().epoch == 2


def test_a_hold_depends_neither_on_the_guardian_nor_on_the_remote_set(chain, link, wrapped):
    wrapped.limit(1)
    payout = payout_of(wrapped.arrive(5))
    chain.now = link.source().table_end - 120
    link.inbox.pause(THERE, sender=GUARDIAN)
    hold(link)
    link.inbox.resume(THERE, sender=GUARDIAN)
    chain.now += DAY
    hold(link)
    assert_held_for(wrapped, payout, 7 * DAY)


def test_only_a_running_hold_can_be_ended(chain, link, wrapped):
    hold(link)
    end_hold(link)
    wrapped.arrive(5)
    assert wrapped.balance() == 5
    chain.now += DAY
    with aborts("the payouts are not held"):
        end_hold(link)


def test_a_hold_needs_a_bound_peer(link):
    with aborts("the peer is not bound"):
        hold(link)


def test_holds_within_an_hour_share_one_report_and_one_end(chain, link, wrapped):
    hold(link)
    payout = payout_of(wrapped.arrive(5))
    chain.now += HOUR
    hold(link)
    end_hold(link)
    chain.now += HOUR - 1
    hold(link)
    assert link.sent_payloads().count(evm.DISTURBANCE) == 2
    assert_held_for(wrapped, payout, 7 * DAY - HOUR + 1)


@pytest.mark.parametrize(("is_ended", "remaining"), [(False, 6 * DAY + NOTICE), (True, NOTICE)])
@pytest.mark.usefixtures("wrapped")
def test_the_notice_begins_when_the_hold_ends(chain, link, is_ended, remaining):
    """[EPOCH-8]"""
    link.outbox.announce_replacement(THERE, sender=ADMIN)
    for _ in range(5):
        hold(link)
        chain.now += 6 * DAY
        with aborts("the notice has not passed"):
            link.inbox.renew_table(THERE, link.table(5), sender=ADMIN)
    hold(link)
    assert link.sent_payloads().count(evm.DISTURBANCE) == 6
    chain.now += DAY
    if is_ended:
        end_hold(link)
    chain.now += remaining - 1
    with aborts("the notice has not passed"):
        link.inbox.renew_table(THERE, link.table(5), sender=ADMIN)
    chain.now += 1
    link.inbox.renew_table(THERE, link.table(5), sender=ADMIN)
