"""The notice that precedes the replacement of a remote validator set ([EPOCH-8]).

Only undisturbed time counts. A pause, a hold of payouts, a cancelled payout, a move of the price range or a full stream
on either chain restarts the notice, because users may be unable to leave.
"""

from algopy import Global, Txn, UInt64, arc4, subroutine

from mallard.arithmetic import DAY, larger, smaller
from mallard.outbox.streams import Streams
from mallard.system_payloads import encode_disturbance, encode_notice

PAUSE_SECONDS_MAX = 7 * DAY
# How long a replacement is allowed once its notice has passed.
REPLACEMENT_SECONDS = 14 * DAY
# Announcements pay no fee and pass a full stream, so their rate is bounded.
ANNOUNCEMENT_SECONDS_MIN = 3_600


class Notices(Streams):
    """Announces replacements, and tracks what restarts their notice."""

    @arc4.abimethod
    def announce_replacement(self, chain: UInt64) -> None:
        """Announce that the administrator will replace a chain's validator set."""
        self._require_admin()
        assert not self.streams[chain].is_announced or self._is_lapsed(chain), "a replacement is already announced"
        earliest = self.streams[chain].announced_at + ANNOUNCEMENT_SECONDS_MIN
        assert Global.latest_timestamp >= earliest, "the last announcement is less than an hour old"
        self.streams[chain].announced_at = Global.latest_timestamp
        self._set_announced(chain, is_announced=True)

    @arc4.abimethod
    def withdraw_replacement(self, chain: UInt64) -> None:
        """Withdraw an announcement. Once it has lapsed, any account may call."""
        assert self.streams[chain].is_announced, "no replacement is announced"
        assert Txn.sender == self.admin or self._is_lapsed(chain), "only the administrator may call this"
        self._set_announced(chain, is_announced=False)

    @arc4.abimethod
    def end_notice(self, chain: UInt64) -> None:
        """Use up a notice that has passed; for the Inbox."""
        self._require_caller(self.inbox)
        assert self.streams[chain].is_announced, "no replacement is announced"
        assert Global.latest_timestamp >= self._ready_at(chain), "the notice has not passed"
        assert not self._is_lapsed(chain), "the announcement has lapsed"
        self._set_announced(chain, is_announced=False)

    @arc4.abimethod
    def receive_notice(self, chain: UInt64, index: UInt64, is_announced: bool) -> None:  # noqa: FBT001
        """Record that the other chain's announcement has begun or ended; for the Inbox."""
        self._require_caller(self.inbox)
        # Entries may execute out of order, and the newest one counts.
        if index > self.streams[chain].notice_index:
            self.streams[chain].notice_index = index
            self.streams[chain].is_announced_there = is_announced
        self._restart(chain, Global.latest_timestamp)

    @arc4.abimethod
    def receive_disturbance(self, chain: UInt64) -> None:
        """Restart the notice because the other chain has reported a disturbance; for the Inbox."""
        self._require_caller(self.inbox)
        # The disturbance may be a pause. Its end is not reported, so assume the longest pause, up to one notice period.
        self._restart(chain, Global.latest_timestamp + smaller(UInt64(PAUSE_SECONDS_MAX), self.notice_seconds))

    @arc4.abimethod
    def note_pause(self, chain: UInt64, until: UInt64) -> None:
        """Record that a pause has begun or was cut short; for the Inbox."""
        self._require_caller(self.inbox)
        self.streams[chain].paused_until = until
        if until > Global.latest_timestamp:
            self._disturb(chain)

    @subroutine
    def _disturb(self, chain: UInt64) -> None:
        """Restart the notices on both chains."""
        self._restart(chain, Global.latest_timestamp)
        self._append_system(chain, encode_disturbance())

    @subroutine
    def _is_under_notice(self, chain: UInt64) -> bool:
        return self.streams[chain].is_announced or self.streams[chain].is_announced_there

    @subroutine
    def _is_exit(self, chain: UInt64) -> bool:
        """Return whether the TokenBridge calls under a notice. It takes no deposits then, so tokens only return."""
        return Global.caller_application_id == self.token_bridge.id and self._is_under_notice(chain)

    @subroutine
    def _quiet_since(self, chain: UInt64) -> UInt64:
        stopped_until = larger(self.streams[chain].paused_until, self.streams[chain].hold_end)
        return larger(self.streams[chain].disturbed_until, stopped_until)

    @subroutine
    def _restart(self, chain: UInt64, until: UInt64) -> None:
        self.streams[chain].disturbed_until = larger(self.streams[chain].disturbed_until, until)

    @subroutine
    def _set_announced(self, chain: UInt64, *, is_announced: bool) -> None:
        self.streams[chain].is_announced = is_announced
        self._append_system(chain, encode_notice(is_announced=is_announced))

    @subroutine
    def _ready_at(self, chain: UInt64) -> UInt64:
        return larger(self.streams[chain].announced_at, self._quiet_since(chain)) + self.notice_seconds

    @subroutine
    def _is_lapsed(self, chain: UInt64) -> bool:
        return Global.latest_timestamp > self._ready_at(chain) + REPLACEMENT_SECONDS
