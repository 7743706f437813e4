"""What a message costs, and how fast the administrator may change that."""

from algopy import Global, UInt64, arc4, subroutine

from mallard.arithmetic import DAY, larger, smaller
from mallard.base import BOX_DEPOSIT, BYTE_DEPOSIT
from mallard.entries import FLAG_ANSWER, FLAG_ASK, FLAG_RECEIPT, FLAG_REFUND
from mallard.outbox.backlog import Backlog

# These three equal the constants of `Prices.sol`.
ANSWER_BYTES_MAX = 1_024
BYTE_GAS = 100
LONE_GAS = 550_000

# These two keep the product of gas and price within 64 bits.
MESSAGE_GAS_MAX = 10_000_000
PRICE_MAX = 1_000_000_000_000
GAS_PER_PRICE = 1_000_000

PRICE_TIMES_MAX = 10
PRICE_RANGE_SECONDS = 30 * DAY
# The price may always rise to this, because the first one may have been zero.
PRICE_SMALL = 100_000

# The box of a kept entry has a name of 33 bytes and no value.
KEPT_DEPOSIT = BOX_DEPOSIT + 33 * BYTE_DEPOSIT


class Prices(Backlog):
    """Quotes messages."""

    @arc4.abimethod
    def set_price(self, destination: UInt64, price: UInt64) -> None:
        """Set the price of messages to a chain.

        Once the stream has an entry or tokens can arrive, the price changes at most twofold, and stays within a
        factor of ten of its range's centre. The centre moves at most twofold in 30 undisturbed days. Once the
        stream has an entry, each price stands for a day.

        Args:
            destination: the chain
            price: microALGO for a million gas
        """
        self._require_admin()
        assert price <= PRICE_MAX, "the price is too high"
        now = Global.latest_timestamp
        is_empty = self.streams[destination].count == 0
        if is_empty and not self.streams[destination].has_tokens:
            self.streams[destination].lowest_price = price
            self.streams[destination].price_centre = price
            self.streams[destination].price_centre_moved_at = now
        else:
            self.streams[destination].lowest_price = smaller(self.streams[destination].lowest_price, price)
            assert is_empty or now >= self.streams[destination].price_set_at + DAY, "the price is less than a day old"
            present = self.streams[destination].price
            assert present // 2 <= price <= larger(2 * present, UInt64(PRICE_SMALL)), "the price changes too much"
            if not self._is_in_range(destination, price):
                self._move_range(destination)
                assert self._is_in_range(destination, price), "the price is outside its range"
        self.streams[destination].price = price
        self.streams[destination].price_set_at = now

    @arc4.abimethod(readonly=True)
    def quote(self, destination: UInt64, gas_limit: UInt64, flags: UInt64, payload_bytes: UInt64) -> UInt64:
        """Return what `send` asks for a message now, in microALGO."""
        _fee, total = self._quote(destination, gas_limit, flags, payload_bytes)
        return total

    @subroutine
    def _quote(
        self, destination: UInt64, gas_limit: UInt64, flags: UInt64, payload_bytes: UInt64
    ) -> tuple[UInt64, UInt64]:
        """Return the fee that validators earn, and the total.

        The rest of the total goes to the stream's reserve: a surcharge of one more fee for each
        segment of the backlog, and the deposit for keeping an answer that the sender does not take.
        An exit pays the stream's lowest price without a surcharge, so that the administrator cannot price it out.
        """
        assert destination in self.streams, "the chain is not connected"
        if flags & (FLAG_ANSWER | FLAG_ASK):
            payload_bytes += ANSWER_BYTES_MAX
        is_exit = self._is_exit(destination)
        price = self.streams[destination].lowest_price if is_exit else self.streams[destination].price
        gas = gas_limit + payload_bytes * BYTE_GAS + self.streams[destination].message_gas
        fee = (gas * price + (GAS_PER_PRICE - 1)) // GAS_PER_PRICE
        total = fee if is_exit else fee * (1 + self.streams[destination].segments)
        if flags & (FLAG_RECEIPT | FLAG_REFUND | FLAG_ANSWER | FLAG_ASK):
            total += KEPT_DEPOSIT
        return fee, total

    @subroutine
    def _is_in_range(self, destination: UInt64, price: UInt64) -> bool:
        centre = self.streams[destination].price_centre
        return centre // PRICE_TIMES_MAX <= price <= larger(PRICE_TIMES_MAX * centre, UInt64(PRICE_SMALL))

    @subroutine
    def _move_range(self, destination: UInt64) -> None:
        quiet_since = larger(self.streams[destination].price_centre_moved_at, self._quiet_since(destination))
        assert Global.latest_timestamp >= quiet_since + PRICE_RANGE_SECONDS, "the price is outside its range"
        centre = self.streams[destination].price_centre
        highest = 2 * larger(centre, UInt64(PRICE_SMALL // PRICE_TIMES_MAX))
        self.streams[destination].price_centre = smaller(larger(self.streams[destination].price, centre // 2), highest)
        self.streams[destination].price_centre_moved_at = Global.latest_timestamp
        self.streams[destination].is_range_moved = True
        self._disturb(destination)
