// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Test} from "forge-std/Test.sol";
import {QbftHeader} from "mallard/stake/QbftHeader.sol";
import {HeaderEncoder} from "./HeaderEncoder.sol";

/// The header decoder. It is an internal library, so it is compiled into this test; QbftHeaderStakeTest runs the
/// shipped copy.
contract QbftHeaderTest is Test {
    function decode(bytes memory data) external pure returns (QbftHeader.Header memory) {
        return QbftHeader.decode(data);
    }

    function refuse(bytes memory data) private {
        vm.expectRevert(QbftHeader.MalformedHeader.selector);
        this.decode(data);
    }

    function refuseExtraData(bytes memory extra) private {
        refuse(HeaderEncoder.withExtraData(1, address(1), extra, ""));
    }

    function testFuzz_decodeRoundTrips(QbftHeader.Header memory header, bytes memory vanity, bytes memory trailing)
        public
        pure
    {
        bytes memory extra = HeaderEncoder.extraData(vanity, HeaderEncoder.addresses(header.validators));
        trailing = HeaderEncoder.text(trailing);
        bytes memory data = HeaderEncoder.withExtraData(header.number, header.proposer, extra, trailing);
        assertEq(abi.encode(QbftHeader.decode(data)), abi.encode(header));
    }

    /// Whatever byte is changed, the decoder returns or reverts with its own error; it never panics.
    function testFuzz_corruptHeaderCausesNoPanic(uint16 position, bytes1 value) public view {
        bytes memory data = HeaderEncoder.encode(300, address(1), new address[](4), "");
        data[position % data.length] = value;
        (bool ok, bytes memory reason) = address(this).staticcall(abi.encodeCall(this.decode, (data)));
        if (!ok) assertEq(reason, abi.encodeWithSelector(QbftHeader.MalformedHeader.selector));
    }

    function testFuzz_truncatedHeaderIsRefused(uint16 kept) public {
        bytes memory data = HeaderEncoder.encode(300, address(1), new address[](4), "");
        assembly ("memory-safe") {
            mstore(data, mod(kept, mload(data)))
        }
        refuse(data);
    }

    function test_recordedHeadersMatchTheNodesBlocks() public view {
        string memory json = vm.readFile("src/test/recorded/goquorum-headers.json");
        bytes[] memory headers = vm.parseJsonBytesArray(json, ".headers");
        assertEq(headers.length, 8);
        for (uint256 i = 0; i < headers.length; i++) {
            string memory block_ = string.concat(".blocks[", vm.toString(i), "]");
            QbftHeader.Header memory header = QbftHeader.decode(headers[i]);
            assertEq(keccak256(headers[i]), vm.parseJsonBytes32(json, string.concat(block_, ".hash")));
            assertEq(header.number, vm.parseJsonUint(json, string.concat(block_, ".number")));
            assertEq(header.proposer, vm.parseJsonAddress(json, string.concat(block_, ".miner")));
            assertEq(header.validators.length, i < 4 ? 4 : 3);
        }
    }

    function test_malformedHeadersAreRefused() public {
        refuse("");
        refuse(hex"c0");
        refuse(hex"83010203");
        refuse(hex"ffffffffffffffffff");
        refuseExtraData("");
        refuseExtraData(hex"c180");
        // Clique and IBFT begin their extra data with 32 unencoded bytes.
        refuseExtraData(bytes.concat(new bytes(32), hex"c3c080c0"));
        refuseExtraData(HeaderEncoder.extraData("", HeaderEncoder.text(new bytes(19))));
        refuseExtraData(HeaderEncoder.extraData("", HeaderEncoder.list(new bytes(20))));
    }
}
