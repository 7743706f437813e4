// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {RouteCustody} from "mallard/route/RouteCustody.sol";
import {RouteLinks} from "mallard/route/RouteLinks.sol";
import {RouteSuccession} from "mallard/route/RouteSuccession.sol";
import {RouteToken} from "mallard/route/RouteToken.sol";
import {TokenRoute} from "mallard/route/TokenRoute.sol";
import {RouteWorld} from "./RouteWorld.sol";

contract RouteSuccessionTest is RouteWorld {
    function setUp() public override {
        super.setUp();
        deployUsualRoute();
        move(A, B, 10 ether);
        move(A, C, 5 ether);
    }

    function successorOf(uint64 chain, TokenRoute former) private returns (TokenRoute) {
        return deployRouteOn(address(sideOf(chain).outbox), RouteCustody.Custody(former.mode(), former.token(), 0, "", ""), address(former));
    }

    function close(uint64 chain) private {
        uint64[] memory others = routes[chain].linkedChains();
        for (uint256 i = 0; i < others.length; i++) routes[chain].setOpen(others[i], false);
    }

    function handOver(uint64 chain) private returns (TokenRoute next) {
        next = successorOf(chain, routes[chain]);
        close(chain);
        routes[chain].handOver(next);
    }

    function test_successorsTakeOverTheLockTheMintingAndTheReserve() public {
        for (uint256 generation = 0; generation < 2; generation++) {
            for (uint64 chain = A; chain <= C; chain++) routes[chain] = handOver(chain);
            linkAll();
            assertEq(RouteToken(routes[B].token()).route(), address(routes[B]));
            assertEq(address(routes[C]).balance + routes[C].circulating(), 1000 ether);
            move(B, C, 5e6);
        }
        move(C, A, 15 ether);
        assertEq(balanceOn(A, ALICE), 1000 ether);
        assertEq(supplyOn(B), 0);
    }

    function test_aNativeLockIsHandedOver() public {
        deployRoute(A, RouteCustody.Mode.Lock, NATIVE);
        vm.deal(address(routes[A]), 3 ether);
        assertEq(address(handOver(A)).balance, 3 ether);
    }

    function test_aPredecessorNeverSendsPaysOrMintsAgain() public {
        Transfer memory t = sendAs(ALICE, Transfer(B, A, 0, 1e6, ALICE, BOB), uint64(time()));
        pass(1);
        relay(B, A);
        send(A, B, 1 ether);
        TokenRoute next = handOver(B);
        assertOk(refund(t));
        assertEq(tryRelease(B, 2), RouteLinks.IsPaused.selector);
        assertEq(tryRelease(B, 1), RouteLinks.IsPaused.selector);
        assertEq(trySendAmount(B, A, 1), RouteLinks.LinkIsClosed.selector);
        bytes[4] memory calls = [
            abi.encodeCall(RouteLinks.setPaused, (A, false)),
            abi.encodeCall(RouteLinks.setOpen, (A, true)),
            abi.encodeCall(RouteLinks.link, (C, THIEF, 18, false, 1, 1)),
            abi.encodeCall(RouteSuccession.handOver, (next))
        ];
        routes[B].setRoles(SUBMITTER, guardian, address(0));
        for (uint256 i = 0; i < calls.length; i++) assertEq(tryCall(B, 0, calls[i]), RouteLinks.HasSuccessor.selector);
        assertEq(supplyOn(B), 9e6);
        handOver(C);
        assertEq(tryCall(C, 1, ""), RouteLinks.HasSuccessor.selector, "it takes no funds either");
    }

    function test_aHandOverNeedsClosedLinksAndTheIssuersOwnSuccessor() public {
        TokenRoute next = successorOf(A, routes[A]);
        routes[A].setOpen(B, false);
        vm.expectRevert(abi.encodeWithSelector(RouteSuccession.LinkIsOpen.selector, C));
        routes[A].handOver(next);
        close(A);
        TokenRoute unrelated = deployRouteOn(address(a.outbox), RouteCustody.Custody(RouteCustody.Mode.Lock, address(a.token), 0, "", ""));
        vm.expectPartialRevert(RouteSuccession.BadSuccessor.selector);
        routes[A].handOver(unrelated);
        next.setRoles(THIEF, THIEF, THIEF);
        vm.expectPartialRevert(RouteSuccession.BadSuccessor.selector);
        routes[A].handOver(next);
        vm.expectPartialRevert(RouteSuccession.BadPredecessor.selector);
        this.deployRouteOn(address(a.outbox), RouteCustody.Custody(RouteCustody.Mode.Lock, NATIVE, 0, "", ""), address(routes[A]));
        vm.expectPartialRevert(RouteSuccession.BadPredecessor.selector);
        this.deployRouteOn(address(a.outbox), RouteCustody.Custody(RouteCustody.Mode.XErc20, address(a.token), 0, "", ""), address(routes[A]));
    }

    function test_aSuccessorDoesNothingBeforeTheHandOver() public {
        routes[C] = successorOf(C, routes[C]);
        routes[C].link(A, address(routes[A]), 18, true, UNLIMITED, 1);
        vm.expectRevert(RouteLinks.AwaitsHandOver.selector);
        routes[C].setOpen(A, true);
        assertEq(tryCall(C, 1, ""), RouteLinks.AwaitsHandOver.selector);
        assertEq(tryCall(C, 0, abi.encodeCall(RouteSuccession.inherit, (0, 1 ether))), RouteSuccession.BadPredecessor.selector);
        RouteToken token = RouteToken(routes[B].token());
        vm.expectPartialRevert(RouteToken.OnlyRoute.selector);
        token.setRoute(THIEF);
    }
}
