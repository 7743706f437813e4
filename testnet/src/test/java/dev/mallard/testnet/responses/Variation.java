package dev.mallard.testnet.responses;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.web3j.crypto.Keys;

/**
 * The changes of a response that keep its meaning. Each names a client that has responded so, and
 * the issue or source file that shows it.
 */
enum Variation implements ResponseChange {
  /**
   * A block header lacks the proof-of-work fields, as seen in Nethermind with AuRa
   * (NethermindEth/nethermind#4545) and Besu (besu-eth/besu#1091).
   */
  HEADER_WITHOUT_PROOF_OF_WORK {
    @Override
    void apply(Response response) {
      response.header(header -> {
        List.of("nonce", "mixHash", "totalDifficulty").forEach(header::remove);
        header.put("author", SYSTEM).put("step", 7).put("signature", "00ff");
      });
    }
  },
  /**
   * A block has an extra system transaction with a null signature, as seen in op-geth
   * (ethereum-optimism/op-geth#48) and RSKj's TransactionResultDTO.java.
   */
  UNSIGNED_SYSTEM_TRANSACTION {
    @Override
    void apply(Response response) {
      response.addTransaction(system("0x7e").putNull("v").putNull("r").putNull("s"));
    }
  },
  /**
   * A block has an extra internal transaction and extra header fields, as in Arbitrum Nitro's
   * core/types/arb_types.go.
   */
  INTERNAL_TRANSACTION {
    @Override
    void apply(Response response) {
      response.addTransaction(system("0x6a").put("v", "0x0").put("r", "0x0").put("s", "0x0"));
      response.header(header -> header.put("l1BlockNumber", "0x5").put("sendCount", "0x0"));
    }
  },
  /**
   * A transaction lacks its signature, as seen in zkSync Era (ponder-sh/ponder#705). It also has
   * Nethermind's extra field {@code data} (web3/web3.js#5997).
   */
  TRANSACTION_WITHOUT_SIGNATURE {
    @Override
    void apply(Response response) {
      response.transaction(sent -> {
        List.of("v", "r", "s", "yParity").forEach(sent::remove);
        sent.put("type", "0xff").put("data", sent.getString("input"));
      });
    }
  },
  /**
   * A receipt has extra, missing and null fields, as seen in Ethermint (cosmos/ethermint#282) and
   * Lotus (filecoin-project/lotus#12254).
   */
  RECEIPT_WITH_OTHER_FIELDS {
    @Override
    void apply(Response response) {
      response.receipt(receipt -> {
        receipt.put("root", "0x" + "00".repeat(32)).put("cumulativeGasUsed", "0x0").remove("type");
        if (receipt.getJsonArray("logs").isEmpty()) {
          receipt.putNull("logs");
        }
      });
    }
  },
  /**
   * A log has extra fields and lacks {@code removed}, as seen in skaled (skalenetwork/skaled#1986)
   * and geth (ethereum/go-ethereum#31887).
   */
  LOG_WITH_OTHER_FIELDS {
    @Override
    void apply(Response response) {
      response.eachLog(log ->
          log.put("polarity", true)
              .put("type", "mined")
              .put("blockTimestamp", "0x0")
              .remove("removed"));
    }
  },
  /**
   * Logs are numbered within their transaction instead of their block, as seen in RSKj's
   * TransactionReceiptDTO.java and skaled (skalenetwork/skaled#1907).
   */
  LOG_INDEX_PER_TRANSACTION {
    @Override
    void apply(Response response) {
      response.eachLog(log -> shift(log, "logIndex", -response.firstLogIndexOf(log)));
    }
  },
  /**
   * Log indexes are close to 2^32, as seen at endpoints of Gnosis Chain and BSC
   * (ponder-sh/ponder#2373).
   */
  HUGE_LOG_INDEX {
    @Override
    void apply(Response response) {
      response.eachLog(log -> shift(log, "logIndex", 0xffffff00L));
    }
  },
  /**
   * A log's transaction index is too high, as seen in Sei, which counts hidden transactions
   * (sei-protocol/sei-chain#2153).
   */
  SHIFTED_TRANSACTION_INDEX {
    @Override
    void apply(Response response) {
      response.eachLog(log -> shift(log, "transactionIndex", 27));
    }
  },
  /** All logs of a receipt have the same index, as seen in Lotus (filecoin-project/lotus#12549). */
  RECEIPT_WITH_EQUAL_LOG_INDEXES {
    @Override
    void apply(Response response) {
      response.receipt(_ -> response.eachLog(log -> log.put("logIndex", "0x2")));
    }
  },
  /**
   * A log query returns its logs in reverse order, as seen in Hedera's relay
   * (hiero-ledger/hiero-json-rpc-relay#699).
   */
  NEWEST_LOG_FIRST {
    @Override
    void apply(Response response) {
      response.searchedLogs(logs -> {
        List<Object> reversed = new ArrayList<>(logs.stream().toList()).reversed();
        logs.clear();
        reversed.forEach(logs::add);
      });
    }
  },
  /** A log query returns each log twice, as seen in Frontier (darwinia-network/darwinia#1649). */
  EACH_LOG_TWICE {
    @Override
    void apply(Response response) {
      response.searchedLogs(logs -> logs.addAll(logs.copy()));
    }
  },
  /**
   * A log query also returns a copy of each log that is marked as removed, as seen in Lotus
   * (filecoin-project/ref-fvm#1350).
   */
  REMOVED_COPY_OF_EACH_LOG {
    @Override
    void apply(Response response) {
      response.searchedLogs(
          logs -> logs.copy().forEach(log -> logs.add(((JsonObject) log).put("removed", true))));
    }
  },
  /**
   * Hexadecimal numbers have a leading zero, as seen in Ganache (ConsenSys-archive/ganache-ui#608).
   */
  LEADING_ZEROS {
    @Override
    void apply(Response response) {
      Consumer<JsonObject> pad =
          object ->
              List.of("number", "timestamp", "blockNumber", "transactionIndex", "gasUsed", "nonce")
                  .forEach(field -> {
                    if (object.getValue(field) instanceof String hex && hex.length() % 2 == 1) {
                      object.put(field, "0x0" + hex.substring(2));
                    }
                  });
      response.eachObject(pad);
    }
  },
  /**
   * Addresses have mixed-case checksums, as seen in Flow's gateway (onflow/flow-evm-gateway#929).
   */
  CHECKSUMMED_ADDRESSES {
    @Override
    void apply(Response response) {
      response.eachObject(object ->
          List.of("miner", "from", "to", "address", "contractAddress")
              .forEach(field -> {
                if (object.getValue(field) instanceof String address) {
                  object.put(field, Keys.toChecksumAddress(address));
                }
              }));
    }
  },
  /**
   * A successful response also has a null {@code error}, as seen in Burrow
   * (hyperledger-archives/burrow#270).
   */
  NULL_ERROR {
    @Override
    void apply(Response response) {
      if (response.json().containsKey("result")) {
        response.json().putNull("error");
      }
    }
  };

  private static final String SYSTEM = "0x" + "dead".repeat(9) + "0001";

  /** Changes a response, or leaves it as it is if this variation does not concern it. */
  abstract void apply(Response response);

  @Override
  public JsonObject apply(RpcCall call, JsonObject response, long earlier, RpcCall.Upstream chain) {
    apply(new Response(call, response, chain));
    return response;
  }

  @Override
  public boolean keepsMeaning() {
    return true;
  }

  private static JsonObject system(String type) {
    return JsonObject.of("type", type, "hash", "0x" + type.substring(2).repeat(32))
        .put("from", SYSTEM)
        .put("to", SYSTEM)
        .put("nonce", "0x0")
        .put("gas", "0x0")
        .put("value", "0x0")
        .put("input", "0x");
  }

  private static void shift(JsonObject log, String field, long distance) {
    log.put(field, "0x" + Long.toHexString(Long.decode(log.getString(field)) + distance));
  }

  /** A response, with access to its parts. */
  record Response(RpcCall call, JsonObject json, RpcCall.Upstream upstream) {
    void header(Consumer<JsonObject> change) {
      result("eth_getBlockBy.*", change);
    }

    void transaction(Consumer<JsonObject> change) {
      result("eth_getTransactionBy.*", change);
    }

    void receipt(Consumer<JsonObject> change) {
      result("eth_getTransactionReceipt", change);
    }

    void addTransaction(JsonObject added) {
      header(block ->
          block
              .getJsonArray("transactions")
              .add(call.params().getBoolean(1) ? added : added.getString("hash")));
    }

    void searchedLogs(Consumer<JsonArray> change) {
      if (call.is("eth_getLogs") && json.getValue("result") instanceof JsonArray logs) {
        change.accept(logs);
      }
    }

    void eachLog(Consumer<JsonObject> change) {
      Consumer<JsonArray> each = logs -> logs.forEach(log -> change.accept((JsonObject) log));
      searchedLogs(each);
      receipt(receipt -> {
        if (receipt.getValue("logs") instanceof JsonArray logs) {
          each.accept(logs);
        }
      });
    }

    void eachObject(Consumer<JsonObject> change) {
      result("eth_get(Block|Transaction).*", change);
      eachLog(change);
    }

    long firstLogIndexOf(JsonObject log) {
      JsonArray hash = JsonArray.of(log.getString("transactionHash"));
      JsonObject receipt =
          upstream.ask(call.chain(), "eth_getTransactionReceipt", hash).getJsonObject("result");
      return Long.decode(receipt.getJsonArray("logs").getJsonObject(0).getString("logIndex"));
    }

    private void result(String methods, Consumer<JsonObject> change) {
      if (call.is(methods) && json.getValue("result") instanceof JsonObject result) {
        change.accept(result);
      }
    }
  }
}
