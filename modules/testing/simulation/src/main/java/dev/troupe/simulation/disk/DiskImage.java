package dev.troupe.simulation.disk;

import java.util.Map;
import java.util.TreeMap;

/** An immutable copy of all files of a disk at one instant, like a volume snapshot. */
public final class DiskImage {

  /** The image of a new disk. */
  public static final DiskImage EMPTY = new DiskImage(new TreeMap<>());

  /** File contents by folder name and file name. */
  final Map<String, Map<String, byte[]>> folders;

  DiskImage(Map<String, Map<String, byte[]>> folders) {
    this.folders = folders;
  }
}
