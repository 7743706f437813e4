// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {QbftHeader} from "./QbftHeader.sol";
import {QbftStake} from "./QbftStake.sol";
import {StakeAdapter} from "./StakeAdapter.sol";

/// @title The validators of a QBFT chain that lists them in its block headers
/// @notice Any account may submit recent headers, which are verified against `blockhash`. One header is not enough: GoQuorum
/// accepts whatever list a proposer writes, so a single validator could name itself alone. A list is recorded only from
/// consecutive headers with enough different proposers that at least one of them is honest ([EPOCH-10]).
contract QbftHeaderStake is QbftStake {
    /// @notice The number of the newest block whose header was submitted.
    uint256 public recordedBlock;
    address[] private validators;
    /// @dev The value of `recordedBlock` when an address was last in the list.
    mapping(address validator => uint256 blockNumber) private listedAt;

    event ListRecorded(uint256 indexed blockNumber, address[] validators);

    error TooFewHeaders(uint256 given, uint256 needed);
    error NotARecentHeader(uint256 blockNumber);
    error HeadersNotConsecutive(uint256 blockNumber);
    error ProposerRepeated(address proposer);
    error ListsDiffer(uint256 blockNumber);
    error UnusableList(uint256 blockNumber);
    error NewerListRecorded(uint256 recordedBlock);

    /// @param headers the headers that prove the first validator list, as for `submit`
    constructor(address registry_, bytes[] memory headers) StakeAdapter(registry_) {
        submit(headers);
    }

    /// @notice Records the validator list on which the headers agree, unless a newer one is recorded.
    /// @param headers consecutive headers among the last 256, oldest first, each encoded as for its hash: with round 0 and
    /// without commit seals
    function submit(bytes[] memory headers) public {
        QbftHeader.Header[] memory run = _verify(headers);
        QbftHeader.Header memory newest = run[run.length - 1];
        // The recorded list's size counts too. Otherwise a forger could write a list so short that its own header suffices.
        uint256 needed = headersNeeded(Math.max(validators.length, newest.validators.length));
        if (run.length < needed) revert TooFewHeaders(run.length, needed);
        if (newest.number <= recordedBlock) revert NewerListRecorded(recordedBlock);
        _record(newest);
        // Clients sort the list differently, so the lists are compared as sets.
        for (uint256 i = 0; i < run.length - 1; i++) {
            address[] memory list = run[i].validators;
            if (list.length != newest.validators.length) revert ListsDiffer(run[i].number);
            for (uint256 j = 0; j < list.length; j++) if (weightOf(list[j]) == 0) revert ListsDiffer(run[i].number);
        }
    }

    /// @inheritdoc QbftStake
    function getValidators() public view override returns (address[] memory) {
        return validators;
    }

    /// @inheritdoc StakeAdapter
    function weightOf(address validator) public view override returns (uint256) {
        return listedAt[validator] == recordedBlock ? WEIGHT : 0;
    }

    /// @notice Returns how many headers prove a list, on a chain with the given number of validators.
    /// @dev QBFT tolerates f faulty validators. GoQuorum lets a proposer name any validator as its block's proposer, but gives
    /// the next turn to that validator's successor. So faulty validators can keep the turn only by naming one of f
    /// validators, and one more in their last block: f + 2 different proposers include an honest turn.
    function headersNeeded(uint256 validatorCount) public pure returns (uint256) {
        return validatorCount < 4 ? 1 : (validatorCount - 1) / 3 + 2;
    }

    /// Decodes the headers, and checks that they are this chain's, consecutive, and of different proposers.
    function _verify(bytes[] memory headers) private view returns (QbftHeader.Header[] memory run) {
        if (headers.length == 0) revert TooFewHeaders(0, headersNeeded(validators.length));
        run = new QbftHeader.Header[](headers.length);
        for (uint256 i = 0; i < headers.length; i++) {
            QbftHeader.Header memory header = QbftHeader.decode(headers[i]);
            if (keccak256(headers[i]) != blockhash(header.number)) revert NotARecentHeader(header.number);
            if (i != 0 && header.number != run[i - 1].number + 1) revert HeadersNotConsecutive(header.number);
            for (uint256 j = 0; j < i; j++) if (run[j].proposer == header.proposer) revert ProposerRepeated(header.proposer);
            run[i] = header;
        }
    }

    function _record(QbftHeader.Header memory header) private {
        // The list is empty on a chain that has moved its validators to a contract.
        if (header.validators.length == 0) revert UnusableList(header.number);
        for (uint256 i = 0; i < header.validators.length; i++) {
            if (listedAt[header.validators[i]] == header.number) revert UnusableList(header.number);
            listedAt[header.validators[i]] = header.number;
        }
        recordedBlock = header.number;
        validators = header.validators;
        emit ListRecorded(header.number, header.validators);
    }
}
