// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {BridgedToken} from "mallard/BridgedToken.sol";
import {SystemPayload} from "mallard/SystemPayload.sol";
import {Transfer, TransferPayload} from "mallard/TransferPayload.sol";
import {Entry, FLAG_SYSTEM} from "mallard/Types.sol";
import {ReenteringAccount, ReenteringToken, Reentry} from "./Reentry.sol";
import {BlockingToken, FeeToken, PickyWallet, Swallower} from "./TokenReceivers.sol";

/// The invariant that the tests hunt: whatever users, guardians and administrators do, in whatever order messages cross,
/// every token is in exactly one place, and what stands for it elsewhere never exceeds what is held for it.
contract SupplyInvariant is Reentry {
    uint256 private constant SUPPLY = 1000 ether;
    // The third one re-enters the bridge, and the last one takes coins only at times.
    address[4] private users;
    address private refuser;
    address private swallower;
    // At home on A: a token that re-enters, one that takes a fee, one that blocks accounts, and the coin. One balance can't
    // be the coin of two chains, so that of B is left out.
    address[4] private tokens;
    BridgedToken[4] private twins;

    function setUp() public override {
        super.setUp();
        users = [alice, bob, address(new ReenteringAccount()), address(new PickyWallet())];
        vm.etch(address(a.token), address(new ReenteringToken()).code);
        refuser = deployShipped("RevertingReceiver", "");
        swallower = address(new Swallower());
        tokens = [address(a.token), address(new FeeToken()), address(new BlockingToken()), COIN];
        twins[0] = b.otherToken;
        twins[3] = b.otherCoin;
        for (uint256 i = 1; i < 3; i++) {
            FeeToken(tokens[i]).mint(alice, SUPPLY);
            a.bridge.registerHome(tokens[i]);
            twins[i] = BridgedToken(b.bridge.registerWrapped(A, tokens[i], "", "", 18));
        }
        b.token.mint(bob, SUPPLY);
        for (uint256 i = 0; i < 4; i++) {
            vm.startPrank(users[i]);
            for (uint256 j = 0; j < 3; j++) IERC20(tokens[j]).approve(address(a.bridge), type(uint256).max);
            b.token.approve(address(b.bridge), type(uint256).max);
            vm.stopPrank();
        }
        for (uint256 i = 0; i < 4; i++) share(tokens[i]);
        carry(A);
        // Enough for a recipient or a token to re-enter. Arrivals on B keep the default.
        b.bridge.setArrivalGas(A, b.bridge.ARRIVAL_GAS_MAX());
        for (uint256 i = 0; i < 5; i++) {
            a.bridge.setLimit(tokenOf(true, i), B, 50 ether, 0.01 ether);
            b.bridge.setLimit(tokenOf(false, i), A, 200 ether, 0.01 ether);
        }
        // A run begins with payouts queued on A.
        for (uint256 i = 0; i < 8; i++) transfer(b, bob, address(twins[3 * (i % 2)]), users[2], 50 ether);
        carry(B);
        readLogs();
        scanPayouts();
        addAction(this.sendSome.selector, 4);
        addAction(this.deliver.selector, 3);
        addAction(this.disturb.selector, 2);
        addAction(this.releaseOne.selector, 2);
        addAction(this.payElsewhere.selector, 2);
    }

    function required() internal pure override returns (string memory) {
        return "send from A,send from B,deliver,pause,limit,refuse the native token,block an account,release,pay elsewhere,"
            "payout over the limit,refund,token re-entered,recipient re-entered,re-entered send,re-entered release,"
            "re-entered without a role";
    }

    /// Alice gives the account that re-enters a share on each chain, and sends Bob one.
    function share(address token) private {
        transfer(a, alice, token, users[2], SUPPLY / 4);
        transfer(a, alice, token, bob, SUPPLY / 4);
        vm.prank(alice);
        if (token == COIN) Address.sendValue(payable(users[2]), SUPPLY / 4);
        else assertTrue(IERC20(token).transfer(users[2], SUPPLY / 4));
    }

    function side(bool atA) private view returns (Side storage) {
        return atA ? a : b;
    }

    function tokenOf(bool atA, uint256 which) private view returns (address) {
        which %= 5;
        if (which == 4) return address(atA ? a.otherToken : BridgedToken(address(b.token)));
        return atA ? tokens[which] : address(twins[which]);
    }

    /// To an account, to one that refuses or ignores the call, or to one that only the other side knows to be wrong.
    function recipientOf(bool atA, uint256 token, uint256 which) private view returns (address) {
        which %= 11;
        if (which < 4) return users[which];
        if (which > 7) return users[2];
        if (which == 4) return refuser;
        if (which == 5) return swallower;
        return which == 6 ? address(side(!atA).inbox) : tokenOf(!atA, (token % 5 + 1) % 3);
    }

    function sendSome(uint256 who, bool fromA, uint256 which, uint256 to, uint256 amount, uint256 how) external action {
        address from = users[who % 4];
        address refundTo = users[(who >> 128) % 4];
        // Half of the time a token whose payment calls back: the first one or the native token.
        if (roll(2) == 0) which = 3 * roll(2);
        address token = tokenOf(fromA, which);
        if (balanceOf(token, from) == 0) from = users[2];
        uint256 owned = token == COIN ? from.balance : IERC20(token).balanceOf(from);
        if (owned == 0 || side(fromA).bridge.isPaused(fromA ? B : A)) return;
        PickyWallet(payable(users[3])).setWilling(true);
        BlockingToken(tokens[2]).setBlocked(address(0));
        amount = bound(amount, 1, owned);
        uint64 deadline = how % 4 == 0 ? uint64(time() + 1) : 0;
        address recipient = recipientOf(fromA, which, to);
        bytes memory data = how % 4 == 1 || recipient == swallower ? bytes("x") : bytes("");
        transfer(side(fromA), from, token, recipient, amount, deadline, data, refundTo);
        if (deadline != 0) pass(2);
        record(fromA ? "send from A" : "send from B");
    }

    function sendAny(Side storage from) internal override returns (bool) {
        address token = tokenOf(from.id == A, roll(5));
        uint256 amount = roll(balanceOf(token, users[2]) / 2 + 1);
        return trySendAs(users[2], from, token, users[roll(4)], amount, 0, 0, users[2]);
    }

    /// Carries some of what waits to cross, in one direction.
    function deliver(bool fromA, uint256 some) external action {
        uint64 source = fromA ? A : B;
        (uint64 count,,,) = inboxFor(source).stream(source);
        if (countOf(source) == count) return;
        Entry[] memory entries = carrySome(source, 1 + some % (countOf(source) - count));
        record("deliver");
        for (uint256 i = 0; i < entries.length; i++) {
            recordIf(entries[i].flags & FLAG_SYSTEM != 0 && entries[i].payload[0] == 0x02, "refund");
        }
        (, uint64 readyAt,,,) = side(!fromA).bridge.delayed(side(!fromA).bridge.delayedCount());
        recordIf(readyAt > time(), "payout over the limit");
    }

    /// Pause, resume, limits, accounts that take nothing, time.
    function disturb(bool atA, uint256 what, uint256 which, uint128 capacity, uint256 wait) external action {
        pass(wait % 2 == 0 ? wait % 50 : wait % 5 hours);
        what %= 8;
        if (what < 3) {
            pauseIfRested(side(atA), what == 0);
        } else if (what < 5) {
            side(atA).bridge.setLimit(tokenOf(atA, which), atA ? B : A, capacity % 300 ether, what == 3 ? 1 ether : 1e14);
            record("limit");
        } else if (what == 5) {
            PickyWallet(payable(users[3])).setWilling(false);
            record("refuse the native token");
        } else if (what == 6) {
            BlockingToken(tokens[2]).setBlocked(users[which % 4]);
            record("block an account");
        }
    }

    function pauseIfRested(Side storage here, bool paused) private {
        vm.prank(guardian);
        try here.bridge.setPaused(here.id == A ? B : A, paused) {
            recordIf(paused, "pause");
        } catch {}
    }

    function releaseOne(bool atA, uint256 wait) external action {
        pass(wait % 5 hours);
        scanPayouts();
        uint256 id = anyPayout(side(atA));
        recordIf(tryAs(guardian, address(side(atA).bridge), abi.encodeCall(a.bridge.release, (id))), "release");
    }

    /// Whoever is owed has it paid elsewhere; whoever is not is refused.
    function payElsewhere(bool atA, uint256 who, uint256 to) external action {
        Side storage s = side(duePayouts[side(atA).id].length == 0 ? !atA : atA);
        uint256 id = anyPayout(s);
        (,, address recipient,,) = s.bridge.delayed(id);
        address caller = roll(4) == 0 ? users[who % 4] : recipient;
        vm.prank(caller);
        try s.bridge.releaseTo(id, users[to % 3]) {
            assertEq(caller, recipient);
            record("pay elsewhere");
        } catch {}
    }

    function invariant_everyTokenIsInExactlyOnePlace() public view {
        homeTokensAreConserved();
        nothingIsWhereNobodyGetsIt();
        whatIsHeldIsWhatIsElsewhere();
        theBridgeOwnsWhatItOwes();
    }

    /// Every home token and coin is with its users or held by the bridge, and none was made or lost.
    function homeTokensAreConserved() private view {
        for (uint256 i = 0; i < 3; i++) assertEq(IERC20(tokens[i]).totalSupply(), SUPPLY);
        assertEq(b.token.totalSupply(), SUPPLY);
        uint256 coins = address(a.bridge).balance;
        for (uint256 i = 0; i < 4; i++) coins += users[i].balance;
        assertEq(coins + feesPaid, SUPPLY);
    }

    /// Who ignores a call keeps nothing, and no token holds any other.
    function nothingIsWhereNobodyGetsIt() private view {
        for (uint256 i = 0; i < 5; i++) {
            check(tokenOf(true, i), a);
            check(tokenOf(false, i), b);
        }
    }

    function check(address token, Side storage here) private view {
        for (uint256 i = 0; i < 3; i++) {
            address holder = tokenOf(here.id == A, i);
            assertEq(token == COIN ? holder.balance : IERC20(token).balanceOf(holder), 0);
        }
        assertEq(token == COIN ? swallower.balance : IERC20(token).balanceOf(swallower), 0);
    }

    /// What is held for a chain is what it has minted, what is on its way there or back, and what waits there.
    function whatIsHeldIsWhatIsElsewhere() private view {
        uint256[5] memory crossing;
        addInFlight(A, crossing);
        addInFlight(B, crossing);
        for (uint256 i = 0; i < 4; i++) check(a, b, tokens[i], twins[i], crossing[i]);
        check(b, a, address(b.token), a.otherToken, crossing[4]);
    }

    /// What the bridge owns is what it holds for other chains and what it owes here.
    function theBridgeOwnsWhatItOwes() private view {
        for (uint256 i = 0; i < 4; i++) checkOwned(a, B, tokens[i]);
        checkOwned(b, A, address(b.token));
    }

    function checkOwned(Side storage here, uint64 there, address token) private view {
        address bridge = address(here.bridge);
        uint256 owned = token == COIN ? bridge.balance : IERC20(token).balanceOf(bridge);
        assertEq(owned, here.bridge.escrowed(token, there) + queued(here, token));
    }

    function check(Side storage home, Side storage abroad, address token, BridgedToken twin, uint256 crossing) private view {
        uint256 minted = twin.totalSupply();
        uint256 waiting = queued(abroad, address(twin));
        assertEq(home.bridge.escrowed(token, abroad.id), minted + waiting + crossing);
    }

    /// Amounts in transfers and refunds that have left one chain and not been taken up by the other, and in refunds that
    /// will leave. Failed entries have become refund entries in the same transaction.
    function addInFlight(uint64 source, uint256[5] memory amounts) private view {
        (uint64 count,,,) = inboxFor(source).stream(source);
        for (uint64 i = countOf(source); i > count; i--) {
            bytes memory payload = logged[source][i].entry.payload;
            bool isSystem = logged[source][i].entry.flags & FLAG_SYSTEM != 0;
            if (isSystem && payload[0] != 0x02) continue;
            Transfer memory t = this.transferIn(payload, isSystem);
            uint256 which = t.homeChain == A ? 0 : 4;
            while (which < 4 && tokens[which] != t.homeToken) which++;
            amounts[which] += t.amount;
        }
    }

    function transferIn(bytes calldata payload, bool isAnswer) external pure returns (Transfer memory t) {
        if (isAnswer) (,,,, payload) = SystemPayload.decodeAnswer(payload);
        return TransferPayload.decode(payload);
    }

    /// When all has crossed and nothing is paused, limited or refused, nothing is left on the way.
    function afterRun() internal override {
        vm.recordLogs();
        for (uint256 i = 0; i < 5; i++) {
            a.bridge.setLimit(tokenOf(true, i), B, 0, 0);
            b.bridge.setLimit(tokenOf(false, i), A, 0, 0);
        }
        PickyWallet(payable(users[3])).setWilling(true);
        BlockingToken(tokens[2]).setBlocked(address(0));
        pause(a, false);
        pause(b, false);
        for (uint256 i = 0; i < 4; i++) {
            carry(A);
            carry(B);
        }
        releaseAll(a);
        releaseAll(b);
        for (uint256 i = 0; i < 4; i++) assertEq(a.bridge.escrowed(tokens[i], B), twins[i].totalSupply());
        assertEq(b.bridge.escrowed(address(b.token), A), a.otherToken.totalSupply());
    }

    function releaseAll(Side storage s) private {
        for (uint256 id = 1; id <= s.bridge.delayedCount(); id++) {
            (,,,, uint256 amount) = s.bridge.delayed(id);
            if (amount != 0) release(s, id);
        }
    }
}
