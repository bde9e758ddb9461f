package com.example.released;

import dev.troupe.simulation.disk.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Copies files between a simulated disk, a folder and a zip file. */
final class Archives {

  /** A folder's name on a simulated disk, and its path on a real node. */
  private record Folder(String name, String path) {}

  private static final List<Folder> FOLDERS =
      List.of(
          new Folder("journal", "data/journal"),
          new Folder("snapshots", "data/snapshots"),
          new Folder(
              "troupe.cluster-journal.cluster-journal-0",
              "data/cluster-journal/cluster-journal-0"));

  private Archives() {}

  static void save(SimulatedDisk disk, Path root) throws IOException {
    long missing = disk.usedBytes();
    for (Folder folder : FOLDERS) {
      var storage = disk.folder(folder.name());
      Path target = Files.createDirectories(root.resolve(folder.path()));
      for (String name : storage.list()) {
        var bytes = ByteBuffer.allocate(Math.toIntExact(storage.size(name)));
        try (var file = storage.openForRead(name)) {
          file.read(bytes, 0);
        }
        Files.write(target.resolve(name), bytes.array());
        missing -= bytes.position();
      }
    }
    if (missing != 0) {
      throw new IOException(missing + " bytes of the disk were not copied: add their folder");
    }
  }

  static void load(Path root, SimulatedDisk disk) throws IOException {
    for (Folder folder : FOLDERS) {
      var storage = disk.folder(folder.name());
      for (Path source : files(root.resolve(folder.path()))) {
        try (var file = storage.openForAppend(source.getFileName().toString())) {
          file.append(ByteBuffer.wrap(Files.readAllBytes(source)));
          file.force();
        }
      }
      storage.forceFolder();
    }
  }

  static void zip(Path root, Path archive) throws IOException {
    try (var zip =
        new ZipOutputStream(Files.newOutputStream(archive, StandardOpenOption.CREATE_NEW))) {
      for (Path file : files(root)) {
        var entry = new ZipEntry(root.relativize(file).toString());
        entry.setTimeLocal(LocalDateTime.of(2025, 1, 1, 0, 0));
        zip.putNextEntry(entry);
        Files.copy(file, zip);
      }
    }
  }

  static void unzip(Path archive, Path root) throws IOException {
    try (var zip = FileSystems.newFileSystem(archive)) {
      for (Path file : files(zip.getPath(""))) {
        Path target = root.resolve(file.toString());
        Files.createDirectories(target.getParent());
        Files.copy(file, target);
      }
    }
  }

  private static List<Path> files(Path root) throws IOException {
    if (Files.notExists(root)) {
      return List.of();
    }
    try (var all = Files.walk(root)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
