"""The registration of tokens, and outgoing transfers ([AVM-6])."""

import pytest
from algopy import Account, Bytes

from harness import evm
from harness.bridge import DAY, PLENTY, PRICE, REMOTE_SENDER, THERE
from harness.chain import ADMIN, GUARDIAN, OTHER, USER, Pay, aborts
from harness.tokens import HOLDER, Token, bind


def test_a_transfer_has_the_evm_format(token):
    entry = token.send(7, nonce=9)
    ticket = evm.account_address(USER)[:12] + (9).to_bytes(8)
    assert entry.payload == token.name + (7 * token.scale).to_bytes(32) + ticket + HOLDER
    assert (entry.sender, entry.recipient) == (token.app.address, REMOTE_SENDER)
    assert (entry.gas_limit, entry.flags) == (150_000, evm.RECEIPT)
    token.assert_solvent()


def test_the_sender_pays_exactly_the_quote(chain, asset):
    quote, before = asset.app.quote(THERE, 0), chain.balances[USER]
    with aborts("the payment is too low"):
        asset.send(1, fee=quote - 1)
    asset.send(1)
    assert before - chain.balances[USER] == quote


def test_the_arrival_gas_changes_within_its_bounds(bridge, asset):
    quote, unbound = asset.app.quote(THERE, 450_000), bridge.connect(THERE + 1).remote
    for gas in (149_999, 600_001):
        with aborts("the arrival gas is out of range"):
            asset.app.set_arrival_gas(THERE, gas, sender=ADMIN)
        with aborts("the arrival gas is out of range"):
            asset.app.bind_peer(PLENTY, unbound, REMOTE_SENDER, gas, sender=ADMIN)
    with aborts("the peer is not bound"):
        asset.app.set_arrival_gas(unbound, 600_000, sender=ADMIN)
    asset.app.set_arrival_gas(THERE, 600_000, sender=ADMIN)
    assert (asset.app.quote(THERE, 0), asset.send(1).gas_limit) == (quote, 600_000)
    asset.assert_solvent()


def test_only_a_plain_payment_of_the_caller_counts(token):
    other = Account(Bytes(OTHER))
    closing = "asset_close_to" if token.asset else "close_remainder_to"
    for reason, deposit in (
        ("must go to the application", Pay(1, receiver=OTHER, asset=token.asset)),
        ("the caller must send", Pay(0, sender=OTHER, asset=token.asset)),
        ("must not rekey", Pay(1, asset=token.asset, fields={"rekey_to": other})),
        ("must not close out", Pay(1, asset=token.asset, fields={closing: other})),
        ("the amount is zero", 0),
    ):
        with aborts(reason):
            token.send(deposit)
    with aborts("must not rekey"):
        token.send(1, fee=Pay(PLENTY, fields={"rekey_to": other}))


def test_a_clawback_is_no_deposit(asset):
    with aborts("must not be a clawback"):
        asset.send(Pay(1, asset=asset.asset, fields={"asset_sender": Account(Bytes(asset.app.account))}))


def test_unusable_accounts_are_refused(bridge, asset):
    with aborts("the recipient is missing"):
        asset.send(1, recipient=bytes(20))
    with aborts("must have 20 bytes"):
        asset.send(1, recipient=OTHER)
    apps = (bridge.outbox, bridge.inbox, bridge.registry, bridge.tokens)
    for account in (bytes(32), *(app.account for app in apps)):
        with aborts("cannot receive tokens"):
            asset.send(1, refund_to=account)


def test_a_nonce_is_used_once_even_while_its_refund_waits(chain, asset):
    entry = asset.send(1, nonce=1)
    with aborts("already used"):
        asset.send(1, nonce=1)
    chain.assets.frozen.add((OTHER, asset.asset))
    asset.fail(entry)
    with aborts("already used"):
        asset.send(1, nonce=1)


def test_registrations_are_permanent(bridge, wrapped):
    second = bind(bridge.connect(THERE + 1))
    with aborts("already bound"):
        bind(second)
    with aborts("already registered"):
        Token(wrapped.link, "wrapped")
    with aborts("only returns to its origin chain"):
        wrapped.app.register_home(PLENTY, wrapped.asset, second.remote, sender=ADMIN)
    wrapped.link = second
    with aborts("not registered for this chain"):
        wrapped.send(1)


def test_a_shortfall_stops_deposits(chain, asset):
    asset.send(5)
    chain.assets.holdings[asset.app.account, asset.asset] -= 1
    with aborts("has a shortfall"):
        asset.send(5)


def test_a_pause_stops_returns_too(link, wrapped):
    link.inbox.pause(THERE, sender=GUARDIAN)
    with aborts("the stream is paused"):
        wrapped.send(1)


def test_an_expired_set_stops_only_deposits(chain, link, wrapped):
    algo = Token(link, "algo")
    link.deliver_system(link.table(2, seconds=DAY))
    chain.now += DAY
    algo.send(1)
    chain.now += 1
    with aborts("the validator set has expired"):
        algo.send(1)
    wrapped.send(1)


OWN_SET_EXPIRED = "this chain's last confirmed validator set has expired"


def pass_time(link, until):
    """Move to a time, at which the remote validator set is still trusted."""
    link.chain.now = max(link.chain.now, until - 10 * DAY)
    link.deliver_system(link.table(link.source().epoch + 1))
    link.chain.now = until


def test_deposits_stop_from_the_end_of_the_confirmed_set_until_a_later_one_is_confirmed(chain, bridge, link, wrapped):
    algo, end = Token(link, "algo"), chain.now + 30 * DAY
    bridge.next_epoch(*bridge.keys)
    pass_time(link, end)
    algo.send(1)
    chain.now += 1
    with aborts(OWN_SET_EXPIRED):
        algo.send(1)
    wrapped.send(1)
    link.send()
    bridge.next_epoch(*bridge.keys)
    assert link.sent_payloads()[-1] == bridge.table(3)
    for unknown_or_old in (4, 1):
        link.deliver_system(evm.confirmation(unknown_or_old))
        with aborts(OWN_SET_EXPIRED):
            algo.send(1)
    link.deliver_system(evm.confirmation(3))
    algo.send(1)


def test_the_confirmation_of_an_earlier_set_counts_until_that_sets_end(chain, bridge, link):
    algo = Token(bind(link), "algo")
    bridge.next_epoch(*bridge.keys)
    end = chain.now + 30 * DAY
    bridge.next_epoch(*bridge.keys)
    link.deliver_system(evm.confirmation(2))
    pass_time(link, end)
    algo.send(1)
    chain.now += 1
    with aborts(OWN_SET_EXPIRED):
        algo.send(1)


def test_the_confirmation_of_a_deleted_set_allows_no_deposit(chain, bridge, link):
    algo = Token(bind(link), "algo")
    bridge.next_epoch(*bridge.keys)
    bridge.next_epoch(*bridge.keys)
    pass_time(link, chain.now + 23 * DAY + 1)
    bridge.registry.forget_table(2)
    link.deliver_system(evm.confirmation(2))
    assert link.stream().confirmed_epoch == 2
    with aborts(OWN_SET_EXPIRED):
        algo.send(1)


def test_each_chain_confirms_for_itself(chain, bridge, link):
    first, end = Token(bind(link), "algo"), chain.now + 30 * DAY
    bridge.next_epoch(*bridge.keys)
    second = Token(bind(bridge.connect(THERE + 1)), "algo")
    pass_time(link, end + 1)
    second.send(1)
    with aborts(OWN_SET_EXPIRED):
        first.send(1)


@pytest.mark.parametrize("side", ["here", "there"])
def test_under_a_notice_tokens_return_at_the_lowest_price_through_a_full_stream(chain, link, wrapped, side):
    algo, lowest = Token(link, "algo"), wrapped.app.quote(THERE, 0)
    chain.now += DAY
    link.outbox.set_price(THERE, 2 * PRICE, sender=ADMIN)
    for _ in range(8):
        link.fill_segment()
    with aborts("the stream is full"):
        wrapped.send(1)
    if side == "here":
        link.outbox.announce_replacement(THERE, sender=ADMIN)
    else:
        link.deliver_system(evm.notice(is_announced=True))
    wrapped.send(1, fee=lowest)
    with aborts("a replacement is announced"):
        algo.send(1)
    with aborts("the stream is full"):
        link.send()


def test_the_price_is_bounded_before_the_first_transfer(link):
    bind(link)
    with aborts("the price changes too much"):
        link.outbox.set_price(THERE, 2 * PRICE + 1, sender=ADMIN)
