// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {GuardedRegistry} from "./StakeEntryTest.t.sol";

/// The holder invariant's assumption about stake: however an admitted owner and an outsider join, leave, rotate keys and report
/// themselves, the outsider gets no stake in, and the allowance follows the money that is paid.
contract StakeInvariant is GuardedRegistry {
    uint256 private constant KEYS = 6;

    function setUp() public override {
        super.setUp();
        bytes4[] memory selectors = new bytes4[](7);
        selectors[0] = this.join.selector;
        selectors[1] = this.add.selector;
        selectors[2] = this.resign.selector;
        selectors[3] = this.rotate.selector;
        selectors[4] = this.withdraw.selector;
        selectors[5] = this.reportOneself.selector;
        selectors[6] = this.wait.selector;
        targetContract(address(this));
        targetSelector(FuzzSelector(address(this), selectors));
    }

    modifier move() {
        (uint256 room, uint256 paid) = (registry.bondRoom(), address(registry).balance);
        uint256 leftOut = bondsLeftOut();
        _;
        if (registry.epoch() == 0) return;
        paid = address(registry).balance > paid ? address(registry).balance - paid : 0;
        assertLe(room - registry.bondRoom(), paid + leftOut, "only new stake uses the allowance");
        assertGe(room - registry.bondRoom(), paid, "all new stake uses it");
    }

    /// Bonds that left before the first epoch were never counted.
    function bondsLeftOut() private view returns (uint256 sum) {
        for (uint256 key = 1; key <= KEYS; key++) {
            (address next, uint256 stake) = registry.links(vm.addr(key));
            if (next == address(0) && registry.leftFrom(vm.addr(key)) == 0) sum += stake;
        }
    }

    /// The first three keys stay, so that an epoch can end.
    function pick(uint8 which) private pure returns (uint256) {
        return 4 + which % (KEYS - 3);
    }

    /// The outsider tries the keys that have no owner.
    function ownerOf(uint8 which) private view returns (address) {
        return registry.ownerOf(vm.addr(pick(which))) == owner ? owner : outsider;
    }

    function join(bool isOutsider, uint8 which, uint8 coins) public move {
        tryJoin(isOutsider ? outsider : owner, pick(which), (1 + uint256(coins) % 25) * 1 ether);
    }

    function add(uint8 which, uint8 coins) public move {
        tryAs(ownerOf(which), uint256(coins) % 3 * 1 ether, abi.encodeCall(registry.addStake, (vm.addr(pick(which)))));
    }

    function resign(uint8 which) public move {
        tryAs(ownerOf(which), 0, abi.encodeCall(registry.resign, (vm.addr(pick(which)))));
    }

    function rotate(uint8 which, uint8 to) public move {
        tryRotate(ownerOf(which), pick(which), pick(to));
    }

    function withdraw(uint8 which) public move {
        tryAs(ownerOf(which), 0, abi.encodeCall(registry.withdraw, (vm.addr(pick(which)))));
    }

    function reportOneself(uint8 which) public move {
        if (registry.ownerOf(vm.addr(pick(which))) == outsider) tryReportOneself(outsider, pick(which));
    }

    /// The first time, the deployer excludes the outsider's keys that it sees, and activates.
    function wait(uint8 dayCount, bool endsEpoch) public {
        if (registry.epoch() == 0) {
            StakeRegistry.Validator[] memory all = registry.candidates();
            for (uint256 i = 0; i < all.length; i++) {
                if (registry.ownerOf(all[i].bridgeKey) == outsider) registry.leaveOut(all[i].bridgeKey);
            }
            activate();
            registry.admit(owner, true);
        }
        pass(uint256(dayCount) % 60 * 1 days);
        if (!endsEpoch) return;
        wakeAll();
        tryAs(outsider, 0, abi.encodeCall(registry.endEpoch, ()));
    }

    function invariant_stakeEntersOnlyThroughAdmissionAndTheAllowance() public view {
        if (registry.epoch() == 0) return;
        StakeRegistry.Validator[] memory all = registry.candidates();
        for (uint256 i = 0; i < all.length; i++) assertTrue(registry.ownerOf(all[i].bridgeKey) != outsider);
    }
}
