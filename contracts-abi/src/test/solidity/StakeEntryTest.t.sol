// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {CosmosStaking} from "mallard/CosmosStaking.sol";
import {Evidence} from "mallard/Evidence.sol";
import {Outbox} from "mallard/Outbox.sol";
import {Signing} from "mallard/Signing.sol";
import {StakeLimits} from "mallard/StakeLimits.sol";
import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {FakeStaking} from "./FakeStaking.sol";
import {RegistryWorld} from "./RegistryWorld.sol";

/// @title A registry that caps new stake and requires admission. Its four candidates have 100 in all
abstract contract GuardedRegistry is RegistryWorld {
    address internal outsider = makeAddr("outsider");

    function setUp() public virtual override {
        super.setUp();
        registry.setRules(0, 7 days, true);
        for (uint256 key = 1; key <= 4; key++) register(key, 25 ether);
    }

    function tryAs(address caller, uint256 value, bytes memory data) internal returns (bytes4 refusal) {
        hoax(caller, caller.balance + value);
        (bool ok, bytes memory answer) = address(registry).call{value: value}(data);
        if (!ok) return bytes4(answer);
    }

    function tryJoin(address caller, uint256 key, uint256 stake) internal returns (bytes4 refusal) {
        return tryAs(caller, stake, abi.encodeCall(registry.register, (vm.addr(key), "", proofOf(registry, caller, key))));
    }

    function tryRotate(address caller, uint256 from, uint256 to) internal returns (bytes4 refusal) {
        wake(vm.addr(to));
        return tryAs(caller, 0, abi.encodeCall(registry.replaceKey, (vm.addr(from), vm.addr(to), proofOf(registry, caller, to))));
    }

    /// @dev The key signs a false statement for a chain that is not connected, and its owner reports it.
    function tryReportOneself(address caller, uint256 key) internal returns (bytes4 refusal) {
        bytes32 domain = Signing.attestationDomain(7, address(0), address(0));
        bytes memory signature = signShort(key, Signing.attestationDigest(domain, outbox.source(), 7, 1, 1, 1, 0, 0));
        return tryAs(caller, 0, abi.encodeCall(registry.report, (Evidence.Attestation(7, 1, 1, 1, 0, 0), signature)));
    }
}

/// [EPOCH-2] Every way in which stake enters counts against admission and an allowance, and only new stake uses that of newcomers.
contract StakeEntryTest is GuardedRegistry {
    bytes4 private constant OK = 0;

    function resign(address caller, uint256 key) private {
        assertEq(tryAs(caller, 0, abi.encodeCall(registry.resign, (vm.addr(key)))), OK);
    }

    function tryAdd(address caller, uint256 key, uint256 value) private returns (bytes4) {
        return tryAs(caller, value, abi.encodeCall(registry.addStake, (vm.addr(key))));
    }

    function test_aRotatedKeyBringsNoRights() public {
        activate();
        assertEq(tryRotate(owner, 4, 5), OK);
        assertEq(tryRotate(owner, 5, 6), OK);
        pass(TABLE_SECONDS + EVIDENCE_SECONDS);
        for (uint256 key = 4; key <= 5; key++) {
            assertEq(tryAs(owner, 0, abi.encodeCall(registry.withdraw, (vm.addr(key)))), OK);
            assertEq(tryJoin(outsider, key, 1 ether), StakeLimits.NotAdmitted.selector);
            assertEq(tryJoin(owner, key, 25 ether), StakeLimits.BondTooFast.selector);
        }
    }

    function test_aSelfReportLeavesNoAdmission() public {
        assertEq(tryJoin(outsider, 5, 1 ether), OK);
        assertEq(tryReportOneself(outsider, 5), OK);
        activate();
        assertEq(tryJoin(outsider, 6, 1 ether), StakeLimits.NotAdmitted.selector);
    }

    function test_aRotationBeforeTheFirstEpochKeepsAdmission() public {
        assertEq(tryRotate(owner, 4, 5), OK);
        activate();
        assertEq(tryAdd(owner, 5, 1 ether), OK);
    }

    function test_aCandidateWithoutStakeInAModuleIsNotAdmitted() public {
        FakeStaking staking = FakeStaking(address(0x800));
        vm.etch(address(staking), type(FakeStaking).runtimeCode);
        stakeModule = CosmosStaking(deployShipped("CosmosStaking", ""));
        deploy(1, 700);
        registry.setRules(0, 7 days, true);
        staking.set(owner, 10 ether, 3, false);
        staking.set(outsider, 1 ether, 3, false);
        assertEq(tryJoin(owner, 1, 0), OK);
        assertEq(tryJoin(outsider, 2, 0), OK);
        staking.set(outsider, 0, 3, false);
        wake(vm.addr(2));
        activate();
        staking.set(outsider, 90 ether, 3, false);
        pass(1 days);
        wake(vm.addr(2));
        assertEq(registry.candidates().length, 1);
        assertEq(tryAdd(outsider, 2, 0), StakeLimits.NotAdmitted.selector);
    }

    function test_anOwnerWhoseAdmissionIsRevokedAddsNothing() public {
        activate();
        registry.admit(owner, false);
        assertEq(tryAdd(owner, 1, 1 ether), StakeLimits.NotAdmitted.selector);
        resign(owner, 1);
        assertEq(tryAdd(owner, 1, 1 ether), StakeLimits.NotAdmitted.selector);
        assertEq(tryAdd(owner, 1, 0), OK, "it is still a validator");
    }

    /// The outsider bonds all that it may every hour, and each bond raises the next allowance at once.
    function test_reachingAThirdTakesOver18Days() public {
        outbox = Outbox(deployShipped("Outbox", abi.encode(address(this))));
        bytes memory args = abi.encode(outbox, address(0), 1, 700, 1 hours, 1 hours, 30 days, 7 days);
        registry = StakeRegistry(deployShipped("StakeRegistry", args));
        outbox.setWriters(address(this), address(registry));
        register(1, 100 ether);
        activate();
        uint256 start = time();
        assertEq(tryJoin(outsider, 5, registry.bondRoom()), OK);
        while (address(registry).balance < 150 ether) {
            pass(1 hours);
            wakeAll();
            registry.endEpoch();
            assertEq(tryAdd(outsider, 5, registry.bondRoom()), OK);
        }
        assertGt(time() - start, 18 days);
    }

    function test_aBondThatWasLeftOutOfTheFirstEpochIsNew() public {
        register(5, 6 ether);
        resign(owner, 5);
        activate();
        registry.admit(owner, true);
        assertEq(tryAdd(owner, 5, 0), OK);
        assertEq(registry.bondRoom(), 4 ether);
    }

    function test_onlyNewStakeUsesTheAllowance() public {
        activate();
        register(5, 5 ether);
        for (uint256 i = 0; i < 3; i++) {
            resign(owner, 5);
            assertEq(tryAdd(owner, 5, 0), OK);
            assertEq(registry.bondRoom(), 5 ether);
        }
        resign(owner, 5);
        pass(EPOCH_SECONDS_MAX);
        endEpoch();
        assertEq(tryAdd(owner, 5, 0), OK);
        assertEq(registry.bondRoom(), 10 ether);
    }

    function test_bondsThatWereKeptOutsideTheSetDoNotAllReturnAtOnce() public {
        activate();
        for (uint256 key = 5; key <= 6; key++) {
            register(key, 10 ether);
            resign(owner, key);
            pass(EPOCH_SECONDS_MAX);
            endEpoch();
        }
        assertEq(tryAdd(owner, 5, 0), OK);
        assertEq(tryAdd(owner, 6, 0), StakeLimits.BondTooFast.selector);
    }
}
