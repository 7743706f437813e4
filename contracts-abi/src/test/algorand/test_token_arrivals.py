"""Incoming transfers, refunds and claims ([AVM-7])."""

import copy
from dataclasses import replace

import pytest

from harness import evm
from harness.bridge import PLENTY, REMOTE_SENDER, THERE, WINDOW
from harness.chain import ADMIN, GUARDIAN, MIN_BALANCE, OTHER, USER, aborts
from harness.tokens import FIRST_BALANCE, UINT64_MAX, Token, bind, ticket_of

NEW = b"n" * 32


def assert_rejected(token, payload, reason):
    before = dict(token.app.data.boxes), dict(token.chain.assets.holdings), token.app.balance()
    entry = token.deliver(payload)
    assert evm.answer(entry.index, evm.FAILED, REMOTE_SENDER, evm.reason(reason), payload) in token.link.sent_payloads()
    assert (token.app.data.boxes, token.chain.assets.holdings, token.app.balance()) == before


def on_second_chain(token):
    other = copy.copy(token)
    other.link = bind(token.link.bridge.connect(THERE + 1))
    return other


def test_a_transfer_is_paid(token):
    token.send(10)
    before = token.balance()
    entry = token.arrive(7)
    assert token.link.outcomes()[-1] == (entry.index, evm.EXECUTED)
    assert token.balance() == before + 7
    token.assert_solvent()


def test_malformed_transfers_are_rejected(wrapped):
    good = wrapped.payload(1)
    for reason, payload in (
        ("the data is no Algorand account", good[:100]),
        ("the data is no Algorand account", good + b"x"),
        ("the data is no Algorand account", b""),
        ("the data is not the recipient's", good[:120] + USER),
        ("the recipient is not allowed", wrapped.payload(1, wrapped.app.account)),
        ("the token is not registered", good[:8] + bytes(20) + good[28:]),
        ("the amount has too many decimals", wrapped.payload(1, dust=1)),
        ("exceeds the escrow or reserve", wrapped.payload(UINT64_MAX - FIRST_BALANCE + 1)),
        ("exceeds the escrow or reserve", wrapped.payload(2**200)),
        ("the recipient has not opted in", wrapped.payload(1, NEW)),
    ):
        assert_rejected(wrapped, payload, reason)


def test_only_the_peer_is_believed(bridge, link):
    bridge.tokens.bind_peer(PLENTY, THERE, b"p" * 20, 150_000, sender=ADMIN)
    algo = Token(link, "algo")
    algo.send(1)
    assert_rejected(algo, algo.payload(1), "not from the peer's token bridge")


def test_a_chain_gets_only_its_own_escrow(asset):
    asset.send(10)
    other = on_second_chain(asset)
    assert_rejected(other, asset.payload(1), "the token is not registered")
    asset.app.register_home(PLENTY, asset.asset, other.link.remote, sender=ADMIN)
    assert_rejected(other, asset.payload(1), "exceeds the escrow or reserve")


def test_a_new_account_needs_its_minimum_balance(link):
    algo = Token(bind(link), "algo")
    algo.send(MIN_BALANCE)
    assert_rejected(algo, algo.payload(MIN_BALANCE - 1, NEW), "below the minimum balance")
    algo.arrive(MIN_BALANCE, NEW)
    assert algo.balance(NEW) == MIN_BALANCE


def test_an_issuer_cannot_make_a_transfer_abort(chain, asset):
    asset.send(10)
    chain.assets.frozen.add((OTHER, asset.asset))
    assert_rejected(asset, asset.payload(10), "the recipient is frozen")
    chain.assets.frozen.add((asset.app.account, asset.asset))
    assert_rejected(asset, asset.payload(10), "the escrow is frozen")
    chain.assets.holdings[asset.app.account, asset.asset] = 9
    assert_rejected(asset, asset.payload(10), "the issuer has taken the escrow")


@pytest.mark.parametrize("outcome", [evm.FAILED, evm.EXPIRED])
def test_a_transfer_is_refunded_once(token, outcome):
    token.send(100)
    entry, before = token.send(7), token.balance()
    token.fail(entry, outcome)
    token.fail(entry, outcome)
    assert token.balance() == before + 7
    token.assert_solvent()


def test_only_what_was_sent_is_refunded(asset):
    entry = asset.send(7)
    asset.fail(entry, evm.EXECUTED)
    asset.fail(replace(entry, index=entry.index + 1))
    for payload in (b"", entry.payload[:-1] + b"x", bytes(100)):
        asset.fail(replace(entry, payload=payload))
    on_second_chain(asset).fail(entry)
    assert (asset.balance(), asset.available()) == (0, 7)


def test_a_blocked_refund_goes_where_its_owner_says(chain, asset):
    entry = asset.send(7)
    chain.assets.frozen.add((OTHER, asset.asset))
    asset.fail(entry)
    asset.fail(entry)
    asset.assert_solvent()
    with aborts("cannot be paid now"):
        asset.app.release(ticket_of(entry), OTHER)
    with aborts("only the payout's owner"):
        asset.app.release(ticket_of(entry), USER)
    with aborts("cannot receive tokens"):
        asset.app.release(ticket_of(entry), asset.app.account, sender=OTHER)
    asset.app.release(ticket_of(entry), USER, sender=OTHER)
    assert asset.balance(USER) == FIRST_BALANCE
    with aborts("no such payout"):
        asset.app.release(ticket_of(entry), USER, sender=OTHER)


def test_a_refund_waits_for_an_empty_reserve_and_then_for_the_limit(chain, wrapped):
    entry = wrapped.send(7)
    wrapped.arrive(wrapped.available(), USER)
    wrapped.fail(entry)
    with aborts("the reserve is too low"):
        wrapped.app.release(ticket_of(entry), OTHER)
    wrapped.send(7)
    wrapped.limit(5)
    wrapped.app.release(ticket_of(entry), OTHER)
    assert wrapped.balance() == 0
    chain.now += 2
    wrapped.app.release(ticket_of(entry), OTHER)
    assert wrapped.balance() == 7
    wrapped.assert_solvent()


def test_a_kept_answer_still_refunds(chain, link, asset):
    entry = asset.send(7)
    answer = link.pending_system(evm.answer(entry.index, evm.FAILED, entry.sender, b"", entry.payload))
    chain.round += WINDOW + 1
    link.give_up(answer)
    link.inbox.retry(THERE, answer.index, answer.header, answer.payload)
    assert asset.balance() == 7


def test_a_cancelled_transfer_is_claimed_once(link, asset):
    entry, other = asset.send(7), asset.send(100)
    cancellation = link.pending_system(evm.cancellation(entry))
    proof = cancellation.index, cancellation.header
    with aborts("the entry is not kept"):
        asset.app.claim(ticket_of(entry), *proof)
    link.execute(cancellation)
    with aborts("for another entry"):
        asset.app.claim(ticket_of(other), *proof)
    link.inbox.pause(THERE, sender=GUARDIAN)
    with aborts("the stream is paused"):
        asset.app.claim(ticket_of(entry), *proof)
    link.inbox.resume(THERE, sender=GUARDIAN)
    asset.app.claim(ticket_of(entry), *proof)
    again = link.deliver_system(evm.cancellation(entry))
    with aborts("already refunded"):
        asset.app.claim(ticket_of(entry), again.index, again.header)
    asset.fail(entry)
    assert asset.balance() == 7
