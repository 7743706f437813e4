// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC7786GatewaySource} from "@openzeppelin/contracts/interfaces/draft-IERC7786.sol";
import {Vm} from "forge-std/Vm.sol";
import {Replacements} from "mallard/Replacements.sol";
import {Entry} from "mallard/Types.sol";
import {Erc7930} from "mallard/app/Erc7930.sol";
import {Gateway} from "mallard/app/Gateway.sol";
import {IGateway} from "mallard/app/IGateway.sol";
import {IOutboxErrors} from "mallard/app/IOutbox.sol";
import {GasMeter, PublicSender, Recipient} from "./GatewayApps.sol";
import {HostileWorld} from "./HostileWorld.sol";

/// Applications on B send to A through gateways that an outsider has installed.
contract GatewayTest is HostileWorld {
    uint32 private constant DEFAULT_GAS = 300_000;

    address private outsider = makeAddr("outsider");
    Gateway private atA;
    Gateway private atB;
    PublicSender private app;
    Recipient private recipient;
    bytes private to;
    uint256 private fee;

    function setUp() public override {
        super.setUp();
        settle();
        (atA, atB) = (install(a), install(b));
        link(atA, B, atB);
        link(atB, A, atA);
        (app, recipient) = (new PublicSender(atB), new Recipient());
        to = Erc7930.format(A, address(recipient));
        fee = atB.quote(A, DEFAULT_GAS, 5);
        vm.deal(bob, 1 ether);
    }

    function install(Side storage side) private returns (Gateway) {
        bytes memory code = bytes.concat(shippedCode("Gateway"), abi.encode(side.outbox, outsider));
        address installer = deployShipped("GatewayInstaller", abi.encode(code));
        return Gateway(vm.computeCreate2Address(0, keccak256(code), installer));
    }

    function link(Gateway here, uint64 chain, Gateway there) private {
        vm.prank(outsider);
        here.link(chain, address(there));
    }

    function post(address signer) private returns (bytes32 sendId) {
        vm.prank(signer, signer);
        return app.post(to);
    }

    function deposit(address account, address for_, uint256 amount) private {
        hoax(account, account.balance + amount);
        atB.deposit{value: amount}(for_);
    }

    function envelope() private view returns (bytes memory) {
        return abi.encodePacked(app, recipient, "hello");
    }

    function pay(bytes32 sendId, uint256 value) private {
        vm.prank(bob);
        atB.pay{value: value}(sendId, A, DEFAULT_GAS, envelope());
    }

    function gasOf(uint256 gas) private pure returns (bytes[] memory attributes) {
        attributes = new bytes[](1);
        attributes[0] = abi.encodeWithSelector(0x39f87ba1, gas);
    }

    /// @dev Sends from this contract's own credit, and delivers. It takes the logs, so A's stream cannot be relayed afterwards.
    /// @return reason as the gateway reports it; empty if the recipient has accepted
    function deliver(address account, bytes memory payload, uint256 gas) private returns (bytes memory reason) {
        deposit(address(this), address(this), atB.quote(A, gas, payload.length));
        assertEq(atB.sendMessage(Erc7930.format(A, account), payload, gasOf(gas)), 0);
        relay(B);
        Vm.Log[] memory logs = vm.getRecordedLogs();
        assertEq(outcomesIn(logs), hex"01", "the gateway itself never fails");
        for (uint256 i = 0; i < logs.length; i++) {
            if (logs[i].topics[0] != IGateway.MessageFailed.selector) continue;
            bytes32 id;
            (id,,,, reason) = abi.decode(logs[i].data, (bytes32, address, bytes32, bytes, bytes));
            assertTrue(atA.isFailed(id));
        }
    }

    /// @dev A paid message that its recipient refuses, and would accept afterwards.
    function storeFailure() private returns (Entry memory e) {
        recipient.setMode(Recipient.Mode.Refuse);
        pay(post(alice), fee);
        relay(B);
        recipient.setMode(Recipient.Mode.Accept);
        return entryAt(B, lastIndex(B));
    }

    function retryAt(Gateway gateway, Entry memory e) private {
        vm.prank(SUBMITTER, SUBMITTER);
        gateway.retry(B, e.index, hashOf(B, e), e.payload);
    }

    /// @dev Sends an envelope past the gateway.
    function impersonate() private {
        // solhint-disable-next-line check-send-result
        b.outbox.send{value: 2 * fee}(A, address(atA), 400_000, 0, 0, envelope());
    }

    // --- the standard ---

    function test_aMessageArrivesOnceWithItsSender() public {
        deposit(alice, address(app), fee);
        bytes memory sender = abi.encodePacked(hex"000100000203ea14", app);
        vm.expectEmit(address(atB));
        emit IERC7786GatewaySource.MessageSent(0, sender, to, "hello", 0, new bytes[](0));
        assertEq(post(alice), 0);
        Entry memory e = entryAt(B, lastIndex(B));
        settle();
        assertEq(recipient.count(), 1);
        assertEq(recipient.lastMessage(), keccak256(abi.encode(sender, "hello")));
        assertFalse(atA.isFailed(recipient.lastId()));
        refused(IGateway.NotFailed.selector);
        retryAt(atA, e);
    }

    function test_identicalMessagesHaveTheirOwnIds() public {
        (bytes32 first, bytes32 second) = (post(alice), post(alice));
        assertNotEq(first, second);
        pay(second, fee);
        relay(B);
        bytes32 id = recipient.lastId();
        pay(first, fee);
        relay(B);
        assertEq(recipient.count(), 2);
        assertNotEq(recipient.lastId(), id);
    }

    function test_addressesAreErc7930() public pure {
        address account = address(0xabc);
        assertEq(Erc7930.format(1, account), abi.encodePacked(hex"00010000010114", account));
        assertEq(Erc7930.format(255, account), abi.encodePacked(hex"0001000001ff14", account));
        assertEq(Erc7930.format(256, account), abi.encodePacked(hex"0001000002010014", account));
        assertEq(Erc7930.format(type(uint64).max, account), abi.encodePacked(hex"0001000008ffffffffffffffff14", account));
    }

    function test_onlyCanonicalEvmAddressesAreTaken() public {
        bytes[9] memory wrong = [
            bytes(""),
            abi.encodePacked(recipient),
            hex"000100000203e900",
            abi.encodePacked(hex"000200000203e914", recipient),
            abi.encodePacked(hex"000100020203e914", recipient),
            abi.encodePacked(hex"00010000030003e914", recipient),
            abi.encodePacked(hex"00010000090100000000000003e914", recipient),
            bytes.concat(to, hex"00"),
            Erc7930.format(A, address(0))
        ];
        for (uint256 i = 0; i < wrong.length; i++) {
            refused(IGateway.InvalidRecipient.selector);
            app.post(wrong[i]);
        }
    }

    function test_whatCouldNeverLeaveIsRefusedAtOnce() public {
        refused(IGateway.NotLinked.selector);
        app.post(Erc7930.format(B, address(recipient)));
        refused(IOutboxErrors.PayloadTooLong.selector);
        atB.sendMessage(to, new bytes(8153), new bytes[](0));
        refused(IGateway.ValueNotSupported.selector);
        atB.sendMessage{value: 1}(to, "", new bytes[](0));
        uint256[3] memory gas = [uint256(9999), 1_700_001, 2 ** 32 + 100_000];
        for (uint256 i = 0; i < gas.length; i++) {
            refused(IOutboxErrors.GasLimitOutside.selector);
            atB.sendMessage(to, "", gasOf(gas[i]));
        }
    }

    function test_nothingIsSentTowardsAnExpiredSetUnlessTheSenderAllowsIt() public {
        vm.warp(b.inbox.tableEnd(A));
        atB.sendMessage(to, "", new bytes[](0));
        pass(1);
        refused(IGateway.RemoteSetExpired.selector);
        atB.sendMessage(to, "", new bytes[](0));
        bytes[] memory attributes = new bytes[](2);
        (attributes[0], attributes[1]) = (abi.encodeWithSignature("allowExpiredSet()"), gasOf(50_000)[0]);
        assertTrue(atB.supportsAttribute(bytes4(attributes[0])));
        assertTrue(atB.isUnpaid(atB.sendMessage(to, "", attributes)));
        attributes[1] = attributes[0];
        refused(IGateway.InvalidAttribute.selector);
        atB.sendMessage(to, "", attributes);
    }

    function test_nothingIsSentOnceTheOwnSetHasExpiredUnlessTheSenderAllowsIt() public {
        expireSetOfB();
        refused(IGateway.OwnSetExpired.selector);
        atB.sendMessage(to, "", new bytes[](0));
        bytes[] memory attributes = new bytes[](1);
        attributes[0] = abi.encodeWithSignature("allowExpiredSet()");
        assertTrue(atB.isUnpaid(atB.sendMessage(to, "", attributes)));
    }

    function test_messagesGoOnAfterTheFirstSetOnceTheNextIsConfirmed() public {
        atB.sendMessage(to, "", new bytes[](0));
        live();
        pass(15 days);
        assertTrue(atB.isUnpaid(atB.sendMessage(to, "", new bytes[](0))));
    }

    /// Every message pays for this call: one storage read, and 22 gas for each selector that sorts before the getter's.
    function test_readingTheOwnSetsExpiryIsCheap() public {
        b.outbox.confirmedSetExpiry(A);
        assertLt(vm.lastCallGas().gasTotalUsed, 3400);
    }

    function test_anOlderOutboxIsNotAskedForItsOwnSet() public {
        vm.mockCallRevert(address(b.outbox), abi.encodeWithSignature("confirmedSetExpiry(uint64)"), "");
        atB = install(b);
        link(atB, A, atA);
        assertTrue(atB.isUnpaid(atB.sendMessage(to, "", new bytes[](0))));
    }

    /// @dev A's next set reaches B, but B ends no epoch.
    function expireSetOfB() private {
        uint256 end = a.inbox.tableEnd(B);
        pass(14 days);
        endEpoch(a);
        settle();
        vm.warp(end);
        atB.sendMessage(to, "", new bytes[](0));
        pass(1);
    }

    function test_aNoticeStopsNoMessage() public {
        a.outbox.announceReplacement(B);
        b.outbox.announceReplacement(A);
        settle();
        deposit(bob, address(app), fee);
        assertEq(post(bob), 0, "it has left");
    }

    function test_onlyOneWellFormedGasAttributeIsSupported() public {
        assertTrue(atB.supportsAttribute(0x39f87ba1));
        assertFalse(atB.supportsAttribute(0));
        bytes[] memory attributes = new bytes[](2);
        (attributes[0], attributes[1]) = (gasOf(50_000)[0], hex"12345678");
        vm.expectRevert(abi.encodeWithSelector(IERC7786GatewaySource.UnsupportedAttribute.selector, bytes4(0x12345678)));
        atB.sendMessage(to, "", attributes);
        attributes[1] = attributes[0];
        refused(IGateway.InvalidAttribute.selector);
        atB.sendMessage(to, "", attributes);
        attributes[0] = hex"39f87ba100";
        refused(IGateway.InvalidAttribute.selector);
        atB.sendMessage(to, "", attributes);
    }

    // --- fees ---

    function test_aThirdPartysDustSpendsNoCredit() public {
        deposit(alice, address(app), 10 * fee);
        for (uint256 i = 0; i < 3; i++) {
            vm.roll(100 + i);
            assertTrue(atB.isUnpaid(post(thief)));
        }
        assertEq(atB.credit(alice, address(app)), 10 * fee);
        assertEq(address(atB).balance, 10 * fee);
    }

    function test_creditPaysOnlyForItsApplication() public {
        deposit(alice, address(app), fee);
        deposit(alice, alice, fee);
        app = new PublicSender(atB);
        assertTrue(atB.isUnpaid(post(alice)));
    }

    /// Here the signer has called a hostile contract, which sends again and again.
    function test_aSignersCreditPaysOneFeeABlock() public {
        deposit(alice, address(app), 10 * fee);
        vm.startPrank(thief, alice);
        assertEq(app.post(to), 0);
        assertTrue(atB.isUnpaid(app.post(to)));
        vm.stopPrank();
        assertEq(atB.credit(alice, address(app)), 9 * fee);
        vm.roll(vm.getBlockNumber() + 1);
        assertEq(post(alice), 0);
    }

    function test_aSendersOwnCreditComesFirstAndHasNoSuchBound() public {
        deposit(address(app), address(app), 3 * fee - 1);
        deposit(alice, address(app), fee);
        assertEq(post(alice), 0);
        assertEq(post(thief), 0);
        assertEq(atB.credit(alice, address(app)), fee);
        assertTrue(atB.isUnpaid(post(thief)), "one wei is missing");
    }

    function test_onlyItsOwnerWithdrawsCreditAndOnce() public {
        deposit(bob, address(app), 3 * fee);
        post(bob);
        refused(IGateway.NoCredit.selector);
        atB.withdraw(address(app));
        vm.startPrank(bob);
        atB.withdraw(address(app));
        assertEq(bob.balance, 1 ether + 2 * fee);
        assertEq(address(atB).balance, 0);
        refused(IGateway.NoCredit.selector);
        atB.withdraw(address(app));
    }

    function test_anyAccountPaysLaterAndGetsItsChange() public {
        uint256 before = sentCount(B);
        bytes32 sendId = post(alice);
        assertEq(sentCount(B), before);
        deposit(alice, address(app), fee);
        refused(IOutboxErrors.FeeTooLow.selector);
        pay(sendId, fee - 1);
        pay(sendId, 3 * fee);
        assertEq(bob.balance, 1 ether - fee);
        assertEq(address(atB).balance, fee, "credit is untouched");
        refused(IGateway.NotUnpaid.selector);
        pay(sendId, fee);
        relay(B);
        assertEq(recipient.count(), 1);
    }

    function test_aPayerCannotChangeTheMessage() public {
        bytes32 sendId = post(alice);
        refused(IGateway.NotUnpaid.selector);
        atB.pay{value: fee}(sendId, A, DEFAULT_GAS - 1, envelope());
        refused(IGateway.NotUnpaid.selector);
        atB.pay{value: fee}(sendId, B, DEFAULT_GAS, envelope());
        refused(IGateway.NotUnpaid.selector);
        atB.pay{value: fee}(sendId, A, DEFAULT_GAS, abi.encodePacked(thief, recipient, "hello"));
    }

    function test_aPausedOutboxRefusesNewMessagesAndKeepsUnpaidOnes() public {
        bytes32 sendId = post(alice);
        vm.prank(guardian);
        b.outbox.setPaused(A, true);
        refused(Gateway.IsPaused.selector);
        post(alice);
        refused(Gateway.IsPaused.selector);
        pay(sendId, fee);
        pass(7 days);
        pay(sendId, fee);
        assertFalse(atB.isUnpaid(sendId));
    }

    // --- gas and failures ---

    /// forge-config: default.fuzz.runs = 40
    function testFuzz_theRecipientGetsItsGas(uint256 gas, uint256 size) public {
        gas = bound(gas, 10_000, 1_700_000);
        bytes memory payload = bytes.concat(bytes32(gas), new bytes(bound(size, 0, 8120)));
        assertEq(deliver(address(new GasMeter()), payload, gas), "");
    }

    function test_theLargestMessageGetsItsGas() public {
        bytes memory payload = bytes.concat(bytes32(uint256(1_700_000)), new bytes(8120));
        assertEq(deliver(address(new GasMeter()), payload, 1_700_000), "");
    }

    function test_outOfGasIsStoredAtEverySize() public {
        recipient.setMode(Recipient.Mode.BurnGas);
        bytes memory none = abi.encodeWithSelector(Gateway.NoReasonGiven.selector);
        assertEq(deliver(address(recipient), "", 10_000), none);
        assertEq(deliver(address(recipient), new bytes(8152), 10_000), none);
        assertEq(deliver(address(recipient), new bytes(8152), 1_700_000), none);
        recipient.setMode(Recipient.Mode.Accept);
        retryAt(atA, entryAt(B, lastIndex(B)));
        assertEq(recipient.count(), 1);
    }

    function test_aLongReasonIsCut() public {
        recipient.setMode(Recipient.Mode.LongReason);
        assertEq(deliver(address(recipient), new bytes(8152), DEFAULT_GAS).length, 256);
    }

    function test_aWrongReturnValueFailsAndUndoesTheEffects() public {
        bytes memory expected = abi.encodeWithSelector(IGateway.MessageNotAccepted.selector, recipient);
        recipient.setMode(Recipient.Mode.WrongValue);
        assertEq(deliver(address(recipient), "", DEFAULT_GAS), expected);
        recipient.setMode(Recipient.Mode.NoValue);
        assertEq(deliver(address(recipient), "", DEFAULT_GAS), expected);
        assertEq(recipient.count(), 0);
    }

    function test_aMessageWaitsForItsRecipientsDeployment() public {
        assertEq(deliver(bob, "", DEFAULT_GAS), abi.encodeWithSelector(Gateway.CannotBeCalled.selector, bob));
        vm.etch(bob, address(recipient).code);
        retryAt(atA, entryAt(B, lastIndex(B)));
        assertEq(Recipient(bob).count(), 1);
    }

    function test_aFailureIsKeptForYearsAndRunsOnce() public {
        Entry memory e = storeFailure();
        pass(3650 days);
        recipient.setMode(Recipient.Mode.Refuse);
        refused(Recipient.Refused.selector);
        retryAt(atA, e);
        recipient.setMode(Recipient.Mode.Accept);
        retryAt(atA, e);
        assertEq(recipient.count(), 1);
        refused(IGateway.NotFailed.selector);
        retryAt(atA, e);
        vm.expectRevert(abi.encodeWithSignature("NotKept(bytes32)", keccak256(abi.encode(B, e))));
        retry(B, e);
    }

    function test_aRetryCannotChangeTheMessageOrDropItsHash() public {
        Entry memory e = storeFailure();
        vm.startPrank(SUBMITTER, SUBMITTER);
        refused(IGateway.NotFailed.selector);
        atA.retry(B, e.index, 0, e.payload);
        refused(IGateway.NotFailed.selector);
        atA.retry(B, e.index, hashOf(B, e), abi.encodePacked(thief, recipient, "hello"));
    }

    function test_aRetryNeedsAnEoaAndAllGas() public {
        Entry memory e = storeFailure();
        refused(Gateway.OnlyPlainAccount.selector);
        atA.retry(B, e.index, hashOf(B, e), e.payload);
        vm.prank(SUBMITTER, SUBMITTER);
        refused(Gateway.TooLittleGas.selector);
        atA.retry{gas: 2_000_000}(B, e.index, hashOf(B, e), e.payload);
        vm.etch(SUBMITTER, hex"00");
        refused(Gateway.OnlyPlainAccount.selector);
        retryAt(atA, e);
    }

    function test_aRecipientCannotRetryItsMessageDuringTheDelivery() public {
        pay(post(alice), fee);
        Entry memory e = entryAt(B, lastIndex(B));
        recipient.setReentry(abi.encodeCall(IGateway.retry, (B, e.index, hashOf(B, e), e.payload)));
        relay(B);
        assertEq(recipient.count(), 1);
    }

    function test_aRetryWaitsForTheEndOfAPause() public {
        Entry memory e = storeFailure();
        vm.prank(guardian);
        a.inbox.setPaused(B, true);
        refused(Gateway.IsPaused.selector);
        retryAt(atA, e);
        pass(7 days);
        retryAt(atA, e);
        assertEq(recipient.count(), 1);
    }

    // --- forgeries ---

    /// The forgers copy one genuine entry, and put a forged one in the place of the next.
    function test_aRewindVoidsForgedFailuresAndKeepsGenuineOnes() public {
        Entry memory older = storeFailure();
        (uint64 count, uint64 sequence,, bytes32 acc) = a.inbox.stream(B);
        recipient.setMode(Recipient.Mode.Refuse);
        pay(post(alice), fee);
        pay(post(alice), fee);
        (Entry memory copied, Entry memory genuine) = (entryAt(B, count + 1), entryAt(B, count + 2));
        Entry memory false_ = entryAt(B, count + 2);
        false_.fee = 0;
        forge(B, copied);
        forge(B, false_);
        outwaitNotice(B);
        endEpoch(b);
        epochs[B] = b.registry.epoch();
        a.inbox.reanchor(B, b.registry.tableUpdate(epochs[B]), count, sequence);
        refused(Replacements.Unwinding.selector);
        retryAt(atA, false_);
        a.inbox.unwind(B, acc, forged);
        refused(Replacements.EntryIsVoid.selector);
        retryAt(atA, copied);
        relay(B);
        recipient.setMode(Recipient.Mode.Accept);
        refused(Replacements.EntryIsVoid.selector);
        retryAt(atA, false_);
        retryAt(atA, older);
        retryAt(atA, copied);
        retryAt(atA, genuine);
        assertEq(recipient.count(), 3);
    }

    function test_onlyTheLinkedGatewaySpeaksForItsChain() public {
        impersonate();
        relay(B);
        assertEq(outcomesIn(vm.getRecordedLogs()), hex"02");
        refused(Gateway.OnlyInbox.selector);
        atA.onMessageDelivered(B, 1, address(atB), envelope());
        vm.prank(outsider);
        refused(Gateway.OnlyGateway.selector);
        atA.invoke(0, B, envelope());
        assertEq(recipient.count(), 0);
    }

    function test_aMessageThatPrecedesTheLinkWaitsForIt() public {
        (atA, atB) = (install(a), install(b));
        link(atB, A, atA);
        app = new PublicSender(atB);
        pay(post(alice), fee);
        Entry memory genuine = entryAt(B, lastIndex(B));
        impersonate();
        relay(B);
        Entry memory impostor = entryAt(B, lastIndex(B));
        refused(IGateway.NotLinked.selector);
        retryAt(atA, genuine);
        link(atA, B, atB);
        refused(IGateway.NotFailed.selector);
        retryAt(atA, impostor);
        retryAt(atA, genuine);
        assertEq(recipient.count(), 1);
    }

    function test_aLinkIsPermanent() public {
        refused(Gateway.AlreadyLinked.selector);
        link(atA, B, Gateway(thief));
    }

    function test_onlyTheAdministratorLinksConnectedChainsUntilItSeals() public {
        atA = install(a);
        refused(Gateway.OnlyAdmin.selector);
        atA.link(B, address(atB));
        refused(Gateway.OnlyAdmin.selector);
        atA.seal();
        refused(Gateway.UnknownSource.selector);
        link(atA, 7, atB);
        refused(IGateway.NotLinked.selector);
        link(atA, B, Gateway(address(0)));
        vm.prank(outsider);
        atA.seal();
        refused(Gateway.IsSealed.selector);
        link(atA, B, atB);
    }

    /// @dev The Outbox's change.
    receive() external payable {}
}
