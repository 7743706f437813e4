// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC7802} from "@openzeppelin/contracts/interfaces/draft-IERC7802.sol";
import {CommonBase} from "forge-std/Base.sol";
import {BridgedToken} from "mallard/BridgedToken.sol";
import {Entry} from "mallard/Types.sol";
import {EXPIRED, IMessageReceiver, IReceiptReceiver} from "mallard/app/IMessageReceiver.sol";
import {GasPool} from "mallard/route/GasPool.sol";
import {RouteCustody} from "mallard/route/RouteCustody.sol";
import {FiatTokens} from "./FiatTokens.sol";
import {XErc20Model} from "./IssuerTokens.sol";
import {RouteWorld} from "./RouteWorld.sol";

/// Each call from these tests is a transaction of its own, so storage is as cold as on a chain. `-vv` prints the figures.
/// forge-config: default.isolate = true
/// forge-config: berlin.isolate = true
contract RouteGasTest is RouteWorld, FiatTokens {
    /// @dev A new storage slot: the destination's record of a transfer.
    uint256 private constant RECORD_GAS = 22_100;
    /// @dev The share of each budget that the worst case must leave unused, in percent.
    uint256 private constant MARGIN_PERCENT = 10;

    uint256 private deliveryGas;
    bool private isOf050;

    function setUp() public override {
        super.setUp();
        deployUsualRoute();
    }

    function shippedCode(string memory name) internal view override returns (bytes memory) {
        return isOf050 ? releasedCode("0.5.0", name) : super.shippedCode(name);
    }

    function afterDelivery() internal override {
        deliveryGas = vm.lastCallGas().gasTotalUsed;
    }

    function test_aTransferCostsNoMoreThanTheTokenBridges() public {
        a.bridge.setLimit(address(a.token), B, UNLIMITED, 1);
        b.bridge.setLimit(address(b.otherToken), A, UNLIMITED, 1);
        vm.startPrank(ALICE);
        a.token.approve(address(a.bridge), ALL);
        a.token.approve(address(routes[A]), ALL);
        vm.stopPrank();
        // The first transfers fill each counter and balance, so the second ones show the steady state.
        for (uint256 i = 0; i < 2; i++) {
            compare(A, B, 10, i == 1);
            compare(B, A, 1, i == 1);
        }
    }

    function test_aTransferCostsNoMoreThanOnARouteOf050() public {
        uint256[8] memory present = measureTransfers();
        isOf050 = true;
        uint256[8] memory released = measureTransfers();
        for (uint256 i = 0; i < present.length; i++) {
            emit log_named_string("now and in 0.5.0", string.concat(vm.toString(present[i]), " ", vm.toString(released[i])));
        }
        for (uint256 i = 0; i < present.length; i++) assertLe(present[i], released[i]);
    }

    /// Measures all transactions of a transfer in each direction: paid at once, delayed, paid at once under a verifier, and
    /// confirmed by one.
    function measureTransfers() private returns (uint256[8] memory gas) {
        uint256 state = vm.snapshotState();
        relink(RouteCustody.Mode.Erc7802, NATIVE);
        move(A, B, 100 ether);
        vm.prank(ALICE);
        a.token.approve(address(routes[A]), ALL);
        for (uint256 i = 0; i < gas.length; i++) {
            (uint64 source, uint64 to) = i % 2 == 0 ? (A, B) : (B, A);
            for (uint64 chain = A; chain <= B; chain++) {
                uint128 one = uint128(10 ** routes[chain].decimals());
                setVerifier(chain, i < 4 ? address(0) : VERIFIER);
                routes[chain].setLimit(A + B - chain, [10 * one, 1, 10 * one, 0][i / 2], one);
            }
            // The first transfer fills each counter.
            measureTransfer(source, to);
            gas[i] = measureTransfer(source, to);
        }
        vm.revertToState(state);
    }

    function measureTransfer(uint64 source, uint64 to) private returns (uint256 gas) {
        uint256 id = routes[to].delayedCount() + 1;
        gas = sendByRoute(source, to, 1) + deliverAlone(source, to);
        if (routes[to].delayedCount() < id) return gas;
        if (routes[to].verifier() != address(0)) {
            confirmAs(VERIFIER, to, id, routes[to].causeOf(id));
            gas += vm.lastCallGas().gasTotalUsed;
        }
        assertOk(tryRelease(to, id));
        gas += vm.lastCallGas().gasTotalUsed;
    }

    function compare(uint64 source, uint64 to, uint256 tokens, bool isChecked) private {
        (uint256 bridgeSend, uint256 bridgeDelivery) = (sendByBridge(source, to, tokens), deliverAlone(source, to));
        (uint256 routeSend, uint256 routeDelivery) = (sendByRoute(source, to, tokens), deliverAlone(source, to));
        if (!isChecked) return;
        uint256 tokenGas = extraTokenGas(source == A);
        emit log_named_uint("TokenBridge: send", bridgeSend);
        emit log_named_uint("TokenBridge: delivery", bridgeDelivery);
        emit log_named_uint("route: send", routeSend);
        emit log_named_uint("route: delivery", routeDelivery);
        emit log_named_uint("RouteToken's gas above the wrapped token's", tokenGas);
        assertLe(routeSend + routeDelivery, bridgeSend + bridgeDelivery + tokenGas + RECORD_GAS);
    }

    function sendByBridge(uint64 source, uint64 to, uint256 tokens) private returns (uint256 gas) {
        address token = source == A ? address(a.token) : address(b.otherToken);
        uint256 fee = sideOf(source).bridge.quote(to, 0, 0);
        vm.deal(ALICE, 1 ether);
        vm.prank(ALICE, ALICE);
        // solhint-disable-next-line check-send-result
        sideOf(source).bridge.send{value: fee}(token, to, ALICE, tokens * 1 ether, 0, 0, "", ALICE);
        return vm.lastCallGas().gasTotalUsed;
    }

    function sendByRoute(uint64 source, uint64 to, uint256 tokens) private returns (uint256 gas) {
        (uint256 fee, uint256 amount) = (routes[source].quote(to), tokens * 10 ** routes[source].decimals());
        vm.deal(ALICE, 1 ether);
        vm.prank(ALICE, ALICE);
        // solhint-disable-next-line check-send-result
        routes[source].send{value: fee}(to, ALICE, amount, 0, ALICE);
        return vm.lastCallGas().gasTotalUsed;
    }

    /// Also delivers the receipt, which would otherwise join the next transfer's bundle. A minute then passes, so that the next
    /// transfer changes the time of the limit's bucket.
    function deliverAlone(uint64 source, uint64 to) private returns (uint256 gas) {
        assertOk(relay(source, to));
        gas = deliveryGas;
        relay(to, source);
        pass(1 minutes);
    }

    /// Both lock the same token, so only the mint or the burn differs.
    function extraTokenGas(bool isMint) private returns (uint256) {
        IERC7802 token = IERC7802(routes[B].token());
        BridgedToken wrapped = b.otherToken;
        vm.prank(address(routes[B]));
        isMint ? token.crosschainMint(ALICE, 1) : token.crosschainBurn(ALICE, 1);
        uint256 gas = vm.lastCallGas().gasTotalUsed;
        vm.prank(address(b.bridge));
        isMint ? wrapped.mint(ALICE, 1) : wrapped.burn(ALICE, 1);
        return gas - vm.lastCallGas().gasTotalUsed;
    }

    function test_theBudgetCoversAFirstDelayedPayout() public {
        routes[B].setLimit(A, 1, 5);
        checkArrival("a first delayed payout", send(A, B, 1 ether));
        assertEq(waitingAmount(B, 1), 1e6);
    }

    function test_theBudgetCoversAFirstDelayedNativePayout() public {
        routes[C].setLimit(A, 1, 1e13);
        checkArrival("a first delayed native payout", send(A, C, 1 ether));
        assertEq(waitingAmount(C, 1), 1 ether);
    }

    function test_theBudgetCoversAFirstNativePayout() public {
        checkArrival("a reserve's first payout, to a new account", send(A, C, 1 ether));
        assertEq(BOB.balance, 1 ether);
    }

    function test_theBudgetCoversReplacingAVoidPayout() public {
        routes[C].setLimit(A, 1, 1e13);
        Transfer memory t = send(A, C, 1 ether);
        assertOk(forge(A, C, transferEntry(t)));
        rewind(A, C);
        checkArrival("a delayed payout that replaces a void one", t);
        assertEq(waitingAmount(C, 2), 1 ether);
    }

    function test_theBudgetCoversCirclesFirstMint() public {
        useFiatToken();
        checkArrival("Circle's first mint", send(A, B, 1 ether));
        assertEq(balanceOn(B, BOB), 1e6);
    }

    function test_theBudgetCoversAFirstXErc20Mint() public {
        XErc20Model token = new XErc20Model(18);
        relink(RouteCustody.Mode.XErc20, address(token));
        token.setLimits(address(routes[B]), 10 ether, 10 ether);
        checkArrival("the xERC20 model's first mint", send(A, B, 1 ether));
        assertEq(balanceOn(B, BOB), 1 ether);
    }

    /// A refund that lacks gas waits instead of failing, so this checks that it is paid.
    function test_theBudgetCoversCirclesRefundAtOnce() public {
        useFiatToken();
        move(A, B, 1 ether);
        checkRefund("Circle's refund", expired(B, A, 1e6, ALICE));
        assertEq(balanceOn(B, ALICE), 1e6);
    }

    function test_theBudgetCoversARefundThatUsesUpItsGasAndWaits() public {
        move(A, C, 1 ether);
        Transfer memory t = expired(C, A, 1 ether, BOB);
        vm.etch(BOB, hex"fe");
        checkRefund("a refund that uses up its gas, and waits", t);
        assertEq(waitingAmount(C, 1), 1 ether);
    }

    function test_theLeastGasOfAReleaseCoversCirclesFirstMint() public {
        useFiatToken();
        routes[B].setLimit(A, 1, 1e6);
        send(A, B, 1 ether);
        relay(A, B);
        pass(1);
        uint256 budget = routes[B].RELEASE_GAS();
        vm.prank(BOB, BOB);
        routes[B].release(1);
        emit log_named_uint("the transaction that releases Circle's first mint", vm.lastCallGas().gasTotalUsed);
        assertLe(vm.lastCallGas().gasTotalUsed, budget * (100 - MARGIN_PERCENT) / 100);
    }

    function test_theBudgetsCoverAPoolsFirstPayoutAndRefund() public {
        GasPool seller = GasPool(payable(deployShipped("GasPool", abi.encode(a.outbox, this))));
        GasPool payer = GasPool(payable(deployShipped("GasPool", abi.encode(b.outbox, this))));
        seller.link(B, address(payer));
        seller.setCaps(B, 1 ether, 1 ether);
        seller.setOffer(B, 1 ether, type(uint64).max);
        payer.link(A, address(seller));
        payer.setCaps(A, 1 ether, 1 ether);
        vm.deal(address(payer), 1 ether);
        (uint256 price, uint256 fee) = seller.quote(B, 1 ether);
        vm.deal(ALICE, price + fee);
        vm.prank(ALICE);
        Entry memory e = sentEntry(A, B, seller.buy{value: price + fee}(B, BOB, 1 ether, price));
        checkMessage("a pool's first payout, to a new account", A, B, e);
        assertEq(BOB.balance, 1 ether);
        bytes memory data = abi.encodeCall(IReceiptReceiver.onReceipt, (B, e.index, EXPIRED, new bytes(256), e.payload));
        checkBudget("a pool's first refund", A, address(seller), data, a.inbox.RECEIPT_GAS());
        assertEq(ALICE.balance, price);
    }

    function useFiatToken() private {
        relink(RouteCustody.Mode.FiatToken, address(deployFiatToken()));
        (bool ok,) = routes[B].token().call(abi.encodeWithSignature("configureMinter(address,uint256)", routes[B], 1e12));
        assertTrue(ok);
    }

    function relink(RouteCustody.Mode mode, address token) private {
        deployRoute(A, RouteCustody.Mode.Lock, address(a.token));
        deployRoute(B, mode, token);
        delete routes[C];
        linkAll();
    }

    function expired(uint64 source, uint64 to, uint256 amount, address refundTo) private returns (Transfer memory t) {
        t = sendAs(ALICE, Transfer(source, to, 0, amount, refundTo, BOB), uint64(time()));
        pass(1);
        relay(source, to);
    }

    function checkArrival(string memory name, Transfer memory t) private {
        checkMessage(name, t.source, t.to, sentEntry(t.source, t.to, t.index));
    }

    function checkRefund(string memory name, Transfer memory t) private {
        assertOk(tryReject(t));
        checkMessage(name, t.to, t.source, sentEntry(t.to, t.source, sentCount(t.to, t.source)));
    }

    function checkMessage(string memory name, uint64 source, uint64 to, Entry memory e) private {
        bytes memory data = abi.encodeCall(IMessageReceiver.onMessageDelivered, (source, e.index, e.sender, e.payload));
        checkBudget(name, to, e.recipient, abi.encodePacked(data, hashOf(source, to, e)), e.gasLimit);
    }

    /// Makes the Inbox's call with the margin taken off its gas. The Inbox's own storage is cold too, unlike in a delivery.
    function checkBudget(string memory name, uint64 chain, address target, bytes memory data, uint256 budget) private {
        GasMeter meter = new GasMeter();
        uint256 used = meter.measure(address(sideOf(chain).inbox), target, data, budget * (100 - MARGIN_PERCENT) / 100);
        emit log_named_string(name, string.concat(vm.toString(used), " of ", vm.toString(budget)));
    }
}

/// Calls from inside a transaction, so that the call's gas has no intrinsic cost taken from it.
contract GasMeter is CommonBase {
    function measure(address caller, address target, bytes memory data, uint256 gas) external returns (uint256 used) {
        vm.prank(caller);
        (bool ok,) = target.call{gas: gas}(data);
        require(ok, "the budget does not suffice");
        return vm.lastCallGas().gasTotalUsed;
    }
}
