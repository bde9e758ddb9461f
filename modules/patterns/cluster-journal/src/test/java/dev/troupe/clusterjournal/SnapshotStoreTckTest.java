package dev.troupe.clusterjournal;

import org.apache.pekko.persistence.CapabilityFlag;
import org.apache.pekko.persistence.japi.snapshot.JavaSnapshotStoreSpec;

/** Pekko's snapshot store TCK, with all capabilities enabled. */
public class SnapshotStoreTckTest extends JavaSnapshotStoreSpec {

  public SnapshotStoreTckTest() {
    super(TckConfig.in("snapshot-tck"));
  }

  @Override
  public CapabilityFlag supportsSerialization() {
    return CapabilityFlag.on();
  }

  @Override
  public CapabilityFlag supportsMetadata() {
    return CapabilityFlag.on();
  }
}
