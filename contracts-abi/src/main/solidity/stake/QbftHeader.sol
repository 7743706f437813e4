// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title Reads the proposer and the validator list from an RLP-encoded QBFT block header
/// @dev OpenZeppelin's RLP library needs Cancun's opcodes, which most QBFT chains lack.
library QbftHeader {
    struct Header {
        uint256 number;
        address proposer;
        address[] validators;
    }

    /// @dev Positions among the header's fields.
    uint256 private constant BENEFICIARY = 2;
    uint256 private constant NUMBER = 8;
    uint256 private constant EXTRA_DATA = 12;
    /// @dev The position of the validator list among the fields of the extra data.
    uint256 private constant VALIDATORS = 1;
    /// @dev An encoded address is this prefix and 20 bytes.
    uint256 private constant ADDRESS_PREFIX = 0x94;
    uint256 private constant ENCODED_ADDRESS_BYTES = 21;

    error MalformedHeader();

    /// @notice Decodes a header. The caller must check its hash, because the encoding is not checked to be canonical.
    function decode(bytes memory data) internal pure returns (Header memory header) {
        (uint256 start, uint256 end) = _element(data, 0, BENEFICIARY);
        header.proposer = address(uint160(_number(data, start, end)));
        (start, end) = _element(data, 0, NUMBER);
        header.number = _number(data, start, end);
        (start,) = _element(data, 0, EXTRA_DATA);
        (start, end) = _element(data, start, VALIDATORS);
        if ((end - start) % ENCODED_ADDRESS_BYTES != 0) revert MalformedHeader();
        header.validators = new address[]((end - start) / ENCODED_ADDRESS_BYTES);
        for (uint256 i = 0; i < header.validators.length; i++) {
            uint256 encoded = _number(data, start, start + ENCODED_ADDRESS_BYTES);
            if (encoded >> 160 != ADDRESS_PREFIX) revert MalformedHeader();
            header.validators[i] = address(uint160(encoded));
            start += ENCODED_ADDRESS_BYTES;
        }
    }

    /// Returns the bounds of the payload of one element of the list that begins at `position`.
    function _element(bytes memory data, uint256 position, uint256 index)
        private
        pure
        returns (uint256 start, uint256 end)
    {
        (uint256 next, uint256 listEnd) = _payload(data, position);
        if (uint8(data[position]) < 0xc0) revert MalformedHeader();
        for (uint256 i = 0; i <= index; i++) {
            (start, end) = _payload(data, next);
            next = end;
        }
        if (end > listEnd) revert MalformedHeader();
    }

    /// Returns the bounds of the payload of the string or list that begins at `position`.
    function _payload(bytes memory data, uint256 position) private pure returns (uint256 start, uint256 end) {
        if (position >= data.length) revert MalformedHeader();
        uint256 prefix = uint8(data[position]);
        if (prefix < 0x80) return (position, position + 1);
        // For strings and lists alike, the low six bits are the length up to 55, and above that 55 plus the size of the length.
        uint256 length = prefix & 0x3f;
        start = position + 1;
        if (length > 55) {
            start += length - 55;
            length = _number(data, position + 1, start);
        }
        end = start + length;
        if (end > data.length) revert MalformedHeader();
    }

    /// Reads a big-endian number of up to 32 bytes.
    function _number(bytes memory data, uint256 start, uint256 end) private pure returns (uint256 value) {
        if (end - start > 32 || end > data.length) revert MalformedHeader();
        // solhint-disable-next-line no-inline-assembly
        assembly ("memory-safe") {
            value := mload(add(add(data, 32), start))
        }
        value >>= 8 * (32 - (end - start));
    }
}
