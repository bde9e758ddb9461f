package dev.troupe.simulation.pekko;

import dev.troupe.log.storage.Storage;
import java.util.function.Function;
import org.apache.pekko.actor.setup.Setup;

/**
 * Gives custom journals and durable state stores access to a simulated node's disk. Get it with
 * {@code system.settings().setup().get(DiskSetup.class)}.
 */
public final class DiskSetup extends Setup {

  private final Function<String, Storage> folders;

  DiskSetup(Function<String, Storage> folders) {
    this.folders = folders;
  }

  /**
   * Returns the directory with this name. "journal", "snapshots" and the ids of further journals
   * are reserved.
   */
  public Storage folder(String name) {
    return folders.apply(name);
  }
}
