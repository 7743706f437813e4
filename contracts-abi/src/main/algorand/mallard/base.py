"""Code that all applications share: opcode budget, payments, and the accounts of bridge keys."""

from algopy import (
    Account,
    Application,
    ARC4Contract,
    Bytes,
    Global,
    OnCompleteAction,
    TemplateVar,
    Txn,
    UInt64,
    arc4,
    gtxn,
    itxn,
    op,
    subroutine,
    urange,
)

lazy from mallard.entries import Address20

# A box locks this many microALGO, and more for each byte of its name and value.
BOX_DEPOSIT = 2_500
BYTE_DEPOSIT = 400

# `#pragma version 6; pushint 1`
APPROVING_PROGRAM = b"\x06\x81\x01"


class BridgeApplication(ARC4Contract):
    """An application that cannot be updated or deleted, and never pays a transaction fee itself."""

    @arc4.abimethod
    def pad(self, calls: UInt64) -> None:
        """Add opcode budget and room for references to a group, without any other effect.

        Args:
            calls: the number of inner application calls; each adds a budget of 700
        """
        for _call in urange(calls):
            itxn.ApplicationCall(
                approval_program=APPROVING_PROGRAM,
                clear_state_program=APPROVING_PROGRAM,
                on_completion=OnCompleteAction.DeleteApplication,
                fee=0,
            ).submit()


@subroutine
def box_deposit(size: UInt64) -> UInt64:
    """Return the minimum balance that a box locks, from the size of its name and value together."""
    return BOX_DEPOSIT + BYTE_DEPOSIT * size


@subroutine
def amount_of(payment: gtxn.PaymentTransaction) -> UInt64:
    """Return the amount of a payment to this application.

    A payment argument is the transaction just before its call, so it cannot serve two calls.
    """
    assert payment.receiver == Global.current_application_address, "the payment must go to the application"
    return payment.amount


@subroutine
def take(payment: gtxn.PaymentTransaction, amount: UInt64) -> None:
    """Keep an amount of a payment, and return the change to the payer."""
    assert amount_of(payment) >= amount, "the payment is too low"
    if payment.amount != amount:
        pay(payment.sender, payment.amount - amount)


@subroutine
def pay(receiver: Account, amount: UInt64) -> None:
    """Pay from this application's account."""
    itxn.Payment(receiver=receiver, amount=amount, fee=0).submit()


@subroutine
def require_role(outbox: Application, role: Bytes) -> None:
    """Abort unless the sender is the account that the Outbox stores under `admin` or `guardian`."""
    account, _exists = op.AppGlobal.get_ex_bytes(outbox, role)
    assert Txn.sender.bytes == account, "the sender does not have this role"


@subroutine
def chain_of(outbox: Application) -> UInt64:
    """Return the chain id that the Outbox was created with."""
    chain, exists = op.AppGlobal.get_ex_uint64(outbox, b"chain")
    assert exists, "the application is not an Outbox"
    return chain


@subroutine
def key_account(key: Address20) -> Account:
    """Return the account of the logic signature that a bridge key controls ([AVM-1])."""
    program = TemplateVar[Bytes]("KEY_ACCOUNT_PREFIX") + key.bytes + TemplateVar[Bytes]("KEY_ACCOUNT_SUFFIX")
    return Account(op.sha512_256(b"Program" + program))
