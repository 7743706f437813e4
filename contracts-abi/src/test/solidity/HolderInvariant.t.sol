// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {HolderHandler} from "./HolderHandler.sol";

/// Whatever administrators, guardians and councils call, and however long they wait, a holder who exits when warned keeps her
/// funds. Validators are honest, so no slashable certificate exists. Bob deposits too, and ignores all warnings.
contract HolderInvariant is HolderHandler {
    bool private constant AT_A = true;
    bool private constant AT_B = false;

    function setUp() public override {
        super.setUp();
        addAction(this.cross.selector, 4);
        addAction(this.crossAsBob.selector, 3);
        addAction(this.deliver.selector, 3);
        addAction(this.wait.selector, 2);
        addAction(this.hold.selector, 2);
        addAction(this.holdLonger.selector, 1);
        addAction(this.limit.selector, 1);
        addAction(this.cancel.selector, 3);
        addAction(this.price.selector, 3);
        addAction(this.flood.selector, 2);
        addAction(this.rotate.selector, 1);
        addAction(this.announce.selector, 1);
        addAction(this.replace.selector, 1);
        addAction(this.takeOver.selector, 2);
        addAction(this.invent.selector, 1);
        addAction(this.forge.selector, 1);
        addAction(this.handOver.selector, 1);
        addAction(this.configure.selector, 1);
    }

    function required() internal pure override returns (string memory) {
        return "deposit,Bob sends,exit,release,claim,deliver,wait,pause,resume,prolong,limit,daily limit,cancel,price,flood,"
            "rotate,announce,withdraw,replace,invent,forge,hand over,configure,"
            "token re-entered,re-entered governance,re-entered without a role";
    }

    /// Her funds are in her account, reserved for her, or in escrow; after a replacement, all are in her account.
    function isWhole() private view returns (bool) {
        uint256 home = a.token.balanceOf(alice);
        if (isReplaced) return home >= FUNDS;
        uint256 held = a.token.balanceOf(address(a.bridge));
        uint256 escrowed = a.bridge.escrowed(address(a.token), B);
        return home + held + a.token.balanceOf(bob) == FUNDS + BOBS + BOBS_SPARE
            && held >= escrowed + queued(a, address(a.token)) && escrowed >= b.otherToken.totalSupply();
    }

    function invariant_aHolderWhoExitsWhenWarnedLosesNothing() public view {
        if (connectedAt == 0) return;
        assertTrue(isWhole(), "the holder's funds are safe");
        if (isReplaced) return;
        assertGe(a.inbox.tableEnd(B), time(), "no pause outlasts B's set");
        assertGe(b.inbox.tableEnd(A), time(), "no pause outlasts A's set");
    }

    /// The escrow really is hers: once the roles stop interfering, she gets exactly her funds within the notice's 30 days.
    function afterRun() internal override action {
        recordIf(claimed != 0, "claim");
        if (isReplaced) return;
        (isLeaving, isFlooded[A], isFlooded[B]) = (true, false, false);
        live(30 days);
        assertEq(a.token.balanceOf(alice), FUNDS, "she is paid once");
    }

    function test_theMovesReachAReplacementAndTakeTheEscrowOfWhoStays() public {
        limit(AT_A, 0, 0, 0);
        limit(AT_B, 0, 0, 0);
        handOver(AT_A, 1, true, false);
        announce(AT_A, false);
        replace(AT_A, 2, 0, false);
        assertFalse(isReplaced);
        replace(AT_A, 2, 3, true);
        assertTrue(isReplaced);
        pass(7 days);
        release(a, a.bridge.delayedCount());
        assertEq(a.token.balanceOf(thief), BOBS);
        assertEq(a.token.balanceOf(alice), FUNDS);
    }

    function test_theMovesReachACancelledTransferAndACancelledRefund() public {
        limit(AT_A, 0, 0, 0);
        limit(AT_B, 0, 0, 0);
        deliver(AT_A);
        cancel(AT_B, 0, false);
        wait(1);
        assertEq(claimed, 1);
        assertEq(reserved(), FUNDS / 2);
        cancel(AT_A, 0, false);
        assertEq(reserved(), 0);
        afterRun();
        assertEq(claimed, 4, "her transfer, B's cancellation of it, and her transfer again");
    }

    function test_anInventedChainCertifiesButReachesNoEscrow() public {
        deliver(AT_A);
        invent(AT_A);
        for (uint8 what = 0; what < 3; what++) forge(AT_A, true, what, countOf(A));
        (uint64 count,,,) = a.inbox.stream(C);
        assertEq(count, 3);
        afterRun();
        assertEq(claimed, 0);
        assertEq(a.token.balanceOf(thief), 0);
    }

    /// B holds her payout for five weeks, while A's notice runs.
    function holdOnBAndReplaceOnA() private {
        announce(AT_A, false);
        hold(AT_B, 2, 0);
        for (uint256 i = 0; i < 6; i++) {
            hold(AT_B, 2, 3);
            wait(6);
        }
        replace(AT_A, 1, 0, false);
    }

    function test_aHoldOnOneChainRestartsTheNoticeOnTheOther() public {
        holdOnBAndReplaceOnA();
        assertFalse(isReplaced);
        replace(AT_A, 1, 0, true);
        assertTrue(isReplaced);
        assertTrue(isWhole());
    }

    function test_theInvariantFailsIfRemoteHoldsDoNotRestartTheNotice() public {
        vm.mockCall(address(a.outbox), abi.encodeWithSelector(a.outbox.receiveDisturbance.selector), "");
        holdOnBAndReplaceOnA();
        assertFalse(isWhole());
    }

    function test_theInvariantFailsWithANoticeOfOneDay() public {
        deployChain(a, A);
        deployChain(b, B);
        a.outbox.setNoticeSeconds(1 days);
        connect(a, b);
        connect(b, a);
        a.token.mint(alice, FUNDS);
        vm.prank(alice);
        a.token.approve(address(a.bridge), FUNDS);
        open(1 gwei);

        limit(AT_B, 0, 0, 0);
        announce(AT_A, false);
        assertTrue(isWhole());
        replace(AT_A, 1, 0, true);
        assertFalse(isWhole());
        assertEq(a.token.balanceOf(thief), BOBS + FUNDS / 2);
    }
}
