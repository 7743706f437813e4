package dev.mallard.picsou.internal.journal;

import dev.mallard.picsou.internal.kv.RecordReader;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Encodes and decodes validator sets for the store. The chain and the epoch are not part of the
 * encoding, because the caller stores them, usually in the key.
 */
public final class StakesCodec {

  private StakesCodec() {}

  public static RecordWriter putTable(RecordWriter out, StakeTable table) {
    putStake(out, table.faultModel().u());
    putStake(out, table.faultModel().r());
    out.u16(table.size());
    for (Validator validator : table.validators()) {
      out.raw(validator.key().toBytes());
      putStake(out, validator.stake());
    }
    return out;
  }

  /** Reads a validator set. */
  public static StakeTable table(RsmId rsm, Epoch epoch, RecordReader r) throws StoreException {
    FaultModel faultModel = new FaultModel(stake(r), stake(r));
    List<Validator> validators = new ArrayList<>();
    int size = r.u16();
    for (int index = 0; index < size; index++) {

      validators.add(new Validator(index, r.address(), stake(r)));
    }
    return new StakeTable(rsm, epoch, validators, faultModel);
  }

  private static void putStake(RecordWriter out, Stake stake) {
    byte[] units = stake.units().toByteArray();
    out.u8(units.length).raw(units);
  }

  private static Stake stake(RecordReader in) throws StoreException {
    Bytes units = in.raw(in.u8());
    return new Stake(new BigInteger(units.toArrayUnsafe()));
  }
}
