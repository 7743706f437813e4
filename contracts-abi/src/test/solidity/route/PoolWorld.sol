// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Entry} from "mallard/Types.sol";
import {GasPool} from "mallard/route/GasPool.sol";
import {ThreeChains} from "./ThreeChains.sol";

/// @title A gas pool on each of three chains, whose sponsor is the test. One wei costs two
abstract contract PoolWorld is ThreeChains {
    uint256 internal constant FUNDS = 1000 ether;
    uint128 internal constant PURCHASE_MAX = 2 ether;
    uint128 internal constant DAILY_MAX = 5 ether;

    mapping(uint64 chain => GasPool) internal pools;

    function deployPools() internal {
        for (uint64 chain = A; chain <= C; chain++) {
            pools[chain] = GasPool(payable(deployShipped("GasPool", abi.encode(sideOf(chain).outbox, this))));
            vm.deal(address(pools[chain]), FUNDS);
        }
        for (uint256 i = 0; i < 6; i++) {
            (uint64 here, uint64 there) = streamAt(i);
            pools[here].link(there, address(pools[there]));
            pools[here].setCaps(there, PURCHASE_MAX, DAILY_MAX);
            pools[here].setOffer(there, 2 ether, uint64(time() + 100 days));
        }
    }

    /// @dev The buyer is given the price and the fee, so that its balance shows only refunds.
    function buy(uint64 source, uint64 to, address buyer, address recipient, uint256 amount) internal returns (Entry memory) {
        (uint256 price, uint256 fee) = pools[source].quote(to, amount);
        hoax(buyer, buyer.balance + price + fee);
        return sentEntry(source, to, pools[source].buy{value: price + fee}(to, recipient, amount, price));
    }

    function forgedPurchase(uint64 source, uint64 to, address recipient, uint256 amount) internal view returns (Entry memory) {
        return Entry(0, address(pools[source]), address(pools[to]), 120_000, 0, 0, 0, abi.encode(recipient, amount, recipient, 0));
    }
}
