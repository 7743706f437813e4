// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Entry} from "mallard/Types.sol";
import {FLAG_KEEP} from "mallard/app/IOutbox.sol";
import {GasPool} from "mallard/route/GasPool.sol";
import {Campaign} from "../Campaign.sol";
import {HookAccount, IPaymentHook} from "./Callbacks.sol";
import {PoolWorld} from "./PoolWorld.sol";

/// Whatever forgers send, a pool pays at most its daily cap for each other chain, and refunds at most as much again. Each purchase
/// has its own buyer, and each stream one recipient. None of them spends, so the checks read their balances.
contract GasPoolInvariant is Campaign, PoolWorld, IPaymentHook {
    struct Purchase {
        uint64 source;
        uint64 to;
        uint64 index;
        address buyer;
        uint256 price;
    }

    /// @dev An entry that the Inbox may have kept.
    struct Kept {
        uint256 stream;
        Entry entry;
    }

    /// @dev The validator sets last 30 days.
    uint256 private constant RUN_SECONDS = 25 days;

    Purchase[] private purchases;
    Kept[] private kept;
    HookAccount private account;
    uint256 private nonce;
    uint256 private runEnd;
    bool private isRefusing;
    /// @dev The sponsor's deposits less its withdrawals.
    mapping(uint64 chain => int256) private funded;
    /// @dev All that a stream's entries had paid and refunded when the current UTC day began.
    uint256[6] private paidBefore;
    uint256[6] private refundedBefore;

    function setUp() public override {
        super.setUp();
        deployPools();
        account = new HookAccount();
        for (uint64 chain = A; chain <= C; chain++) funded[chain] = int256(FUNDS);
        for (uint256 stream = 0; stream < 6; stream++) vm.etch(recipientOf(stream), address(account).code);
        runEnd = time() + RUN_SECONDS;
        addAction(this.buyGas.selector, 6);
        addAction(this.deliver.selector, 4);
        addAction(this.forgePurchases.selector, 3);
        addAction(this.forgeAnswers.selector, 3);
        addAction(this.retryAll.selector, 2);
        addAction(this.wait.selector, 2);
        addAction(this.disturb.selector, 2);
        addAction(this.moveFunds.selector, 1);
        addAction(this.recover.selector, 1);
    }

    function required() internal pure override returns (string memory) {
        return "buy,payout,refund,forge a purchase,forge an answer,daily cap reached,retry,withdraw,rewind,re-entered purchase";
    }

    function beforeAction() internal override {
        vm.recordLogs();
    }

    function afterAction() internal override {
        readLogs();
    }

    function buyGas(uint256 seed) external action {
        for (uint256 i = draw(seed, "count", 3); i < 3; i++) recordIf(tryBuy(draw(seed, "stream", 6), seed ^ i), "buy");
    }

    function deliver(uint256 seed) external action {
        for (uint256 stream = 0; stream < 6; stream++) {
            (uint64 source, uint64 to) = streamAt(stream);
            if (draw(seed, bytes32(stream), 2) == 0) relay(source, to);
        }
    }

    function forgePurchases(uint256 seed) external action {
        uint256 stream = draw(seed, "stream", 6);
        (uint64 source, uint64 to) = streamAt(stream);
        for (uint256 i = draw(seed, "count", 6); i < 6; i++) {
            Entry memory e = forgedPurchase(source, to, recipientOf(stream), draw(seed, bytes32(i), 3 ether));
            bool isKept = draw(seed ^ i, "kept", 4) == 0;
            (e.gasLimit, e.flags) = (uint32((isKept ? 1_000 : 1_000_000) + ++nonce), isKept ? FLAG_KEEP : 0);
            uint256 before = recipientOf(stream).balance;
            recordIf(forge(source, to, e) == GasPool.AboveDailyCap.selector, "daily cap reached");
            assertLe(recipientOf(stream).balance - before, PURCHASE_MAX, "the purchase cap bounds a payout");
            if (isKept) kept.push(Kept(stream, e));
        }
        record("forge a purchase");
    }

    /// @dev Reports an outcome for each purchase of one stream, including those that already have one.
    function forgeAnswers(uint256 seed) external action {
        if (purchases.length == 0) return;
        Purchase memory chosen = purchases[draw(seed, "purchase", purchases.length)];
        for (uint256 i = purchases.length; i > 0; i--) {
            Purchase memory p = purchases[i - 1];
            if (p.source != chosen.source || p.to != chosen.to) continue;
            Entry memory e = answerTo(sentEntry(p.source, p.to, p.index), uint8(1 + draw(seed, bytes32(i), 3)));
            e.gasLimit = uint32(++nonce);
            forge(p.to, p.source, e);
            if (pools[p.source].isUnderWay(p.to, p.index)) kept.push(Kept(streamOf(p.to, p.source), e));
        }
        record("forge an answer");
    }

    function retryAll() external action {
        for (uint256 i = 0; i < kept.length; i++) {
            (uint64 source, uint64 to) = streamAt(kept[i].stream);
            recordIf(retryKept(source, to, kept[i].entry) == 0, "retry");
        }
    }

    function wait(uint256 seed) external action {
        uint256 day = time() / 1 days;
        if (time() < runEnd) pass(draw(seed, "seconds", 1 days));
        startDayUnless(day);
    }

    /// @dev Pauses a pool or lets all accounts refuse payments, or ends both.
    function disturb(uint256 seed) external action {
        uint256 kind = draw(seed, "kind", 8);
        for (uint64 chain = A; chain <= C; chain++) pools[chain].setPaused(kind == chain - A);
        isRefusing = kind == 3;
    }

    /// @dev The sponsor takes all that a pool lets it take, and pays in half of the first funds.
    function moveFunds(uint256 seed) external action {
        uint64 chain = A + uint64(draw(seed, "chain", 3));
        uint256 amount = pools[chain].available();
        pools[chain].withdraw(guardian, amount);
        assertEq(address(pools[chain]).balance, pools[chain].held(), "a withdrawal leaves the held prices");
        Address.sendValue(payable(pools[chain]), FUNDS / 2);
        funded[chain] += int256(FUNDS / 2) - int256(amount);
        record("withdraw");
    }

    function recover() external action {
        uint256 day = time() / 1 days;
        for (uint256 stream = 0; stream < 6; stream++) {
            (uint64 source, uint64 to) = streamAt(stream);
            if (!isDiverged(source, to)) continue;
            rewind(source, to);
            record("rewind");
        }
        startDayUnless(day);
    }

    /// @inheritdoc IPaymentHook
    /// @dev Buys again from the pool that pays, if the payment has enough gas for that.
    function onPayment(address to) external {
        require(!isRefusing, "refused");
        for (uint256 stream = 0; stream < 6; stream++) {
            if (to != recipientOf(stream) || gasleft() < 800_000) continue;
            (uint64 source, uint64 chain) = streamAt(stream);
            recordIf(tryBuy(streamOf(chain, source), nonce), "re-entered purchase");
        }
    }

    function invariant_theCapsBoundTheSponsorsLoss() public view {
        int256[3] memory expected = [funded[A], funded[B], funded[C]];
        uint256[3] memory held;
        uint256[6] memory refundable;
        for (uint256 i = 0; i < purchases.length; i++) {
            Purchase storage p = purchases[i];
            assertTrue(p.buyer.balance == 0 || p.buyer.balance == p.price, "a purchase is refunded once");
            expected[p.source - A] += int256(p.price - p.buyer.balance);
            held[p.source - A] += pools[p.source].owed(p.buyer);
            if (!pools[p.source].isUnderWay(p.to, p.index)) continue;
            held[p.source - A] += p.price;
            refundable[streamOf(p.to, p.source)] += p.price;
        }
        (uint256[6] memory paid, uint256[6] memory refunded) = totals();
        for (uint256 stream = 0; stream < 6; stream++) {
            assertLe(paid[stream] - paidBefore[stream], DAILY_MAX, "the daily cap bounds the payouts");
            uint256 refunds = refunded[stream] - refundedBefore[stream] + refundable[stream];
            assertLe(refunds, DAILY_MAX, "the daily cap bounds the refunds, and covers each open purchase");
            (, uint64 to) = streamAt(stream);
            expected[to - A] -= int256(paid[stream]);
        }
        for (uint64 chain = A; chain <= C; chain++) {
            assertEq(int256(address(pools[chain]).balance), expected[chain - A], "a pool pays nothing else");
            assertEq(pools[chain].held(), held[chain - A], "a pool holds the price of each open purchase");
        }
    }

    function afterRun() internal override {
        (uint256[6] memory paid, uint256[6] memory refunded) = totals();
        for (uint256 stream = 0; stream < 6; stream++) {
            recordIf(paid[stream] != 0, "payout");
            recordIf(refunded[stream] != 0, "refund");
        }
    }

    function tryBuy(uint256 stream, uint256 seed) private returns (bool ok) {
        (uint64 source, uint64 to) = streamAt(stream);
        uint256 amount = 1 ether - draw(seed, "amount", 0.5 ether);
        (bool isOffered, bytes memory quoted) = address(pools[source]).staticcall(abi.encodeCall(GasPool.quote, (to, amount)));
        if (!isOffered) return false;
        (uint256 price, uint256 fee) = abi.decode(quoted, (uint256, uint256));
        address buyer = address(uint160(0xacc000000 + ++nonce));
        vm.etch(buyer, address(account).code);
        bytes memory data = abi.encodeCall(GasPool.buy, (to, recipientOf(stream), amount, price));
        (ok, data) = buyer.call{value: price + fee}(abi.encodeCall(account.execute, (address(pools[source]), price + fee, data)));
        if (ok) purchases.push(Purchase(source, to, abi.decode(abi.decode(data, (bytes)), (uint64)), buyer, price));
    }

    function startDayUnless(uint256 day) private {
        if (time() / 1 days != day) (paidBefore, refundedBefore) = totals();
    }

    /// @dev Returns all that each stream's entries have paid and refunded.
    function totals() private view returns (uint256[6] memory paid, uint256[6] memory refunded) {
        for (uint256 stream = 0; stream < 6; stream++) paid[stream] = recipientOf(stream).balance;
        for (uint256 i = 0; i < purchases.length; i++) {
            Purchase storage p = purchases[i];
            refunded[streamOf(p.to, p.source)] += p.buyer.balance + pools[p.source].owed(p.buyer);
        }
    }

    function recipientOf(uint256 stream) private pure returns (address) {
        return address(uint160(0xb0b000 + stream));
    }
}
