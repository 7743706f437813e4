"""The guardian's bounded pause, and a clock that does not count paused rounds."""

from algopy import Bytes, Global, UInt64, arc4, subroutine

from mallard.arithmetic import larger, smaller
from mallard.base import require_role
from mallard.inbox.sources import Sources
from mallard.outbox.application import Outbox
from mallard.outbox.notices import PAUSE_SECONDS_MAX

# After a pause, the guardian must wait REST_TIMES times its length before it can pause again.
REST_TIMES = 9
# The minimum length that is assumed for that wait, so that the guardian cannot repeat short pauses rapidly.
PAUSE_SECONDS_COUNTED = 3_600


class Pauses(Sources):
    """Stops the traffic with a chain in both directions."""

    @arc4.abimethod
    def pause(self, chain: UInt64) -> None:
        """Stop sending to a chain and delivering from it; for the guardian.

        A pause ends after 7 days, or after half of the remote validator set's remaining lifetime if that is sooner.
        """
        require_role(self.outbox, Bytes(b"guardian"))
        now = Global.latest_timestamp
        last_end = self.sources[chain].paused_until
        last_length = larger(last_end - self.sources[chain].paused_at, UInt64(PAUSE_SECONDS_COUNTED))
        assert now >= last_end + REST_TIMES * last_length, "the last pause is too recent"
        self._require_running(chain)
        seconds = UInt64(PAUSE_SECONDS_MAX)
        if now <= self.sources[chain].table_end:
            seconds = smaller(seconds, (self.sources[chain].table_end - now) // 2)
        self.sources[chain].paused_at = now
        self.sources[chain].stopped_round = Global.round
        self._pause_until(chain, now + seconds)

    @arc4.abimethod
    def resume(self, chain: UInt64) -> None:
        """End a pause early; for the guardian. Once the pause has expired, any account may call to restart `_clock`."""
        assert self.sources[chain].stopped_round != 0, "the stream is not paused"
        if Global.latest_timestamp < self.sources[chain].paused_until:
            require_role(self.outbox, Bytes(b"guardian"))
            self._pause_until(chain, Global.latest_timestamp)
        self._require_running(chain)

    @subroutine
    def _pause_until(self, chain: UInt64, until: UInt64) -> None:
        self.sources[chain].paused_until = until
        arc4.abi_call(Outbox.note_pause, chain, until, app_id=self.outbox)

    @subroutine
    def _require_running(self, source: UInt64) -> None:
        """Abort during a pause. The first successful call after a pause restarts the clock."""
        assert source in self.sources, "the chain is not connected"
        stopped_round = self.sources[source].stopped_round
        if stopped_round != 0:
            assert Global.latest_timestamp >= self.sources[source].paused_until, "the stream is paused"
            self.sources[source].paused_rounds += Global.round - stopped_round
            self.sources[source].stopped_round = UInt64(0)

    @subroutine
    def _clock(self, source: UInt64) -> UInt64:
        """Return the current round minus all paused rounds. Windows are measured by this clock."""
        return Global.round - self.sources[source].paused_rounds
