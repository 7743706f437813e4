"""Stored entries cause no payout while their source's validator set is expired ([AVM-8], [EPOCH-5])."""

import pytest

from harness import evm
from harness.bridge import NOTICE, PLENTY, THERE, WINDOW
from harness.chain import ADMIN, OTHER, aborts
from harness.tokens import payout_of, ticket_of

EXPIRED = "the validator set has expired"


def expire(link):
    link.chain.now = link.source().table_end + 1


def replace_set(link):
    link.outbox.announce_replacement(THERE, sender=ADMIN)
    link.chain.now += NOTICE
    link.inbox.renew_table(THERE, link.table(5), sender=ADMIN)


def pending_failure(link, sent):
    return link.pending_system(evm.answer(sent.index, evm.FAILED, sent.sender, b"", sent.payload))


def keep(link, answer):
    link.chain.round += WINDOW + 1
    link.give_up(answer)


@pytest.fixture(params=["execute", "retry", "Inbox.claim", "TokenBridge.claim"])
def refund(request, link, asset):
    """Store an entry that refunds a transfer of 5 units, and return the function that uses it."""
    sent = asset.send(5)
    if request.param.endswith("claim"):
        link.outbox.note_acc(PLENTY, THERE)
        kept = link.deliver_system(evm.cancellation(sent))
        if request.param == "TokenBridge.claim":
            return lambda: asset.app.claim(ticket_of(sent), kept.index, kept.header)
        before = evm.accumulate(link.sent()[: sent.index - 1], bytes(32))
        return lambda: link.inbox.claim(THERE, kept.index, kept.header, sent.index, sent.header, before, sent.payload)
    answer = pending_failure(link, sent)
    if request.param == "execute":
        return lambda: link.execute(answer)
    keep(link, answer)
    return lambda: link.inbox.retry(THERE, answer.index, answer.header, answer.payload)


def test_a_refund_is_paid_in_the_last_second_of_the_set(chain, link, asset, refund):
    chain.now = link.source().table_end
    refund()
    assert asset.balance() == 5


def test_a_refund_is_refused_until_the_set_is_replaced(link, asset, refund):
    expire(link)
    with aborts(EXPIRED):
        refund()
    replace_set(link)
    refund()
    assert asset.balance() == 5
    asset.assert_solvent()


def test_a_refused_answer_is_kept_and_refunds_after_the_replacement(link, asset):
    answer = pending_failure(link, asset.send(5))
    expire(link)
    keep(link, answer)
    assert (link.source().pending, asset.balance()) == (0, 0)
    replace_set(link)
    link.inbox.retry(THERE, answer.index, answer.header, answer.payload)
    assert asset.balance() == 5
    asset.assert_solvent()


def test_a_pending_cancellation_is_kept_and_refunds_after_the_replacement(link, asset):
    sent = asset.send(5)
    cancellation = link.pending_system(evm.cancellation(sent))
    expire(link)
    link.execute(cancellation)
    replace_set(link)
    asset.app.claim(ticket_of(sent), cancellation.index, cancellation.header)
    assert asset.balance() == 5
    asset.assert_solvent()


def test_a_pending_transfer_fails_and_is_answered(link, token):
    token.send(100)
    entry = link.pending(token.payload(5), recipient=token.app.address, flags=evm.RECEIPT)
    before = token.balance(), token.available()
    expire(link)
    link.execute(entry)
    assert link.outcomes()[-1] == (entry.index, evm.FAILED)
    assert (token.balance(), token.available()) == before
    answers = [payload for payload in link.sent_payloads() if payload.endswith(entry.payload)]
    assert [EXPIRED.encode() in answer for answer in answers] == [True]


def test_a_waiting_payout_is_still_released(link, wrapped):
    wrapped.limit(1)
    payout = payout_of(wrapped.arrive(5))
    expire(link)
    wrapped.app.release(payout, OTHER)
    assert wrapped.balance() == 5


def test_other_applications_are_still_called(chain, link):
    answer = link.pending_system(evm.answer(1, evm.FAILED, link.recorder.address, b"", b"hi"))
    keep(link, answer)
    message = link.pending()
    expire(link)
    link.execute(message)
    link.inbox.retry(THERE, answer.index, answer.header, answer.payload)
    assert link.outcomes()[-1] == (message.index, evm.EXECUTED)
    assert len(chain.emitted("AnswerReceived")) == 1
