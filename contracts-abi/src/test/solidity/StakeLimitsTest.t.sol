// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Council} from "mallard/Council.sol";
import {Epochs} from "mallard/Epochs.sol";
import {Evidence} from "mallard/Evidence.sol";
import {Guarded} from "mallard/Guarded.sol";
import {StakeLimits} from "mallard/StakeLimits.sol";
import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {Certificate, Entry} from "mallard/Types.sol";
import {World} from "./World.sol";

/// [EPOCH-2] [DLV-4] With the default rules on A, and admission on B: who gets stake, the council, and fees.
contract StakeLimitsTest is World {
    uint256 private constant OUTSIDER_KEY = 0xbad;
    address private outsider = vm.addr(OUTSIDER_KEY);

    function setRules(StakeRegistry registry) internal override {
        if (address(registry) == address(b.registry)) registry.setRules(0, 7 days, true);
    }

    function bond(StakeRegistry registry, uint256 stake, bytes4 refusal) private {
        bytes memory proof = proofOf(registry, outsider, OUTSIDER_KEY);
        hoax(outsider, stake);
        if (refusal != 0) vm.expectPartialRevert(refusal);
        registry.register{value: stake}(outsider, "", proof);
    }

    function resign(uint256 who) private {
        vm.prank(owner);
        a.registry.resign(validators[who]);
    }

    function wake(address key) private {
        vm.prank(key);
        a.registry.awake();
    }

    // --- new stake ---

    function test_reachingAThirdTakesWeeks() public {
        bond(a.registry, 201 ether, StakeLimits.BondTooFast.selector);
        uint256 start = time();
        uint256 own = a.registry.bondRoom();
        bond(a.registry, own, 0);
        while (3 * own < 100 ether + own) {
            pass(1 days);
            wake(outsider);
            for (uint256 i = 0; i < validators.length; i++) wake(validators[i]);
            (bool isEnded,) = address(a.registry).call(abi.encodeCall(Epochs.endEpoch, ()));
            uint256 room = a.registry.bondRoom();
            vm.deal(outsider, room + 1);
            vm.startPrank(outsider);
            vm.expectPartialRevert(StakeLimits.BondTooFast.selector);
            a.registry.addStake{value: room + 1}(outsider);
            a.registry.addStake{value: room}(outsider);
            vm.stopPrank();
            own += room;
            assertTrue(!isEnded || a.registry.isActive(outsider));
        }
        assertGe(time() - start, 21 days);
    }

    function test_unusedRoomDoesNotPileUp() public {
        pass(365 days);
        assertEq(a.registry.bondRoom(), 10 ether);
    }

    function test_aBondThatComesBackIsNewUnlessItStillValidates() public {
        resign(0);
        vm.prank(owner);
        a.registry.addStake(validators[0]);
        resign(2);
        endEpoch(a);
        vm.prank(owner);
        vm.expectPartialRevert(StakeLimits.BondTooFast.selector);
        a.registry.addStake(validators[2]);
    }

    function test_onlyAdmittedOwnersJoin() public {
        bond(b.registry, 1 ether, StakeLimits.NotAdmitted.selector);
        vm.prank(outsider);
        vm.expectPartialRevert(Epochs.OnlyAdmin.selector);
        b.registry.admit(outsider, true);
        b.registry.admit(outsider, true);
        bond(b.registry, 1 ether, 0);
        assertTrue(b.registry.isAdmitted(owner), "of the first epoch");
    }

    function test_theRulesAreFixedWithTheFirstEpoch() public {
        vm.expectPartialRevert(Epochs.AlreadyActive.selector);
        a.registry.setRules(1, 0, false);
    }

    // --- stake that goes ---

    function test_noEpochBeginsBelowTheFloor() public {
        bond(a.registry, 1 ether, 0);
        for (uint256 i = 0; i < validators.length; i++) resign(i);
        pass(15 days);
        wake(outsider);
        vm.expectRevert(abi.encodeWithSelector(StakeLimits.BelowStakeFloor.selector, 1 ether, 50 ether));
        a.registry.endEpoch();
    }

    function test_theOthersGoOnWhenAThirdIsGone() public {
        pass(30 days);
        for (uint256 i = 1; i < validators.length; i++) wake(validators[i]);
        vm.expectPartialRevert(Epochs.NotEnoughAwake.selector);
        a.registry.endEpoch();
        pass(1);
        a.registry.endEpoch();
        assertFalse(a.registry.isActive(validators[0]));
        outwaitNotice(A);
        pass(1 days);
        for (uint256 i = 1; i < validators.length; i++) wake(validators[i]);
        a.registry.endEpoch();
        epochs[A] = 3;
        b.inbox.renewTable(A, a.registry.tableUpdate(3));
        relay(A);
        (uint64 count,,,) = b.inbox.stream(A);
        assertEq(count, 2, "certified by the 60 that are left");
    }

    /// The remote Inbox still trusts the former set, of which too few are left to certify the new one.
    function test_anEpochThatTheOthersForceNeedsAReplacementToo() public {
        hoax(owner);
        a.registry.addStake{value: 10 ether}(validators[1]);
        pass(8 days);
        hoax(owner);
        a.registry.addStake{value: 10 ether}(validators[2]);
        pass(1 days);
        hoax(owner);
        a.registry.addStake{value: 1 ether}(validators[3]);
        pass(1 days);
        for (uint256 i = 1; i < validators.length; i++) wake(validators[i]);
        a.registry.endEpoch();
        Entry[] memory entries = entriesOf(A, 1, 1);
        Certificate memory c = certify(A, 1, ALL - 1);
        vm.prank(SUBMITTER, SUBMITTER);
        vm.expectPartialRevert(bytes4(keccak256("NotEnoughStake(uint256,uint256)")));
        b.inbox.deliver(A, entries, c);
    }

    function test_halfOfTheStakeDoesNotDropTheOtherHalf() public {
        pass(365 days);
        wake(validators[0]);
        wake(validators[3]);
        vm.expectRevert(abi.encodeWithSelector(Epochs.NotEnoughAwake.selector, 50 ether, 50 ether + 1));
        a.registry.endEpoch();
    }

    // --- the council ---

    function test_theCouncilCannotGiveItsRoleAway() public {
        Council council = Council(deployShipped("Council", abi.encode(a.registry)));
        vm.startPrank(validators[0]);
        vm.expectRevert(Council.RoleStays.selector);
        council.propose(address(a.inbox), abi.encodeCall(Guarded.setAdmin, outsider));
        vm.expectRevert(Council.RoleStays.selector);
        council.propose(address(a.bridge), abi.encodeCall(Guarded.setAdmin, address(0)));
    }

    function test_slashedStakeHasNoVote() public {
        Council council = Council(deployShipped("Council", abi.encode(a.registry)));
        vm.prank(validators[0]);
        council.propose(address(a.inbox), abi.encodeCall(Guarded.setGuardian, outsider));
        bytes32 digest = b.inbox.attestationDigest(A, 1, 1, 99, 0, 0);
        vm.prank(outsider);
        a.registry.report(
            Evidence.Attestation(B, 1, 1, 99, 0, 0), bytes.concat(signShort(keys[0], digest), signShort(keys[1], digest))
        );
        (uint256 stake, uint256 needed) = council.support(1);
        assertEq(stake, 0);
        assertEq(needed, 20 ether + 1);
    }

    // --- fees ---

    /// @return fee of a message from A, which an account has delivered
    function deliveredBy(address submitter) private returns (uint256 fee) {
        if (sentCount(A) == 0) a.outbox.setPrice(B, 1 gwei, 550_000);
        fee = a.outbox.quote(B, GAS, 0, 0);
        // solhint-disable-next-line check-send-result
        uint64 index = a.outbox.send{value: fee}(B, address(1), GAS, 0, 0, "");
        Entry[] memory entries = entriesOf(A, index, index);
        bytes memory data = abi.encodeCall(b.inbox.deliver, (A, entries, certify(A, index, ALL)));
        vm.prank(submitter, submitter);
        (bool ok,) = address(b.inbox).call(data);
        assertTrue(ok);
        relay(B);
        for (uint256 i = 0; i < validators.length; i++) a.outbox.payFees(B, 1, i);
    }

    function testFuzz_deliveringPaysBetterThanIdling(uint8 who) public {
        who %= 4;
        uint256 fee = deliveredBy(validators[who]);
        for (uint256 i = 0; i < validators.length; i++) {
            assertEq(validators[i].balance, fee / 16 * stakes[i] / 100 ether + (i == who ? fee / 16 * 15 : 0));
        }
        (, uint256 due) = a.outbox.feesDue(B, 1, who);
        assertEq(due, 0);
        assertEq(a.outbox.deliveryFeesPaid(B, 1, validators[who]), fee / 16 * 15);
    }

    function test_anOutsiderEarnsNothingByDelivering() public {
        uint256 fee = deliveredBy(outsider);
        assertEq(validators[0].balance, fee / 16 * 40 / 100, "nor do idle validators earn more by it");
        assertEq(outsider.balance, 0);
        deliveredBy(validators[3]);
        assertEq(validators[3].balance, fee / 80 + fee / 8 * 15, "the next validator that delivers gets that part too");
        assertEq(address(a.outbox).balance, 0);
    }
}
