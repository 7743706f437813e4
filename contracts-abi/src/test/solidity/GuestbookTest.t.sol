// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Guestbook} from "examples/Guestbook.sol";
import {IOutbox, IOutboxErrors} from "mallard-contracts/IOutbox.sol";
import {MallardApp} from "mallard-contracts/MallardApp.sol";
import {World} from "./World.sol";

/// @dev Returns what it gets.
contract Echo is MallardApp {
    constructor(IOutbox outbox_) MallardApp(outbox_) {
        _setPeer(7, address(this));
    }

    function _onMessage(uint64, uint64, bytes calldata payload) internal pure override returns (bytes memory) {
        return payload;
    }

    function _onOutcome(uint64, uint64, uint8, bytes calldata, bytes calldata) internal override {}
}

/// The example that dapp developers copy, and what the kit below it must not believe or lose.
contract GuestbookTest is World {
    Guestbook private here;
    Guestbook private there;
    address private guest = makeAddr("guest");

    function bindsBridges() internal pure override returns (bool) {
        return false;
    }

    function setUp() public override {
        super.setUp();
        here = new Guestbook(IOutbox(address(a.outbox)));
        there = new Guestbook(IOutbox(address(b.outbox)));
        here.meet(B, address(there));
        there.meet(A, address(here));
        a.outbox.setPrice(B, 5 gwei, 700_000);
        vm.deal(guest, 1 ether);
    }

    function write(string memory text) private returns (uint64 index) {
        uint256 price = here.price(B, text);
        vm.prank(guest);
        return here.write{value: price}(B, text);
    }

    function test_whatIsWrittenArrivesAndIsConfirmed() public {
        assertEq(write("hello"), 1);
        assertTrue(here.isUnderWay(B, 1));
        vm.expectEmit(address(there));
        emit Guestbook.Written(A, 1, "hello");
        relay(A);
        vm.expectEmit(address(here));
        emit Guestbook.Arrived(B, 1, 1);
        relay(B);
        assertFalse(here.isUnderWay(B, 1));
    }

    function test_whatIsRefusedComesBackWithItsReason() public {
        write("");
        relay(A);
        bytes memory reason = abi.encodeWithSelector(Guestbook.NothingWritten.selector);
        vm.expectEmit(address(here));
        emit Guestbook.CameBack(B, 1, 2, reason, "");
        relay(B);
        assertEq(there.pages(), 0);
    }

    function test_theOtherBookIsAsked() public {
        write("one");
        write("two");
        uint256 price = here.price(B, "page");
        vm.prank(guest);
        here.count{value: price}(B);
        settle();
        assertEq(here.pagesOn(B), 2);
    }

    /// The caller pays, all of it and no more, whatever the book has.
    function test_whoWritesPays() public {
        vm.deal(address(here), 3 ether);
        uint256 price = here.price(B, "hello");
        vm.startPrank(guest);
        here.write{value: 1 ether}(B, "hello");
        assertEq(guest.balance, 1 ether - price);
        vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.FeeTooLow.selector, price - 1, price));
        here.write{value: price - 1}(B, "hello");
        vm.stopPrank();
        assertEq(address(here).balance, 3 ether);
        // This contract takes no coins.
        vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.ChangeRefused.selector, address(this)));
        here.write{value: price + 1}(B, "hello");
        vm.deal(address(here), 0);
        vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.FeeTooLow.selector, 7, price));
        here.write{value: 7}(B, "hello");
    }

    function test_nobodyIsBelievedButTheInboxAndThePeer() public {
        vm.expectRevert(abi.encodeWithSelector(MallardApp.OnlyInbox.selector, address(this)));
        here.onMessageDelivered(B, 1, address(there), "hello");
        vm.expectRevert(abi.encodeWithSelector(MallardApp.OnlyInbox.selector, address(this)));
        here.onReceipt(B, 1, 2, "", "hello");
        vm.startPrank(address(a.inbox));
        vm.expectRevert(abi.encodeWithSelector(MallardApp.NotFromPeer.selector, B, guest));
        here.onMessageDelivered(B, 1, guest, "hello");
        // Where there is no peer, a chain that lies can send as address zero.
        vm.expectRevert(abi.encodeWithSelector(MallardApp.NoPeer.selector, 7));
        here.onMessageDelivered(7, 1, address(0), "hello");
        vm.stopPrank();
        vm.expectRevert(abi.encodeWithSelector(MallardApp.NoPeer.selector, 7));
        here.write(7, "hello");
    }

    /// Dapps give back money there: each outcome is taken once, for what was sent, word for word.
    function test_madeUpOutcomesAreRefused() public {
        write("hello");
        refuseOutcome(B, 2, "hello");
        refuseOutcome(7, 1, "hello");
        refuseOutcome(B, 1, "hello, and a million");
        vm.prank(address(a.inbox));
        here.onReceipt(B, 1, 2, "", "hello");
        refuseOutcome(B, 1, "hello");
        settle();
        assertEq(there.pages(), 1);
    }

    function refuseOutcome(uint64 chain, uint64 index, bytes memory payload) private {
        vm.prank(address(a.inbox));
        vm.expectRevert(abi.encodeWithSelector(MallardApp.NothingUnderWay.selector, chain, index));
        here.onReceipt(chain, index, 2, "", payload);
    }

    /// A question is no message, though a guest may write the same bytes.
    function test_questionsAndMessagesAreTold() public {
        write(string(abi.encodeCall(here.pages, ())));
        relay(A);
        vm.expectEmit(address(here));
        emit Guestbook.Arrived(B, 1, 1);
        relay(B);
        assertEq(here.pagesOn(B), 0);
    }

    function test_onlyAnOutboxThatIsSetUpIsTaken() public {
        address early = deployShipped("Outbox", abi.encode(guardian));
        vm.expectRevert(abi.encodeWithSelector(MallardApp.OnlyInbox.selector, address(0)));
        new Guestbook(IOutbox(early));
    }

    /// Half an answer could not be read back here, and what has been sent would stay under way for ever.
    function test_anAnswerThatWouldBeCutFailsTheMessage() public {
        Echo echo = new Echo(IOutbox(address(a.outbox)));
        vm.startPrank(address(a.inbox));
        echo.onMessageDelivered(7, 1, address(echo), new bytes(1024));
        vm.expectRevert(abi.encodeWithSelector(MallardApp.AnswerTooLong.selector, 1025, 1024));
        echo.onMessageDelivered(7, 2, address(echo), new bytes(1025));
    }
}
