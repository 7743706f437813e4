"""Acceptance of entries: their order, certificates, and validator set updates."""

import dataclasses

import pytest

from harness import evm
from harness.bridge import DAY, HERE, PLENTY, THERE, Link
from harness.chain import ADMIN, USER, aborts


def test_accepted_entries_are_pending_and_not_executed(chain, link):
    """[AVM-3]"""
    entries = [link.append(bytes([number]), fee=2**96 - 1, deadline=2**64 - 1) for number in range(3)]
    link.accept(sequence=2)
    source = link.source()
    assert (source.count, source.sequence, source.pending, source.acc) == (3, 2, 3, evm.accumulate(entries))
    assert [vars(event) for event in chain.emitted("Accepted")] == [
        {"source": THERE, "first_index": 1, "count": 3, "sequence": 2, "acc": source.acc}
    ]
    assert not chain.emitted("Received")


def test_entries_are_accepted_in_order_and_once(link):
    """[AVM-3]"""
    link.append()
    link.append()
    with aborts("earlier entries are missing"):
        link.accept(first=2)
    link.accept()
    with aborts("already accepted"):
        link.accept(first=1)
    link.append()
    with aborts("the bundle number is too low"):
        link.accept(sequence=1)


def test_there_is_no_entry_zero(chain, link):
    link.append()
    proof, accept = link.delivery()
    accept.arguments[2] = bytes(8)
    with aborts("earlier entries are missing"):
        chain.submit(proof, accept)


def test_an_overlap_is_skipped_and_does_not_revive_a_settled_entry(chain, link):
    """[DLV-3]"""
    first = link.pending()
    link.execute(first)
    second = link.append(b"second")
    link.accept(first=1)
    assert (link.source().pending, link.source().acc) == (1, evm.accumulate([first, second]))
    assert chain.emitted("Accepted")[-1].first_index == 2
    with aborts("not pending"):
        link.execute(first)
    link.execute(second)


def test_a_delivery_has_at_most_64_entries(link):
    """[AVM-3]"""
    for _ in range(65):
        link.append()
    with aborts("at most 64 entries"):
        link.accept()
    link.accept(last=64)
    assert link.source().count == 64


def test_a_certificate_needs_all_stake_but_u(bridge):
    """[AVM-2], [CERT-2]: of 100, u is 33."""
    link = bridge.connect(stakes=(1, 33, 66))
    link.append()
    for rows in ([], [2], [0, 1]):
        with aborts("too little stake"):
            link.accept(rows=rows)
    link.accept(rows=[0, 2])


@pytest.mark.parametrize("rows", [[3, 3], [3, 2]])
def test_a_signer_counts_once(link, rows):
    """[AVM-2]"""
    link.append()
    with aborts("the signers must ascend"):
        link.accept(rows=rows)


def test_the_named_validators_must_have_signed(link):
    """[AVM-2]"""
    link.append()
    with aborts("by other keys"):
        link.accept(rows=[2, 3], keys=link.keys[:2])


@pytest.mark.parametrize(
    "attested",
    [
        {"source": HERE},
        {"destination": THERE},
        {"epoch": 2},
        {"count": 2},
        {"acc": bytes(32)},
        {"header": bytes(32)},
        {"inbox": b"x" * 20},
        {"outbox": b"x" * 20},
    ],
    ids=lambda attested: next(iter(attested)),
)
def test_signatures_count_only_for_their_attestation(link, attested):
    """[CERT-1]"""
    link.append()
    with aborts("for another attestation"):
        link.accept(**attested)


def test_the_verifier_must_send_the_call_just_before(chain, link):
    """[AVM-2]"""
    link.append()
    proof, accept = link.delivery()
    with aborts("the CertificateVerifier must send"):
        chain.submit(dataclasses.replace(proof, sender=USER), accept)
    with aborts("the CertificateVerifier must send"):
        chain.submit(proof, link.inbox.call("pad", 0), accept)
    with aborts("underflow"):
        chain.submit(accept)
    chain.submit(proof, accept)


def test_the_largest_set_signs_in_full(bridge):
    """[AVM-2]: 126 members."""
    link = bridge.connect(stakes=(1,) * 126)
    link.append_system(link.table(2))
    link.accept()
    assert (link.source().epoch, link.source().validators) == (2, 126)


def test_a_set_certifies_until_its_last_second(chain, link):
    """[EPOCH-5]"""
    chain.now += 30 * DAY
    entry = link.pending()
    chain.now += 1
    with aborts("has expired"):
        link.pending()
    link.execute(entry)


def test_streams_are_separate(bridge, link):
    other = bridge.connect(2)
    entry = link.pending()
    assert other.source().count == 0
    other.pending()
    with aborts("differs from the accepted one"):
        other.execute(dataclasses.replace(entry, payload=b"other"))
    with aborts("the chain is not connected"):
        Link(bridge, 3, (1,)).execute(entry)


def test_an_update_takes_effect_when_it_is_accepted(link):
    """[AVM-3], [EPOCH-1]"""
    old_keys = link.keys
    update = link.append_system(evm.table(2, link.chain.now + DAY, [(evm.Key("new").address, 7)]))
    link.accept()
    assert link.sent_payloads() == [evm.confirmation(2)]
    link.keys = [evm.Key("new")]
    link.append()
    with aborts("by other keys"):
        link.accept(keys=old_keys[:1])
    with aborts("beyond length"):
        link.accept(rows=[0, 3], keys=[*link.keys, old_keys[3]])
    link.accept()
    link.execute(update)
    assert link.outcomes() == [(1, evm.EXECUTED)]
    assert link.sent_payloads() == [evm.confirmation(2)]


def test_a_submitter_cannot_hide_an_update(chain, link):
    """[AVM-3]"""
    update = link.append_system(link.table(2))
    proof, accept = link.delivery()
    accept.arguments[-1] = bytes(2)
    with aborts("the payload differs"):
        chain.submit(proof, accept)
    accept.arguments[-2] = dataclasses.replace(update, flags=0).header
    with aborts("the last entry differs"):
        chain.submit(proof, accept)


def test_an_update_inside_a_delivery_never_takes_effect(link):
    """[AVM-3]"""
    update = link.append_system(link.table(2))
    link.pending()
    link.execute(update)
    assert (link.source().epoch, link.outcomes()) == (1, [(1, evm.FAILED)])


def test_a_message_that_looks_like_an_update_is_none(chain, link):
    entry = link.append(link.table(2), recipient=evm.NOBODY)
    proof, accept = link.delivery()
    accept.arguments[-1] = len(entry.payload).to_bytes(2) + entry.payload
    chain.submit(proof, accept)
    link.execute(entry)
    assert link.source().epoch == 1


A, B = b"a" * 20, b"b" * 20
END = 2**40


@pytest.mark.parametrize(
    "table",
    [
        pytest.param(evm.table(3, END, [(A, 4)]), id="skipped epoch"),
        pytest.param(evm.table(2**64 - 1, END, [(A, 4)]), id="last epoch"),
        pytest.param(evm.table(0, END, [(A, 4)]), id="epoch zero"),
        pytest.param(evm.table(2, END, [], u=0, r=0), id="empty"),
        pytest.param(evm.table(2, END, [(A, 4)]) + b"x", id="partial row"),
        pytest.param(evm.table(2, END, [(B, 4), (A, 4)]), id="descending"),
        pytest.param(evm.table(2, END, [(A, 4), (A, 4)]), id="repeated key"),
        pytest.param(evm.table(2, END, [((28).to_bytes(20), 4)]), id="reserved key"),
        pytest.param(evm.table(2, END, [(A, 2**95), (B, 2**95)]), id="too much stake"),
        pytest.param(evm.table(2, END, [(A, 9)], u=1, r=2), id="r above u"),
        pytest.param(evm.table(2, END, [(A, 5)], u=2, r=1), id="too little stake"),
    ],
)
def test_an_invalid_update_fails_and_does_not_stop_the_stream(link, table):
    """[EPOCH-1]"""
    link.deliver_system(table)
    link.execute(link.pending())
    assert link.outcomes() == [(1, evm.FAILED), (2, evm.EXECUTED)]
    assert link.source().epoch == 1
    assert not link.sent()


def test_the_extremes_of_a_valid_update(link):
    link.deliver_system(evm.table(2, END, [((29).to_bytes(20), 2**96 - 2), (A, 1)], u=2**95 - 1, r=0))
    assert (link.source().total_stake, link.source().certificate_stake) == (2**96 - 1, 2**95)


@pytest.mark.parametrize(("first_days", "capped_days"), [(10, 31), (90, 90), (9_000, 3_660)])
def test_a_trusting_period_is_capped(chain, bridge, first_days, capped_days):
    """[EPOCH-5]"""
    bridge.open()
    link = Link(bridge, THERE, (1,))
    bridge.inbox.add_source(PLENTY, THERE, 2, link.table(1, first_days * DAY), sender=ADMIN)
    link.pending_system(link.table(2, 10_000 * DAY))
    assert link.source().table_end == chain.now + capped_days * DAY
    link.pending_system(link.table(3, DAY))
    assert link.source().table_end == chain.now + DAY
