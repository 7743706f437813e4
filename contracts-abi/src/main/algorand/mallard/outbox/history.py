"""Proofs of what a stream has contained, for slashing ([EPOCH-7]) and for claims ([DLV-6])."""

from algopy import Application, BoxMap, Bytes, Global, UInt64, arc4, gtxn, op, subroutine

from mallard.base import box_deposit, take
from mallard.entries import Hash, application_address, extend
from mallard.outbox.fees import Fees
from mallard.signing import attestation_digest, attestation_domain


class Attestation(arc4.Struct, frozen=True):
    """What a validator signed for a stream that leaves this chain ([CERT-1])."""

    destination: UInt64
    epoch: UInt64
    sequence: UInt64
    count: UInt64
    acc: Hash
    bundle_header: Hash


class History(Fees):
    """Records past accumulators, at the expense of the account that needs them."""

    def __init__(self) -> None:
        super().__init__()
        # By destination and count.
        self.accumulators = BoxMap(Bytes, Hash, key_prefix=b"a")

    @arc4.abimethod
    def note_acc(self, deposit: gtxn.PaymentTransaction, destination: UInt64) -> None:
        """Record a stream's current accumulator. Any account may call, and pays for the box."""
        self._note(deposit, destination, self.streams[destination].count, self.streams[destination].acc)

    @arc4.abimethod
    def note_former_acc(
        self, deposit: gtxn.PaymentTransaction, destination: UInt64, count: UInt64, acc: Hash, entry_hashes: Bytes
    ) -> None:
        """Record an earlier accumulator, from which the entries' hashes lead to a recorded one."""
        later = op.itob(destination) + op.itob(count + entry_hashes.length // 32)
        assert later in self.accumulators, "the later accumulator is not recorded"
        assert extend(acc.bytes, entry_hashes) == self.accumulators[later].bytes, "the entry hashes are wrong"
        self._note(deposit, destination, count, acc)

    @arc4.abimethod(readonly=True)
    def false_attestation_digest(self, attestation: Attestation) -> Hash:
        """Return the digest of an attestation that this chain contradicts. Abort for any other."""
        destination = attestation.destination
        recorded = self.accumulators.get(op.itob(destination) + op.itob(attestation.count), default=attestation.acc)
        assert (
            attestation.count > self.streams[destination].count
            or attestation.sequence > attestation.count
            or recorded != attestation.acc
        ), "no recorded accumulator contradicts the attestation"
        outbox = application_address(Application(Global.current_application_id.id))
        digest = attestation_digest(
            domain=attestation_domain(destination, self.streams[destination].remote_inbox, outbox),
            source=self.chain,
            destination=destination,
            epoch=attestation.epoch,
            sequence=attestation.sequence,
            count=attestation.count,
            acc=attestation.acc.bytes,
            bundle_header=attestation.bundle_header,
        )
        return Hash(digest)

    @arc4.abimethod(readonly=True)
    def require_sent(self, destination: UInt64, index: UInt64, entry_hash: Hash, acc_before: Hash) -> None:
        """Abort unless the accumulator that is recorded for an index proves the entry."""
        name = op.itob(destination) + op.itob(index)
        assert name in self.accumulators, "the entry's accumulator is not recorded"
        assert extend(acc_before.bytes, entry_hash.bytes) == self.accumulators[name].bytes, "the entry was not sent"

    @subroutine
    def _note(self, deposit: gtxn.PaymentTransaction, destination: UInt64, count: UInt64, acc: Hash) -> None:
        name = op.itob(destination) + op.itob(count)
        take(deposit, UInt64(0) if name in self.accumulators else box_deposit(1 + name.length + 32))
        self.accumulators[name] = acc
