"""The guardian's pause."""

import pytest

from harness import evm
from harness.bridge import DAY, HOUR, THERE, WINDOW
from harness.chain import ADMIN, GUARDIAN, aborts


def pause(link):
    link.inbox.pause(THERE, sender=GUARDIAN)


def test_a_pause_stops_both_directions_of_one_chain_for_a_week(chain, bridge, link):
    other = bridge.connect(2)
    entry = link.pending()
    link.append()
    pause(link)
    assert link.sent_payloads() == [evm.DISTURBANCE]
    chain.now += 7 * DAY - 1
    chain.round += 10 * WINDOW
    for action in (link.send, link.accept, lambda: link.execute(entry), lambda: link.give_up(entry)):
        with aborts("the stream is paused"):
            action()
    other.send()
    other.execute(other.pending())
    chain.now += 1
    link.send()
    link.accept()
    link.execute(entry)


def test_a_pause_leaves_half_of_the_trusting_period(chain, link):
    """[EPOCH-5]"""
    chain.now += 28 * DAY
    pause(link)
    assert link.source().paused_until == link.stream().paused_until == chain.now + DAY


def test_only_the_guardian_ends_a_pause_early(chain, link):
    with aborts("not paused"):
        link.inbox.resume(THERE, sender=GUARDIAN)
    pause(link)
    chain.now += 7 * DAY - 1
    with aborts("does not have this role"):
        link.inbox.resume(THERE, sender=ADMIN)
    link.inbox.resume(THERE, sender=GUARDIAN)
    link.send()
    assert link.sent_payloads() == [evm.DISTURBANCE, b"hi"]


@pytest.mark.parametrize(("length", "rest"), [(1, 9 * HOUR), (DAY, 9 * DAY)])
def test_the_guardian_rests_nine_times_as_long(chain, link, length, rest):
    pause(link)
    with aborts("too recent"):
        pause(link)
    chain.now += length
    link.inbox.resume(THERE, sender=GUARDIAN)
    chain.now += rest - 1
    with aborts("too recent"):
        pause(link)
    chain.now += 1
    pause(link)


def test_a_window_does_not_count_paused_rounds(chain, link):
    """[AVM-4]"""
    before = link.pending()
    for _ in range(2):
        chain.round += 5
        pause(link)
        chain.now += 7 * DAY
        chain.round += 5_000
        link.inbox.resume(THERE)
        chain.now += 63 * DAY
    chain.round += WINDOW - 10
    with aborts("window is open"):
        link.give_up(before)
    chain.round += 1
    link.give_up(before)


def test_an_entry_that_is_accepted_after_a_pause_gets_one_window(chain, link):
    """[AVM-4]"""
    pause(link)
    chain.now += 7 * DAY
    chain.round += 5_000
    entry = link.pending()
    chain.round += WINDOW
    with aborts("window is open"):
        link.give_up(entry)
    chain.round += 1
    link.give_up(entry)
