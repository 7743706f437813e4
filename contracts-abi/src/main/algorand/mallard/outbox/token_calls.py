"""The TokenBridge's calls, other than sending ([AVM-6], [AVM-8])."""

from algopy import Global, UInt64, arc4

from mallard.outbox.kept import KeptEntries
from mallard.outbox.notices import ANNOUNCEMENT_SECONDS_MIN, PAUSE_SECONDS_MAX
from mallard.system_payloads import encode_cancellation
lazy from mallard.entries import Hash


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
    def note_hold(self, chain: UInt64) -> UInt64:
        """Record that a hold of payouts begins or is renewed, and return its end; for the TokenBridge.

        A report to the other chain pays no fee and passes a full stream, so at most one is sent in an hour. A hold
        within that hour ends 7 days after the last report, because the other chain's notice waits no longer.
        """
        self._require_caller(self.token_bridge)
        if Global.latest_timestamp >= self.streams[chain].hold_reported_at + ANNOUNCEMENT_SECONDS_MIN:
            self.streams[chain].hold_reported_at = Global.latest_timestamp
            self._disturb(chain)
        end = self.streams[chain].hold_reported_at + PAUSE_SECONDS_MAX
        self.streams[chain].hold_end = end
        return end

    @arc4.abimethod
    def note_hold_end(self, chain: UInt64) -> None:
        """Record that a hold of payouts has ended early; for the TokenBridge."""
        self._require_caller(self.token_bridge)
        self.streams[chain].hold_end = Global.latest_timestamp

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
