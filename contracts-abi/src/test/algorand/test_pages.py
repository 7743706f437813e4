"""The pages that record pending entries ([AVM-3])."""

import dataclasses

from harness import evm
from harness.bridge import PLENTY, THERE
from harness.chain import aborts


def test_accept_waits_while_all_pages_are_in_use(bridge):
    """[AVM-3]"""
    link = bridge.connect(pages=2)
    entries = link.pending_many(128)
    link.append()
    for entry in entries[1:64]:
        link.execute(entry)
    with aborts("too many entries are pending"):
        link.accept()
    link.execute(entries[0])
    link.accept()
    assert sorted(link.page_bases()) == [1, 2]


def test_the_oldest_pending_entry_bounds_how_far_accept_goes(bridge):
    """[AVM-3]: settling a later page makes no room, because nodes keep all bundles after the oldest."""
    link = bridge.connect(pages=2)
    entries = link.pending_many(128)
    for entry in entries[1:]:
        link.execute(entry)
    link.append()
    with aborts("too many entries are pending"):
        link.accept()
    link.execute(entries[0])
    link.accept()
    assert sorted(link.page_bases()) == [2]


def test_a_stream_has_at_most_63_pages(bridge):
    """[AVM-3]"""
    with aborts("at most 63 pages"):
        bridge.connect(1, pages=64)
    assert bridge.connect(2, pages=63).source().pages_max == 63
    link = bridge.connect(pages=62)
    with aborts("at most 63 pages"):
        link.inbox.add_pages(PLENTY, THERE, 2)
    link.inbox.add_pages(PLENTY, THERE, 1)
    assert link.source().pages_max == 63


def test_any_account_pays_for_more_pages(bridge):
    link = bridge.connect(pages=2)
    link.pending_many(128)
    link.inbox.add_pages(PLENTY, THERE, 1)
    link.pending_many(64)
    assert link.inbox.balance() == link.inbox.min_balance()
    with aborts("too many entries are pending"):
        link.pending()


def test_small_deliveries_share_a_page(link):
    """[AVM-3]"""
    for _ in range(5):
        link.pending()
    assert link.page_bases() == {0: (0, 0, 1, bytes(32))}


def test_a_base_is_the_state_before_the_delivery_that_created_the_page(link):
    first = link.pending_system(link.table(2))
    link.execute(first)
    assert link.page_bases() == {}
    link.pending_many(64)
    assert link.page_bases() == dict.fromkeys((0, 1), (1, 1, 2, evm.accumulate([first])))


def test_only_the_newest_128_entries_need_no_proof(link):
    entries = link.pending_many(130)
    link.execute(entries[2], page_hashes=b"")
    with aborts("the page's hashes are wrong"):
        link.execute(entries[1], page_hashes=b"")
    link.execute(entries[1])


def test_an_old_entry_cannot_be_replaced(link):
    entries = link.pending_many(192)
    forged = dataclasses.replace(entries[0], payload=b"forged")
    with aborts("the page's hashes are wrong"):
        link.execute(forged, page_hashes=evm.hashes([forged, *entries[1:64]]))
    with aborts("differs from the accepted one"):
        link.execute(forged)


def test_the_proof_of_a_recreated_page_starts_after_its_base(link):
    link.execute(*link.pending_many(3))
    entries = link.pending_many(200)
    with aborts("the page's hashes are wrong"):
        link.execute(entries[0], page_hashes=evm.hashes(link.entries[:64]))
    link.execute(entries[0], entries[60], page_hashes=evm.hashes(link.entries[3:64]))
    link.execute(entries[61], page_hashes=evm.hashes(link.entries[64:128]))


def test_an_entry_that_is_not_accepted_is_not_pending(link):
    link.pending()
    with aborts("not pending"):
        link.execute(link.append())
    with aborts("not pending"):
        link.execute(dataclasses.replace(link.entries[0], index=129))
