"""The TokenBridge's calls, other than sending ([AVM-6], [AVM-8])."""

from algopy import Global, UInt64, arc4

from mallard.entries import Hash
from mallard.outbox.kept import KeptEntries
from mallard.system_payloads import encode_cancellation


class TokenCalls(KeptEntries):
    """Ties tokens to a stream's price bounds, pauses and notices."""

    @arc4.abimethod
    def note_binding(self, chain: UInt64) -> None:
        """Record that tokens can arrive from a chain, which bounds its price; for the TokenBridge."""
        self._require_caller(self.token_bridge)
        assert chain in self.streams, "the chain is not connected"
        self.streams[chain].has_tokens = True

    @arc4.abimethod(readonly=True)
    def require_unpaused(self, chain: UInt64) -> None:
        """Abort while the traffic with a chain is paused."""
        assert Global.latest_timestamp >= self.streams[chain].paused_until, "the stream is paused"

    @arc4.abimethod
    def send_cancellation(self, chain: UInt64, entry_hash: Hash) -> None:
        """Report that the payout of an incoming entry is cancelled, and restart the notices; for the TokenBridge."""
        self._require_caller(self.token_bridge)
        self._disturb(chain)
        self._append_system(chain, encode_cancellation(entry_hash.bytes))

    @arc4.abimethod
    def note_refused_transfer(self, chain: UInt64) -> None:
        """Restart the notices, because a rate limit has made a transfer fail; for the TokenBridge."""
        self._require_caller(self.token_bridge)
        self._disturb(chain)
