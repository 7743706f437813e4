// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IStakeModule} from "mallard/Interfaces.sol";
import {Outbox} from "mallard/Outbox.sol";
import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {SortedKeys} from "./SortedKeys.sol";

/// @title A chain's StakeRegistry and Outbox; the tests speak for the Inbox, and for the chains behind it
abstract contract RegistryWorld is SortedKeys {
    uint256 internal constant EPOCH_SECONDS_MIN = 1 days;
    uint256 internal constant EPOCH_SECONDS_MAX = 15 days;
    uint256 internal constant TABLE_SECONDS = 30 days;
    uint256 internal constant EVIDENCE_SECONDS = 14 days;

    StakeRegistry internal registry;
    Outbox internal outbox;
    address internal owner = makeAddr("owner");
    /// @dev None: stake is bonded in the registry.
    IStakeModule internal stakeModule;

    function setUp() public virtual {
        vm.warp(1_700_000_000);
        deploy(1, 700);
        vm.deal(owner, 1000 ether);
    }

    function deploy(uint96 bondMin, uint64 validatorsMax) internal {
        outbox = Outbox(deployShipped("Outbox", abi.encode(address(this))));
        bytes memory args = abi.encode(
            outbox,
            stakeModule,
            bondMin,
            validatorsMax,
            EPOCH_SECONDS_MIN,
            EPOCH_SECONDS_MAX,
            TABLE_SECONDS,
            EVIDENCE_SECONDS
        );
        registry = StakeRegistry(deployShipped("StakeRegistry", args));
        outbox.setWriters(address(this), address(registry));
        // No cap on new stake, and the lowest floor.
        registry.setRules(1, 0, false);
    }

    /// @dev The time; the compiler takes block.timestamp for constant within a call.
    function time() internal view returns (uint256) {
        return vm.getBlockTimestamp();
    }

    function pass(uint256 seconds_) internal {
        vm.warp(time() + seconds_);
    }

    function register(uint256 key, uint256 stake) internal returns (address bridgeKey) {
        bridgeKey = vm.addr(key);
        bytes memory proof = proofOf(registry, owner, key);
        vm.prank(owner);
        registry.register{value: stake}(bridgeKey, "host:1", proof);
    }

    /// @dev Begins the first epoch with whoever has registered.
    function activate() internal {
        StakeRegistry.Validator[] memory all = registry.candidates();
        uint256 stakes = 0;
        for (uint256 i = 0; i < all.length; i++) stakes += all[i].stake;
        registry.activate(all.length, stakes);
    }

    /// @dev Another chain has taken up the stake table of an epoch.
    function confirm(uint64 chain, uint64 epoch) internal {
        outbox.confirm(chain, epoch, address(uint160(chain)));
    }

    function wake(address bridgeKey) internal {
        vm.prank(bridgeKey);
        registry.awake();
    }

    function wakeAll() internal {
        StakeRegistry.Validator[] memory all = registry.candidates();
        for (uint256 i = 0; i < all.length; i++) wake(all[i].bridgeKey);
    }

    /// @dev As soon as it may, with all nodes awake.
    function endEpoch() internal {
        pass(EPOCH_SECONDS_MIN);
        wakeAll();
        registry.endEpoch();
    }

    /// @dev What a key has in the present stake table; 0 if it is not there.
    function stakeOf(address bridgeKey) internal view returns (uint256) {
        (StakeRegistry.Validator[] memory v,,) = registry.table(registry.epoch());
        for (uint256 i = 0; i < v.length; i++) if (v[i].bridgeKey == bridgeKey) return v[i].stake;
        return 0;
    }
}
