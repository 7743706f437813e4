"""The fees that the validators of other chains have earned, and their payment ([DLV-4])."""

from algopy import BigUInt, BoxMap, Bytes, UInt64, arc4, op, subroutine

from mallard.arithmetic import saturate, smaller
from mallard.base import BOX_DEPOSIT, BYTE_DEPOSIT, key_account, pay
from mallard.outbox.prices import Prices
from mallard.validator_sets import VALIDATORS_MAX
lazy from mallard.entries import Address20

# One part in this many is shared by stake. The rest goes to the validator that delivered.
SHARED_PARTS = 16
SHARES_BYTES = 8 * VALIDATORS_MAX
# A validator's delivery fees pay for the box that records them: 29 bytes of name and 8 of value.
EARNINGS_DEPOSIT = BOX_DEPOSIT + 37 * BYTE_DEPOSIT


class FeesPaid(arc4.Struct):
    """A validator of another chain was paid."""

    chain: UInt64
    key: Address20
    amount: UInt64


class Fees(Prices):
    """Credits fees on receipts, and pays them out."""

    def __init__(self) -> None:
        super().__init__()
        # For each chain, what each row of its current validator set was paid of the shared fees.
        self.paid_shares = BoxMap(UInt64, Bytes, key_prefix=b"p")
        # By chain and bridge key.
        self.delivery_fees = BoxMap(Bytes, UInt64, key_prefix=b"f")

    @arc4.abimethod
    def receive_receipt(self, chain: UInt64, last_index: UInt64, fees: UInt64, submitter: Address20) -> None:
        """Shrink the backlog and credit fees; for the Inbox.

        Args:
            chain: the chain that sent the receipt
            last_index: the last entry that it covers
            fees: at most the fees that are held for this chain are credited
            submitter: the bridge key of the validator that delivered, or zeros for an outsider
        """
        self._require_caller(self.inbox)
        self._note_receipt(chain, last_index)
        credited = smaller(fees, self.streams[chain].held)
        if credited == 0:
            return
        self.streams[chain].held -= credited
        self.streams[chain].shared += credited // SHARED_PARTS
        earned = self.streams[chain].waiting + credited - credited // SHARED_PARTS
        if submitter.bytes != op.bzero(20):
            account = op.itob(chain) + submitter.bytes
            balance = self.delivery_fees.get(account, default=UInt64(0)) + earned
            if balance >= EARNINGS_DEPOSIT:
                self.delivery_fees[account] = balance
                earned = UInt64(0)
        self.streams[chain].waiting = earned

    @arc4.abimethod
    def pay_validator(self, chain: UInt64, key: Address20, row: UInt64, stake: BigUInt, total: BigUInt) -> UInt64:
        """Pay a validator's delivery fees and its share to its bridge key's account; for the Inbox.

        Args:
            chain: the validator's chain
            key: its bridge key
            row: its place in the current validator set
            stake: its stake there; zero if it is not in the set
            total: the set's total stake
        """
        self._require_caller(self.inbox)
        amount = UInt64(0)
        if stake != 0:
            share = saturate(self.streams[chain].shared * stake // total)
            amount = share - op.btoi(self.paid_shares.box(chain).extract(8 * row, 8))
            self.paid_shares.box(chain).replace(8 * row, op.itob(share))
            self.streams[chain].shares_paid += amount
        account = op.itob(chain) + key.bytes
        if account in self.delivery_fees:
            amount += self.delivery_fees[account]
            del self.delivery_fees[account]
        assert amount != 0, "no fees are due"
        pay(key_account(key), amount)
        arc4.emit(FeesPaid(chain, key, amount))
        return amount

    @subroutine
    def _reset_shares(self, chain: UInt64) -> None:
        """Pass the unpaid shares to a new validator set."""
        self.streams[chain].shared -= self.streams[chain].shares_paid
        self.streams[chain].shares_paid = UInt64(0)
        self.paid_shares[chain] = op.bzero(SHARES_BYTES)
