// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Outbox} from "mallard/Outbox.sol";
import {Entry} from "mallard/Types.sol";
import {FLAG_KEEP} from "mallard/app/IOutbox.sol";
import {RouteCustody} from "mallard/route/RouteCustody.sol";
import {RouteLinks} from "mallard/route/RouteLinks.sol";
import {RoutePayouts} from "mallard/route/RoutePayouts.sol";
import {TokenRoute} from "mallard/route/TokenRoute.sol";
import {PoolWorld} from "./PoolWorld.sol";
import {RouteWorld} from "./RouteWorld.sol";

/// Routes and pools on the core contracts that past releases have deployed.
contract ReleasedCoreTest is RouteWorld, PoolWorld {
    string private release;

    // Each test deploys the chains itself, once it has chosen the release.
    // solhint-disable-next-line no-empty-blocks
    function setUp() public override {}

    function shippedCode(string memory name) internal view override returns (bytes memory) {
        bool isCore = vm.indexOf("Outbox Inbox StakeRegistry TokenBridge", name) != type(uint256).max;
        return isCore ? releasedCode(release, name) : super.shippedCode(name);
    }

    function test_routesAndPoolsWorkOnContracts20() public {
        checkRelease("0.2.0", 0);
    }

    function test_routesAndPoolsWorkOnContracts21() public {
        checkRelease("0.3.0", 1);
    }

    /// Contracts 1 have no build for Berlin, so another contract without `VERSION` stands for their Outbox there.
    function test_aRouteRefusesContracts1() public {
        release = "0.1.0";
        address outbox = isOlderEvm() ? address(this) : deployShipped("Outbox", abi.encode(guardian));
        if (!isOlderEvm()) Outbox(outbox).setWriters(address(deployInbox(Outbox(outbox))), address(this));
        vm.expectRevert(RouteLinks.UnsupportedBridge.selector);
        this.deployRouteOn(outbox, RouteCustody.Custody(RouteCustody.Mode.Lock, NATIVE, 0, "", ""));
    }

    function checkRelease(string memory release_, uint16 minor) private {
        release = release_;
        super.setUp();
        (, uint16 found) = a.outbox.VERSION();
        assertEq(found, minor);
        deployUsualRoute();
        checkTransfersAndRefunds();
        checkPools();
        checkVerifierAndRewind();
        checkNoticeAndExpiry(minor);
    }

    function checkTransfersAndRefunds() private {
        move(A, B, 10 ether);
        move(B, C, 5e6);
        move(C, A, 5 ether);
        Transfer memory t = sendAs(ALICE, Transfer(A, B, 0, 1 ether, ALICE, BOB), uint64(time()));
        pass(1);
        relay(A, B);
        assertOk(refund(t));
        assertEq(balanceOn(A, ALICE), 995 ether);
        assertEq(supplyOn(B), 5e6);
    }

    function checkPools() private {
        deployPools();
        buy(A, B, THIEF, BOB, 1 ether);
        buy(A, B, THIEF, address(this), 1 ether);
        relay(A, B);
        relay(B, A);
        assertEq(BOB.balance, 1 ether);
        assertEq(THIEF.balance, 2 ether, "the test refuses its payout, which is refunded");
    }

    function checkVerifierAndRewind() private {
        setVerifier(B, VERIFIER);
        routes[B].setLimit(A, 0, 0);
        Transfer memory t = send(A, B, 1 ether);
        relay(A, B);
        confirmAs(VERIFIER, B, 1, hashOf(t));
        assertOk(tryRelease(B, 1));
        Entry memory e = theft(A, B, 1 ether);
        forge(A, B, e);
        confirmAs(VERIFIER, B, 2, hashOf(A, B, e));
        rewind(A, B);
        assertEq(tryRelease(B, 2), RoutePayouts.PayoutVoid.selector);
        assertOk(tryCancel(B, 2));
    }

    function checkNoticeAndExpiry(uint16 minor) private {
        // This fails with the token's error once it has passed the route's own checks.
        // solhint-disable-next-line check-send-result
        bytes memory sendToC = abi.encodeCall(TokenRoute.send, (C, BOB, 1 ether, 0, ALICE));
        sideOf(C).outbox.announceReplacement(A);
        relay(C, A);
        assertEq(tryCall(A, 1 ether, sendToC) == RouteLinks.ReplacementPending.selector, minor > 0, "a remote notice");
        a.outbox.announceReplacement(C);
        assertEq(tryCall(A, 1 ether, sendToC), RouteLinks.ReplacementPending.selector);
        pass(10 days);
        Entry memory e = theft(C, B, 1 ether);
        (e.flags, e.gasLimit) = (FLAG_KEEP, 10_000);
        forge(C, B, e);
        vm.warp(b.inbox.tableEnd(C) + 1);
        assertEq(retryKept(C, B, e), RouteLinks.RemoteSetExpired.selector);
        assertEq(tryCall(B, 1 ether, sendToC), RouteLinks.RemoteSetExpired.selector);
    }
}
