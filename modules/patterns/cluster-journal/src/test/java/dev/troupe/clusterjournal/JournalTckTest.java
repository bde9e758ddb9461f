package dev.troupe.clusterjournal;

import org.apache.pekko.persistence.CapabilityFlag;
import org.apache.pekko.persistence.japi.journal.JavaJournalSpec;

/** Pekko's journal TCK, with all capabilities enabled. */
public class JournalTckTest extends JavaJournalSpec {

  public JournalTckTest() {
    super(TckConfig.in("journal-tck"));
  }

  @Override
  public CapabilityFlag supportsRejectingNonSerializableObjects() {
    return CapabilityFlag.on();
  }

  @Override
  public CapabilityFlag supportsSerialization() {
    return CapabilityFlag.on();
  }

  @Override
  public CapabilityFlag supportsMetadata() {
    return CapabilityFlag.on();
  }

  @Override
  public boolean supportsAtomicPersistAllOfSeveralEvents() {
    return true;
  }
}
