"""Who may call what. Each ABI method must appear here, so that a new one cannot go without a decision."""

import functools

import pytest
from algopy import Bytes, String

from harness import codec
from harness.applications import Proxy
from harness.bridge import PLENTY, THERE
from harness.chain import ADMIN, GUARDIAN, OTHER, USER, Pay, aborts

NOT_ADMIN = "only the administrator may call this"
NO_ROLE = "the sender does not have this role"
NOT_BRIDGE = "only the bridge's applications may call this"

# The application, the role, the message with which others are refused, and the methods.
GUARDED = [
    ("outbox", "admin", NOT_ADMIN, "set_writers set_admin set_guardian open set_price announce_replacement"),
    ("outbox", "inbox", NOT_BRIDGE, "send_system request_receipt note_adoption receive_confirmation keep release"),
    ("outbox", "inbox", NOT_BRIDGE, "end_notice receive_notice receive_disturbance note_pause"),
    ("outbox", "inbox", NOT_BRIDGE, "receive_receipt pay_validator note_table_end"),
    ("outbox", "tokens", NOT_BRIDGE, "send_transfer note_binding send_cancellation note_refused_transfer"),
    ("tokens", "admin", NO_ROLE, "bind_peer set_arrival_gas register_home register_wrapped set_limit cancel"),
    ("outbox", "tokens", NOT_BRIDGE, "note_hold note_hold_end"),
    ("tokens", "admin", NO_ROLE, "hold_payouts"),
    ("tokens", "guardian", NO_ROLE, "end_hold"),
    ("tokens", "inbox", "only the Inbox may call this", "on_message on_receipt"),
    ("outbox", "registry", NOT_BRIDGE, "begin_epoch announce"),
    ("inbox", "admin", NO_ROLE, "add_source renew_table"),
    ("inbox", "guardian", NO_ROLE, "pause"),
    ("registry", "admin", NO_ROLE, "admit leave_out activate"),
    ("registry", "owner", "only the owner may call this", "add_stake update_endpoint resign withdraw"),
    ("registry", "key", "only the bridge key's account may call this", "awake"),
]
# `withdraw_replacement` and `resume` need a role only for a time: see the tests of notices and pauses.
OPEN = {
    "outbox": "send quote remote_outbox confirmed_epoch add_reserve note_acc note_former_acc false_attestation_digest "
    "require_sent is_first_epoch withdraw_replacement restore_kept require_unpaused",
    "tokens": "send quote add_slots release claim",
    "inbox": "note_signers accept execute give_up retry claim add_pages pay_fees resume",
    "registry": "initialize register shorten_unbonding report end_epoch forget_table table_end",
}


def any_call(bridge, app, name, sender):
    """Build a call with well-formed arguments, which name the connected chain and a registered key."""
    method = app.methods[name]
    values = [PLENTY] * method.payments
    for kind in method.kinds:
        size = 0 if kind in (Bytes, String, bool) else codec.size_of(kind)
        values.append({8: THERE, 20: bridge.keys[0].address}.get(size, bytes(size)))
    return app.call(name, *values, sender=sender)


@pytest.mark.parametrize("app", OPEN)
def test_every_method_is_classified(bridge, app):
    guarded = " ".join(names for owner, _role, _reason, names in GUARDED if owner == app)
    assert set(getattr(bridge, app).methods) == {"create", "pad", *guarded.split(), *OPEN[app].split()}


@pytest.mark.parametrize(("app", "role", "reason", "names"), GUARDED)
@pytest.mark.usefixtures("link")
def test_other_accounts_are_refused(chain, bridge, app, role, reason, names):
    accounts = {"admin": ADMIN, "guardian": GUARDIAN, "owner": USER, "other": OTHER}
    for name in names.split():
        for sender in (account for holder, account in accounts.items() if holder != role):
            with aborts(reason):
                chain.submit(any_call(bridge, getattr(bridge, app), name, sender))


@pytest.mark.usefixtures("link")
def test_other_applications_cannot_write_for_the_bridge(chain, bridge):
    proxy = chain.deploy(Proxy)
    chain.submit(Pay(PLENTY, proxy.account, USER))
    for app, role, reason, names in GUARDED:
        for name in names.split() if role in ("inbox", "registry", "tokens") else ():
            call = any_call(bridge, getattr(bridge, app), name, proxy.account)
            proxy.contract.action = functools.partial(chain.submit_inner, call)
            with aborts(reason):
                proxy.act()


def test_roles_are_handed_over_for_all_applications(link):
    link.outbox.set_admin(OTHER, sender=ADMIN)
    with aborts(NOT_ADMIN):
        link.outbox.set_guardian(USER, sender=ADMIN)
    with aborts(NO_ROLE):
        link.inbox.renew_table(THERE, link.table(2), sender=ADMIN)
    with aborts("no replacement is announced"):
        link.inbox.renew_table(THERE, link.table(2), sender=OTHER)
    link.outbox.set_guardian(USER, sender=OTHER)
    with aborts(NO_ROLE):
        link.inbox.pause(THERE, sender=GUARDIAN)
    link.inbox.pause(THERE, sender=USER)
    assert link.source().paused_until > link.chain.now
