"""The execution of messages and system entries, and the receipts for them."""

import dataclasses

import pytest
from algopy import OnCompleteAction

from harness import evm
from harness.applications import Echo, Logger, Proxy
from harness.bridge import REMOTE_SENDER, SUBMITTER, THERE, WINDOW
from harness.chain import OTHER, RETURN_PREFIX, USER, Pay, aborts, sha512_256
from harness.evm import ANSWER, ASK, EXECUTED, EXPIRED, FAILED, KEEP, RECEIPT, REFUND

EVENT = sha512_256(b"Rejected(byte[])")[:4] + b"\x00\x02\x00\x02no"
REJECTION = RETURN_PREFIX + b"\x00\x00\x03\x00\x02no"


def test_entries_execute_once_in_any_order(chain, link):
    """[AVM-4]"""
    first, second = link.pending(b"first"), link.pending(b"second")
    link.execute(second)
    with aborts("not pending"):
        link.execute(second)
    link.execute(first)
    with aborts("not pending"):
        link.execute(first)
    assert [tuple(vars(event).values()) for event in chain.emitted("Received")] == [
        (THERE, 2, REMOTE_SENDER, b"second"),
        (THERE, 1, REMOTE_SENDER, b"first"),
    ]
    assert not link.sent()


def test_an_entry_stays_pending_if_its_recipient_fails(link):
    """[AVM-4]"""
    entry = link.pending()
    link.recorder.set_broken(1)
    with aborts("the Recorder fails"):
        link.execute(entry)
    link.recorder.set_broken(0)
    link.execute(entry)
    assert link.outcomes() == [(1, EXECUTED)]


def test_the_header_and_the_payload_must_be_the_accepted_ones(link):
    entry = link.pending()
    with aborts("the payload differs"):
        link.execute(entry, payload=b"other")
    with aborts("differs from the accepted one"):
        link.execute(dataclasses.replace(entry, deadline=1))


@pytest.mark.parametrize("method", ["execute", "give_up", "retry", "claim"])
def test_a_group_that_settles_may_only_call_the_inbox(chain, link, method):
    """[AVM-4]"""
    entry = link.pending()
    arguments = {"retry": (entry.header, b""), "claim": (entry.header, 1, entry.header, bytes(32), b"")}.get(method)
    call = link.inbox.call(method, THERE, 1, *arguments) if arguments else link.settling(method, entry)
    for other in (link.recorder.call("set_broken", 0), Pay(1, OTHER, USER)):
        for group in ((other, call), (call, other)):
            with aborts("may only call the Inbox"):
                chain.submit(*group)
    proxy = chain.deploy(Proxy)
    proxy.contract.arguments = call.arguments
    with aborts("an application may not settle"):
        proxy.forward(link.inbox.id)


def test_an_answer_carries_the_result_and_the_payload(link):
    """[DLV-4]"""
    link.execute(link.pending(b"ping", flags=ANSWER))
    assert link.sent_payloads() == [evm.answer(1, EXECUTED, REMOTE_SENDER, b"re: ping", b"ping")]
    assert (link.sent()[0].sender, link.sent()[0].flags) == (link.inbox.address, evm.SYSTEM)


@pytest.mark.parametrize(
    ("log", "result"),
    [
        (b"", b""),
        (b"not a result", b""),
        (EVENT, b""),
        (RETURN_PREFIX + b"\x00", b""),
        (RETURN_PREFIX + b"\x00\x02no", b""),
        (b"else\x00\x00\x03\x00\x02no", b""),
        (RETURN_PREFIX + b"\x01\x00\x03\x00\x02no", b""),
        (RETURN_PREFIX + b"\x00\x00\x04\x00\x02no", b""),
        (RETURN_PREFIX + b"\x00\x00\x03\x00\x03no", b""),
        (RETURN_PREFIX + b"\x00\x00\x03\x00\x01no", b""),
        (RETURN_PREFIX + b"\x80\x00\x03\x00\x01ok", b""),
        (RETURN_PREFIX + b"\x80\x00\x03\x03\xf7" + b"x" * 1_015, b"x" * 1_015),
    ],
    ids=lambda value: value[:12].hex(),
)
def test_any_last_log_but_a_well_formed_rejection_is_a_success(chain, link, log, result):
    link.execute(link.pending(log, recipient=chain.deploy(Logger).address, flags=ANSWER))
    assert link.sent_payloads() == [evm.answer(1, EXECUTED, REMOTE_SENDER, result, log)]


@pytest.mark.parametrize("payload", [EVENT, REJECTION], ids=["event", "result"])
def test_a_sender_cannot_forge_a_rejection_through_a_recipients_logs(chain, link, payload):
    """[AVM-4]"""
    link.execute(link.pending(payload, recipient=chain.deploy(Echo).address, flags=REFUND))
    assert link.outcomes() == [(1, EXECUTED)]
    assert not link.sent()


def test_a_message_expires_after_its_deadline(chain, link):
    """[AVM-4]"""
    on_time, late = (link.pending(deadline=chain.now + 5, flags=REFUND) for _ in range(2))
    chain.now += 5
    link.execute(on_time)
    chain.now += 1
    link.execute(late)
    assert link.outcomes() == [(1, EXECUTED), (2, EXPIRED)]
    assert link.sent_payloads() == [evm.answer(2, EXPIRED, REMOTE_SENDER, b"", b"hello")]
    assert len(chain.emitted("Received")) == 1


def test_a_message_fails_at_once_without_a_callable_recipient(bridge, link):
    """[AVM-1], [AVM-4]"""
    recipients = [app.address for app in (bridge.inbox, bridge.outbox, bridge.registry)]
    recipients += [evm.NOBODY, (255).to_bytes(20), (9_999).to_bytes(20), b"\x01" + link.recorder.address[1:]]
    for recipient in recipients:
        entry = link.pending(recipient=recipient, flags=REFUND)
        link.execute(entry)
        reason = evm.reason("the recipient is no application")
        assert link.sent_payloads()[-1] == evm.answer(entry.index, FAILED, REMOTE_SENDER, reason, b"hello")
        assert link.outcomes()[-1] == (entry.index, FAILED)


def test_a_read_only_call_fails_at_once(chain, link):
    """[AVM-4]"""
    link.execute(link.pending(flags=ASK | ANSWER | RECEIPT))
    reason = evm.reason("Algorand has no read-only calls")
    assert link.sent_payloads() == [
        evm.answer(1, FAILED, REMOTE_SENDER, reason, b"hello"),
        evm.outcomes(1, 0, [FAILED]),
    ]
    assert not chain.emitted("Received")


def test_a_long_payload_is_answered_while_it_can_be_repeated_and_else_cancelled(link):
    """[AVM-4], [DLV-6]"""
    entries = [link.pending(bytes(size), flags=REFUND) for size in (3_000, 3_001, 3_962, 3_963, 4_094)]
    link.execute(*entries)
    assert [outcome for _index, outcome in link.outcomes()] == [EXECUTED] + [FAILED] * 4
    reason = evm.reason("the payload is too long")
    assert link.sent_payloads() == [
        *(evm.answer(entry.index, FAILED, REMOTE_SENDER, reason, entry.payload) for entry in entries[1:3]),
        *map(evm.cancellation, entries[3:]),
    ]


def test_an_oversized_message_fails_even_after_its_deadline(link):
    link.execute(link.pending(bytes(3_001), deadline=1))
    assert link.outcomes() == [(1, FAILED)]


@pytest.mark.parametrize("size", [0, 256, 257])
def test_a_recipient_rejects_a_message_at_once(chain, link, size):
    """[AVM-4]: the reason is cut to 256 bytes."""
    entry = link.pending(b"no: " + b"x" * size, flags=ANSWER | RECEIPT)
    link.execute(entry)
    reason = b"x" * min(size, 256)
    answer = evm.answer(1, FAILED, REMOTE_SENDER, reason, entry.payload)
    assert link.sent_payloads() == [answer, evm.outcomes(1, 0, [FAILED])]
    assert chain.emitted("Settled")[0].reason == reason


def test_a_sender_that_asked_for_nothing_is_told_nothing(link):
    link.execute(link.pending(recipient=evm.NOBODY), link.pending(bytes(4_094)), link.pending(deadline=1))
    assert link.outcomes() == [(1, FAILED), (2, FAILED), (3, EXPIRED)]
    assert not link.sent()


def test_an_answer_reaches_a_sender_that_is_an_application(chain, link):
    """[DLV-4]"""
    link.deliver_system(evm.answer(7, EXPIRED, link.recorder.address, b"result", b"sent"))
    link.deliver_system(evm.answer(8, EXECUTED, evm.account_address(USER), b"", b""))
    link.deliver_system(evm.answer(9, EXECUTED, link.outbox.address, b"", b""))
    assert [tuple(vars(event).values()) for event in chain.emitted("Told")] == [(THERE, 7, EXPIRED, b"result", b"sent")]
    assert [(event.index, event.entry) for event in chain.emitted("AnswerReceived")] == [(7, 1), (8, 2), (9, 3)]


def test_malformed_system_entries_fail(link):
    answer = evm.answer(1, EXECUTED, link.recorder.address, b"result", b"")
    payloads = [b"", b"\x00", b"\x08", b"\x03", evm.outcomes(1, 0, []), answer[:31], answer[:-1]]
    payloads += [evm.answer(1, outcome, link.recorder.address, b"", b"") for outcome in (0, 4)]
    payloads += [
        bytes([kind]).ljust(size + off, b"\0") for kind, size in ((4, 9), (6, 33), (7, 2)) for off in (-1, 1)
    ] + [b"\x05\x00"]
    for payload in payloads:
        link.deliver_system(payload)
    assert link.outcomes() == [(index + 1, FAILED) for index in range(len(payloads))]


def test_consecutive_entries_of_a_group_share_a_receipt(link):
    """[DLV-4]"""
    link.execute(
        link.pending(fee=2**96 - 1), link.pending(deadline=1), link.pending(fee=2**96 - 1, recipient=b"x" * 20)
    )
    [receipt] = link.sent()
    assert (receipt.recipient, receipt.payload) == (SUBMITTER, evm.outcomes(1, 2**97 - 2, [EXECUTED, EXPIRED, FAILED]))


def test_a_receipt_is_due_for_a_fee_or_a_flag_only(link):
    """[DLV-4]"""
    link.execute(link.pending(flags=RECEIPT), link.pending())
    link.execute(link.pending())
    link.execute(link.pending(fee=1))
    link.execute(link.pending())
    link.deliver_system(evm.confirmation(0), flags=RECEIPT)
    link.execute(link.pending(flags=KEEP))
    receipts = [(1, 0, [EXECUTED] * 2), (4, 1, [EXECUTED]), (6, 0, [EXECUTED]), (7, 0, [EXECUTED])]
    assert link.sent_payloads() == [evm.outcomes(*receipt) for receipt in receipts]


@pytest.mark.parametrize("change", ["index", "submitter", "source", "method", "pad", "action"])
def test_a_receipt_ends_where_the_next_call_does_not_continue_it(chain, bridge, link, change):
    other = bridge.connect(2)
    first, second, third = link.pending_many(3, fee=5)
    elsewhere = other.pending_many(2, fee=5)[1]
    chain.round += WINDOW + 1
    clearing = dataclasses.replace(link.settling("execute", second), on_completion=OnCompleteAction.ClearState)
    following = {
        "action": [clearing, link.settling("execute", third)],
        "index": [link.settling("execute", third)],
        "submitter": [link.settling("execute", second, submitter=b"v" * 20)],
        "source": [other.settling("execute", elsewhere)],
        "method": [link.settling("give_up", second)],
        "pad": [link.inbox.call("pad", 1), link.settling("execute", second)],
    }
    chain.submit(link.settling("execute", first), *following[change])
    receipts = link.sent() + other.sent()
    assert (receipts[0].recipient, receipts[0].payload) == (SUBMITTER, evm.outcomes(1, 5, [EXECUTED]))
    assert len(receipts) == 2
    assert link.inbox.state("outcomes") == b""
