// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.20;

import {EXECUTED} from "mallard-contracts/IMessageReceiver.sol";
import {IOutbox} from "mallard-contracts/IOutbox.sol";
import {MallardApp} from "mallard-contracts/MallardApp.sol";

/// @title A guest book on each chain; whoever is on one writes into that of another, and hears what became of it
contract Guestbook is MallardApp {
    /// The other book's gas. It covers the longest text, and a new storage slot at Ethereum's cost of 110,000.
    uint32 private constant GAS = 250_000;
    uint64 private constant NO_DEADLINE = 0;

    address private immutable owner = msg.sender;
    /// How many have written into this book.
    uint256 public pages;
    /// What the other book said last when it was asked for its pages.
    mapping(uint64 chain => uint256) public pagesOn;

    event Written(uint64 indexed source, uint256 page, string text);
    event Arrived(uint64 indexed chain, uint64 indexed index, uint256 page);
    event CameBack(uint64 indexed chain, uint64 indexed index, uint8 outcome, bytes reason, string text);
    event Counted(uint64 indexed chain, uint256 pages);

    error OnlyOwner(address caller);
    error NothingWritten();

    constructor(IOutbox outbox_) MallardApp(outbox_) {}

    /// Names the book on another chain: no other is trusted.
    function meet(uint64 chain, address book) external {
        if (msg.sender != owner) revert OnlyOwner(msg.sender);
        _setPeer(chain, book);
    }

    /// What `write` costs now, in wei.
    function price(uint64 chain, string calldata text) external view returns (uint256) {
        return _quote(chain, bytes(text), GAS);
    }

    /// Writes into the book on another chain. Pay a little more than `price`, because it may rise until a block takes
    /// this: what is over comes back.
    function write(uint64 chain, string calldata text) external payable callerPays returns (uint64 index) {
        return _send(chain, bytes(text), GAS, NO_DEADLINE);
    }

    /// Asks the book on another chain how many pages it has. Any contract can be asked, and needs to know nothing of
    /// this.
    function count(uint64 chain) external payable callerPays returns (uint64 index) {
        return _ask(chain, peers[chain], abi.encodeCall(this.pages, ()), GAS);
    }

    /// The other book has sent something: what is returned here comes back to it.
    function _onMessage(uint64 chain, uint64, bytes calldata payload) internal override returns (bytes memory answer) {
        if (payload.length == 0) revert NothingWritten();
        emit Written(chain, ++pages, string(payload));
        return abi.encode(pages);
    }

    /// What this book has sent has arrived, or has not.
    function _onOutcome(uint64 chain, uint64 index, uint8 outcome, bytes calldata answer, bytes calldata payload)
        internal
        override
    {
        if (outcome == EXECUTED) emit Arrived(chain, index, abi.decode(answer, (uint256)));
        else emit CameBack(chain, index, outcome, answer, string(payload));
    }

    /// What this book has asked is answered.
    function _onAnswer(uint64 chain, uint64, uint8 outcome, bytes calldata answer, bytes calldata) internal override {
        if (outcome != EXECUTED) return;
        pagesOn[chain] = abi.decode(answer, (uint256));
        emit Counted(chain, pagesOn[chain]);
    }
}
