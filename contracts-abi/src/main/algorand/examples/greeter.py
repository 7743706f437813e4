"""An example that exchanges greetings with one contract on another chain."""

from algopy import Application, Bytes, Global, Txn, UInt64, arc4, gtxn, op, subroutine

from mallard.app import EXECUTED, FLAG_ANSWER, MallardApp, RemoteAddress

# A value of the global state has at most 128 bytes, including its key.
GREETING_BYTES_MAX = 100


class Greeter(MallardApp):
    """Stores its peer's newest greeting, and counts the outcomes of its own."""

    def __init__(self) -> None:
        super().__init__()
        self.peer_chain = UInt64(0)
        self.peer = RemoteAddress(op.bzero(20))
        self.greeting = Bytes()
        self.greeting_index = UInt64(0)
        self.delivered = UInt64(0)
        self.failed = UInt64(0)

    @arc4.abimethod(create="require")
    def create(self, outbox: Application) -> None:
        """Create the application."""
        self._use_outbox(outbox)

    @arc4.abimethod
    def set_peer(self, chain: UInt64, peer: RemoteAddress) -> None:
        """Name the contract on the other chain, once; for the creator."""
        assert Txn.sender == Global.creator_address, "only the creator may call this"
        assert self.peer_chain == 0, "the peer is already set"
        self.peer_chain = chain
        self.peer = peer

    @arc4.abimethod
    def greet(self, fee: gtxn.PaymentTransaction, greeting: Bytes) -> UInt64:
        """Send a greeting to the peer, and return the message's index."""
        assert greeting.length <= GREETING_BYTES_MAX, "the greeting is too long"
        return self._send(
            fee,
            destination=self.peer_chain,
            recipient=self.peer,
            gas_limit=UInt64(200_000),
            flags=UInt64(FLAG_ANSWER),
            deadline=UInt64(0),
            payload=greeting,
        )

    @subroutine
    def _on_message(self, source: UInt64, index: UInt64, sender: RemoteAddress, payload: Bytes) -> tuple[bool, Bytes]:
        assert source == self.peer_chain, "the sender is not the peer"
        assert sender == self.peer, "the sender is not the peer"
        assert payload.length <= GREETING_BYTES_MAX, "the greeting is too long"
        # Messages can execute out of order, so an older greeting must not replace a newer one.
        if index > self.greeting_index:
            self.greeting_index = index
            self.greeting = payload
        return True, Bytes(b"thanks")

    @subroutine
    def _on_receipt(self, destination: UInt64, index: UInt64, outcome: UInt64, answer: Bytes, sent: Bytes) -> None:
        assert destination == self.peer_chain, "no message was sent to this chain"
        if outcome == EXECUTED:
            self.delivered += 1
        else:
            self.failed += 1
