"""Assets and their holdings, which the emulator does not move."""

from dataclasses import dataclass, field
from types import SimpleNamespace

from algopy import Account, Bytes, UInt64, op

from harness.codec import plain


@dataclass
class Assets:
    """Holdings and freezes are by account and asset id. An account without a holding has not opted in."""

    params: dict = field(default_factory=dict)
    holdings: dict = field(default_factory=dict)
    frozen: set = field(default_factory=set)

    def create(self, creator, total, metadata_hash=bytes(32)):
        """Return the id of a new asset."""
        asset = 5_000 + len(self.params)
        self.params[asset] = (creator, metadata_hash)
        self.holdings[creator, asset] = total
        return asset

    def move(self, sender, receiver, asset, amount):
        """Transfer an asset. An empty transfer to oneself opts in."""
        assert asset in self.params, "the asset does not exist"
        if sender == receiver and amount == 0:
            self.holdings.setdefault((sender, asset), 0)
            return
        for account in (sender, receiver):
            assert (account, asset) in self.holdings, "the account has not opted in"
            assert (account, asset) not in self.frozen, "the account is frozen"
        assert self.holdings[sender, asset] >= amount, "the sender overspends"
        self.holdings[sender, asset] -= amount
        self.holdings[receiver, asset] += amount

    def count(self, account):
        """Return how many assets an account has opted in to."""
        return sum(holder == account for holder, _asset in self.holdings)

    def install(self, patch):
        """Make the opcodes read these assets."""

        def balance(account, asset):
            key = plain(account), plain(asset)
            return UInt64(self.holdings.get(key, 0)), key in self.holdings

        def frozen(account, asset):
            key = plain(account), plain(asset)
            return key in self.frozen, key in self.holdings

        def creator(asset):
            return Account(Bytes(self.params.get(plain(asset), [bytes(32)])[0])), plain(asset) in self.params

        def metadata_hash(asset):
            return Bytes(self.params[plain(asset)][1]), True

        patch.setattr(op, "AssetHoldingGet", SimpleNamespace(asset_balance=balance, asset_frozen=frozen))
        patch.setattr(op, "AssetParamsGet", SimpleNamespace(asset_creator=creator, asset_metadata_hash=metadata_hash))
