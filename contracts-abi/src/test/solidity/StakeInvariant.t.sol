// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {StakeLimits} from "mallard/StakeLimits.sol";
import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {Campaign} from "./Campaign.sol";
import {GuardedRegistry} from "./StakeEntryTest.t.sol";

/// The holder invariant's assumption about stake: however an admitted owner and an outsider join, leave, rotate keys and report
/// themselves, the outsider gets no stake in, and the allowance follows the money that is paid.
contract StakeInvariant is Campaign, GuardedRegistry {
    uint256 private constant KEYS = 6;
    bytes4 private constant OK = 0;

    function setUp() public override {
        super.setUp();
        for (uint256 key = 1; key <= KEYS; key++) cacheAddress(key);
        addAction(this.join.selector, 3);
        addAction(this.add.selector, 2);
        addAction(this.resign.selector, 1);
        addAction(this.rotate.selector, 2);
        addAction(this.withdraw.selector, 2);
        addAction(this.reportOneself.selector, 2);
        addAction(this.wait.selector, 1);
    }

    function required() internal pure override returns (string memory) {
        return "join,add,resign,rotate,withdraw,report oneself,activate,end an epoch,"
            "outsider not admitted,new stake uses the allowance,bond too fast";
    }

    modifier move() {
        (uint256 room, uint256 paid) = (registry.bondRoom(), address(registry).balance);
        uint256 leftOut = bondsLeftOut();
        _;
        if (registry.epoch() == 0) return;
        paid = address(registry).balance > paid ? address(registry).balance - paid : 0;
        assertLe(room - registry.bondRoom(), paid + leftOut, "only new stake uses the allowance");
        assertGe(room - registry.bondRoom(), paid, "all new stake uses it");
        recordIf(paid != 0, "new stake uses the allowance");
    }

    /// Bonds that left before the first epoch were never counted.
    function bondsLeftOut() private view returns (uint256 sum) {
        for (uint256 key = 1; key <= KEYS; key++) {
            (address next, uint256 stake) = registry.links(addressOf(key));
            if (next == address(0) && registry.leftFrom(addressOf(key)) == 0) sum += stake;
        }
    }

    /// The first three keys stay, so that an epoch can end.
    function pick(uint8 which) private pure returns (uint256) {
        return 4 + which % (KEYS - 3);
    }

    /// The outsider tries the keys that have no owner.
    function ownerOf(uint8 which) private view returns (address) {
        return registry.ownerOf(addressOf(pick(which))) == owner ? owner : outsider;
    }

    function join(bool isOutsider, uint8 which, uint8 coins) public action move {
        bytes4 refusal = tryJoin(isOutsider ? outsider : owner, pick(which), (1 + uint256(coins) % 25) * 1 ether);
        recordIf(refusal == OK, "join");
        recordIf(refusal == StakeLimits.NotAdmitted.selector, "outsider not admitted");
        recordIf(refusal == StakeLimits.BondTooFast.selector, "bond too fast");
    }

    function add(uint8 which, uint8 coins) public action move {
        bytes memory data = abi.encodeCall(registry.addStake, (addressOf(pick(which))));
        bytes4 refusal = tryAs(ownerOf(which), [0, 1 ether, 2 ether, 25 ether][coins % 4], data);
        recordIf(refusal == OK, "add");
        recordIf(refusal == StakeLimits.BondTooFast.selector, "bond too fast");
    }

    function resign(uint8 which) public action move {
        recordIf(tryAs(ownerOf(which), 0, abi.encodeCall(registry.resign, (addressOf(pick(which))))) == OK, "resign");
    }

    /// Tries the keys in turn, until one is accepted.
    function rotate(uint8 which, uint8 to) public action move {
        for (uint8 i = 0; i < KEYS - 3; i++) {
            if (tryRotate(ownerOf(which), pick(which), pick(to / 2 + i)) == OK) return record("rotate");
        }
    }

    function withdraw(uint8 which) public action move {
        recordIf(tryAs(ownerOf(which), 0, abi.encodeCall(registry.withdraw, (addressOf(pick(which))))) == OK, "withdraw");
    }

    /// If the key is not the outsider's, it first tries to join with a spare one.
    function reportOneself(uint8 which) public action move {
        uint256 key = registry.ownerOf(addressOf(pick(which))) == outsider ? pick(which) : KEYS + 1;
        if (key > KEYS) tryJoin(outsider, key, 1 ether);
        recordIf(tryReportOneself(outsider, key) == OK, "report oneself");
    }

    /// The first time, the deployer excludes the outsider's keys that it sees, and activates.
    function wait(uint8 dayCount, bool endsEpoch) public action {
        if (registry.epoch() == 0) {
            StakeRegistry.Validator[] memory all = registry.candidates();
            for (uint256 i = 0; i < all.length; i++) {
                if (registry.ownerOf(all[i].bridgeKey) == outsider) registry.leaveOut(all[i].bridgeKey);
            }
            activate();
            registry.admit(owner, true);
            record("activate");
        }
        pass(uint256(dayCount) % 60 * 1 days);
        if (!endsEpoch) return;
        wakeAll();
        recordIf(tryAs(outsider, 0, abi.encodeCall(registry.endEpoch, ())) == OK, "end an epoch");
    }

    function invariant_stakeEntersOnlyThroughAdmissionAndTheAllowance() public view {
        if (registry.epoch() == 0) return;
        StakeRegistry.Validator[] memory all = registry.candidates();
        for (uint256 i = 0; i < all.length; i++) assertTrue(registry.ownerOf(all[i].bridgeKey) != outsider);
    }
}
