"""The chains and tokens that a TokenBridge knows, and their set-up ([AVM-6]).

Boxes are named by a token's origin: 8 bytes of chain id and 20 of address, as a transfer's payload begins. A group
must name its boxes in advance, so it could not name them by the id of an asset that it creates.
"""

from algopy import (
    Account,
    Application,
    BigUInt,
    BoxMap,
    Bytes,
    Global,
    Struct,
    UInt64,
    arc4,
    gtxn,
    itxn,
    op,
    size_of,
    subroutine,
    zero_bytes,
)

from mallard.arithmetic import UINT64_MAX
from mallard.base import BridgeApplication, box_deposit, require_role, take
from mallard.outbox.application import Outbox
from mallard.tokens.rate_limits import Limit, new_limit
lazy from mallard.entries import Address20

ORIGIN_BYTES = 28
# The highest power of ten that `expw` can compute.
DROPPED_DECIMALS_MAX = 38
# These equal the constants of `TokenBridge.sol`.
ARRIVAL_GAS_MIN = 150_000
ARRIVAL_GAS_MAX = 600_000


class Peer(Struct):
    """The token bridge of another chain."""

    bridge: Address20
    # The least gas that a transfer gets there.
    arrival_gas: UInt64
    # How many more of its transfers can be delayed here.
    free_slots: UInt64
    # When the hold of its payouts ends. The Outbox has a copy, so that an arrival needs no call to read it.
    hold_end: UInt64


class Token(Struct):
    """A registered token. All stored amounts are in the smallest unit of its asset."""

    asset: UInt64
    # How many more decimals the token has on its origin chain.
    dropped_decimals: UInt64
    # The least that this application must hold: all routes' available amounts, and the delayed payouts.
    required: UInt64


class Route(Struct):
    """A token's traffic with one chain."""

    # The most that can arrive: that chain's escrow, or the unissued part of a wrapped asset.
    available: UInt64
    limit: Limit


class Directory(BridgeApplication):
    """Registers peers and tokens, each once and permanently."""

    def __init__(self) -> None:
        self.chain = UInt64(0)
        self.outbox = Application(0)
        self.is_funded = False
        self.peers = BoxMap(UInt64, Peer, key_prefix=b"p")
        # By origin.
        self.tokens = BoxMap(Bytes, Token, key_prefix=b"a")
        # By origin and the other chain.
        self.routes = BoxMap(Bytes, Route, key_prefix=b"r")

    @arc4.abimethod
    def bind_peer(
        self, deposit: gtxn.PaymentTransaction, chain: UInt64, bridge: Address20, arrival_gas: UInt64
    ) -> None:
        """Name the token bridge of a connected chain. From now on, the price of that stream is bounded."""
        self._require_admin()
        assert chain not in self.peers, "the peer is already bound"
        assert bridge.bytes != op.bzero(20), "the peer is missing"
        take(deposit, box_deposit(9 + size_of(Peer)) + (UInt64(0) if self.is_funded else Global.min_balance))
        self.is_funded = True
        self.peers[chain] = Peer(bridge, UInt64(0), UInt64(0), UInt64(0))
        self.set_arrival_gas(chain, arrival_gas)
        arc4.abi_call(Outbox.note_binding, chain, app_id=self.outbox)

    @arc4.abimethod
    def set_arrival_gas(self, chain: UInt64, arrival_gas: UInt64) -> None:
        """Set the gas of each transfer to a chain, whose costs can change. With too little, transfers are refunded."""
        self._require_admin()
        assert chain in self.peers, "the peer is not bound"
        assert ARRIVAL_GAS_MIN <= arrival_gas <= ARRIVAL_GAS_MAX, "the arrival gas is out of range"
        self.peers[chain].arrival_gas = arrival_gas

    @arc4.abimethod
    def register_home(self, deposit: gtxn.PaymentTransaction, asset: UInt64, chain: UInt64) -> None:
        """Allow deposits of an asset, or of ALGO as asset 0, towards one chain."""
        self._require_admin()
        origin = self._origin_of(asset)
        assert op.extract_uint64(origin, 0) == self.chain, "a wrapped asset only returns to its origin chain"
        cost = self._add_route(origin, chain, UInt64(0))
        if origin not in self.tokens:
            self.tokens[origin] = Token(asset, UInt64(0), UInt64(0))
            cost += box_deposit(1 + ORIGIN_BYTES + size_of(Token))
            if asset != 0:
                itxn.AssetTransfer(xfer_asset=asset, asset_receiver=Global.current_application_address, fee=0).submit()
                cost += Global.asset_opt_in_min_balance
        take(deposit, cost)

    @arc4.abimethod
    def register_wrapped(
        self,
        deposit: gtxn.PaymentTransaction,
        chain: UInt64,
        token: Address20,
        name: Bytes,
        symbol: Bytes,
        decimals: UInt64,
        dropped_decimals: UInt64,
    ) -> UInt64:
        """Create the asset for a token of another chain, and return its id. It has no manager, freeze or clawback.

        Args:
            deposit: pays for the asset and its boxes
            chain: the token's origin chain
            token: its address there; zeros for the native token
            name: at most 32 bytes
            symbol: at most 8 bytes
            decimals: the asset's decimals
            dropped_decimals: how many more decimals the token has; at most 38
        """
        self._require_admin()
        assert dropped_decimals <= DROPPED_DECIMALS_MAX, "too many decimals are dropped"
        origin = op.itob(chain) + token.bytes
        cost = self._add_route(origin, chain, UInt64(UINT64_MAX))
        creation = itxn.AssetConfig(
            total=UINT64_MAX,
            decimals=decimals,
            asset_name=name,
            unit_name=symbol,
            metadata_hash=origin + op.bzero(32 - ORIGIN_BYTES),
            reserve=Global.current_application_address,
            fee=0,
        ).submit()
        asset = creation.created_asset.id
        self.tokens[origin] = Token(asset, dropped_decimals, UInt64(UINT64_MAX))
        take(deposit, cost + box_deposit(1 + ORIGIN_BYTES + size_of(Token)) + Global.asset_create_min_balance)
        return asset

    @arc4.abimethod
    def set_limit(
        self, origin_chain: UInt64, token: Address20, chain: UInt64, capacity: UInt64, per_second: UInt64
    ) -> None:
        """Limit how fast a token that comes from a chain is paid out. The excess waits for a week at most.

        Args:
            origin_chain: the token's origin chain
            token: its address there
            chain: the other chain
            capacity: the amount that may be paid at once, in the asset's unit; 0 removes the limit, and ends all waits
            per_second: how fast the capacity refills
        """
        self._require_admin()
        route = op.itob(origin_chain) + token.bytes + op.itob(chain)
        assert route in self.routes, "the token is not registered for this chain"
        self.routes[route].limit = new_limit(capacity, per_second)

    @subroutine
    def _add_route(self, origin: Bytes, chain: UInt64, available: UInt64) -> UInt64:
        """Return the deposit for the new box."""
        assert chain in self.peers, "the peer is not bound"
        route = origin + op.itob(chain)
        assert route not in self.routes, "the token is already registered"
        self.routes[route] = Route(available, zero_bytes(Limit))
        return box_deposit(1 + route.length + size_of(Route))

    @subroutine
    def _origin_of(self, asset: UInt64) -> Bytes:
        if asset != 0:
            creator, exists = op.AssetParamsGet.asset_creator(asset)
            if exists and creator == Global.current_application_address:
                metadata, _exists = op.AssetParamsGet.asset_metadata_hash(asset)
                return op.extract(metadata, 0, ORIGIN_BYTES)
        return op.itob(self.chain) + op.bzero(12) + op.itob(asset)

    @subroutine
    def _scale_of(self, origin: Bytes) -> BigUInt:
        """Return how many units on the origin chain make one unit of the asset."""
        high, low = op.expw(10, self.tokens[origin].dropped_decimals)
        return BigUInt.from_bytes(op.itob(high) + op.itob(low))

    @subroutine
    def _can_spend(self, account: Account) -> bool:
        """Return False for the zero address and for the accounts of the bridge's applications."""
        return account not in (
            Global.zero_address,
            Global.current_application_address,
            self.outbox.address,
            _account_of(self._sibling(Bytes(b"inbox"))),
            _account_of(self._sibling(Bytes(b"registry"))),
        )

    @subroutine
    def _sibling(self, name: Bytes) -> UInt64:
        """Return the id of an application that the Outbox names."""
        application, _exists = op.AppGlobal.get_ex_uint64(self.outbox, name)
        assert application != 0, "the deployment is incomplete"
        return application

    @subroutine
    def _require_admin(self) -> None:
        require_role(self.outbox, Bytes(b"admin"))


@subroutine
def _account_of(application: UInt64) -> Account:
    """Return an application's account, without needing a reference to it."""
    return Account(op.sha512_256(b"appID" + op.itob(application)))
