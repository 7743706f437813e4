// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20Errors} from "@openzeppelin/contracts/interfaces/draft-IERC6093.sol";
import {RouteCustody} from "mallard/route/RouteCustody.sol";
import {RouteLinks} from "mallard/route/RouteLinks.sol";
import {RoutePayouts} from "mallard/route/RoutePayouts.sol";
import {RouteSuccession} from "mallard/route/RouteSuccession.sol";
import {TokenRoute} from "mallard/route/TokenRoute.sol";
import {HookToken, IPaymentHook} from "./Callbacks.sol";
import {FiatTokens, IFiatToken} from "./FiatTokens.sol";
import {Erc7802Token, XErc20Model} from "./IssuerTokens.sol";
import {RouteWorld} from "./RouteWorld.sol";

/// How each mode takes and pays its token, and what happens if the token refuses.
contract RouteCustodyTest is RouteWorld, FiatTokens, IPaymentHook {
    /// @dev The next call that a `HookToken` makes during a transfer.
    address private hookTarget;
    bytes private hookCall;

    function setUp() public override {
        super.setUp();
        a.token.mint(ALICE, 1000 ether);
    }

    function onPayment(address) external {
        if (hookTarget == address(0)) return;
        address target = hookTarget;
        delete hookTarget;
        (bool ok, bytes memory reason) = target.call(hookCall);
        assembly ("memory-safe") {
            if iszero(ok) { revert(add(reason, 32), mload(reason)) }
        }
    }

    /// @dev Calls from outside, so that `vm.expectRevert` covers the whole helper.
    function sendExternally(uint64 source, uint64 to, uint256 amount) external {
        send(source, to, amount);
    }

    function expectBadToken(RouteCustody.Mode mode, address token, uint8 decimals) private {
        vm.expectPartialRevert(RouteCustody.BadToken.selector);
        this.deployRouteOn(address(b.outbox), RouteCustody.Custody(mode, token, decimals, "", ""));
    }

    function lockOnAAndUseOnB(RouteCustody.Mode mode, address token) private {
        deployRoute(A, RouteCustody.Mode.Lock, address(a.token));
        deployRoute(B, mode, token);
        linkAll();
    }

    function useFiatToken() private returns (IFiatToken token) {
        token = deployFiatToken();
        lockOnAAndUseOnB(RouteCustody.Mode.FiatToken, address(token));
        token.configureMinter(address(routes[B]), 100e6);
    }

    function useXErc20() private returns (XErc20Model token) {
        token = new XErc20Model(18);
        lockOnAAndUseOnB(RouteCustody.Mode.XErc20, address(token));
        token.setLimits(address(routes[B]), 100 ether, 50 ether);
    }

    function checkRoundTrip(uint256 unit) private {
        move(A, B, 10 ether);
        assertEq(balanceOn(A, address(routes[A])), 10 ether);
        assertEq(balanceOn(B, ALICE), 10 * unit);
        send(B, A, 4 * unit);
        assertEq(supplyOn(B), 6 * unit);
        assertEq(balanceOn(B, address(routes[B])), 0);
        assertOk(relay(B, A));
        assertEq(balanceOn(A, BOB), 4 ether);
        assertEq(balanceOn(A, address(routes[A])), 6 ether);
    }

    /// @dev Sends from B, and lets the transfer expire on A.
    function expireOnA(uint256 amount) private returns (Transfer memory t) {
        t = sendAs(ALICE, Transfer(B, A, 0, amount, ALICE, BOB), uint64(time()));
        pass(1);
        relay(B, A);
    }

    function test_aNewTokenIsMintedAndBurnt() public {
        lockOnAAndUseOnB(RouteCustody.Mode.Erc7802, NATIVE);
        checkRoundTrip(1e6);
    }

    function test_openZeppelinsErc7802TokenIsMintedAndBurnt() public {
        Erc7802Token token = new Erc7802Token(24);
        lockOnAAndUseOnB(RouteCustody.Mode.Erc7802, address(token));
        send(A, B, 1 ether);
        assertEq(relay(A, B), Erc7802Token.NotABridge.selector);
        assertOk(refund(Transfer(A, B, 1, 1 ether, ALICE, BOB)));
        token.setBridge(address(routes[B]), true);
        checkRoundTrip(1e24);
    }

    function test_anXErc20TokenIsMintedAndBurnt() public {
        useXErc20();
        checkRoundTrip(1 ether);
    }

    function test_circlesTokenIsMintedAndBurnt() public {
        IFiatToken token = useFiatToken();
        checkRoundTrip(1e6);
        assertEq(token.minterAllowance(address(routes[B])), 90e6, "burning restores no allowance");
    }

    function test_circlesTokenIsLocked() public {
        IFiatToken token = deployFiatToken();
        token.configureMinter(address(this), 5e6);
        (bool ok,) = address(token).call(abi.encodeWithSignature("mint(address,uint256)", ALICE, 5e6));
        assertTrue(ok);
        deployRoute(A, RouteCustody.Mode.Lock, address(token));
        deployRoute(C, RouteCustody.Mode.Reserve, NATIVE);
        linkAll();
        vm.deal(address(routes[C]), 5 ether);
        move(A, C, 5e6);
        assertEq(ALICE.balance, 5 ether);
        send(C, A, 2 ether);
        assertOk(relay(C, A));
        assertEq(token.balanceOf(BOB), 2e6);
    }

    function test_theNativeTokenIsLocked() public {
        deployRoute(A, RouteCustody.Mode.Lock, NATIVE);
        deployRoute(B, RouteCustody.Mode.Erc7802, NATIVE);
        linkAll();
        vm.deal(ALICE, 10 ether);
        checkRoundTrip(1e6);
        assertEq(tryCall(A, 1, ""), RouteSuccession.NoReserve.selector);
    }

    function test_aTokenGoesDirectlyBetweenAnyTwoChains() public {
        deployUsualRoute();
        move(A, B, 10 ether);
        move(B, C, 7e6);
        move(C, A, 3 ether);
        move(A, C, 1 ether);
        move(C, B, 2 ether);
        move(B, A, 1e6);
        assertEq(supplyOn(B), 4e6);
        assertEq(ALICE.balance, 3 ether);
        assertEq(routes[C].circulating(), 3 ether);
        assertEq(balanceOn(A, address(routes[A])), 7 ether);
    }

    function testFuzz_dustStaysWithTheSender(uint8 decimals, uint256 amount) public {
        decimals = uint8(bound(decimals, 0, 34));
        amount = bound(amount, 1 ether, 1000 ether);
        Erc7802Token token = new Erc7802Token(decimals);
        lockOnAAndUseOnB(RouteCustody.Mode.Erc7802, address(token));
        token.setBridge(address(routes[B]), true);
        routes[B].setLimit(A, type(uint128).max, 1);
        move(A, B, amount);
        uint256 dust = decimals < 18 ? amount % 10 ** (18 - decimals) : 0;
        assertEq(balanceOn(A, ALICE), 1000 ether - amount + dust);
        assertEq(supplyOn(B) * 1 ether, (amount - dust) * 10 ** decimals);
        move(B, A, supplyOn(B));
        assertEq(balanceOn(A, ALICE), 1000 ether);
        assertEq(supplyOn(B), 0);
    }

    function test_nativeDustIsReturned() public {
        deployUsualRoute();
        move(A, C, 2 ether);
        send(C, B, 1 ether + 999);
        assertEq(ALICE.balance, 1 ether);
        assertOk(relay(C, B));
        assertEq(balanceOn(B, BOB), 1e6);
    }

    function test_dustAloneIsRefused() public {
        deployUsualRoute();
        vm.expectRevert(TokenRoute.NothingSent.selector);
        this.sendExternally(A, B, 1e12 - 1);
    }

    function test_anAmountThatOverflowsOnTheDestinationIsRefunded() public {
        Erc7802Token token = new Erc7802Token(36);
        lockOnAAndUseOnB(RouteCustody.Mode.Erc7802, address(token));
        token.setBridge(address(routes[B]), true);
        Transfer memory t = send(A, B, 1000 ether);
        assertEq(relay(A, B), bytes4(keccak256("SafeCastOverflowedUintDowncast(uint8,uint256)")));
        assertOk(refund(t));
        assertEq(balanceOn(A, ALICE), 1000 ether);
    }

    function test_onlyOneChainLocks() public {
        deployRoute(A, RouteCustody.Mode.Lock, address(a.token));
        vm.expectRevert(abi.encodeWithSelector(RouteLinks.SecondLock.selector, B));
        routes[A].link(B, BOB, 18, true, 0, 0);
        deployRoute(B, RouteCustody.Mode.Erc7802, NATIVE);
        routes[B].link(A, BOB, 18, true, 0, 0);
        vm.expectRevert(abi.encodeWithSelector(RouteLinks.SecondLock.selector, C));
        routes[B].link(C, BOB, 18, true, 0, 0);
    }

    function test_aModeNeedsItsKindOfToken() public {
        expectBadToken(RouteCustody.Mode.Reserve, address(b.token), 0);
        expectBadToken(RouteCustody.Mode.XErc20, NATIVE, 0);
        expectBadToken(RouteCustody.Mode.FiatToken, NATIVE, 0);
        expectBadToken(RouteCustody.Mode.Erc7802, NATIVE, 37);
    }

    function test_aReserveTakesBackOnlyWhatItHasPaid() public {
        deployUsualRoute();
        move(A, C, 2 ether);
        vm.deal(ALICE, 50 ether);
        vm.expectRevert(abi.encodeWithSelector(RouteCustody.NotBacked.selector, 2 ether + 1, 2 ether));
        this.sendExternally(C, A, 2 ether + 1);
        vm.stopPrank();
        Transfer memory t = sendAs(ALICE, Transfer(C, A, 0, 2 ether, ALICE, BOB), uint64(time()));
        assertEq(routes[C].circulating(), 0);
        pass(1);
        relay(C, A);
        assertOk(refund(t));
        assertEq(routes[C].circulating(), 2 ether);
    }

    function test_anEmptyReserveFailsATransferUntilItIsFunded() public {
        deployUsualRoute();
        vm.deal(address(routes[C]), 0);
        Transfer memory t = send(A, C, 1 ether);
        assertEq(relay(A, C), RouteCustody.PaymentFailed.selector);
        assertOk(refund(t));
        assertOk(tryCall(C, 1 ether, ""));
        assertEq(routes[C].circulating(), 0);
        move(A, C, 1 ether);
    }

    function test_aTokenWithAFeeIsRefused() public {
        HookToken token = lockHookToken();
        (hookTarget, hookCall) = (address(token), abi.encodeCall(token.crosschainBurn, (address(routes[A]), 1)));
        vm.expectRevert(abi.encodeWithSelector(RouteCustody.InexactTransfer.selector, 1 ether));
        this.sendExternally(A, B, 1 ether);
    }

    function test_aTokenCannotSendDuringItsDeposit() public {
        lockHookToken();
        // solhint-disable-next-line check-send-result
        (hookTarget, hookCall) = (address(routes[A]), abi.encodeCall(TokenRoute.send, (B, BOB, 1 ether, 0, ALICE)));
        vm.expectRevert(TokenRoute.Reentered.selector);
        this.sendExternally(A, B, 1 ether);
    }

    function lockHookToken() private returns (HookToken token) {
        token = new HookToken(18);
        token.mint(ALICE, 1 ether);
        token.setBridge(address(this), true);
        deployRoute(A, RouteCustody.Mode.Lock, address(token));
        deployRoute(B, RouteCustody.Mode.Erc7802, NATIVE);
        linkAll();
    }

    function test_xErc20BurnsNeedAnAllowanceAndTheBurningLimit() public {
        useXErc20();
        move(A, B, 60 ether);
        uint256 fee = routes[B].quote(A);
        hoax(ALICE, fee);
        vm.expectPartialRevert(IERC20Errors.ERC20InsufficientAllowance.selector);
        // solhint-disable-next-line check-send-result
        routes[B].send{value: fee}(A, BOB, 1 ether, 0, ALICE);
        vm.expectRevert(XErc20Model.IXERC20_NotHighEnoughLimits.selector);
        this.sendExternally(B, A, 51 ether);
    }

    function test_aTransferAboveTheMintingLimitIsRefunded() public {
        useXErc20();
        Transfer memory t = send(A, B, 101 ether);
        assertEq(relay(A, B), XErc20Model.IXERC20_NotHighEnoughLimits.selector);
        assertOk(refund(t));
        assertEq(balanceOn(A, ALICE), 1000 ether);
    }

    function test_aRefundWaitsForASpentMintingLimit() public {
        useXErc20();
        move(A, B, 100 ether);
        Transfer memory t = expireOnA(40 ether);
        assertOk(refund(t));
        assertEq(waitingAmount(B, 1), 40 ether);
        assertEq(tryRelease(B, 1), XErc20Model.IXERC20_NotHighEnoughLimits.selector);
        assertEq(tryReleaseOrCancel(B, 1), RoutePayouts.IsRefund.selector);
        assertEq(refund(t), RoutePayouts.StillWaiting.selector);
        pass(12 hours);
        assertOk(tryRelease(B, 1));
        assertEq(balanceOn(B, ALICE), 100 ether);
        assertState(B, t, RoutePayouts.State.Refunded);
    }

    function test_aRefundWaitsForCirclesMinterAllowance() public {
        IFiatToken token = useFiatToken();
        move(A, B, 100 ether);
        assertOk(refund(expireOnA(40e6)));
        assertEq(tryRelease(B, 1), FIAT_REFUSAL);
        token.configureMinter(address(routes[B]), 40e6);
        assertOk(tryRelease(B, 1));
        assertEq(balanceOn(B, ALICE), 100e6);
    }

    function test_aRefundToABlockedAccountStaysClaimable() public {
        IFiatToken token = useFiatToken();
        move(A, B, 10 ether);
        Transfer memory t = expireOnA(4e6);
        token.blacklist(ALICE);
        assertOk(refund(t));
        assertEq(tryRelease(B, 1), FIAT_REFUSAL);
        assertState(B, t, RoutePayouts.State.Sent);
        pass(400 days);
        token.unBlacklist(ALICE);
        assertOk(tryRelease(B, 1));
        assertEq(balanceOn(B, ALICE), 10e6);
    }

    function test_aTransferToABlockedAccountIsRefunded() public {
        useFiatToken().blacklist(BOB);
        Transfer memory t = send(A, B, 1 ether);
        assertEq(relay(A, B), FIAT_REFUSAL);
        assertOk(refund(t));
        assertEq(balanceOn(A, ALICE), 1000 ether);
    }

    function test_aDuePayoutThatTheTokenRefusesIsCancelledAndRefunded() public {
        IFiatToken token = useFiatToken();
        routes[B].setLimit(A, 1, 1e3);
        Transfer memory t = send(A, B, 1 ether);
        assertOk(relay(A, B));
        token.blacklist(BOB);
        assertEq(tryReleaseOrCancel(B, 1), RoutePayouts.NotReady.selector);
        pass(1000);
        assertEq(tryRelease(B, 1), FIAT_REFUSAL);
        cancelAsRecipient(B, 1);
        assertEq(waitingAmount(B, 1), 0);
        assertOk(refund(t));
        assertEq(balanceOn(A, ALICE), 1000 ether);
        assertEq(supplyOn(B), 0);
    }

    function test_aNativeRecipientThatRefusesFailsATransferEvenIfItWouldWait() public {
        deployUsualRoute();
        vm.etch(BOB, hex"60006000fd");
        send(A, C, 1 ether);
        assertEq(relay(A, C), RouteCustody.PaymentFailed.selector);
        routes[C].setPaused(A, true);
        send(A, C, 1 ether);
        assertEq(relay(A, C), RouteCustody.PaymentFailed.selector);
        assertEq(routes[C].delayedCount(), 0);
    }

    function test_aNativeSenderThatCouldNotBeRefundedIsRefused() public {
        deployUsualRoute();
        move(A, C, 1 ether);
        vm.etch(ALICE, hex"60006000fd");
        vm.expectRevert(abi.encodeWithSelector(RouteCustody.PaymentFailed.selector, ALICE));
        this.sendExternally(C, A, 1 ether);
    }
}
