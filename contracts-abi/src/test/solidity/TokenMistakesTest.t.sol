// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IOutboxErrors} from "mallard/app/IOutbox.sol";
import {BridgedToken} from "mallard/BridgedToken.sol";
import {Guarded} from "mallard/Guarded.sol";
import {TokenBridge} from "mallard/TokenBridge.sol";
import {TokenDirectory} from "mallard/TokenDirectory.sol";
import {TokenPayouts} from "mallard/TokenPayouts.sol";
import {RevertingReceiver} from "mallard/testing/RevertingReceiver.sol";
import {Burner, Recorder} from "./Receivers.sol";
import {DearToken, Nodder, NoZeroToken, PickyWallet, Refuser, Swallower} from "./TokenReceivers.sol";
import {TokenWorld} from "./TokenWorld.sol";

/// Whatever a user does by mistake is refused, or comes back. Nothing is lost, and nothing waits for long.
contract TokenMistakesTest is TokenWorld {
    uint256 private fee;

    function setUp() public override {
        super.setUp();
        fee = a.bridge.quote(B, 0, 0);
    }

    function refuse(bytes memory reason) private {
        vm.expectRevert(reason);
        vm.prank(alice);
    }

    // --- value ---

    function testFuzz_valueThatIsOverComesBack(uint256 value, uint256 amount, bool isCoin) public {
        amount = bound(amount, 1, 900 ether);
        uint256 needed = fee + (isCoin ? amount : 0);
        value = bound(value, needed, 1000 ether);
        vm.prank(alice);
        a.bridge.send{value: value}(isCoin ? COIN : address(a.token), B, bob, amount, 0, 0, "", address(0));
        assertEq(alice.balance, 1000 ether - needed);
        assertEq(address(a.bridge).balance, isCoin ? amount : 0);
    }

    function test_tooLittleValueIsRefusedWithWhatIsNeeded() public {
        refuse(abi.encodeWithSelector(TokenBridge.ValueTooLow.selector, 1 ether + fee - 1, 1 ether, fee));
        a.bridge.send{value: 1 ether + fee - 1}(COIN, B, bob, 1 ether, 0, 0, "", address(0));
        refuse(abi.encodeWithSelector(TokenBridge.ValueTooLow.selector, fee - 1, 0, fee));
        a.bridge.send{value: fee - 1}(address(a.token), B, bob, 1 ether, 0, 0, "", address(0));
        refuse(abi.encodeWithSelector(TokenBridge.ValueTooLow.selector, 1 ether, type(uint256).max, fee));
        a.bridge.send{value: 1 ether}(COIN, B, bob, type(uint256).max, 0, 0, "", address(0));
    }

    /// Who can't be given change, or a refund of coins, hears it before anything is lost.
    function test_senderThatTakesNoCoinsIsRefused() public {
        address refuser = address(new Refuser());
        vm.deal(refuser, 10 ether);
        bytes memory reason = abi.encodeWithSelector(TokenPayouts.PaymentFailed.selector, refuser);
        vm.startPrank(refuser);
        vm.expectRevert(reason);
        a.bridge.send{value: 1 ether + fee}(COIN, B, bob, 1 ether, 0, 0, "", refuser);
        a.token.mint(refuser, 2 ether);
        a.token.approve(address(a.bridge), 2 ether);
        vm.expectRevert(reason);
        a.bridge.send{value: 1 ether}(address(a.token), B, bob, 1 ether, 0, 0, "", refuser);
        a.bridge.send{value: fee}(address(a.token), B, bob, 1 ether, 0, 0, "", refuser);
        assertEq(refuser.balance, 10 ether - fee);
    }

    // --- recipients ---

    function test_recipientsThatLoseEverythingAreRefusedWhereItIsSent() public {
        address[6] memory recipients = [
            address(0), address(a.bridge), address(a.token), address(b.bridge), address(a.inbox), address(a.outbox)
        ];
        for (uint256 i = 0; i < recipients.length; i++) refuseRecipient(a, address(a.token), recipients[i]);
        refuseRecipient(a, COIN, address(b.bridge));
        // The token there is known by its address only if both bridges are of one version.
        refuseRecipient(a, address(a.token), address(b.otherToken));
        refuseRecipient(a, COIN, address(b.otherCoin));
        transfer(a, alice, address(a.token), bob, 1 ether);
        settle();
        refuseRecipient(b, address(b.otherToken), address(a.token));
        refuseRecipient(b, address(b.otherToken), address(a.bridge));
    }

    function refuseRecipient(Side storage from, address token, address recipient) private {
        uint64 there = from.id == A ? B : A;
        vm.deal(bob, 10 ether);
        vm.expectRevert(abi.encodeWithSelector(TokenPayouts.RecipientNotAllowed.selector, recipient));
        vm.prank(from.id == A ? alice : bob);
        from.bridge.send{value: 2 ether}(token, there, recipient, 1 ether, 0, 0, "", address(0));
    }

    /// What only the other side can know fails there, and comes back.
    function test_recipientsThatOnlyTheOtherSideKnowsSendItBack() public {
        address[4] memory recipients =
            [address(b.inbox), address(b.outbox), address(b.bridge), address(b.otherToken)];
        for (uint256 i = 0; i < recipients.length; i++) {
            bytes memory order = abi.encodePacked(A, address(a.token), uint256(1), alice, recipients[i]);
            vm.prank(address(b.inbox));
            vm.expectRevert(abi.encodeWithSelector(TokenPayouts.RecipientNotAllowed.selector, recipients[i]));
            b.bridge.onMessageDelivered(A, 1, address(a.bridge), order);
        }
        transfer(a, alice, address(a.token), address(b.inbox), 5 ether);
        transfer(a, alice, COIN, address(b.outbox), 5 ether);
        // Another token's contract, be it at home there or not.
        transfer(a, alice, COIN, address(b.otherToken), 5 ether);
        transfer(a, alice, address(a.token), address(b.token), 5 ether);
        settle();
        assertEq(a.token.balanceOf(alice), 1000 ether);
        assertEq(alice.balance, 1000 ether);
    }

    /// A plain transfer to the bridge sends nothing home: the token refuses it.
    function test_bridgedTokensCannotBeGivenToTheBridgeOrThemselves() public {
        transfer(a, alice, address(a.token), bob, 1 ether);
        settle();
        vm.startPrank(bob);
        vm.expectRevert(abi.encodeWithSelector(BridgedToken.RecipientNotAllowed.selector, address(b.bridge)));
        b.otherToken.transfer(address(b.bridge), 1);
        vm.expectRevert(abi.encodeWithSelector(BridgedToken.RecipientNotAllowed.selector, address(b.otherToken)));
        b.otherToken.transfer(address(b.otherToken), 1);
    }

    // --- calls ---

    function test_callNeedsGasAndAContract() public {
        uint256 max = a.outbox.GAS_LIMIT_MAX() - a.bridge.ARRIVAL_GAS();
        bytes4 reason = IOutboxErrors.GasLimitOutside.selector;
        refuse(abi.encodeWithSelector(reason, 19_999, 20_000, max));
        a.bridge.send{value: 2 ether}(COIN, B, bob, 1 ether, 0, 19_999, "x", address(0));
        refuse(abi.encodeWithSelector(reason, type(uint32).max, 20_000, max));
        a.bridge.send{value: 2 ether}(COIN, B, bob, 1 ether, 0, type(uint32).max, "", address(0));
        transfer(a, alice, COIN, bob, 5 ether, 0, "call a plain account");
        settle();
        assertEq(alice.balance, 1000 ether);
    }

    /// Whoever reads why a call failed learns that the recipient takes none, or the recipient's own reason.
    function test_whyACallWasNotTakenCanBeRead() public {
        address[5] memory ignorant =
            [bob, address(new Refuser()), address(new Swallower()), address(new Nodder()), address(new Burner())];
        for (uint256 i = 0; i < ignorant.length; i++) {
            arriveWithCall(ignorant[i], abi.encodeWithSelector(TokenBridge.CallNotTaken.selector, ignorant[i]));
        }
        arriveWithCall(deployShipped("RevertingReceiver", ""), abi.encodeWithSelector(RevertingReceiver.IRefuse.selector));
    }

    function arriveWithCall(address recipient, bytes memory reason) private {
        bytes memory order = abi.encodePacked(A, COIN, uint256(1), alice, recipient, alice, "x");
        vm.prank(address(b.inbox));
        vm.expectRevert(reason);
        b.bridge.onMessageDelivered{gas: 170_000}(A, 1, address(a.bridge), order);
    }

    /// Who gives gas and no data wants a contract to act: it is called, or gets nothing.
    function test_gasWithoutDataIsForACallToo() public {
        Recorder recorder = new Recorder();
        sendWithGas(a, alice, address(a.token), address(recorder));
        sendWithGas(a, alice, address(a.token), address(new Swallower()));
        sendWithGas(a, alice, address(a.token), address(new Refuser()));
        sendWithGas(a, alice, address(a.token), makeAddr("a contract that is not there"));
        settle();
        assertEq(recorder.tokensReceived(), 1 ether);
        assertEq(recorder.lastSender(), alice);
        assertEq(a.token.balanceOf(alice), 999 ether);
    }

    /// Some tokens are dear to move, and their holders at home have no code that could be called.
    function test_gasWithoutDataBringsDearTokensHome() public {
        transfer(a, alice, address(a.token), bob, 1 ether);
        transfer(a, alice, COIN, bob, 1 ether);
        settle();
        sendWithGas(b, bob, address(b.otherToken), bob);
        sendWithGas(b, bob, address(b.otherCoin), bob);
        settle();
        assertEq(a.token.balanceOf(bob), 1 ether);
        assertEq(b.otherCoin.balanceOf(bob), 1 ether, "coins are never dear");
    }

    function sendWithGas(Side storage from, address who, address token, address recipient) private {
        uint64 there = from.id == A ? B : A;
        uint256 value = from.bridge.quote(there, GAS, 0);
        vm.deal(who, who.balance + value);
        vm.prank(who);
        from.bridge.send{value: value}(token, there, recipient, 1 ether, 0, GAS, "", address(0));
    }

    /// A contract that forgot its users would keep their refunds. A user's own wallet may have code and forget (EIP-7702).
    function test_contractsNameWhoGetsRefunds() public {
        vm.etch(alice, address(new Recorder()).code);
        refuse(abi.encodeWithSelector(TokenBridge.RefundToMissing.selector, alice));
        a.bridge.send{value: fee}(address(a.token), B, bob, 1 ether, 0, 0, "", address(0));
        vm.prank(alice, alice);
        a.bridge.send{value: fee}(address(a.token), B, bob, 1 ether, 0, 0, "", address(0));
        vm.prank(alice);
        a.bridge.send{value: fee}(address(a.token), B, bob, 1 ether, 0, 0, "", alice);
        assertEq(a.token.balanceOf(alice), 998 ether);
    }

    /// A contract that takes any call and knows nothing of tokens would keep them for ever.
    function test_callThatIsIgnoredSendsItBack() public {
        transfer(a, alice, address(a.token), address(new Swallower()), 5 ether, 0, "do it");
        transfer(a, alice, COIN, address(new Nodder()), 5 ether, 0, "do it");
        transfer(a, alice, COIN, bob, 10 ether);
        settle();
        transfer(b, bob, address(b.otherCoin), address(new Swallower()), 10 ether, 0, "do it");
        settle();
        assertEq(a.token.balanceOf(alice), 1000 ether);
        assertEq(alice.balance, 990 ether);
        assertEq(b.otherCoin.balanceOf(bob), 10 ether);
    }

    /// Refunds go where somebody gets them.
    function test_refundsToNobodyAreRefused() public {
        address[4] memory nobodies = [address(a.bridge), address(a.inbox), address(a.token), address(a.otherCoin)];
        for (uint256 i = 0; i < nobodies.length; i++) {
            refuse(abi.encodeWithSelector(TokenPayouts.RecipientNotAllowed.selector, nobodies[i]));
            a.bridge.send{value: 2 ether}(COIN, B, bob, 1 ether, 0, 0, "", nobodies[i]);
        }
        address refuser = address(new Refuser());
        refuse(abi.encodeWithSelector(TokenPayouts.PaymentFailed.selector, refuser));
        a.bridge.send{value: 1 ether + fee}(COIN, B, bob, 1 ether, 0, 0, "", refuser);
    }

    function test_whatCannotBeSentIsRefused() public {
        refuse(abi.encodeWithSelector(TokenBridge.UnknownPeer.selector, 9));
        a.bridge.send(COIN, 9, bob, 1, 0, 0, "", address(0));
        refuse(abi.encodeWithSelector(TokenDirectory.UnknownToken.selector, address(9)));
        a.bridge.send{value: fee}(address(9), B, bob, 1, 0, 0, "", address(0));
        refuse(abi.encodeWithSelector(TokenBridge.NothingSent.selector));
        a.bridge.send{value: fee}(address(a.token), B, bob, 0, 0, 0, "", address(0));
    }

    // --- gas of an arrival ---

    /// What an arrival takes at most, from cold storage: with it alone everything arrives that meets no stranger's code.
    function test_arrivalGasIsEnoughForEachKind() public {
        transfer(a, alice, address(a.token), bob, 10 ether);
        transfer(a, alice, COIN, bob, 10 ether);
        settle();
        address[4] memory holders = [makeAddr("1"), makeAddr("2"), makeAddr("3"), makeAddr("4")];
        bytes memory minted = abi.encodePacked(A, address(a.token), uint256(1 ether), alice, holders[0]);
        bytes memory token = abi.encodePacked(A, address(a.token), uint256(1 ether), alice, holders[1]);
        bytes memory coin = abi.encodePacked(A, COIN, uint256(1 ether), alice, holders[2]);
        emit log_named_uint("mint to a new holder", arrivalGas(b, A, minted));
        emit log_named_uint("token home to a new holder", arrivalGas(a, B, token));
        emit log_named_uint("coins home to a new account", arrivalGas(a, B, coin));
        b.bridge.setLimit(address(b.otherToken), A, 1, 1);
        a.bridge.setLimit(address(a.token), B, 1, 1);
        a.bridge.setLimit(COIN, B, 1, 1);
        emit log_named_uint("mint that waits", arrivalGas(b, A, minted));
        emit log_named_uint("coins home that wait", arrivalGas(a, B, coin));
        emit log_named_uint("token home that waits", arrivalGas(a, B, token));
    }

    /// Chains change what storage costs, and these contracts stay as they are.
    function test_arrivalsAreGivenMoreGasWhereTheyGotDearer() public {
        DearToken token = new DearToken();
        a.bridge.registerHome(address(token));
        address twin = b.bridge.registerWrapped(A, address(token), "D", "D", 18);
        token.mint(alice, 2 ether);
        vm.prank(alice);
        token.approve(address(a.bridge), 2 ether);
        transfer(a, alice, address(token), bob, 2 ether);
        settle();
        token.setPrice(300_000);
        transfer(b, bob, twin, bob, 1 ether);
        settle();
        assertEq(token.balanceOf(bob), 0, "too little gas");
        assertEq(BridgedToken(twin).balanceOf(bob), 2 ether, "it came back");

        uint256 before = b.bridge.quote(A, 0, 0);
        b.bridge.setArrivalGas(A, 450_000);
        assertEq(b.bridge.quote(A, 0, 0) - before, 300_000 * 1 gwei);
        transfer(b, bob, twin, bob, 1 ether);
        settle();
        assertEq(token.balanceOf(bob), 1 ether);
    }

    function test_arrivalGasStaysWithinItsBounds() public {
        for (uint32 gasLimit = 149_999; gasLimit <= 600_001; gasLimit += 450_002) {
            vm.expectRevert(
                abi.encodeWithSelector(IOutboxErrors.GasLimitOutside.selector, gasLimit, 150_000, 600_000)
            );
            a.bridge.setArrivalGas(B, gasLimit);
        }
        refuse(abi.encodeWithSelector(Guarded.OnlyAdmin.selector, alice));
        a.bridge.setArrivalGas(B, 200_000);
    }

    function arrivalGas(Side storage here, uint64 source, bytes memory order) private returns (uint256 gas) {
        address peer = address(source == A ? a.bridge : b.bridge);
        uint256 gasGiven = here.bridge.ARRIVAL_GAS();
        vm.cool(address(here.bridge));
        vm.cool(address(here.token));
        vm.cool(address(here.otherToken));
        vm.prank(address(here.inbox));
        here.bridge.onMessageDelivered{gas: gasGiven}(source, 1, peer, order);
        return vm.lastCallGas().gasTotalUsed;
    }

    // --- waiting ---

    /// Not under a limit of 1 wei a second, not behind a flood, not if the limit is lowered meanwhile.
    function test_noLimitMakesAnybodyWaitLongerThanAWeek() public {
        b.bridge.setLimit(address(b.otherToken), A, 1, 1);
        for (uint256 i = 0; i < 3; i++) transfer(a, alice, address(a.token), bob, 300 ether);
        settle();
        b.bridge.setLimit(address(b.otherToken), A, 1, 1);
        transfer(a, alice, address(a.token), bob, 1 ether);
        settle();
        pass(7 days);
        for (uint256 id = 1; id <= 4; id++) release(b, id);
        assertEq(b.otherToken.balanceOf(bob), 901 ether);
        pass(1);
        transfer(a, alice, address(a.token), alice, 1);
        settle();
        assertEq(b.otherToken.balanceOf(alice), 1, "what had to wait a week is not held against who comes later");
    }

    /// A token that refuses transfers of nothing comes home under a limit too.
    function test_tokenThatRefusesNothingWaitsLikeOthers() public {
        NoZeroToken token = new NoZeroToken();
        a.bridge.registerHome(address(token));
        address twin = b.bridge.registerWrapped(A, address(token), "NZ", "NZ", 18);
        token.mint(alice, 100 ether);
        vm.prank(alice);
        token.approve(address(a.bridge), 100 ether);
        transfer(a, alice, address(token), bob, 100 ether);
        settle();
        a.bridge.setLimit(address(token), B, 1, 1);
        transfer(b, bob, twin, bob, 100 ether);
        settle();
        assertEq(a.bridge.delayedCount(), 1);
        pass(7 days);
        release(a, 1);
        assertEq(token.balanceOf(bob), 100 ether);
    }

    /// A contract that takes no coins is not made to wait for them for ever: they go back at once.
    function test_whatWouldWaitForWhoNeverTakesItComesBack() public {
        transfer(a, alice, COIN, bob, 10 ether);
        settle();
        pause(a, true);
        transfer(b, bob, address(b.otherCoin), address(new Refuser()), 4 ether);
        transfer(b, bob, address(b.otherCoin), address(new PickyWallet()), 6 ether);
        settle();
        assertEq(b.otherCoin.balanceOf(bob), 4 ether);
        assertEq(a.bridge.delayedCount(), 1);
    }

    /// A contract has no code while its constructor runs.
    function test_aCallerWithoutCodeReleasesOnlyInItsOwnTransaction() public {
        pause(b, true);
        transfer(a, alice, address(a.token), bob, 1 ether);
        settle();
        pause(b, false);
        address underConstruction = makeAddr("under construction");
        vm.expectRevert(abi.encodeWithSelector(TokenPayouts.OnlyPlainAccount.selector, underConstruction));
        vm.prank(underConstruction, alice);
        b.bridge.release(1);
    }

    /// Nobody chooses within which call, or with how little gas, somebody else is paid.
    function test_strangersPayFromPlainAccountsWithEnoughGas() public {
        pause(b, true);
        transfer(a, alice, address(a.token), bob, 1 ether);
        transfer(a, alice, address(a.token), address(new Recorder()), 1 ether);
        settle();
        pause(b, false);
        vm.expectRevert(abi.encodeWithSelector(TokenPayouts.OnlyPlainAccount.selector, address(this)));
        b.bridge.release(1);
        vm.prank(alice, alice);
        vm.expectPartialRevert(TokenPayouts.TooLittleGas.selector);
        b.bridge.release{gas: 199_000}(1);
        release(b, 1);
        (,, address recorder,,) = b.bridge.delayed(2);
        vm.prank(recorder);
        b.bridge.release(2);
        assertEq(b.otherToken.balanceOf(recorder), 1 ether);
    }
}
