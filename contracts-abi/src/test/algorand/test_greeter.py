"""The example application, and through it the base class MallardApp."""

import pytest

from examples.greeter import Greeter
from harness import evm
from harness.applications import Proxy
from harness.bridge import PLENTY, REMOTE_SENDER, THERE
from harness.chain import ADMIN, MIN_BALANCE, OTHER, USER, Pay, aborts


@pytest.fixture
def greeter(bridge):
    app = bridge.deploy(Greeter)
    app.set_peer(THERE, REMOTE_SENDER, sender=ADMIN)
    return app


def test_the_creator_names_the_peer_once(bridge, greeter):
    with aborts("only the creator"):
        bridge.deploy(Greeter).set_peer(THERE, REMOTE_SENDER)
    with aborts("already set"):
        greeter.set_peer(2, REMOTE_SENDER, sender=ADMIN)


def test_creation_needs_an_outbox(chain, bridge):
    with aborts("not an Outbox"):
        chain.deploy(Greeter, bridge.inbox.id)


def test_the_user_pays_for_a_greeting_and_gets_the_change(chain, link, greeter):
    balance, fee = chain.balances[USER], link.outbox.quote(THERE, 200_000, evm.ANSWER, 5)
    with aborts("lower than the fee"):
        greeter.greet(fee - 1, b"hello")
    with aborts("must go to the application"):
        greeter.greet(Pay(fee, OTHER), b"hello")
    with aborts("too long"):
        greeter.greet(PLENTY, bytes(101))
    assert [greeter.greet(amount, b"hello") for amount in (fee, PLENTY)] == [1, 2]
    assert (chain.balances[USER], greeter.balance()) == (balance - 2 * fee, MIN_BALANCE)
    entry = link.sent()[0]
    assert (entry.sender, entry.recipient, entry.payload) == (greeter.address, REMOTE_SENDER, b"hello")


def test_an_older_greeting_does_not_replace_a_newer_one(link, greeter):
    """[AVM-4]"""
    older, newer = (link.pending(text, recipient=greeter.address, flags=evm.ANSWER) for text in (b"old", b"n" * 100))
    link.execute(newer, older)
    assert greeter.state("greeting") == b"n" * 100
    assert link.sent_payloads()[-1] == evm.answer(1, evm.EXECUTED, REMOTE_SENDER, b"thanks", b"old")


def test_only_the_peer_greets(bridge, link, greeter):
    other_chain = bridge.connect(2)
    with aborts("not the peer"):
        other_chain.execute(other_chain.pending(recipient=greeter.address))
    other_greeter = bridge.deploy(Greeter)
    other_greeter.set_peer(THERE, b"x" * 20, sender=ADMIN)
    with aborts("not the peer"):
        link.execute(link.pending(recipient=other_greeter.address))
    with aborts("too long"):
        link.execute(link.pending(bytes(101), recipient=greeter.address))


def test_outcomes_count_only_from_the_peers_chain(bridge, link, greeter):
    for outcome in (evm.EXECUTED, evm.FAILED, evm.EXPIRED):
        link.deliver_system(evm.answer(1, outcome, greeter.address, b"", b""))
    with aborts("no message was sent to this chain"):
        bridge.connect(2).deliver_system(evm.answer(1, evm.EXECUTED, greeter.address, b"", b""))
    assert (greeter.state("delivered"), greeter.state("failed")) == (1, 2)


def test_only_the_inbox_calls_back(chain, greeter):
    proxy = chain.deploy(Proxy)
    for call in (
        greeter.call("on_message", THERE, 1, REMOTE_SENDER, b""),
        greeter.call("on_receipt", THERE, 1, 1, b"", b""),
    ):
        with aborts("only the Inbox"):
            chain.submit(call)
        proxy.contract.arguments = call.arguments
        with aborts("only the Inbox"):
            proxy.forward(greeter.id)
