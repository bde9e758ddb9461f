package dev.troupe.harness.simulated;

import dev.troupe.harness.world.DiskChange;
import dev.troupe.harness.world.DiskCondition;
import dev.troupe.harness.world.WorldException;
import dev.troupe.simulation.disk.DiskImage;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.disk.SimulatedDisk;
import dev.troupe.simulation.network.Latency;
import java.util.Map;
import java.util.TreeMap;

/** Applies the disk faults of a script to simulated disks, and keeps their backups. */
final class DiskFaults {

  private final Map<String, DiskImage> backups = new TreeMap<>();

  static void apply(SimulatedDisk disk, DiskCondition condition) {
    disk.full(condition.full());
    disk.failForces(condition.failing());
    Latency usual = DiskSettings.SOLID_STATE.force();
    long later = condition.latency().toNanos();
    disk.settings(DiskSettings.SOLID_STATE.withForce(random -> usual.nanos(random) + later));
  }

  void change(String node, SimulatedDisk disk, DiskChange change) {
    switch (change) {
      case BIT_ROT -> {
        if (!disk.rotAnyFile()) {
          throw new WorldException(node + " has no data on its disk");
        }
      }
      case BACKUP -> backups.put(node, disk.backup());
      case EMPTY_DISK -> disk.replace();
      case OLD_DISK -> disk.restore(backups.get(node));
    }
  }
}
