package dev.troupe.coordination.fencing;

import dev.troupe.consensus.state.CborForm;
import dev.troupe.consensus.state.StateForm;
import dev.troupe.coordination.fencing.Ledger.Logged;
import java.io.IOException;
import java.io.InputStream;

/** The ledger's codec. Its stored format predates {@code CborRecords}. */
final class LedgerCodec implements StateForm<LedgerState> {

  @Override
  public byte[] bytes(Object message) {
    return CborForm.bytes(message instanceof Logged ? Logged.class : LedgerSnapshot.class, message);
  }

  @Override
  public Object message(byte[] bytes) {
    return CborForm.value(Logged.class, bytes);
  }

  @Override
  public LedgerState read(InputStream from, LedgerState empty) throws IOException {
    return empty.withImage(CborForm.value(LedgerSnapshot.class, from.readAllBytes()));
  }
}
