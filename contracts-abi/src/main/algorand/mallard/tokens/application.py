"""The TokenBridge: its creation, and outgoing transfers ([AVM-6])."""

from algopy import Account, Application, Bytes, Txn, UInt64, arc4, gtxn, itxn, op, subroutine, zero_bytes

from mallard.base import chain_of, take
from mallard.entries import FLAG_RECEIPT, Address20, Hash, account_address
from mallard.outbox.application import Outbox
from mallard.tokens.arrivals import ALGORAND_PAYLOAD_BYTES, EVM_PAYLOAD_BYTES, Arrivals
from mallard.tokens.holdings import own_holding, read_deposit
from mallard.tokens.payouts import SENT, Record, record_deposit

ACCOUNT_BYTES = 32
EVM_ADDRESS_BYTES = 20


class TransferSent(arc4.Struct):
    """A transfer was sent. Its amount is in the asset's unit."""

    destination: UInt64
    index: UInt64
    ticket: Address20
    sender: Account
    asset: UInt64
    amount: UInt64


class TokenBridge(Arrivals):
    """Holds ALGO and assets in escrow for other chains, and issues assets for their tokens."""

    @arc4.abimethod(create="require")
    def create(self, outbox: Application) -> None:
        """Create the TokenBridge. The Outbox names its administrator and its Inbox."""
        self.outbox = outbox
        self.chain = chain_of(outbox)

    @arc4.abimethod(readonly=True)
    def quote(self, destination: UInt64, extra_gas: UInt64) -> UInt64:
        """Return the fee that `send` asks now, in microALGO. It includes the storage of the transfer's record."""
        return self._message_fee(destination, extra_gas) + record_deposit()

    @arc4.abimethod
    def send(
        self,
        fee: gtxn.PaymentTransaction,
        deposit: gtxn.Transaction,
        destination: UInt64,
        recipient: Bytes,
        refund_to: Account,
        nonce: UInt64,
        deadline: UInt64,
        extra_gas: UInt64,
    ) -> UInt64:
        """Send tokens, and return the transfer's index in the stream.

        Args:
            fee: at least what `quote` returns; the change goes back to the caller
            deposit: the caller's payment or asset transfer of the tokens to this application
            destination: the id of the other chain
            recipient: an EVM address of 20 bytes, or an account of 32 bytes on another Algorand network
            refund_to: the owner of the refund, if the transfer fails
            nonce: a random number. It forms the last 8 bytes of the ticket, the name of the transfer's record
            deadline: the latest time of arrival, in seconds since 1970; 0 for none
            extra_gas: for a token or a recipient that needs more than the peer's arrival gas
        """
        message_fee = self._message_fee(destination, extra_gas)
        _algo, _paid = read_deposit(fee.group_index)
        take(fee, message_fee + record_deposit())
        asset, amount = read_deposit(deposit.group_index)
        origin = self._lock(asset, amount, destination)
        assert self._can_spend(refund_to), "the account cannot receive tokens"
        # The index cannot name the record: a group names its boxes before it is signed, and others send meanwhile.
        ticket = Address20(op.extract(account_address(Txn.sender).bytes, 0, 12) + op.itob(nonce))
        assert ticket not in self.transfers, "the nonce is already used"
        assert ticket not in self.payouts, "the nonce is already used"
        sent = op.bzero(32) | (self._scale_of(origin) * amount).bytes
        payload = origin + sent + ticket.bytes + self._encode_recipient(destination, recipient)
        result, _call = arc4.abi_call(
            Outbox.send_transfer,
            itxn.Payment(receiver=self.outbox.address, amount=message_fee),
            destination,
            self.peers[destination].bridge,
            self.peers[destination].arrival_gas + extra_gas,
            deadline,
            op.extract_uint64(origin, 0) == self.chain,
            payload,
            app_id=self.outbox,
        )
        index, hashed = result
        self.transfers[ticket] = Record(
            state=UInt64(SENT),
            chain=destination,
            index=index,
            account=refund_to,
            asset=asset,
            amount=amount,
            ready_at=UInt64(0),
            cause=zero_bytes(Hash),
            entry_hash=hashed,
            payload_hash=Hash(op.sha256(payload)),
        )
        arc4.emit(TransferSent(destination, index, ticket, Txn.sender, asset, amount))
        return index

    @subroutine
    def _lock(self, asset: UInt64, amount: UInt64, destination: UInt64) -> Bytes:
        """Add a deposit to the escrow, or to a wrapped asset's reserve. Return the token's origin."""
        assert amount != 0, "the amount is zero"
        origin = self._origin_of(asset)
        route = origin + op.itob(destination)
        assert route in self.routes, "the token is not registered for this chain"
        # After a clawback, a new deposit would only pay for the earlier holders' loss.
        assert asset == 0 or own_holding(asset) - amount >= self.tokens[origin].required, "the escrow has a shortfall"
        self.tokens[origin].required += amount
        self.routes[route].available += amount
        return origin

    @subroutine
    def _encode_recipient(self, destination: UInt64, recipient: Bytes) -> Bytes:
        """Return the end of a payload. The destination rejects the addresses that cannot receive there."""
        assert recipient != op.bzero(recipient.length), "the recipient is missing"
        if self._is_algorand(destination):
            assert recipient.length == ACCOUNT_BYTES, "the recipient must have 32 bytes"
            return account_address(Account(recipient)).bytes + account_address(Txn.sender).bytes + recipient
        assert recipient.length == EVM_ADDRESS_BYTES, "the recipient must have 20 bytes"
        return recipient

    @subroutine
    def _message_fee(self, destination: UInt64, extra_gas: UInt64) -> UInt64:
        assert destination in self.peers, "the peer is not bound"
        size = UInt64(ALGORAND_PAYLOAD_BYTES) if self._is_algorand(destination) else UInt64(EVM_PAYLOAD_BYTES)
        gas_limit = self.peers[destination].arrival_gas + extra_gas
        total, _call = arc4.abi_call(Outbox.quote, destination, gas_limit, FLAG_RECEIPT, size, app_id=self.outbox)
        return total

    @subroutine
    def _is_algorand(self, chain: UInt64) -> bool:
        return op.extract(self.peers[chain].bridge.bytes, 0, 12) == op.bzero(12)
