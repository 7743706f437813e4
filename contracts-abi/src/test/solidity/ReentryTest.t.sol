// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {TokenPayouts} from "mallard/TokenPayouts.sol";
import {HostileWorld} from "./HostileWorld.sol";

/// @dev Makes one prepared call when it is triggered, and keeps the result.
abstract contract PreparedCall {
    address private target;
    bytes private data;
    bytes public result;

    function prepare(address target_, bytes memory data_) external {
        (target, data) = (target_, data_);
    }

    function callBack() internal {
        address to = target;
        delete target;
        if (to != address(0)) (, result) = to.call(data);
    }
}

contract CallingWallet is PreparedCall {
    receive() external payable {
        callBack();
    }
}

contract CallingToken is ERC20("Calling", "C"), PreparedCall {
    function mint(address to, uint256 amount) external {
        _mint(to, amount);
    }

    function _update(address from, address to, uint256 amount) internal override {
        super._update(from, to, amount);
        callBack();
    }
}

/// [DLV-4] Recipients and tokens call the TokenBridge while it pays them or takes a deposit.
contract ReentryTest is HostileWorld {
    CallingWallet private wallet;

    function setUp() public override {
        super.setUp();
        wallet = new CallingWallet();
        transfer(a, alice, COIN, alice, 10 ether);
        settle();
    }

    /// Forgers can make a chain repeat its answer. The first copy of the refund is then queued while the second is paid.
    function test_aQueuedCopyOfARefundIsVoidWhileTheRefundIsPaid() public {
        transfer(a, alice, COIN, bob, 10 ether, uint64(time()), "", address(wallet));
        bytes memory answer = abi.encodePacked(
            uint8(2), lastIndex(A), uint8(3), a.bridge, uint16(0), entryAt(A, lastIndex(A)).payload
        );
        pause(a, true);
        forge(B, system(answer));
        pause(a, false);
        wallet.prepare(address(a.bridge), abi.encodeCall(TokenPayouts.release, (1)));
        forge(B, system(answer));
        assertEq(address(wallet).balance, 10 ether);
        assertEq(wallet.result(), abi.encodeWithSelector(TokenPayouts.PayoutVoid.selector, 1));
        vm.prank(bob);
        a.bridge.cancel(1);
        assertEq(address(a.bridge).balance, 10 ether);
        assertEq(a.bridge.escrowed(COIN, B), 10 ether);
    }

    function test_aPayoutIsQueuedBeforeItsRecipientIsTried() public {
        pause(a, true);
        wallet.prepare(address(a.bridge), abi.encodeCall(TokenPayouts.release, (1)));
        transfer(b, alice, address(b.otherCoin), address(wallet), 1 ether);
        settle();
        assertEq(wallet.result(), abi.encodeWithSignature("IsPaused()"));
    }

    function test_noPayoutIsReleasedWhileADepositIsMeasured() public {
        CallingToken token = new CallingToken();
        a.bridge.registerHome(address(token));
        address wrapped = b.bridge.registerWrapped(A, address(token), "Calling", "C", 18);
        token.mint(alice, 10 ether);
        vm.prank(alice);
        token.approve(address(a.bridge), 10 ether);
        transfer(a, alice, address(token), alice, 4 ether);
        settle();
        pause(a, true);
        transfer(b, alice, wrapped, address(wallet), 1 ether);
        settle();
        pause(a, false);
        wallet.prepare(address(a.bridge), abi.encodeCall(TokenPayouts.release, (1)));
        token.prepare(address(wallet), "");
        transfer(a, alice, address(token), alice, 6 ether);
        assertEq(wallet.result(), abi.encodeWithSignature("Reentered()"));
        assertEq(a.bridge.escrowed(address(token), B), 9 ether, "the whole deposit counts");
        release(a, 1);
        assertEq(token.balanceOf(address(a.bridge)), 9 ether);
    }
}
