// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Vm} from "forge-std/Vm.sol";
import {BridgedToken} from "mallard/BridgedToken.sol";
import {Guarded} from "mallard/Guarded.sol";
import {Inbox} from "mallard/Inbox.sol";
import {TokenBridge} from "mallard/TokenBridge.sol";
import {TokenDirectory} from "mallard/TokenDirectory.sol";
import {TokenPayouts} from "mallard/TokenPayouts.sol";
import {Transfer, TransferPayload} from "mallard/TransferPayload.sol";
import {Certificate, Entry} from "mallard/Types.sol";
import {Recorder} from "./Receivers.sol";
import {BlockingToken, Bomb, FeeToken, HookToken, PickyWallet, Refuser, Router, Thief} from "./TokenReceivers.sol";
import {TokenWorld} from "./TokenWorld.sol";

/// [DLV-4] Tokens cross, come back when they can't arrive, and are never more or fewer than before.
contract TokenBridgeTest is TokenWorld {
    function sendToken(address to, uint256 amount, bytes memory data) private {
        transfer(a, alice, address(a.token), to, amount, 0, data);
    }

    function sendCoin(address to, uint256 amount) private {
        transfer(a, alice, COIN, to, amount);
    }

    function sendBack(BridgedToken token, address from, address to, uint256 amount) private {
        transfer(b, from, address(token), to, amount);
    }

    // --- there and back ---

    function testFuzz_tokenCrossesAndComesHome(uint256 amount) public {
        amount = bound(amount, 1, 1000 ether);
        sendToken(bob, amount, "");
        settle();
        assertEq(b.otherToken.balanceOf(bob), amount);
        assertEq(b.otherToken.totalSupply(), amount);
        assertEq(a.token.balanceOf(address(a.bridge)), amount);
        assertEq(a.bridge.escrowed(address(a.token), B), amount);
        sendBack(b.otherToken, bob, alice, amount);
        settle();
        assertEq(b.otherToken.totalSupply(), 0);
        assertEq(a.token.balanceOf(alice), 1000 ether);
        assertEq(a.bridge.escrowed(address(a.token), B), 0);
    }

    function testFuzz_coinCrossesAndComesHome(uint256 amount) public {
        amount = bound(amount, 1, 1000 ether);
        sendCoin(bob, amount);
        settle();
        assertEq(b.otherCoin.balanceOf(bob), amount);
        assertEq(alice.balance, 1000 ether - amount);
        sendBack(b.otherCoin, bob, alice, amount);
        settle();
        assertEq(alice.balance, 1000 ether);
        assertEq(address(a.bridge).balance, 0);
    }

    function test_callFollowsTheTokens() public {
        Recorder recorder = new Recorder();
        sendToken(address(recorder), 5 ether, "do it");
        settle();
        assertEq(recorder.tokensReceived(), 5 ether);
        assertEq(recorder.lastSender(), alice);
        assertEq(b.otherToken.balanceOf(address(recorder)), 5 ether);
    }

    function test_tokenThatTakesAFeeIsCountedByWhatArrives() public {
        FeeToken token = new FeeToken();
        token.mint(alice, 100 ether);
        a.bridge.registerHome(address(token));
        address twin = b.bridge.registerWrapped(A, address(token), "F", "F", 18);
        vm.prank(alice);
        token.approve(address(a.bridge), 100 ether);
        transfer(a, alice, address(token), bob, 100 ether);
        settle();
        assertEq(BridgedToken(twin).balanceOf(bob), 90 ether);
        assertEq(a.bridge.escrowed(address(token), B), 90 ether);
    }

    // --- refunds ---

    function test_refusedTransferComesBack() public {
        sendToken(deployShipped("RevertingReceiver", ""), 5 ether, "do it");
        settle();
        assertEq(a.token.balanceOf(alice), 1000 ether);
        assertEq(b.otherToken.totalSupply(), 0);
        assertEq(a.bridge.escrowed(address(a.token), B), 0);
    }

    /// A contract that sends for its users has what is over, and what fails, paid to them. The call still names the contract.
    function test_routersUsersGetTheirMoneyBack() public {
        Router router = new Router();
        uint256 fee = a.bridge.quote(B, 100_000, 5);
        vm.startPrank(alice);
        router.sendCoins{value: 5 ether + 3 * fee}(a.bridge, B, bob, 5 ether);
        assertEq(alice.balance, 995 ether - fee);
        Recorder recorder = new Recorder();
        router.sendCoins{value: 1 ether + fee}(a.bridge, B, address(recorder), 1 ether);
        vm.stopPrank();
        settle();
        assertEq(alice.balance, 999 ether - 2 * fee, "bob can't be called, so it came back");
        assertEq(recorder.lastSender(), address(router));
    }

    function test_lateTransferComesBack() public {
        transfer(a, alice, COIN, bob, 3 ether, uint64(time() + 1), "");
        pass(2);
        settle();
        assertEq(alice.balance, 1000 ether);
        assertEq(b.otherCoin.totalSupply(), 0);
    }

    function test_refusedTransferHomeIsMintedAgain() public {
        sendCoin(bob, 5 ether);
        settle();
        sendBack(b.otherCoin, bob, address(new Refuser()), 5 ether);
        assertEq(b.otherCoin.totalSupply(), 0);
        settle();
        assertEq(b.otherCoin.balanceOf(bob), 5 ether);
        assertEq(a.bridge.escrowed(COIN, B), 5 ether);
    }

    /// Coins that their sender does not take back are owed to it; nobody else gets them or says where they go.
    function test_refundThatIsRefusedStaysOwed() public {
        PickyWallet wallet = new PickyWallet();
        vm.deal(address(wallet), 8 ether);
        transfer(a, address(wallet), COIN, bob, 5 ether, uint64(time() + 1), "");
        transfer(a, address(wallet), COIN, bob, 3 ether, uint64(time() + 1), "");
        wallet.setWilling(false);
        pass(2);
        settle();
        vm.startPrank(alice, alice);
        vm.expectRevert(abi.encodeWithSelector(TokenPayouts.PaymentFailed.selector, address(wallet)));
        a.bridge.release(1);
        vm.expectRevert(abi.encodeWithSelector(TokenPayouts.OnlyRecipient.selector, alice));
        a.bridge.releaseTo(1, alice);
        vm.stopPrank();
        vm.prank(address(wallet));
        a.bridge.releaseTo(1, bob);
        assertEq(bob.balance, 5 ether);
        wallet.setWilling(true);
        vm.prank(alice, alice);
        a.bridge.release(2);
        assertEq(address(wallet).balance, 3 ether);
        assertEq(address(a.bridge).balance, 0);
    }

    /// A token that refuses to pay its sender back does not keep what it sent either.
    function test_refundOfATokenThatIsRefusedStaysOwed() public {
        BlockingToken token = new BlockingToken();
        token.mint(alice, 10 ether);
        a.bridge.registerHome(address(token));
        vm.prank(alice);
        token.approve(address(a.bridge), 10 ether);
        transfer(a, alice, address(token), bob, 10 ether);
        token.setBlocked(alice);
        settle();
        vm.prank(alice);
        a.bridge.releaseTo(1, bob);
        assertEq(token.balanceOf(bob), 10 ether);
    }

    /// A payment that waited and that its token refuses to make stays owed; its recipient may have it paid elsewhere.
    function test_delayedPaymentThatIsRefusedCanBePaidElsewhereByItsRecipientOnly() public {
        BlockingToken token = new BlockingToken();
        token.mint(alice, 10 ether);
        a.bridge.registerHome(address(token));
        BridgedToken twin = BridgedToken(b.bridge.registerWrapped(A, address(token), "", "", 18));
        vm.prank(alice);
        token.approve(address(a.bridge), 10 ether);
        transfer(a, alice, address(token), bob, 10 ether);
        settle();
        pause(a, true);
        sendBack(twin, bob, bob, 10 ether);
        settle();
        token.setBlocked(bob);
        vm.prank(bob);
        vm.expectRevert(Guarded.IsPaused.selector);
        a.bridge.releaseTo(1, alice);
        pause(a, false);
        vm.prank(alice, alice);
        vm.expectRevert(abi.encodeWithSelector(TokenPayouts.PaymentFailed.selector, bob));
        a.bridge.release(1);
        vm.startPrank(bob);
        vm.expectRevert(abi.encodeWithSelector(TokenPayouts.RecipientNotAllowed.selector, address(0)));
        a.bridge.releaseTo(1, address(0));
        vm.expectRevert(abi.encodeWithSelector(TokenPayouts.RecipientNotAllowed.selector, address(token)));
        a.bridge.releaseTo(1, address(token));
        vm.expectEmit(address(a.bridge));
        emit TokenPayouts.DelayedReleased(1, alice, address(token), 10 ether);
        a.bridge.releaseTo(1, alice);
        assertEq(token.balanceOf(alice), 10 ether);
        vm.expectRevert(abi.encodeWithSelector(TokenPayouts.OnlyRecipient.selector, bob));
        a.bridge.releaseTo(1, alice);
    }

    function test_hugeAnswerToCoinsHarmsNobody() public {
        Bomb bomb = new Bomb();
        sendCoin(bob, 5 ether);
        settle();
        sendBack(b.otherCoin, bob, address(bomb), 5 ether);
        settle();
        assertEq(address(bomb).balance, 5 ether);
    }

    // --- who may not ---

    function test_onlyTheInboxBringsAnything() public {
        vm.expectRevert(abi.encodeWithSelector(TokenBridge.OnlyInbox.selector, address(this)));
        b.bridge.onMessageDelivered(A, 1, address(a.bridge), "");
        vm.expectRevert(abi.encodeWithSelector(TokenBridge.OnlyInbox.selector, address(this)));
        b.bridge.onReceipt(A, 1, 2, "", "");
    }

    /// A message that somebody else sent to the bridge mints nothing.
    function test_onlyThePeerIsBelieved() public {
        bytes memory payload = abi.encodePacked(A, address(a.token), uint256(5 ether), alice, alice);
        a.outbox.send{value: a.outbox.quote(B, GAS, 0, payload.length)}(B, address(b.bridge), GAS, 1, 0, payload);
        settle();
        assertEq(b.otherToken.totalSupply(), 0);
        vm.prank(address(b.inbox));
        vm.expectRevert(abi.encodeWithSelector(TokenBridge.NotFromPeer.selector, A, alice));
        b.bridge.onMessageDelivered(A, 1, alice, payload);
    }

    /// A chain whose validators lie takes no more than what was sent to it, and mints no other chain's tokens.
    function testFuzz_lyingChainIsConfined(uint256 sent, uint256 claimed, bool byReceipt) public {
        sent = bound(sent, 1, 500 ether);
        claimed = bound(claimed, sent + 1, type(uint256).max);
        sendToken(bob, sent, "");
        a.token.mint(address(a.bridge), 400 ether);
        arriveAtA(B, abi.encodePacked(A, address(a.token), claimed, bob, bob), byReceipt, TokenBridge.EscrowExceeded.selector);
        arriveAtA(B, abi.encodePacked(uint64(7), address(a.token), sent, bob, bob), byReceipt, TokenDirectory.NotBetweenHomeAndHere.selector);
        arriveAtA(B, abi.encodePacked(A, address(b.inbox), uint256(0), bob, bob), byReceipt, TokenDirectory.UnknownToken.selector);
        arriveAtA(B, abi.encodePacked(B, address(7), sent, bob, bob), byReceipt, TokenDirectory.UnknownToken.selector);
        arriveAtA(B, hex"1234", byReceipt, TransferPayload.MalformedTransfer.selector);
        // A second chain, bound by a wicked administrator: nothing was sent there, so nothing comes back.
        bindThird(a, address(b.bridge));
        arriveAtA(7, abi.encodePacked(A, address(a.token), sent, bob, bob), byReceipt, TokenBridge.EscrowExceeded.selector);
        arriveAtA(7, abi.encodePacked(B, address(b.token), sent, bob, bob), byReceipt, TokenDirectory.NotBetweenHomeAndHere.selector);
    }

    function arriveAtA(uint64 source, bytes memory payload, bool byReceipt, bytes4 reason) private {
        uint256 escrowed = a.bridge.escrowed(address(a.token), B);
        vm.prank(address(a.inbox));
        // A refund of a transfer that was never sent is ignored.
        if (!byReceipt || reason == TransferPayload.MalformedTransfer.selector) vm.expectPartialRevert(reason);
        if (byReceipt) a.bridge.onReceipt(source, 1, 2, "", payload);
        else a.bridge.onMessageDelivered(source, 1, address(b.bridge), payload);
        assertEq(a.bridge.escrowed(address(a.token), B), escrowed);
        assertEq(a.token.balanceOf(bob) + a.otherToken.totalSupply() + a.bridge.delayedCount(), 0);
    }

    function test_reenteringTheMeasurementIsRefused() public {
        HookToken token = new HookToken();
        a.bridge.registerHome(address(token));
        Thief thief = new Thief(a.bridge, token, B);
        token.setThief(thief);
        token.mint(address(thief), 10 ether);
        vm.deal(address(thief), 1 ether);
        thief.steal(5 ether);
        assertEq(thief.refusedWith(), TokenPayouts.Reentered.selector);
        assertEq(a.bridge.escrowed(address(token), B), token.balanceOf(address(a.bridge)));
    }

    function test_bridgedTokensGoHomeOnly() public {
        sendToken(bob, 5 ether, "");
        settle();
        bindThird(b, address(1));
        vm.prank(bob);
        vm.expectRevert(abi.encodeWithSelector(TokenDirectory.NotBetweenHomeAndHere.selector, A, 7));
        b.bridge.send(address(b.otherToken), 7, bob, 1, 0, 0, "", address(0));
    }

    function test_onlyTheBridgeMintsAndBurns() public {
        vm.expectRevert(abi.encodeWithSelector(BridgedToken.OnlyBridge.selector, address(this)));
        b.otherToken.mint(bob, 1);
        vm.expectRevert(abi.encodeWithSelector(BridgedToken.OnlyBridge.selector, address(this)));
        b.otherToken.burn(bob, 1);
    }

    // --- set-up ---

    function test_bindingsAreForGood() public {
        vm.expectRevert(abi.encodeWithSelector(TokenDirectory.BadPeer.selector, B, address(5)));
        a.bridge.bindPeer(B, address(5));
        vm.expectRevert(abi.encodeWithSelector(TokenDirectory.TokenExists.selector, address(a.token)));
        a.bridge.registerHome(address(a.token));
        vm.expectRevert(abi.encodeWithSelector(TokenDirectory.TokenExists.selector, address(a.otherToken)));
        a.bridge.registerHome(address(a.otherToken));
        vm.expectRevert(abi.encodeWithSelector(TokenDirectory.TokenExists.selector, address(b.token)));
        a.bridge.registerWrapped(B, address(b.token), "", "", 18);
        vm.expectRevert(abi.encodeWithSelector(TokenDirectory.TokenExists.selector, address(a.token)));
        a.bridge.registerWrapped(A, address(a.token), "", "", 18);
        assertEq(a.bridge.bridged(B, address(b.token)), address(a.otherToken));
        assertEq(a.otherToken.decimals(), 18);
        assertEq(a.otherToken.name(), "Other token");
        assertEq(a.otherToken.symbol(), "OT");
    }

    function test_onlyTheAdministratorSetsUp() public {
        bytes memory refusal = abi.encodeWithSelector(Guarded.OnlyAdmin.selector, guardian);
        vm.startPrank(guardian);
        vm.expectRevert(refusal);
        a.bridge.bindPeer(9, address(5));
        vm.expectRevert(refusal);
        a.bridge.registerHome(address(5));
        vm.expectRevert(refusal);
        a.bridge.registerWrapped(B, address(5), "", "", 18);
        vm.expectRevert(refusal);
        a.bridge.setLimit(address(0), B, 1, 1);
    }

    // --- rate limits, pause ---

    /// What is over the limit waits for its time, and nobody who comes later can push it back.
    function test_limitDelaysAndDropsNothing() public {
        b.bridge.setLimit(address(b.otherToken), A, 10 ether, 1 ether);
        sendToken(bob, 8 ether, "");
        sendToken(bob, 7 ether, "");
        sendToken(bob, 100 ether, "");
        settle();
        assertEq(b.otherToken.balanceOf(bob), 8 ether);
        assertEq(b.bridge.delayedCount(), 2);
        vm.expectRevert(abi.encodeWithSelector(TokenPayouts.NotReady.selector, 1, time() + 5));
        release(b, 1);
        pass(5);
        release(b, 1);
        assertEq(b.otherToken.balanceOf(bob), 15 ether);
        vm.expectRevert(abi.encodeWithSelector(TokenPayouts.NotDelayed.selector, 1));
        release(b, 1);
        pass(99);
        sendToken(alice, 1, "");
        settle();
        vm.expectRevert(abi.encodeWithSelector(TokenPayouts.NotReady.selector, 2, time() + 1));
        release(b, 2);
        pass(1);
        release(b, 2);
        assertEq(b.otherToken.balanceOf(bob), 115 ether);
        pass(1);
        release(b, 3);
        assertEq(b.otherToken.totalSupply(), 115 ether + 1);
    }

    /// Limits come and go token by token: those of one chain are counted, and one that is lifted leaves the others.
    function test_limitsOfTokensAreIndependent() public {
        b.bridge.setLimit(address(b.otherToken), A, 1 ether, 1 ether);
        b.bridge.setLimit(address(b.otherToken), A, 2 ether, 1 ether);
        b.bridge.setLimit(address(b.otherCoin), A, 1 ether, 1 ether);
        b.bridge.setLimit(address(b.otherToken), A, 0, 0);
        b.bridge.setLimit(address(b.otherToken), A, 0, 0);
        sendToken(bob, 5 ether, "");
        sendCoin(bob, 5 ether);
        settle();
        assertEq(b.otherToken.balanceOf(bob), 5 ether);
        assertEq(b.otherCoin.balanceOf(bob), 0);
        b.bridge.setLimit(address(b.otherCoin), A, 0, 0);
        sendCoin(bob, 3 ether);
        settle();
        assertEq(b.otherCoin.balanceOf(bob), 3 ether);
    }

    function test_aTokenWithoutALimitHasNoReleaseTime() public {
        b.bridge.setLimit(address(b.otherCoin), A, 1, 1);
        pause(b, true);
        sendToken(bob, 5 ether, "");
        settle();
        (, uint64 readyAt,,, uint256 amount) = b.bridge.delayed(1);
        assertEq(amount, 5 ether);
        assertEq(readyAt, 0);
    }

    function test_eventsTellWhatWasSent() public {
        uint256 fee = a.bridge.quote(B, 0, 0);
        vm.expectEmit(address(a.bridge));
        emit TokenBridge.TransferSent(B, 1, alice, address(a.token), bob, 5 ether);
        vm.prank(alice);
        a.bridge.send{value: fee}(address(a.token), B, bob, 5 ether, 0, 0, "", address(0));
    }

    /// What is minted has no event of the bridge; the token's and the Inbox's, in this order, say all of it.
    function test_eventsTellWhatWasMinted() public {
        sendToken(bob, 5 ether, "");
        collect();
        Certificate memory c = certify(A, 1, ALL);
        Entry[] memory entries = entriesOf(A, 1, 1);
        vm.recordLogs();
        submit(A, entries, c);
        Vm.Log[] memory logs = vm.getRecordedLogs();
        assertEq(logs[0].emitter, address(b.otherToken));
        assertEq(logs[0].topics[0], IERC20.Transfer.selector);
        assertEq(logs[0].topics[1], bytes32(0));
        assertEq(logs[0].topics[2], bytes32(uint256(uint160(bob))));
        assertEq(abi.decode(logs[0].data, (uint256)), 5 ether);
        assertEq(logs[1].topics[0], Inbox.Delivered.selector);
        assertEq(outcomesIn(logs), hex"01");
    }

    /// A token or coin that comes home leaves escrow, and only the bridge's own event says whose.
    function test_eventsTellWhatCameHome() public {
        sendToken(bob, 5 ether, "");
        settle();
        sendBack(b.otherToken, bob, alice, 5 ether);
        uint256 last = sentCount(B);
        vm.expectEmit(address(a.bridge));
        emit TokenBridge.TransferReleased(B, uint64(last), alice, address(a.token), 5 ether);
        settle();
    }

    function test_aReturnFreesNoCapacity() public {
        b.bridge.setLimit(address(b.otherToken), A, 10 ether, 1);
        sendToken(bob, 10 ether, "");
        settle();
        sendBack(b.otherToken, bob, alice, 4 ether);
        sendToken(bob, 4 ether, "");
        settle();
        assertEq(b.otherToken.balanceOf(bob), 6 ether);
        assertEq(b.bridge.delayedCount(), 1);
    }

    /// Whoever sends back and forth: no more goes out, less what has come back, than the capacity and what the rate allows.
    function testFuzz_limitHolds(uint256 seed) public {
        uint128 capacity = 10 ether;
        b.bridge.setLimit(address(b.otherToken), A, capacity, 1 ether);
        uint256 start = time();
        for (uint256 i = 0; i < 8; i++) {
            seed = uint256(keccak256(abi.encode(seed)));
            sendToken(bob, 1 + seed % 15 ether, "");
            relay(A);
            pass((seed >> 128) % 10);
            for (uint256 id = 1; id <= b.bridge.delayedCount(); id++) {
                releaseIfReady(b, id);
            }
            assertLe(b.otherToken.balanceOf(bob), capacity + (time() - start) * 1 ether);
            uint256 back = b.otherToken.balanceOf(bob) * (seed % 4) / 4;
            if (back != 0) sendBack(b.otherToken, bob, alice, back);
        }
        pass(1000);
        for (uint256 id = 1; id <= b.bridge.delayedCount(); id++) {
            releaseIfReady(b, id);
        }
        settle();
        assertEq(b.otherToken.balanceOf(bob), a.bridge.escrowed(address(a.token), B));
    }

    function test_liftingTheLimitFreesWhatWaits() public {
        b.bridge.setLimit(address(b.otherToken), A, 1 ether, 0.01 ether);
        sendToken(bob, 100 ether, "");
        settle();
        b.bridge.setLimit(address(b.otherToken), A, 0, 0);
        release(b, 1);
        assertEq(b.otherToken.balanceOf(bob), 100 ether);
    }

    /// A transfer with a call is all or nothing: it does not wait, it comes back.
    function test_callsDoNotWait() public {
        b.bridge.setLimit(address(b.otherToken), A, 1 ether, 0.01 ether);
        Recorder recorder = new Recorder();
        sendToken(address(recorder), 100 ether, "do it");
        settle();
        assertEq(a.token.balanceOf(alice), 1000 ether);
        assertEq(recorder.tokensReceived(), 0);
        (,, uint256 room) = b.bridge.limitOf(address(b.otherToken), A);
        assertEq(room, 1 ether, "and takes no room");
    }

    /// Receipts are only as honest as the chain that they come from: refunds wait as arrivals do ([DLV-4]).
    function test_limitHoldsForRefunds() public {
        a.bridge.setLimit(address(a.token), B, 5 ether, 1 ether);
        sendToken(deployShipped("RevertingReceiver", ""), 8 ether, "do it");
        settle();
        assertEq(a.token.balanceOf(alice), 992 ether);
        assertEq(a.bridge.delayedCount(), 1);
        pass(3);
        release(a, 1);
        assertEq(a.token.balanceOf(alice), 1000 ether);
    }

    function test_pauseDelaysArrivalsAndRefunds() public {
        sendToken(bob, 5 ether, "");
        sendToken(deployShipped("RevertingReceiver", ""), 6 ether, "do it");
        pause(a, true);
        pause(b, true);
        vm.prank(alice);
        vm.expectRevert(Guarded.IsPaused.selector);
        a.bridge.send(address(a.token), B, bob, 1, 0, 0, "", address(0));
        settle();
        assertEq(b.otherToken.balanceOf(bob), 0);
        assertEq(a.token.balanceOf(alice), 989 ether);
        vm.prank(bob);
        vm.expectRevert(Guarded.IsPaused.selector);
        b.bridge.release(1);
        pause(a, false);
        pause(b, false);
        vm.startPrank(bob, bob);
        b.bridge.release(1);
        a.bridge.release(1);
        assertEq(b.otherToken.balanceOf(bob), 5 ether);
        assertEq(a.token.balanceOf(alice), 995 ether);
    }

    function testFuzz_payloadIsReadBackAsWritten(Transfer calldata t, address caller, bytes calldata data) public view {
        for (uint256 i = 0; i < 2; i++) {
            if (i == 1) caller = address(0);
            bytes memory payload = TransferPayload.encode(t, caller, data);
            bool hasCall = caller != address(0);
            assertEq(payload.length, TransferPayload.lengthWith(hasCall, data.length));
            assertEq(keccak256(abi.encode(t)), keccak256(abi.encode(this.decode(payload))));
            (bool isCall, address readCaller, bytes memory readData) = this.callIn(payload);
            assertEq(isCall, hasCall);
            assertEq(readCaller, caller);
            assertEq(readData, hasCall ? data : bytes(""));
        }
    }

    function decode(bytes calldata payload) external pure returns (Transfer memory t) {
        return TransferPayload.decode(payload);
    }

    function callIn(bytes calldata payload) external pure returns (bool isCall, address caller, bytes memory data) {
        isCall = TransferPayload.hasCall(payload);
        if (isCall) (caller, data) = TransferPayload.callOf(payload);
    }
}
