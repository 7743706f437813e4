// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {QbftHeader} from "mallard/stake/QbftHeader.sol";
import {QbftHeaderStake} from "mallard/stake/QbftHeaderStake.sol";
import {AdapterWorld} from "./AdapterWorld.sol";
import {HeaderEncoder} from "./HeaderEncoder.sol";

abstract contract HeaderWorld is AdapterWorld {
    QbftHeaderStake internal source;

    function installHeaders(bytes[] memory headers) internal {
        install("QbftHeaderStake", abi.encode(nextRegistry(), headers));
        source = QbftHeaderStake(address(adapter));
    }

    function slice(bytes[] memory all, uint256 from, uint256 count) internal pure returns (bytes[] memory part) {
        part = new bytes[](count);
        for (uint256 i = 0; i < count; i++) part[i] = all[from + i];
    }

    function refuse(bytes[] memory headers, bytes memory reason) internal {
        vm.expectRevert(reason);
        source.submit(headers);
    }

    function refuse(bytes[] memory headers, bytes4 selector, uint256 argument) internal {
        refuse(headers, abi.encodeWithSelector(selector, argument));
    }

    function refuseAsTooFew(bytes[] memory headers, uint256 needed) internal {
        refuse(headers, abi.encodeWithSelector(QbftHeaderStake.TooFewHeaders.selector, headers.length, needed));
    }

    function head() internal view returns (uint256) {
        return vm.getBlockNumber() - 1;
    }

    /// @dev Appends a block with this header to the chain.
    function seal(bytes memory header) internal returns (bytes memory) {
        vm.roll(head() + 2);
        vm.setBlockhash(head(), keccak256(header));
        return header;
    }

    function mine(address proposer, address[] memory list) internal returns (bytes memory) {
        return seal(HeaderEncoder.encode(head() + 1, proposer, list, ""));
    }

    /// @dev Appends blocks that carry a list, proposed in turn by the first of `someValidators`.
    function mineRun(uint256 count, address[] memory list) internal returns (bytes[] memory headers) {
        headers = new bytes[](count);
        for (uint256 i = 0; i < count; i++) headers[i] = mine(vm.addr(consensusKey(i)), list);
    }
}

/// [EPOCH-10] GoQuorum's blocks 171 to 174 list four validators, and 175 to 178 list three.
contract RecordedHeadersTest is HeaderWorld {
    address[] private validators;
    address private votedOut;
    bytes[] private headers;

    function setUp() public override {
        super.setUp();
        string memory json = recording("goquorum-headers");
        validators = vm.parseJsonAddressArray(json, ".validators");
        votedOut = vm.parseJsonAddress(json, ".votedOut");
        bytes[] memory all = vm.parseJsonBytesArray(json, ".headers");
        bytes32[] memory hashes = vm.parseJsonBytes32Array(json, ".hashes");
        uint256 first = vm.parseJsonUint(json, ".firstBlock");
        vm.roll(first + all.length);
        for (uint256 i = 0; i < all.length; i++) {
            headers.push(all[i]);
            vm.setBlockhash(first + i, hashes[i]);
        }
        installHeaders(slice(all, 0, 3));
    }

    function test_recordedListsGiveEqualWeights() public {
        assertEq(source.recordedBlock(), 173);
        assertEq(source.getValidators(), validators);
        assertWeights(validators, address(0));
        assertEq(adapter.unbondingSeconds(), 0);
        source.submit(slice(headers, 4, 3));
        assertEq(source.recordedBlock(), 177);
        assertWeights(validators, votedOut);
    }

    function test_registryFollowsIntoTheNextEpoch() public {
        beginWith(validators);
        source.submit(slice(headers, 4, 3));
        registry.noteLosses(0);
        assertTable(validators, address(0));
        endEpoch();
        assertTable(validators, votedOut);
    }

    function test_headersAcrossTheVoteAreRefused() public {
        refuse(slice(headers, 2, 3), QbftHeaderStake.ListsDiffer.selector, 173);
        refuse(slice(headers, 3, 3), QbftHeaderStake.ListsDiffer.selector, 174);
        assertWeights(validators, address(0));
    }

    function test_olderListNeverReplacesANewerOne() public {
        source.submit(slice(headers, 4, 3));
        refuse(slice(headers, 1, 3), QbftHeaderStake.NewerListRecorded.selector, 177);
        refuse(slice(headers, 4, 3), QbftHeaderStake.NewerListRecorded.selector, 177);
        assertWeights(validators, votedOut);
    }

    function test_headersExpireAfter256Blocks() public {
        vm.roll(175 + 257);
        refuse(slice(headers, 4, 3), QbftHeaderStake.NotARecentHeader.selector, 175);
        source.submit(slice(headers, 5, 3));
    }

    function test_alteredHeaderIsRefused() public {
        bytes[] memory run = slice(headers, 4, 3);
        run[1][run[1].length - 1] = 0x01;
        refuse(run, QbftHeaderStake.NotARecentHeader.selector, 176);
    }

    function test_headersMustBeConsecutiveAndAscending() public {
        bytes[] memory run = slice(headers, 4, 3);
        run[2] = headers[7];
        refuse(run, QbftHeaderStake.HeadersNotConsecutive.selector, 178);
        run[2] = headers[5];
        refuse(run, QbftHeaderStake.HeadersNotConsecutive.selector, 176);
        run[2] = headers[4];
        refuse(run, QbftHeaderStake.HeadersNotConsecutive.selector, 175);
    }

    /// With three validators, the fourth block has the first one's proposer.
    function test_proposersMustDiffer() public {
        refuse(slice(headers, 4, 4), abi.encodeWithSelector(QbftHeaderStake.ProposerRepeated.selector, validators[0]));
    }
}

/// [EPOCH-10] Synthetic headers, on a chain that begins with four validators.
contract QbftHeaderStakeTest is HeaderWorld {
    address private forger = vm.addr(consensusKey(3));

    function setUp() public override {
        super.setUp();
        installHeaders(mineRun(3, someValidators(4)));
    }

    function forgedList(uint256 length) private view returns (address[] memory list) {
        list = new address[](length);
        for (uint256 i = 0; i < length; i++) list[i] = address(uint160(forger) + uint160(i));
    }

    function test_headersNeededExceedTheFaultsByTwo() public view {
        uint8[8] memory counts = [1, 3, 4, 6, 7, 10, 30, 64];
        uint8[8] memory needed = [1, 1, 3, 3, 4, 5, 11, 23];
        for (uint256 i = 0; i < counts.length; i++) assertEq(source.headersNeeded(counts[i]), needed[i]);
    }

    function test_oneForgedHeaderIsNotEnough() public {
        refuseAsTooFew(mineRun(1, forgedList(4)), 3);
        for (uint256 forged = 0; forged < 3; forged++) {
            bytes[] memory run = new bytes[](3);
            for (uint256 i = 0; i < 3; i++) {
                run[i] = mine(vm.addr(consensusKey(i)), i == forged ? forgedList(4) : someValidators(4));
            }
            refuse(run, QbftHeaderStake.ListsDiffer.selector, forged == 1 ? head() - 1 : head() - 2);
        }
        assertWeights(someValidators(4), address(0));
    }

    /// On GoQuorum one Byzantine validator can produce two consecutive blocks that name different proposers.
    function test_shortForgedListDoesNotLowerTheThreshold() public {
        refuseAsTooFew(mineRun(1, forgedList(1)), 3);
        refuseAsTooFew(mineRun(2, forgedList(1)), 3);
    }

    function test_longerListRaisesTheThreshold() public {
        refuseAsTooFew(mineRun(3, someValidators(7)), 4);
        source.submit(mineRun(4, someValidators(7)));
        refuseAsTooFew(mineRun(3, someValidators(4)), 4);
    }

    function test_forgerThatKeepsTheTurnIsRefused() public {
        bytes[] memory run = new bytes[](3);
        for (uint256 i = 0; i < 3; i++) run[i] = mine(forger, forgedList(1));
        refuse(run, abi.encodeWithSelector(QbftHeaderStake.ProposerRepeated.selector, forger));
    }

    function test_forgedListThatExtendsTheTrueOneIsRefused() public {
        bytes[] memory run = new bytes[](3);
        for (uint256 i = 0; i < 3; i++) run[i] = mine(vm.addr(consensusKey(i)), someValidators(i == 2 ? 5 : 4));
        refuse(run, QbftHeaderStake.ListsDiffer.selector, head() - 2);
    }

    function test_oneHeaderSufficesBelowFourValidators() public {
        source.submit(mineRun(3, someValidators(3)));
        source.submit(mineRun(1, someValidators(2)));
        assertWeights(someValidators(3), vm.addr(consensusKey(2)));
    }

    function test_missingAndMalformedHeadersAreRefused() public {
        refuseAsTooFew(new bytes[](0), 3);
        refuse(new bytes[](3), abi.encodeWithSelector(QbftHeader.MalformedHeader.selector));
    }

    function test_unminedHeaderIsRefused() public {
        bytes[] memory run = new bytes[](1);
        for (uint256 number = head(); number <= head() + 2; number++) {
            run[0] = HeaderEncoder.encode(number, forger, forgedList(1), "");
            refuse(run, QbftHeaderStake.NotARecentHeader.selector, number);
        }
    }

    function test_emptyListAndRepeatedValidatorAreRefused() public {
        bytes[] memory run = mineRun(3, new address[](0));
        refuse(run, QbftHeaderStake.UnusableList.selector, head());
        address[] memory list = someValidators(4);
        list[3] = list[0];
        run = mineRun(3, list);
        refuse(run, QbftHeaderStake.UnusableList.selector, head());
    }

    function test_listsInAnotherOrderAgree() public {
        address[] memory list = someValidators(5);
        bytes[] memory run = new bytes[](3);
        for (uint256 i = 0; i < 3; i++) {
            (list[i], list[4]) = (list[4], list[i]);
            run[i] = mine(vm.addr(consensusKey(i)), list);
        }
        vm.expectEmit(address(source));
        emit QbftHeaderStake.ListRecorded(head(), list);
        source.submit(run);
        assertEq(source.getValidators(), list);
        assertWeights(list, address(0));
    }

    /// Besu appends the base fee from London on, and further fields with later forks.
    function test_trailingFieldsAreIgnored() public {
        bytes[] memory run = new bytes[](3);
        bytes memory trailing = HeaderEncoder.scalar(7 gwei);
        for (uint256 i = 0; i < 3; i++) {
            run[i] = seal(HeaderEncoder.encode(head() + 1, vm.addr(consensusKey(i)), someValidators(5), trailing));
            trailing = bytes.concat(trailing, HeaderEncoder.text(new bytes(32)), HeaderEncoder.scalar(0));
        }
        source.submit(run);
        assertWeights(someValidators(5), address(0));
    }

    /// The list's length prefix grows at 3 and at 13 validators.
    function test_listsOfEachPrefixSizeAreRecorded() public {
        uint8[6] memory counts = [3, 2, 12, 13, 100, 1];
        uint8[6] memory headers = [3, 1, 5, 6, 35, 35];
        for (uint256 i = 0; i < counts.length; i++) {
            address[] memory list = someValidators(counts[i]);
            source.submit(mineRun(headers[i], list));
            assertEq(source.getValidators(), list);
            assertWeights(list, address(0));
        }
    }
}

/// The sizes and costs that docs/reference/LIMITS.md states. The headers have GoQuorum's fields, and an eight-digit block number.
contract QbftHeaderStakeLimitsTest is HeaderWorld {
    /// @dev A bound on the bytes of a signed transaction other than its data.
    uint256 private constant ENVELOPE_BYTES = 120;
    /// @dev EIP-3860, from Shanghai on.
    uint256 private constant CREATION_BYTES_MAX = 49_152;

    function setUp() public override {
        super.setUp();
        vm.roll(50_000_000);
    }

    function headersFor(address[] memory list) private returns (bytes[] memory) {
        return mineRun((list.length - 1) / 3 + 2, list);
    }

    function submissionBytes(uint256 count) private returns (uint256) {
        return abi.encodeCall(source.submit, (headersFor(someValidators(count)))).length + ENVELOPE_BYTES;
    }

    function creationCode(uint256 count) private returns (bytes memory) {
        return bytes.concat(shippedCode("QbftHeaderStake"), abi.encode(address(1), headersFor(someValidators(count))));
    }

    /// `deploy` first simulates the adapter's creation inside a StakeTrial, which is the larger of the two.
    function trialBytes(uint256 count) private returns (uint256) {
        bytes memory query = abi.encodeCall(source.weightOf, (address(1)));
        return shippedCode("StakeTrial").length + abi.encode(creationCode(count), address(0), query).length;
    }

    /// Checks the gas of the whole transaction that replaces one validator, to within a tenth.
    function assertSubmissionGas(uint256 count, uint256 gasMax) private {
        address[] memory list = someValidators(count);
        source = QbftHeaderStake(deployShipped("QbftHeaderStake", abi.encode(address(1), headersFor(list))));
        list[count - 1] = makeAddr("newcomer");
        source.submit(headersFor(list));
        uint256 gas = vm.lastCallGas().gasTotalUsed;
        emit log_named_uint("gas", gas);
        assertLe(gas, gasMax);
        assertGt(gas, gasMax * 9 / 10);
        assertEq(source.getValidators(), list);
    }

    function test_largestSubmissionIn128KiB() public {
        assertLe(submissionBytes(120), 128 * 1024);
        assertGt(submissionBytes(121), 128 * 1024);
    }

    /// That is GoQuorum's default limit for a transaction.
    function test_largestSubmissionIn64KiB() public {
        assertLe(submissionBytes(80), 64 * 1024);
        assertGt(submissionBytes(81), 64 * 1024);
    }

    function test_largestDeploymentIn128KiB() public {
        assertLe(creationCode(114).length + ENVELOPE_BYTES, 128 * 1024);
        assertGt(creationCode(115).length + ENVELOPE_BYTES, 128 * 1024);
    }

    function test_largestDeploymentIn64KiB() public {
        assertLe(creationCode(72).length + ENVELOPE_BYTES, 64 * 1024);
        assertGt(creationCode(73).length + ENVELOPE_BYTES, 64 * 1024);
    }

    function test_largestDeploymentFromShanghaiOn() public {
        assertLe(trialBytes(57), CREATION_BYTES_MAX);
        assertGt(trialBytes(58), CREATION_BYTES_MAX);
    }

    /// forge-config: default.isolate = true
    function test_submissionGasFor4Validators() public {
        assertSubmissionGas(4, 180_000);
    }

    /// forge-config: default.isolate = true
    function test_submissionGasFor30Validators() public {
        assertSubmissionGas(30, 1_100_000);
    }

    /// forge-config: default.isolate = true
    function test_submissionGasFor120Validators() public {
        assertSubmissionGas(120, 9_000_000);
    }

    /// The adapter looks a validator up without reading the list, so the registry's gas allowance sets no limit.
    /// forge-config: default.isolate = true
    function test_registryReadsTheLargestList() public {
        address[] memory list = someValidators(120);
        installHeaders(headersFor(list));
        join(list[119], 1);
        assertEq(noted(1), WEIGHT);
    }
}
