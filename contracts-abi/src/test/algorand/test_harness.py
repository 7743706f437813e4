"""The harness itself, on which all other tests rely."""

import json
import random

import pytest
from _algopy_testing.serialize import deserialize_from_bytes, serialize_to_bytes
from algopy import Bytes, UInt64

from examples.greeter import Greeter
from harness import codec
from harness.bridge import PLENTY, THERE
from harness.chain import COMPILED, OTHER, USER, Pay, aborts, methods_of
from mallard.entries import Address20, Header
from mallard.inbox.application import Inbox
from mallard.inbox.receipts import Settled
from mallard.inbox.sources import Source
from mallard.outbox.application import Outbox
from mallard.outbox.streams import Stream
from mallard.registry.application import StakeRegistry
from mallard.registry.candidates import Bond, Rules, State


@pytest.mark.parametrize("kind", [Source, Stream, Bond, Rules, State, Header])
def test_codec_agrees_with_the_emulator(kind):
    chance = random.Random(1)
    for _ in range(8):
        data = chance.randbytes(codec.size_of(kind))
        expected = deserialize_from_bytes(kind, data)
        assert codec.plain(codec.decode_struct(kind, data)) == codec.plain(expected)
        assert codec.encode_struct(expected) == serialize_to_bytes(expected)


def test_codec_agrees_with_the_emulator_on_a_dynamic_field():
    event = Settled(UInt64(1), UInt64(2), UInt64(3), Address20(b"u" * 20), Bytes(b"reason"))
    assert codec.encode_struct(event) == event.bytes.value


@pytest.mark.parametrize("contract", [Outbox, Inbox, StakeRegistry, Greeter])
def test_methods_are_those_of_the_compiled_program(contract):
    compiled = json.loads((COMPILED / f"{contract.__name__}.arc56.json").read_bytes())["methods"]
    assert {method.signature for method in methods_of(contract).values()} == {
        f"{method['name']}({','.join(argument['type'] for argument in method['args'])}){method['returns']['type']}"
        for method in compiled
    }


def test_abort_undoes_the_whole_group(chain, link):
    def snapshot():
        stored = [(dict(app.data.boxes), dict(app.data.global_state)) for app in chain.apps.values()]
        return stored, chain.balances.copy(), list(chain.events)

    good, bad = link.pending(fee=1), link.pending(b"fail")
    before = snapshot()
    with aborts("the Recorder fails"):
        link.execute(good, bad)
    with aborts("the chain is not connected"):
        chain.submit(link.recorder.call("send", PLENTY, THERE, 0, b""), link.recorder.call("send", PLENTY, 1, 0, b""))
    assert snapshot() == before


def test_minimum_balances_are_enforced(chain, link):
    spare = link.outbox.balance() - link.outbox.min_balance()
    with aborts("below the minimum balance"):
        chain.submit(Pay(spare + 1, OTHER, link.outbox.account))
    with aborts("below the minimum balance"):
        chain.submit(Pay(99_999, b"n" * 32, USER))
