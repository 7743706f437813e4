// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Council} from "mallard/Council.sol";
import {Guarded} from "mallard/Guarded.sol";
import {World} from "./World.sol";

/// The validators decide together what no single key may: once each thing, on one contract, and only those of today.
contract CouncilTest is World {
    Council private council;
    address private newGuardian = makeAddr("new guardian");
    uint256 private needed;

    function setUp() public override {
        super.setUp();
        council = Council(deployShipped("Council", abi.encode(a.registry)));
        a.inbox.setAdmin(address(council));
        a.outbox.setAdmin(address(council));
        a.bridge.setAdmin(address(council));
        needed = 100 ether - faulty;
    }

    function propose(uint256 who) private returns (uint256) {
        vm.prank(validators[who]);
        return council.propose(address(a.inbox), abi.encodeCall(Guarded.setGuardian, newGuardian));
    }

    function approve(uint256 id, uint256 who, bool agrees) private {
        vm.prank(validators[who]);
        council.approve(id, agrees);
    }

    function refuse(uint256 id, bytes memory reason) private {
        vm.expectRevert(reason);
        council.make(id);
    }

    function tooFew(uint256 stake) private view returns (bytes memory) {
        return abi.encodeWithSelector(Council.TooFewAgree.selector, stake, needed);
    }

    function test_enoughStakeDecides() public {
        uint256 id = propose(0);
        assertEq(id, 1);
        refuse(id, tooFew(stakes[0]));
        approve(id, 1, true);
        approve(id, 1, true);
        (uint256 stake,) = council.support(id);
        assertEq(stake, uint256(stakes[0]) + stakes[1]);
        if (stake < needed) approve(id, 2, true);
        uint256 readyAt = time() + 1 days;
        assertEq(council.proposal(id).readyAt, readyAt);
        refuse(id, abi.encodeWithSelector(Council.NotReady.selector, readyAt));
        pass(1 days);
        assertEq(a.inbox.guardian(), guardian);
        council.make(id);
        assertEq(a.inbox.guardian(), newGuardian);
        assertEq(a.outbox.guardian(), guardian, "nowhere else");
    }

    /// Nothing is done twice, and nobody's approval counts for something else.
    function test_eachThingIsDoneOnce() public {
        uint256 id = propose(0);
        for (uint256 i = 1; i < 4; i++) approve(id, i, true);
        pass(1 days);
        council.make(id);
        bytes memory reason = abi.encodeWithSelector(Council.AlreadyMade.selector, id);
        refuse(id, reason);
        vm.expectRevert(reason);
        council.approve(id, true);
        id = propose(0);
        refuse(id, tooFew(stakes[0]));
    }

    /// Whoever changes its mind while the call waits stops it.
    function test_approvalCanBeTakenBack() public {
        uint256 id = propose(0);
        for (uint256 i = 1; i < 4; i++) approve(id, i, true);
        pass(1 days - 1);
        approve(id, 0, false);
        approve(id, 1, false);
        pass(1);
        refuse(id, tooFew(uint256(stakes[2]) + stakes[3]));
        approve(id, 0, true);
        approve(id, 1, true);
        refuse(id, abi.encodeWithSelector(Council.NotReady.selector, time() + 1 days));
    }

    /// Who validated once decides nothing any more, also of what it had approved then.
    function test_onlyPresentValidatorsDecide() public {
        uint256 id = propose(0);
        for (uint256 i = 1; i < 4; i++) approve(id, i, true);
        uint256 newcomer = uint256(keccak256("newcomer"));
        join(a, newcomer, 400 ether);
        endEpoch(a);
        needed = 500 ether - uint256(500 ether - 1) / 3;
        refuse(id, tooFew(100 ether));
        vm.prank(vm.addr(newcomer));
        council.approve(id, true);
        pass(1 days);
        council.make(id);
        address stranger = makeAddr("stranger");
        vm.prank(stranger);
        vm.expectRevert(abi.encodeWithSelector(Council.OnlyValidators.selector, stranger));
        council.propose(address(a.inbox), "");
        id = propose(0);
        vm.prank(stranger);
        council.approve(id, true);
        (uint256 stake,) = council.support(id);
        assertEq(stake, stakes[0]);
    }

    /// [EPOCH-5] Who validated a month ago may have its bond back, and decides nothing before a new epoch.
    function test_tableThatEndedDecidesNothing() public {
        pass(30 days);
        uint256 id = propose(0);
        for (uint256 i = 1; i < 4; i++) approve(id, i, true);
        pass(1 days);
        refuse(id, tooFew(0));
        endEpoch(a);
        council.make(id);
    }

    /// Nobody keeps agreements in store for years: neither enough of them, which a single validator could bring back
    /// to life, nor all but one.
    function test_oldAgreementsCountNoMore() public {
        uint256 closesAt = time() + 15 days;
        uint256 decided = propose(0);
        uint256 almost = propose(0);
        for (uint256 i = 1; i < 4; i++) approve(decided, i, true);
        approve(almost, 2, true);
        vm.warp(closesAt);
        uint256 inTime = vm.snapshotState();
        council.make(decided);
        vm.revertToState(inTime);
        pass(1);
        bytes memory reason = abi.encodeWithSelector(Council.TooLate.selector, closesAt);
        refuse(decided, reason);
        for (uint256 id = decided; id <= almost; id++) {
            vm.prank(validators[1]);
            vm.expectRevert(reason);
            council.approve(id, true);
        }
    }

    /// What a contract refuses stays open, and its reason is told.
    function test_refusedCallsChangeNothing() public {
        vm.prank(validators[0]);
        uint256 id = council.propose(address(a.bridge), abi.encodeCall(Guarded.prolongPause, (B)));
        for (uint256 i = 1; i < 4; i++) approve(id, i, true);
        pass(1 days);
        refuse(id, abi.encodeWithSelector(Guarded.NotPaused.selector, B));
        vm.prank(guardian);
        a.bridge.setPaused(B, true);
        council.make(id);
        for (uint256 bad = 0; bad < 4; bad += 3) {
            vm.expectRevert(abi.encodeWithSelector(Council.UnknownProposal.selector, bad));
            council.proposal(bad);
        }
    }
}
