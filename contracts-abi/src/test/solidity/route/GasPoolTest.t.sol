// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Entry} from "mallard/Types.sol";
import {FAILED} from "mallard/app/IMessageReceiver.sol";
import {FLAG_KEEP, IOutboxErrors} from "mallard/app/IOutbox.sol";
import {MallardApp} from "mallard/app/MallardApp.sol";
import {GasPool} from "mallard/route/GasPool.sol";
import {PoolWorld} from "./PoolWorld.sol";

contract GasPoolTest is PoolWorld {
    address private constant ALICE = address(0xa11ce);
    address private constant BOB = address(0xb0b);
    bytes private constant REVERTS = hex"60006000fd";

    function setUp() public override {
        super.setUp();
        deployPools();
    }

    function buyForBob(uint256 amount) private returns (Entry memory) {
        return buy(A, B, ALICE, BOB, amount);
    }

    function tryAsAlice(uint256 value, bytes memory data) private returns (bytes4 failure) {
        hoax(ALICE, value);
        (bool ok, bytes memory reason) = address(pools[A]).call{value: value}(data);
        if (!ok) return bytes4(reason);
    }

    function tryBuy(uint64 to, address recipient, uint256 amount, uint256 priceMax) private returns (bytes4 failure) {
        return tryAsAlice(10 ether, abi.encodeCall(GasPool.buy, (to, recipient, amount, priceMax)));
    }

    /// @dev Relays a purchase that must fail, and its answer, which precedes the bundle's receipt.
    function failAndAnswer(bytes4 reason) private returns (Entry memory answer) {
        assertEq(relay(A, B), reason);
        relay(B, A);
        return sentEntry(B, A, sentCount(B, A) - 1);
    }

    function test_aPurchaseIsPaidAndItsPriceIsHeldUntilThen() public {
        (uint256 price, uint256 fee) = pools[A].quote(B, 1 ether);
        assertEq(price, 2 ether);
        vm.expectEmit(address(pools[A]));
        emit GasPool.GasBought(B, 1, ALICE, BOB, 1 ether, price);
        assertEq(tryBuy(B, BOB, 1 ether, price), bytes4(0));
        assertEq(ALICE.balance, 10 ether - price - fee);
        assertEq(pools[A].held(), price);
        vm.expectRevert(abi.encodeWithSelector(GasPool.PoolTooSmall.selector, FUNDS + 1, FUNDS));
        pools[A].withdraw(owner, FUNDS + 1);
        assertEq(relay(A, B), bytes4(0));
        assertEq(BOB.balance, 1 ether);
        assertEq(pools[B].available(), FUNDS - 1 ether);
        relay(B, A);
        pools[A].withdraw(guardian, FUNDS + price);
        assertEq(guardian.balance, FUNDS + price);
    }

    function test_aPurchaseGetsAndPaysForTheGasOfItsDestination() public {
        (, uint256 defaultFee) = pools[A].quote(B, 1 ether);
        assertEq(buyForBob(1).gasLimit, 120_000);
        pools[A].setArrivalGas(B, 1_000_000);
        (, uint256 fee) = pools[A].quote(B, 1 ether);
        assertGt(fee, defaultFee);
        assertEq(buyForBob(1).gasLimit, 1_000_000);
        assertEq(ALICE.balance, 0, "the quote is exact");
        assertEq(pools[A].available(), FUNDS, "the sponsor pays no part of the fee");
        assertEq(pools[A].arrivalGas(C), 120_000);
        pools[A].setArrivalGas(B, 120_000);
        assertEq(pools[A].arrivalGas(B), 120_000);
    }

    function test_thePriceIsRoundedUp() public {
        pools[A].setOffer(B, 1, uint64(time()));
        (uint256 price,) = pools[A].quote(B, 1 ether + 1);
        assertEq(price, 2);
    }

    function test_aBadPurchaseIsRefused() public {
        assertEq(tryBuy(B, address(0), 1, ALL), GasPool.RecipientNotAllowed.selector);
        assertEq(tryBuy(B, address(pools[B]), 1, ALL), GasPool.RecipientNotAllowed.selector);
        assertEq(tryBuy(B, BOB, 0, ALL), GasPool.NothingSent.selector);
        assertEq(tryBuy(B, BOB, 1, 1), GasPool.PriceAbove.selector);
        assertEq(tryBuy(B, BOB, 1 ether + 1, ALL), GasPool.AbovePurchaseCap.selector);
        (uint256 price, uint256 fee) = pools[A].quote(B, 1);
        assertEq(tryAsAlice(price + fee - 1, abi.encodeCall(GasPool.buy, (B, BOB, 1, ALL))), GasPool.ValueTooLow.selector);
        vm.etch(ALICE, REVERTS);
        assertEq(tryAsAlice(price + fee, abi.encodeCall(GasPool.buy, (B, BOB, 1, ALL))), GasPool.PaymentFailed.selector);
    }

    function test_anOfferExpiresAndNeedsALink() public {
        pools[A].setOffer(7, 1, type(uint64).max);
        assertEq(tryBuy(7, BOB, 1, ALL), GasPool.NoOffer.selector);
        pools[A].setOffer(B, 1, uint64(time()));
        assertEq(tryBuy(B, BOB, 1, ALL), bytes4(0));
        pass(1);
        assertEq(tryBuy(B, BOB, 1, ALL), GasPool.NoOffer.selector);
    }

    function test_aPurchaseThatCannotBePaidIsRefunded() public {
        pools[B].setPaused(true);
        buyForBob(0.1 ether);
        failAndAnswer(GasPool.IsPaused.selector);
        pools[B].setPaused(false);
        pools[B].setCaps(A, 0.1 ether - 1, 1 ether);
        buyForBob(0.1 ether);
        failAndAnswer(GasPool.AbovePurchaseCap.selector);
        pools[B].setCaps(A, 1 ether, 1 ether);
        vm.etch(BOB, REVERTS);
        buyForBob(0.1 ether);
        failAndAnswer(GasPool.PaymentFailed.selector);
        assertEq(ALICE.balance, 0.6 ether);
        assertEq(pools[A].held(), 0);
        assertEq(pools[A].available(), FUNDS);
        assertEq(pools[B].leftToday(A, false), 1 ether, "failures use none of the cap");
    }

    function test_aPayoutTakesNoHeldPrice() public {
        pools[B].withdraw(owner, FUNDS);
        buy(B, C, ALICE, BOB, 1 ether);
        buyForBob(1 ether);
        failAndAnswer(GasPool.PoolTooSmall.selector);
        assertEq(address(pools[B]).balance, 2 ether);
    }

    function test_theDailyCapRenewsAtMidnightForEachChain() public {
        vm.warp((time() / 1 days + 1) * 1 days - 1);
        pools[A].setCaps(B, PURCHASE_MAX, 3 * DAILY_MAX);
        for (uint256 i = 0; i < 5; i++) buyForBob(1 ether);
        buyForBob(1);
        assertEq(relay(A, B), GasPool.AboveDailyCap.selector);
        assertEq(BOB.balance, 5 ether);
        assertEq(pools[B].leftToday(C, false), DAILY_MAX);
        assertEq(pools[B].leftToday(A, true), DAILY_MAX);
        pools[B].setCaps(A, 1 ether, 1 ether);
        assertEq(pools[B].leftToday(A, false), 0, "a lower cap");
        pass(1);
        buyForBob(1 ether);
        assertEq(relay(A, B), bytes4(0));
    }

    function test_aPurchaseThatCouldNotBeRefundedIsRefused() public {
        pools[B].setPaused(true);
        buyForBob(1 ether);
        failAndAnswer(GasPool.IsPaused.selector);
        buyForBob(1 ether);
        assertEq(pools[A].refundRoom(B), 1 ether, "one price is refunded, and one is held");
        assertEq(pools[A].refundRoom(C), DAILY_MAX);
        assertEq(tryBuy(B, BOB, 0.5 ether + 1, ALL), GasPool.AboveRefundLimit.selector);
        pools[B].setPaused(false);
        relay(A, B);
        relay(B, A);
        assertEq(pools[A].refundRoom(B), 3 ether, "a success frees its price");
    }

    function test_aBuyerThatRefusesItsRefundBlocksNoLaterSale() public {
        pools[B].setPaused(true);
        buyForBob(1 ether);
        // This code reverts with 200,000 bytes, which the pool must not copy.
        vm.etch(ALICE, hex"62030d406000fd");
        failAndAnswer(GasPool.IsPaused.selector);
        assertEq(pools[A].owed(ALICE), 2 ether);
        pass(1 days);
        assertEq(pools[A].refundRoom(B), DAILY_MAX);
        assertEq(pools[A].available(), FUNDS, "the sponsor cannot take the refund");
        vm.etch(ALICE, "");
        pools[A].claimRefund(ALICE);
        pools[A].claimRefund(ALICE);
        assertEq(ALICE.balance, 2 ether);
        assertEq(pools[A].held(), 0);
    }

    function test_aRefundAboveALoweredDailyCapIsRetriedLater() public {
        pools[B].setPaused(true);
        Entry memory answer;
        pools[A].setCaps(B, PURCHASE_MAX, 2 * DAILY_MAX);
        for (uint256 i = 0; i < 3; i++) {
            buyForBob(1 ether);
            if (i == 2) pools[A].setCaps(B, PURCHASE_MAX, DAILY_MAX);
            answer = failAndAnswer(GasPool.IsPaused.selector);
        }
        assertEq(ALICE.balance, 4 ether);
        assertEq(pools[A].held(), 2 ether);
        assertEq(retryKept(B, A, answer), GasPool.AboveDailyCap.selector);
        pass(1 days);
        assertEq(retryKept(B, A, answer), bytes4(0));
        assertEq(ALICE.balance, 6 ether);
    }

    function test_aPauseStopsSalesAndRefunds() public {
        buyForBob(1 ether);
        pools[A].setPaused(true);
        pools[B].setPaused(true);
        Entry memory answer = failAndAnswer(GasPool.IsPaused.selector);
        assertEq(retryKept(B, A, answer), GasPool.IsPaused.selector);
        assertEq(tryBuy(B, BOB, 1, ALL), GasPool.IsPaused.selector);
        pools[A].setPaused(false);
        assertEq(retryKept(B, A, answer), bytes4(0));
        assertEq(ALICE.balance, 12 ether);
    }

    function test_aForgedAnswerRefundsOnlyARealPurchaseOnce() public {
        Entry memory e = buyForBob(1 ether);
        forge(B, A, answerTo(e, FAILED));
        forge(B, A, answerTo(e, FAILED));
        e = buyForBob(1 ether);
        e.payload = abi.encode(BOB, 1 ether, BOB, 2 ether);
        forge(B, A, answerTo(e, FAILED));
        assertEq(ALICE.balance, 2 ether);
        assertEq(BOB.balance, 0);
        assertEq(pools[A].held(), 2 ether);
    }

    function test_onlyThePeersPurchasesArePaid() public {
        assertEq(forge(C, B, forgedPurchase(A, B, BOB, 1)), MallardApp.NotFromPeer.selector);
    }

    function test_aKeptForgeryIsNotPaidOnceItsSetHasExpired() public {
        pass(10 days);
        Entry memory e = forgedPurchase(A, B, BOB, 1);
        (e.flags, e.gasLimit) = (FLAG_KEEP, 10_000);
        forge(A, B, e);
        vm.warp(b.inbox.tableEnd(A) + 1);
        assertEq(retryKept(A, B, e), GasPool.RemoteSetExpired.selector);
    }

    function test_onlyTheSponsorConfiguresAndAnyAccountFunds() public {
        bytes[7] memory calls = [
            abi.encodeCall(GasPool.setSponsor, (ALICE)),
            abi.encodeCall(GasPool.link, (7, ALICE)),
            abi.encodeCall(GasPool.setOffer, (B, 0, 0)),
            abi.encodeCall(GasPool.setCaps, (B, 0, 0)),
            abi.encodeCall(GasPool.setArrivalGas, (B, 200_000)),
            abi.encodeCall(GasPool.setPaused, (true)),
            abi.encodeCall(GasPool.withdraw, (ALICE, 1))
        ];
        for (uint256 i = 0; i < 7; i++) assertEq(tryAsAlice(0, calls[i]), GasPool.OnlySponsor.selector);
        assertEq(tryAsAlice(5, ""), bytes4(0));
        assertEq(pools[A].available(), FUNDS + 5);
        pools[A].setSponsor(ALICE);
        for (uint256 i = 0; i < 7; i++) assertEq(tryAsAlice(0, calls[i]), bytes4(0));
    }

    function test_badSettingsAreRefused() public {
        GasPool pool = pools[A];
        vm.expectRevert(GasPool.SponsorMissing.selector);
        pool.setSponsor(address(0));
        vm.expectPartialRevert(GasPool.BadPeer.selector);
        pool.link(B, ALICE);
        vm.expectPartialRevert(GasPool.BadPeer.selector);
        pool.link(7, address(0));
        vm.expectPartialRevert(GasPool.BadCaps.selector);
        pool.setCaps(B, 2, 1);
        vm.expectPartialRevert(IOutboxErrors.GasLimitOutside.selector);
        pool.setArrivalGas(B, 119_999);
        vm.expectPartialRevert(IOutboxErrors.GasLimitOutside.selector);
        pool.setArrivalGas(B, 1_000_001);
        vm.expectPartialRevert(GasPool.RecipientNotAllowed.selector);
        pool.withdraw(address(0), 1);
    }
}
