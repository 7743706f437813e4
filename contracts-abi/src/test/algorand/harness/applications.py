"""Applications that stand in for users' code. They run only in the emulator."""

from algopy import Application, ARC4Contract, Bytes, UInt64, arc4, gtxn, itxn, log

from mallard.app import MallardApp, RemoteAddress


class Received(arc4.Struct):
    """The Recorder got a message."""

    source: UInt64
    index: UInt64
    sender: RemoteAddress
    payload: Bytes


class Told(arc4.Struct):
    """The Recorder was told an outcome."""

    destination: UInt64
    index: UInt64
    outcome: UInt64
    answer: Bytes
    sent: Bytes


class Recorder(MallardApp):
    """Logs the beginning of what it gets. It fails while it is broken, and on the payload `fail`.

    It rejects a payload that begins with `no: `, with the rest as the reason.
    """

    def __init__(self):
        super().__init__()
        self.is_broken = False

    @arc4.abimethod(create="require")
    def create(self, outbox: Application) -> None:
        """Create the application."""
        self._use_outbox(outbox)

    @arc4.abimethod
    def set_broken(self, is_broken: bool) -> None:  # noqa: FBT001
        """Fail, or stop failing."""
        self.is_broken = is_broken

    @arc4.abimethod
    def send(self, payment: gtxn.PaymentTransaction, destination: UInt64, flags: UInt64, payload: Bytes) -> UInt64:
        """Send a message."""
        return self._send(
            payment,
            destination=destination,
            recipient=RemoteAddress(b"r" * 20),
            gas_limit=UInt64(50_000),
            flags=flags,
            deadline=UInt64(0),
            payload=payload,
        )

    def _on_message(self, source, index, sender, payload):
        assert not self.is_broken, "the Recorder fails"
        assert payload != b"fail", "the Recorder fails"
        if payload.value.startswith(b"no: "):
            return False, Bytes(payload.value[4:])
        arc4.emit(Received(source, index, sender, Bytes(payload.value[:100])))
        return True, Bytes(b"re: " + payload.value[:100])

    def _on_receipt(self, destination, index, outcome, answer, sent):
        assert not self.is_broken, "the Recorder fails"
        arc4.emit(Told(destination, index, outcome, answer, Bytes(sent.value[:100])))


class Logger(ARC4Contract):
    """A recipient whose last log is the payload, in place of an ARC-4 result."""

    @arc4.abimethod
    def on_message(self, _source: UInt64, _index: UInt64, _sender: RemoteAddress, payload: Bytes) -> tuple[bool, Bytes]:
        """Log the payload. The harness logs no result for None."""
        log(payload)


class Echo(ARC4Contract):
    """A recipient that logs the payload before its result."""

    @arc4.abimethod
    def on_message(self, _source: UInt64, _index: UInt64, _sender: RemoteAddress, payload: Bytes) -> tuple[bool, Bytes]:
        """Log the payload, and accept the message."""
        log(payload)
        return True, Bytes(b"")


class Proxy(ARC4Contract):
    """Makes a call on behalf of an account."""

    @arc4.abimethod
    def forward(self, target: Application) -> None:
        """Call the target with the arguments that the test has put into `arguments`."""
        itxn.ApplicationCall(app_id=target, app_args=tuple(map(Bytes, self.arguments))).submit()

    @arc4.abimethod
    def act(self) -> None:
        """Run the function that the test has put into `action`, such as an inner group with a payment."""
        self.action()
