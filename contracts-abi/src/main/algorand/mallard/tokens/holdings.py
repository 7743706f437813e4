"""Deposits and payments of ALGO and assets. Asset id 0 stands for ALGO."""

from algopy import Account, Bytes, Global, TransactionType, Txn, UInt64, gtxn, itxn, op, subroutine

from mallard.arithmetic import larger, saturating_sub
from mallard.base import pay


@subroutine
def read_deposit(group_index: UInt64) -> tuple[UInt64, UInt64]:
    """Return the asset and amount that the caller pays to this application in a transaction of the group."""
    deposit = gtxn.Transaction(group_index)
    assert deposit.sender == Txn.sender, "the caller must send the payment"
    assert deposit.rekey_to == Global.zero_address, "the payment must not rekey"
    if deposit.type == TransactionType.Payment:
        assert deposit.receiver == Global.current_application_address, "the payment must go to the application"
        assert deposit.close_remainder_to == Global.zero_address, "the payment must not close out"
        return UInt64(0), deposit.amount
    assert deposit.type == TransactionType.AssetTransfer, "the deposit is no payment or asset transfer"
    assert deposit.xfer_asset.id != 0, "the asset transfer names no asset"
    assert deposit.asset_receiver == Global.current_application_address, "the payment must go to the application"
    assert deposit.asset_close_to == Global.zero_address, "the payment must not close out"
    assert deposit.asset_sender == Global.zero_address, "the payment must not be a clawback"
    return deposit.xfer_asset.id, deposit.asset_amount


@subroutine
def own_holding(asset: UInt64) -> UInt64:
    """Return how much of an asset, other than ALGO, this application holds."""
    amount, _is_opted_in = op.AssetHoldingGet.asset_balance(Global.current_application_address, asset)
    return amount


@subroutine
def payment_obstacle(asset: UInt64, receiver: Account, amount: UInt64) -> Bytes:
    """Return why a payment would abort, in at most 32 bytes, or nothing if it would succeed.

    The AVM aborts if the group lacks a reference, so a submitter cannot cause an obstacle.
    """
    if asset == 0:
        missing = saturating_sub(larger(op.min_balance(receiver), Global.min_balance), op.balance(receiver))
        return Bytes(b"below the minimum balance") if amount < missing else Bytes()
    if own_holding(asset) < amount:
        return Bytes(b"the issuer has taken the escrow")
    is_escrow_frozen, _exists = op.AssetHoldingGet.asset_frozen(Global.current_application_address, asset)
    if is_escrow_frozen:
        return Bytes(b"the escrow is frozen")
    is_frozen, is_opted_in = op.AssetHoldingGet.asset_frozen(receiver, asset)
    if not is_opted_in:
        return Bytes(b"the recipient has not opted in")
    return Bytes(b"the recipient is frozen") if is_frozen else Bytes()


@subroutine
def pay_out(asset: UInt64, receiver: Account, amount: UInt64) -> None:
    """Pay from this application's account."""
    if asset == 0:
        pay(receiver, amount)
    else:
        itxn.AssetTransfer(xfer_asset=asset, asset_receiver=receiver, asset_amount=amount, fee=0).submit()
