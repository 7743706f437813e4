// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Epochs} from "mallard/Epochs.sol";
import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {ValidatorList} from "mallard/ValidatorList.sol";
import {RegistryWorld} from "./RegistryWorld.sol";

/// Who registers, and how the first epoch begins.
contract StakeRegistryTest is RegistryWorld {
    function testFuzz_epochTakesUpWhoRegistered(uint256 count, uint96 stake) public {
        count = bound(count, 1, 8);
        stake = uint96(bound(stake, 1, 100 ether));
        for (uint256 i = 1; i <= count; i++) register(i, stake);
        activate();
        (StakeRegistry.Validator[] memory v, uint256 u, uint256 r) = registry.table(1);
        assertEq(v.length, count);
        uint256 total = uint256(stake) * count;
        assertEq(u, (total - 1) / 3);
        assertEq(r, u);
        assertGe(total, 2 * u + r + 1);
        for (uint256 i = 0; i < count; i++) {
            assertTrue(registry.isActive(vm.addr(i + 1)));
            assertTrue(i == 0 || v[i].bridgeKey > v[i - 1].bridgeKey);
            assertEq(v[i].stake, stake);
            assertEq(v[i].endpoint, "host:1");
        }
        assertEq(address(registry).balance, total);
    }

    /// A stranger with much stake comes just before the administrator's call: all bonds would be tied to it.
    function test_whoComesLastIsNotTakenInUnseen() public {
        register(1, 3 ether);
        register(2, 2 ether);
        vm.expectRevert(abi.encodeWithSelector(Epochs.OthersRegistered.selector, 2, 5 ether));
        registry.activate(1, 3 ether);
        registry.activate(2, 5 ether);
        assertEq(registry.epoch(), 1);
    }

    /// Somebody who comes, goes or grows just before each activation can't keep it off: registration closes first.
    function test_nobodyKeepsTheFirstEpochOff() public {
        address member = register(1, 3 ether);
        registry.closeRegistration();
        bytes memory refusal = abi.encodeWithSelector(StakeRegistry.RegistrationIsClosed.selector, time() + 1 hours);
        bytes memory proof = proofOf(registry, owner, 2);
        wake(vm.addr(2));
        vm.startPrank(owner);
        vm.expectRevert(refusal);
        registry.register{value: 1}(vm.addr(2), "", proof);
        vm.expectRevert(refusal);
        registry.addStake{value: 1}(member);
        vm.expectRevert(refusal);
        registry.replaceKey(member, vm.addr(2), proof);
        vm.expectRevert(refusal);
        registry.resign(member);
        vm.stopPrank();
        registry.activate(1, 3 ether);
        register(2, 1 ether);
        assertEq(registry.candidates().length, 2, "open again for the next epoch");
        vm.expectRevert(abi.encodeWithSelector(Epochs.AlreadyActive.selector, 1));
        registry.closeRegistration();
    }

    /// The administrator holds nobody's bond by closing again and again.
    function test_registrationIsOpenHalfOfTheTimeAtLeast() public {
        address member = register(1, 1 ether);
        vm.prank(owner);
        vm.expectRevert(abi.encodeWithSelector(Epochs.OnlyAdmin.selector, owner));
        registry.closeRegistration();
        uint256 start = time();
        registry.closeRegistration();
        for (uint256 later = 0; later < 2 hours; later += 30 minutes) {
            vm.warp(start + later);
            assertFalse(registry.canClose());
            vm.expectRevert(abi.encodeWithSelector(Epochs.ClosedTooRecently.selector, start + 2 hours));
            registry.closeRegistration();
        }
        vm.startPrank(owner);
        registry.resign(member);
        registry.withdraw(member);
        vm.stopPrank();
        vm.warp(start + 2 hours);
        registry.closeRegistration();
        assertEq(registry.closedUntil(), start + 3 hours);
    }

    /// Somebody with most of the stake comes just before registration closes: the epoch begins without him, and the
    /// administrator does not hold his bond.
    function test_whoIsLeftOutNeitherHasTheEpochNorKeepsItOff() public {
        register(1, 3 ether);
        address rich = register(9, 900 ether);
        register(2, 2 ether);
        registry.closeRegistration();
        registry.leaveOut(rich);
        vm.expectRevert(abi.encodeWithSelector(ValidatorList.NotListed.selector, rich));
        registry.leaveOut(rich);
        wake(rich);
        uint256 closed = vm.snapshotState();
        vm.prank(owner);
        registry.withdraw(rich);
        assertEq(owner.balance, 995 ether, "while registration is closed");
        vm.revertToState(closed);
        registry.activate(2, 5 ether);
        assertFalse(registry.isActive(rich));
        vm.prank(owner);
        registry.withdraw(rich);
        assertEq(owner.balance, 995 ether, "and later");
        register(9, 900 ether);
        assertEq(registry.candidates().length, 3);
    }

    function test_onlyTheAdministratorLeavesOutAndOnlyBefore() public {
        address member = register(1, 1 ether);
        vm.prank(owner);
        vm.expectRevert(abi.encodeWithSelector(Epochs.OnlyAdmin.selector, owner));
        registry.leaveOut(member);
        address[2] memory nobody = [vm.addr(3), address(0)];
        for (uint256 i = 0; i < 2; i++) {
            vm.expectRevert(abi.encodeWithSelector(ValidatorList.NotListed.selector, nobody[i]));
            registry.leaveOut(nobody[i]);
        }
        activate();
        vm.expectRevert(abi.encodeWithSelector(Epochs.AlreadyActive.selector, 1));
        registry.leaveOut(member);
        vm.expectRevert(abi.encodeWithSelector(Epochs.AlreadyActive.selector, 1));
        registry.activate(1, 1 ether);
    }

    /// Nobody registers a key that is not his, or that somebody else has agreed to.
    function test_keyProofBindsKeyAndOwner() public {
        address bridgeKey = vm.addr(1);
        bytes memory proof = proofOf(registry, makeAddr("somebody else"), 1);
        vm.startPrank(owner);
        vm.expectRevert(abi.encodeWithSelector(ValidatorList.WrongKeyProof.selector, bridgeKey));
        registry.register{value: 1}(bridgeKey, "", proof);
        vm.expectRevert(abi.encodeWithSelector(ValidatorList.WrongKeyProof.selector, bridgeKey));
        registry.register{value: 1}(bridgeKey, "", "");
        vm.expectRevert(abi.encodeWithSelector(ValidatorList.WrongKeyProof.selector, address(0)));
        registry.register{value: 1}(address(0), "", new bytes(64));
    }

    function test_limitsAreEnforced() public {
        address bridgeKey = register(1, 1 ether);
        bytes memory proof = proofOf(registry, owner, 1);
        vm.startPrank(owner);
        vm.expectRevert(abi.encodeWithSelector(ValidatorList.AlreadyRegistered.selector, bridgeKey));
        registry.register{value: 1}(bridgeKey, "", proof);
        vm.expectRevert(abi.encodeWithSelector(StakeRegistry.BondTooLow.selector, 0, 1));
        registry.register(vm.addr(2), "", proof);
        vm.stopPrank();
        proof = proofOf(registry, owner, 2);
        vm.startPrank(owner);
        vm.expectRevert(abi.encodeWithSelector(ValidatorList.EndpointTooLong.selector, 260, 259));
        registry.register{value: 1}(vm.addr(2), string(new bytes(260)), proof);
        vm.expectRevert(abi.encodeWithSelector(Epochs.OnlyAdmin.selector, owner));
        registry.activate(0, 0);
    }

    /// All bonds together fit a stake table, or no epoch could end.
    function test_bondsFitAStakeTable() public {
        uint256 most = type(uint96).max;
        vm.deal(owner, most + 1);
        address bridgeKey = register(1, most - 1);
        bytes memory proof = proofOf(registry, owner, 2);
        vm.startPrank(owner);
        vm.expectRevert(abi.encodeWithSelector(StakeRegistry.StakeTooLarge.selector, most + 1));
        registry.register{value: 2}(vm.addr(2), "", proof);
        vm.expectRevert(abi.encodeWithSelector(StakeRegistry.StakeTooLarge.selector, most + 1));
        registry.addStake{value: 2}(bridgeKey);
        registry.addStake{value: 1}(bridgeKey);
        vm.stopPrank();
        activate();
    }

    function test_onlyWhoBondedDecides() public {
        address bridgeKey = register(1, 1 ether);
        bytes memory refusal = abi.encodeWithSelector(ValidatorList.OnlyOwner.selector, bridgeKey, address(this));
        vm.expectRevert(refusal);
        registry.addStake(bridgeKey);
        vm.expectRevert(refusal);
        registry.replaceKey(bridgeKey, vm.addr(2), "");
        vm.expectRevert(refusal);
        registry.updateEndpoint(bridgeKey, "");
        vm.expectRevert(refusal);
        registry.resign(bridgeKey);
        vm.expectRevert(refusal);
        registry.withdraw(bridgeKey);
    }

    /// Before the first epoch nobody is bound.
    function test_whoWaitsForTheFirstEpochMayLeaveWithItsStake() public {
        address first = register(1, 1 ether);
        address second = register(2, 2 ether);
        address third = register(3, 3 ether);
        vm.startPrank(owner);
        vm.expectRevert(abi.encodeWithSelector(StakeRegistry.BondNotFree.selector, type(uint256).max));
        registry.withdraw(first);
        registry.resign(first);
        vm.expectRevert(abi.encodeWithSelector(ValidatorList.NotListed.selector, first));
        registry.resign(first);
        registry.withdraw(first);
        assertEq(owner.balance, 995 ether);
        vm.expectRevert(abi.encodeWithSelector(ValidatorList.OnlyOwner.selector, first, owner));
        registry.withdraw(first);
        registry.updateEndpoint(third, "new:1");
        registry.resign(second);
        vm.stopPrank();
        StakeRegistry.Validator[] memory left = registry.candidates();
        assertEq(left.length, 1);
        assertEq(left[0].bridgeKey, third);
        assertEq(left[0].endpoint, "new:1");
        register(1, 1 ether);
        assertEq(registry.candidates().length, 2);
    }

    /// Registering is open: whoever fills the list, with the longest endpoints, can't keep the epoch from beginning in
    /// a transaction. forge-config: default.isolate = true
    function test_largestEpochBeginsWithinATransaction() public {
        string memory endpoint = string(new bytes(259));
        for (uint256 key = 1; key <= 701; key++) {
            bytes memory proof = proofOf(registry, owner, key);
            vm.prank(owner);
            if (key == 701) vm.expectRevert(abi.encodeWithSelector(StakeRegistry.TooManyValidators.selector, 700));
            registry.register{value: key}(vm.addr(key), endpoint, proof);
        }
        registry.activate(700, 350 * 701);
        uint256 gas = vm.lastCallGas().gasTotalUsed;
        emit log_named_uint("gas of a first epoch with 700 validators", gas);
        assertLt(gas, 1 << 24);
        assertTrue(registry.isActive(vm.addr(700)));
    }

    /// Places are few: who takes one pays for it.
    function test_leastBondIsRequired() public {
        deploy(32 ether, 700);
        bytes memory proof = proofOf(registry, owner, 1);
        vm.prank(owner);
        vm.expectRevert(abi.encodeWithSelector(StakeRegistry.BondTooLow.selector, 32 ether - 1, 32 ether));
        registry.register{value: 32 ether - 1}(vm.addr(1), "", proof);
        register(1, 32 ether);
    }

    function test_limitsThatMakeNoSenseAreRefused() public {
        assertTrue(isDeployed(1, 1, 1, 2, 1));
        assertFalse(isDeployed(0, 1, 1, 2, 1), "no places");
        assertFalse(isDeployed(701, 1, 1, 2, 1), "more than a table has");
        assertFalse(isDeployed(1, 0, 1, 2, 1), "a new epoch with every block");
        assertFalse(isDeployed(1, 2, 1, 4, 1), "an epoch is over before it may end");
        assertFalse(isDeployed(1, 1, 1, 2, 0), "no time for evidence");
    }

    /// [EPOCH-5] An epoch is over long before other chains stop believing its table: a pause and a backlog may stand
    /// between.
    function test_epochsAreShorterThanTablesLast() public {
        assertTrue(isDeployed(1, 1, 15 days, 30 days, 1));
        assertFalse(isDeployed(1, 1, 15 days + 1, 30 days, 1));
        assertFalse(isDeployed(1, 1, 7 days + 1, 14 days, 1));
        assertFalse(isDeployed(1, 1, 1, 30 days + 1, 1), "a member who is silent would leave a table that counts");
    }

    function isDeployed(uint64 places, uint64 secondsMin, uint64 secondsMax, uint64 table, uint64 evidence)
        private
        returns (bool)
    {
        bytes memory args = abi.encode(outbox, address(0), 1, places, secondsMin, secondsMax, table, evidence);
        bytes memory code = abi.encodePacked(shippedCode("StakeRegistry"), args);
        address deployed;
        assembly {
            deployed := create(0, add(code, 32), mload(code))
        }
        return deployed != address(0);
    }

    function test_noEpochWithoutStake() public {
        vm.expectRevert(Epochs.NoStake.selector);
        registry.activate(0, 0);
        vm.expectRevert(abi.encodeWithSelector(Epochs.UnknownEpoch.selector, 0));
        registry.endEpoch();
        for (uint64 epoch = 0; epoch < 2; epoch++) {
            vm.expectRevert(abi.encodeWithSelector(Epochs.UnknownEpoch.selector, epoch));
            registry.table(epoch);
            vm.expectRevert(abi.encodeWithSelector(Epochs.UnknownEpoch.selector, epoch));
            registry.tableUpdate(epoch);
        }
    }
}
