"""Fixtures: an empty chain, a bridge in its first epoch, a connected remote chain, and tokens."""

import pytest
from algopy import Account
from algopy_testing import algopy_testing_context

from harness import codec
from harness.bridge import Bridge
from harness.chain import Chain
from harness.tokens import Token, bind


@pytest.fixture
def chain(monkeypatch):
    # Without a default sender, the emulator builds HTTP clients to generate one, which is slow.
    with algopy_testing_context(default_sender=Account().public_key) as context:
        codec.install(monkeypatch)
        yield Chain(context, monkeypatch)


@pytest.fixture
def bridge(chain):
    return Bridge(chain).activate()


@pytest.fixture
def link(bridge):
    return bridge.connect()


@pytest.fixture(params=["algo", "asset", "wrapped"])
def token(request, link):
    return Token(bind(link), request.param)


@pytest.fixture
def asset(link):
    return Token(bind(link), "asset")


@pytest.fixture
def wrapped(link):
    return Token(bind(link), "wrapped")
