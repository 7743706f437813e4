package dev.mallard.chain.algorand.internal.algod;

import dev.mallard.chain.algorand.internal.abi.AbiEvent;
import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.plan.GroupPlanner;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Programs;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/** The methods of {@code sample.teal}, and its deployment. */
public final class SampleApp {
  public static final AbiMethod ADD_BUDGET = AbiMethod.of("add_budget(uint64)void");
  public static final AbiMethod BURN = AbiMethod.of("burn(uint64)void");
  public static final AbiMethod BURN_THEN_CALL = AbiMethod.of("burn_then_call(uint64,uint64)void");
  public static final AbiMethod MAKE_BOXES = AbiMethod.of("make_boxes(uint64,uint64)void");
  public static final AbiMethod READ_BALANCES = AbiMethod.of("read_balances(uint64)void");
  public static final AbiMethod READ_LOCAL = AbiMethod.of("read_local(address,uint64)void");
  public static final AbiMethod FORWARD = AbiMethod.of("forward(uint64,byte[])void");
  public static final AbiMethod ACCEPT = AbiMethod.of("accept(byte[])void");
  public static final AbiMethod ECHO = AbiMethod.of("echo(pay,byte[])byte[]");
  public static final AbiEvent ACCEPTED = AbiEvent.of("Accepted(uint64,byte[2])");

  static final Path SOURCE = Path.of("src/test/resources/algorand/sample.teal");

  private SampleApp() {}

  /** Compiles the application, with the given number of unreachable bytes at its end. */
  public static Programs programs(DevAlgod algod, int padding) throws IOException {
    Bytes approval = algod.compile(Files.readString(SOURCE));
    Bytes clearState = algod.compile("#pragma version 12\nint 1");
    return new Programs(
        Bytes.concatenate(approval, Bytes.wrap(new byte[padding])), clearState, 1, 1);
  }

  /** Creates and funds an instance, and returns its id. */
  public static long deploy(DevAlgod algod, int padding) throws IOException {
    Signer creator = algod.newAccount(10_000_000);
    Transaction create = Transaction.create(creator, programs(algod, padding), List.of());
    long id =
        new GroupPlanner(algod.client(), creator)
            .execute(List.of(create))
            .getFirst()
            .applicationId();
    algod.fund(Address.ofApplication(id), 1_000_000_000);
    return id;
  }
}
