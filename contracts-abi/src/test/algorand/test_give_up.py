"""Windows, and what follows when an entry is given up: answers, cancellations, retries and claims."""

import dataclasses

import pytest

from harness import evm
from harness.bridge import KEPT_DEPOSIT, PLENTY, REMOTE_SENDER, SUBMITTER, THERE, WINDOW
from harness.chain import aborts
from harness.evm import EXECUTED, FAILED, REFUND

OPEN = "the entry's window is open"


def retry(link, entry):
    link.inbox.retry(link.remote, entry.index, entry.header, entry.payload)


def claim(link, cancellation, entry, acc_before=bytes(32), payload=None):
    proof = (entry.index, entry.header, acc_before, payload or entry.payload)
    link.inbox.claim(link.remote, cancellation.index, cancellation.header, *proof)


def cancelled(link):
    """Have the remote chain cancel the newest outgoing entry. Return the cancellation and that entry."""
    entry = link.sent()[-1]
    link.outbox.note_acc(PLENTY, THERE)
    return link.deliver_system(evm.cancellation(entry)), entry


def test_a_message_fails_only_after_its_window(chain, link):
    """[AVM-4]"""
    entry = link.pending(b"fail", flags=REFUND, fee=9)
    chain.round += WINDOW
    chain.now += 10**6
    with aborts(OPEN):
        link.give_up(entry)
    chain.round += 1
    link.give_up(entry)
    assert link.sent_payloads() == [
        evm.answer(1, FAILED, REMOTE_SENDER, evm.reason("not executed within its window"), b"fail"),
        evm.outcomes(1, 9, [FAILED]),
    ]
    for settle in (link.give_up, link.execute):
        with aborts("not pending"):
            settle(entry)


def test_a_window_grows_by_a_round_for_each_16_pending_entries(chain, link):
    """[AVM-4]"""
    windows = [(link.pending_many(count)[-1], extra) for count, extra in ((15, 0), (1, 1), (32, 3))]
    start = chain.round
    for entry, extra in windows:
        chain.round = start + WINDOW + extra
        with aborts(OPEN):
            link.give_up(entry)
        chain.round += 1
        link.give_up(entry)


@pytest.mark.parametrize("payload", [b"hello", bytes(8_192)], ids=["withheld", "too long to show"])
def test_without_its_payload_a_message_is_cancelled_after_a_second_window(chain, link, payload):
    """[AVM-4], [DLV-6]"""
    entry, silent = link.pending(payload, flags=REFUND), link.pending(payload)
    chain.round += 2 * WINDOW
    with aborts(OPEN):
        link.give_up(entry, payload=b"")
    chain.round += 1
    link.give_up(entry, silent, payload=b"")
    assert link.outcomes() == [(1, FAILED), (2, FAILED)]
    assert link.sent_payloads() == [evm.cancellation(entry)]


def test_a_sender_that_asked_for_a_receipt_gets_a_cancellation_too(chain, link):
    """[AVM-4]"""
    entry = link.pending(flags=evm.RECEIPT)
    chain.round += 2 * WINDOW + 1
    link.give_up(entry, payload=b"")
    assert link.sent_payloads() == [evm.cancellation(entry), evm.outcomes(1, 0, [FAILED])]


def test_an_entry_still_executes_after_its_window(chain, link):
    entry = link.pending()
    chain.round += 10 * WINDOW
    link.execute(entry)
    assert link.outcomes() == [(1, EXECUTED)]


def test_an_answer_whose_callback_fails_is_kept_for_one_retry(chain, link):
    """[AVM-5]"""
    entry = link.pending_system(evm.answer(1, FAILED, link.recorder.address, b"", b"sent"))
    reserve = link.stream().reserve
    with aborts("not kept"):
        retry(link, entry)
    link.recorder.set_broken(1)
    chain.round += WINDOW
    with aborts(OPEN):
        link.give_up(entry)
    chain.round += 1
    link.give_up(entry)
    assert link.stream().reserve == reserve - KEPT_DEPOSIT
    assert [vars(event) for event in chain.emitted("Kept")] == [{"source": THERE, "index": 1}]
    with aborts("the Recorder fails"):
        retry(link, entry)
    link.recorder.set_broken(0)
    chain.now += 10**9
    with aborts("the payload differs"):
        link.inbox.retry(THERE, 1, entry.header, entry.payload + b"x")
    retry(link, entry)
    with aborts("not kept"):
        retry(link, entry)
    assert [event.sent for event in chain.emitted("Told")] == [b"sent"]
    assert (link.stream().reserve, link.outcomes()) == (reserve, [(1, EXECUTED)])
    assert not link.sent()


def test_a_message_cannot_be_retried_as_a_system_entry(chain, link):
    entry = link.pending(link.table(2))
    chain.round += WINDOW + 1
    link.give_up(entry)
    with aborts("not kept"):
        retry(link, entry)


def test_a_receipt_that_is_given_up_is_requested_again(chain, link):
    """[AVM-5]"""
    entry = link.pending_system(evm.outcomes(1, 0, [EXECUTED] * 5_000), recipient=SUBMITTER)
    chain.round += 2 * WINDOW + 1
    link.give_up(entry, payload=b"")
    assert [(sent.flags, sent.payload) for sent in link.sent()] == [(evm.SYSTEM | evm.RECEIPT, evm.confirmation(0))]
    assert link.stream().reserve == 16 * KEPT_DEPOSIT


def test_a_system_entry_without_a_callback_needs_its_payload_and_is_executed(chain, link):
    """[AVM-5]"""
    notice, unknown = link.pending_system(b"\x07\x01"), link.pending_system(b"\xff")
    chain.round += 2 * WINDOW + 1
    with aborts("the payload must be shown"):
        link.give_up(notice, payload=b"")
    link.give_up(notice, unknown)
    assert link.stream().is_announced_there
    assert (link.stream().reserve, link.outcomes()) == (16 * KEPT_DEPOSIT, [(1, EXECUTED), (2, FAILED)])


def test_a_message_from_algorand_is_never_cancelled(chain, link, monkeypatch):
    """[AVM-4]"""
    monkeypatch.setattr("harness.bridge.REMOTE_OUTBOX", (1_001).to_bytes(20))
    algorand = link.bridge.connect(THERE + 1)
    entry = algorand.pending(flags=REFUND)
    chain.round += 2 * WINDOW + 1
    with aborts("the payload must be shown"):
        algorand.give_up(entry, payload=b"")
    algorand.give_up(entry)
    reason = evm.reason("not executed within its window")
    assert algorand.sent_payloads() == [evm.answer(1, FAILED, REMOTE_SENDER, reason, entry.payload)]


def test_entries_are_kept_on_a_stack_while_the_reserve_is_empty(link):
    """[AVM-5]"""
    for _ in range(16):
        link.deliver_system(b"\x06" + bytes(32))
    assert link.outbox.balance() == link.outbox.min_balance()
    link.outbox.add_reserve(KEPT_DEPOSIT - 1, THERE)
    entries = [link.deliver_system(b"\x06" + bytes(32)) for _ in range(2)]
    bottom, top = (
        THERE.to_bytes(8) + event.entry_hash + event.below + event.below_round.to_bytes(8)
        for event in link.chain.emitted("Overflowed")
    )
    with aborts("not the top of the stack"):
        link.outbox.restore_kept(PLENTY, bottom)
    with aborts("the payment is too low"):
        link.outbox.restore_kept(KEPT_DEPOSIT - 1, top)
    for item in (top, bottom):
        link.outbox.restore_kept(PLENTY, item)
        with aborts("not the top of the stack"):
            link.outbox.restore_kept(PLENTY, item)
    assert all(b"k" + entry.hash in link.outbox.data.boxes for entry in entries)
    link.outbox.add_reserve(1, THERE)
    link.deliver_system(b"\x06" + bytes(32))
    assert (link.stream().reserve, link.stream().overflow) == (0, bytes(32))


def test_a_claim_tells_the_sender_once(chain, link):
    """[AVM-5], [DLV-6]"""
    link.recorder.send(PLENTY, THERE, REFUND, b"sent")
    reserve = link.stream().reserve
    cancellation, entry = cancelled(link)
    assert not chain.emitted("Told")
    with aborts("settled by a claim"):
        retry(link, cancellation)
    link.recorder.set_broken(1)
    with aborts("the Recorder fails"):
        claim(link, cancellation, entry)
    link.recorder.set_broken(0)
    claim(link, cancellation, entry)
    with aborts("not kept"):
        claim(link, cancellation, entry)
    told = [tuple(vars(event).values()) for event in chain.emitted("Told")]
    assert told == [(THERE, 1, FAILED, evm.reason("cancelled"), b"sent")]
    answered = {"destination": THERE, "index": 1, "outcome": FAILED, "entry": cancellation.index}
    assert [vars(event) for event in chain.emitted("AnswerReceived")] == [answered]
    assert link.stream().reserve == reserve


def test_a_claim_needs_a_cancellation_of_an_entry_that_was_sent(link):
    """[DLV-6]"""
    link.recorder.send(PLENTY, THERE, REFUND, b"sent")
    cancellation, entry = cancelled(link)
    forged = dataclasses.replace(entry, payload=b"forged")
    with aborts("the payload differs"):
        claim(link, cancellation, entry, payload=b"forged")
    with aborts("for another entry"):
        claim(link, cancellation, forged)
    with aborts("was not sent"):
        claim(link, link.deliver_system(evm.cancellation(forged)), forged)
    with aborts("was not sent"):
        claim(link, cancellation, entry, acc_before=b"x" * 32)
    with aborts("not kept"):
        claim(link, link.pending_system(evm.cancellation(entry)), entry)


@pytest.mark.parametrize("size", [1, 4_094], ids=["answer", "cancellation"])
def test_a_claim_sends_a_cancelled_system_entry_again(link, size):
    """[DLV-6]"""
    link.execute(link.pending(bytes(size), flags=evm.ANSWER | REFUND))
    cancellation, entry = cancelled(link)
    claim(link, cancellation, entry)
    assert link.sent_payloads() == [entry.payload] * 2


def test_a_claim_does_not_repeat_a_receipt(link):
    link.execute(link.pending(fee=1))
    with aborts("cannot be cancelled"):
        claim(link, *cancelled(link))
