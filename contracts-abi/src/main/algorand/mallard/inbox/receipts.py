"""Receipts for settled entries ([DLV-4]). Consecutive calls of one group share a receipt."""

from algopy import BigUInt, Bytes, Global, OnCompleteAction, Txn, UInt64, arc4, gtxn, op, subroutine

from mallard.entries import FLAG_KEEP, FLAG_RECEIPT, Address20, Header, has_flag
from mallard.inbox.pending import PendingEntries
from mallard.outbox.application import Outbox
from mallard.system_payloads import encode_outcomes

# The selector, the source, the index and the submitter.
COMPARED_ARGUMENTS = 4


class Settled(arc4.Struct):
    """An entry has its outcome: 1 executed, 2 failed, 3 expired. The reason is empty unless it failed."""

    source: UInt64
    index: UInt64
    outcome: UInt64
    submitter: Address20
    reason: Bytes


class Receipts(PendingEntries):
    """Collects outcomes. A group is atomic, so nothing is collected between groups."""

    def __init__(self) -> None:
        super().__init__()
        self.outcomes = Bytes()
        self.outcome_fees = BigUInt(0)
        self.is_receipt_due = False

    @subroutine
    def _report(
        self, source: UInt64, index: UInt64, submitter: Address20, header: Header, outcome: UInt64, reason: Bytes
    ) -> None:
        arc4.emit(Settled(source, index, outcome, submitter, reason))
        self.outcomes += op.extract(op.itob(outcome), 7, 1)
        self.outcome_fees += header.fee.as_biguint()
        # A failed message cannot be kept here, so a sender that asked for that learns the outcome instead.
        if has_flag(header, UInt64(FLAG_RECEIPT | FLAG_KEEP)):
            self.is_receipt_due = True
        if _next_call_continues(index):
            return
        if self.is_receipt_due or self.outcome_fees != 0:
            payload = encode_outcomes(index + 1 - self.outcomes.length, self.outcome_fees, self.outcomes)
            arc4.abi_call(Outbox.send_system, source, submitter, payload, app_id=self.outbox)
        self.outcomes = Bytes()
        self.outcome_fees = BigUInt(0)
        self.is_receipt_due = False


@subroutine
def _next_call_continues(index: UInt64) -> bool:
    """Return whether the next transaction calls this method for the next entry, with the same submitter.

    That call either reports its entry or aborts the group. All transactions of the group are calls
    of the Inbox, and both settling methods begin with the source, the index and the submitter.
    """
    if Txn.group_index + 1 == Global.group_size:
        return False
    call = gtxn.ApplicationCallTransaction(Txn.group_index + 1)
    return (
        call.on_completion == OnCompleteAction.NoOp
        and call.num_app_args >= COMPARED_ARGUMENTS
        and call.app_args(0) == Txn.application_args(0)
        and call.app_args(1) == Txn.application_args(1)
        and call.app_args(2) == op.itob(index + 1)
        and call.app_args(3) == Txn.application_args(3)
    )
