"""The replacement of a remote validator set, and the notice before it ([EPOCH-8])."""

import pytest

from harness import evm
from harness.bridge import DAY, HOUR, NOTICE, THERE, Bridge
from harness.chain import ADMIN, GUARDIAN, aborts

BEGUN, ENDED = evm.notice(is_announced=True), evm.notice(is_announced=False)


def announce(link):
    link.outbox.announce_replacement(THERE, sender=ADMIN)


def renew(link, table=None):
    link.inbox.renew_table(THERE, table or link.table(5), sender=ADMIN)


def assert_ready_after(link, seconds):
    link.chain.now += seconds - 1
    with aborts("the notice has not passed"):
        renew(link)
    link.chain.now += 1
    renew(link)


def test_an_expired_set_is_replaced_after_one_notice(chain, link):
    """[EPOCH-8]"""
    chain.now += 40 * DAY
    with aborts("no replacement is announced"):
        renew(link)
    announce(link)
    link.keys = evm.sorted_keys("replacement", 4)
    assert_ready_after(link, NOTICE)
    assert link.sent_payloads() == [BEGUN, ENDED, evm.confirmation(5)]
    assert link.source().replacements == 1
    link.execute(link.pending())
    with aborts("no replacement is announced"):
        renew(link, link.table(6))


def test_a_replacement_must_be_later_valid_and_current(chain, link):
    announce(link)
    chain.now += NOTICE
    with aborts("not a later one"):
        renew(link, link.table(1))
    with aborts("is invalid"):
        renew(link, link.table(2) + link.table(2)[-32:])
    with aborts("has expired"):
        renew(link, link.table(2, seconds=-1))


def test_an_announcement_lapses_after_two_weeks(chain, link):
    announce(link)
    chain.now += NOTICE + 14 * DAY
    with aborts("only the administrator"):
        link.outbox.withdraw_replacement(THERE, sender=GUARDIAN)
    with aborts("already announced"):
        announce(link)
    chain.now += 1
    with aborts("has lapsed"):
        renew(link)
    link.outbox.withdraw_replacement(THERE)
    assert link.sent_payloads() == [BEGUN, ENDED]


def test_a_lapsed_announcement_is_repeated_with_a_new_notice(chain, link):
    announce(link)
    chain.now += NOTICE + 15 * DAY
    announce(link)
    assert_ready_after(link, NOTICE)


def test_announcements_are_an_hour_apart(chain, link):
    announce(link)
    link.outbox.withdraw_replacement(THERE, sender=ADMIN)
    with aborts("no replacement is announced"):
        link.outbox.withdraw_replacement(THERE, sender=ADMIN)
    chain.now += HOUR - 1
    with aborts("less than an hour old"):
        announce(link)
    chain.now += 1
    announce(link)


def fill(link):
    for _ in range(8):
        link.fill_segment()


def disturb_twice(link):
    link.deliver_system(evm.DISTURBANCE)
    link.deliver_system(ENDED)


@pytest.mark.parametrize(
    ("event", "remaining"),
    [
        pytest.param(lambda link: link.inbox.pause(THERE, sender=GUARDIAN), 7 * DAY + NOTICE, id="pause"),
        pytest.param(lambda link: link.deliver_system(evm.DISTURBANCE), 7 * DAY + NOTICE, id="remote disturbance"),
        pytest.param(lambda link: link.deliver_system(BEGUN), NOTICE, id="remote notice"),
        pytest.param(disturb_twice, 7 * DAY + NOTICE, id="the longer of two"),
        pytest.param(fill, NOTICE, id="full stream"),
        pytest.param(lambda link: link.deliver_system(b"\x06" + bytes(32)), NOTICE - DAY, id="not a cancellation"),
    ],
)
def test_what_restarts_the_notice(chain, link, event, remaining):
    """[EPOCH-8]"""
    announce(link)
    chain.now += DAY
    event(link)
    assert_ready_after(link, remaining)


def test_a_remote_disturbance_at_most_doubles_a_short_notice(chain, monkeypatch):
    monkeypatch.setattr("harness.bridge.NOTICE", DAY)
    link = Bridge(chain).activate().connect()
    announce(link)
    link.deliver_system(evm.DISTURBANCE)
    assert_ready_after(link, 2 * DAY)


def test_the_newest_remote_notice_counts_in_any_order_of_execution(link):
    """[AVM-4]"""
    entries = [link.pending_system(payload) for payload in (BEGUN, ENDED, BEGUN)]
    states = []
    for place in (1, 0, 2):
        link.execute(entries[place])
        states.append(link.stream().is_announced_there)
    assert states == [False, False, True]
