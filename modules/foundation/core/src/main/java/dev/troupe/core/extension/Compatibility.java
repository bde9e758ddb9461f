package dev.troupe.core.extension;

import dev.troupe.core.codec.Codec;
import dev.troupe.core.codec.Codecs;
import dev.troupe.core.codec.Shape;
import dev.troupe.text.Texts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * A test that fails if a change of your records or sagas is unsafe to deploy. It keeps the shapes
 * of the types, the types of each queue and participant, and the steps of each saga's versions, in
 * a file, which you commit.
 *
 * <p>It fails for these changes:
 *
 * <ul>
 *   <li>A field is renamed, gets another type, or is removed without {@code JsonIgnoreProperties}.
 *       A primitive field cannot be removed without a migration, because the previous release needs
 *       it.
 *   <li>A new field is primitive, or the record's constructor rejects null for it. Both are allowed
 *       directly in a state.
 *   <li>One release adds a field beside a removed one, which looks like a renaming.
 *   <li>An enum constant or a subtype is removed, or a class that is the key of a map gets a second
 *       field.
 *   <li>A new migration leaves a changed field unconverted. Or its class is also stored inside
 *       another class, which gets no new migration.
 *   <li>A class that you list in the call is renamed or moved without a migration. Pekko stores the
 *       class's name.
 *   <li>A queue or participant has another class or is gone, or a {@code statePer} returns another
 *       key.
 *   <li>A saga's steps or their participants change without a new version, or an old version is
 *       gone.
 *   <li>A signal has another class, even in a new version of its saga.
 * </ul>
 *
 * <p>If the recorded form was never deployed, or no stored data has it any more, delete its line or
 * section from the file.
 *
 * <p>It misses a change of meaning, such as a new order of an enum that is stored as a number, and
 * a change inside a custom serializer. It also misses the fields of a reverted release if you have
 * reverted the file too, and some changes of {@code statePer}, such as from one enum field to
 * another.
 *
 * <p>It calls your constructors, migrations and {@code statePer} with made-up values. If your code
 * rejects those, it logs {@code Not checked}; cover that change in a test of your own. If you later
 * add such a validation to a participant's data, delete the line of that participant's key.
 */
@API(status = API.Status.STABLE)
public final class Compatibility {
  private static final String HEADER =
      "# The shapes of stored and sent types, from Compatibility.check. Commit this file.";
  private static final String UNCHECKED =
      "Not checked: {}. Its function or its data's class rejects made-up values, so Compatibility.check can miss a change. Assert its result for an example in a test of your own";
  private static final String UNCHECKED_FIELD =
      "Not checked: {}. Its record rejects made-up values. Stored data has no value for this new field, so the constructor must accept null for it";
  private static final String UNCHECKED_MIGRATION =
      "Not checked: {}. Its migration cannot be run on made-up values. Assert its result for a stored value in a test of your own";
  private static final Pattern TYPE = Pattern.compile("\\[(.+)] (version \\d{1,9})");
  private static final Pattern FIELD = Pattern.compile("(.+) = ([^=]+)");
  private static final Pattern UNSAFE_IN_A_LINE =
      Pattern.compile("[=%\\p{Cc}\\p{Zl}\\p{Zp}\\x{FEFF}]|^\\p{Z}|\\p{Z}$");
  private static final String WIDENINGS =
      "(required )?(int (required )?long|Integer Long|set list)";

  private Compatibility() {}

  /**
   * Compares the types with the file. If all changes are safe, it creates or updates the file.
   *
   * @param system a node that has started your state machines, sagas, participants, queues, keys
   *     and stores. Their types are checked without being listed
   * @param more further types, such as the events, states and messages of your actors. A sealed
   *     type stands for its subtypes
   * @throws AssertionError naming each unsafe change and its remedy. The file is then unchanged
   */
  public static void check(ActorSystem<?> system, Path file, Class<?>... more) {
    var codecs = Codecs.get(system);
    List<Class<?>> concrete = Stream.of(more).flatMap(Shape::concrete).toList();
    concrete.forEach(codecs::list);
    try {
      var recorded = read(file);
      var problems = new ArrayList<String>();
      var lines = new ArrayList<>(List.of(HEADER));
      var uses = usesWithin(system, recorded, problems);
      var listed =
          new ListedClasses(
              concrete, fieldsOf(recorded.get(RecordedUses.SECTION)).keySet(), codecs.used());
      listed.addTo(uses);
      problems.addAll(listed.problems(system.settings().config()));
      boolean hasChanged = !uses.equals(fieldsOf(recorded.remove(RecordedUses.SECTION)));
      var nested = new NestedMigrationCheck(recorded, codecs.used());
      for (Codec<?> codec : codecs.used()) {
        String type = codec.type().toCanonical();
        if (type.matches("(java\\.[\\w.]+[<,>]*)+")) {
          continue;
        }
        var before = recorded.remove(type);
        var shape = withStoredHelpers(new Shape(codec).paths(), before);
        hasChanged |= !shape.equals(before);
        if (before != null) {
          nested.problems(before, codec).forEach(problem -> problems.add(type + problem));
          var migration = new MigrationCheck(before, shape, codec);
          migration.problems.forEach(problem -> problems.add(type + problem));
          migration.unchecked.forEach(path -> system.log().warn(UNCHECKED_MIGRATION, type + path));
          compare(
                  before,
                  shape,
                  codec,
                  listed.contains(type),
                  path -> system.log().warn(UNCHECKED_FIELD, type + path))
              .forEach(problem -> problems.add(type + problem));
        }
        lines.addAll(List.of("", "[%s] %s".formatted(type, shape.get(""))));
        shape.tailMap(" ").forEach((path, kind) -> lines.add(path + " = " + kind));
      }
      for (var saga : RecordedSteps.declared(system).entrySet()) {
        int version = saga.getValue().number();
        List<String> steps = saga.getValue().steps().stream().map(Compatibility::escaped).toList();
        var before = Optional.ofNullable(recorded.remove(saga.getKey()));
        hasChanged |= before.isEmpty();
        before
            .flatMap(
                it ->
                    RecordedSteps.difference(version, List.copyOf(it.tailMap(" ").values()), steps))
            .ifPresent(problem -> problems.add(sagaOf(saga.getKey()) + ": " + problem));
        lines.addAll(List.of("", "[%s] version %d".formatted(sagaOf(saga.getKey()), version)));
        for (int i = 0; i < steps.size(); i++) {
          lines.add(String.format(Locale.ROOT, "step %02d = %s", i + 1, steps.get(i)));
        }
      }
      if (!uses.isEmpty()) {
        lines.addAll(List.of("", "[%s] version 1".formatted(RecordedUses.SECTION)));
        uses.forEach((use, value) -> lines.add(use + " = " + value));
      }
      for (String type : recorded.keySet()) {
        problems.add(
            type.startsWith(RecordedSteps.PREFIX)
                ? "%s: its %s is missing. Keep it until 'troupe saga versions' shows no unfinished saga, and then delete its section"
                    .formatted(sagaOf(type), recorded.get(type).get(""))
                : type
                    + " is no longer used. If it was renamed, rename its section too; if nothing stores or sends it any more, delete its section");
      }
      if (!problems.isEmpty()) {
        throw new AssertionError(
            "These changes since %s are unsafe:\n- %s\nTo migrate a type, register a JacksonMigration with a higher version in pekko.serialization.jackson.migrations. If the recorded form was never deployed, delete its section or line."
                .formatted(file, String.join("\n- ", problems)));
      } else if (lines.size() == 1) {
        throw new AssertionError("There are no types to check: start the application first");
      } else if (hasChanged) {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, lines);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Cannot use %s as a UTF-8 text file: %s".formatted(file, e), e);
    }
  }

  /** Returns this build's uses, and adds each unsafe change of one to the problems. */
  private static SortedMap<String, String> usesWithin(
      ActorSystem<?> system,
      SortedMap<String, SortedMap<String, String>> recorded,
      List<String> problems) {
    var before = fieldsOf(recorded.get(RecordedUses.SECTION));
    var uses = new TreeMap<String, String>();
    RecordedUses.declared(system)
        .forEach(
            (name, use) -> {
              uses.put(escaped(name), use.value());
              String earlier = before.getOrDefault(escaped(name), use.value());
              use.changeFrom(earlier, recorded::containsKey)
                  .ifPresent(problem -> problems.add(name + " " + problem));
              if (use.mayHideAChange()) {
                system.log().warn(UNCHECKED, name);
              }
            });
    before.keySet().stream()
        .filter(name -> !uses.containsKey(name))
        .filter(name -> !name.startsWith(RecordedUses.OF_SAGA))
        .filter(name -> !name.startsWith(ListedClasses.PREFIX))
        .forEach(
            name ->
                problems.add(
                    name
                        + " is no longer used, and another name does not see its data. Keep it until nothing needs that data, and then delete its line"));
    return uses;
  }

  private static SortedMap<String, String> fieldsOf(SortedMap<String, String> section) {
    return section == null ? new TreeMap<>() : section.tailMap(" ");
  }

  /**
   * A helper method counts only if an earlier release may have stored its result: not if it was
   * added since the type was recorded.
   */
  private static SortedMap<String, String> withStoredHelpers(
      SortedMap<String, String> shape, SortedMap<String, String> before) {
    var kept = new TreeMap<String, String>();
    shape.forEach(
        (path, kind) -> {
          if (!kind.equals(Shape.HELPER)) {
            kept.put(path, kind);
          } else if (before == null || Shape.DERIVED.equals(before.get(path))) {
            kept.put(path, Shape.DERIVED);
          }
        });
    return kept;
  }

  /** Removes the version from the name of a saga's section. */
  private static String sagaOf(String section) {
    return section.substring(0, section.lastIndexOf(' '));
  }

  private static String escaped(String step) {
    return UNSAFE_IN_A_LINE
        .matcher(step)
        .replaceAll(it -> "%" + HexFormat.of().toHexDigits(it.group().charAt(0)));
  }

  private static List<String> compare(
      SortedMap<String, String> before,
      SortedMap<String, String> now,
      Codec<?> codec,
      boolean isStoredByPekko,
      Consumer<String> unchecked) {
    int version = Integer.parseInt(before.get("").replaceAll("\\D", ""));
    if (version != codec.version()) {
      return version <= codec.maxVersion()
          ? List.of()
          : List.of(" no longer reads version " + version + ": restore its migration");
    }
    var problems = new ArrayList<String>();
    for (String path : List.copyOf(before.keySet())) {
      int was = subtypeVersion(before.get(path));
      int is = subtypeVersion(now.get(path));
      if (was > 0 && is > was) { // MigrationCheck covers its changes.
        before.keySet().removeIf(it -> it.equals(path) || it.startsWith(path + "."));
      }
    }
    before.forEach(
        (path, was) -> {
          String is = now.get(path);
          boolean isParentKept =
              before.getOrDefault(parent(path), "").equals(now.get(parent(path)))
                  || now.containsKey(path);
          if (isParentKept && !was.equals(is) && !(was + " " + is).matches(WIDENINGS)) {
            change(was, is).ifPresent(problem -> problems.add(path + problem));
          }
        });
    var dropping =
        before.keySet().stream()
            .filter(
                it -> Shape.IGNORED.equals(now.get(it)) && !Shape.IGNORED.equals(before.get(it)))
            .map(Compatibility::parent)
            .toList();
    var shape = new Shape(codec);
    now.forEach(
        (path, is) -> {
          if (path.contains(".") && !before.containsKey(path) && dropping.contains(parent(path))) {
            problems.add(
                path
                    + " is new beside a dropped field, which looks like a renaming: add it in the next release");
          }
          boolean isReadAsNull = isStoredByPekko || !is.matches("list|set|map");
          boolean hasDefault = parent(path).isEmpty() && codec.initial().isPresent();
          if (before.containsKey(path) || !before.containsKey(parent(path)) || hasDefault) {
            return;
          }
          Optional<Boolean> rejectsNull =
              isReadAsNull ? shape.rejectsNull(path) : Optional.of(false);
          if (is.startsWith(Shape.REQUIRED) || rejectsNull.orElse(false)) {
            problems.add(
                path
                    + " is new, and stored data has no value for it: make it an Optional, or migrate the type");
          } else if (isStoredField(is) && isKeyWithOneField(before, parent(path))) {
            problems.add(
                path + " is new in a key that may be stored as plain text: migrate the type");
          } else if (rejectsNull.isEmpty()) {
            unchecked.accept(path);
          }
        });
    return problems;
  }

  private static boolean isKeyWithOneField(SortedMap<String, String> shape, String path) {
    return path.endsWith("[key]")
        && shape.subMap(path + ".", path + "/").values().stream()
                .filter(Compatibility::isStoredField)
                .count()
            == 1;
  }

  static boolean isStoredField(String kind) {
    return !List.of(Shape.IGNORED, Shape.ALIAS, Shape.DERIVED).contains(kind);
  }

  /** Returns 0 for anything but a subtype. */
  static int subtypeVersion(String kind) {
    if (kind == null || !kind.matches(Shape.SUBTYPE + "( \\d{1,9})?")) {
      return 0;
    }
    return kind.equals(Shape.SUBTYPE) ? 1 : Integer.parseInt(kind.replaceAll("\\D", ""));
  }

  private static Optional<String> change(String was, String is) {
    if (was.equals(Shape.IGNORED)) {
      return Optional.of(
          " was dropped earlier, and may still be stored: keep it in @JsonIgnoreProperties, and do not reuse its name");
    } else if (was.equals("constant") || subtypeVersion(was) > 0) {
      return Optional.of(" was removed, but may be stored: keep it, or migrate the type");
    } else if (Shape.ALIAS.equals(is)) {
      return Optional.of(
          " was renamed, and the previous release cannot read its new name: migrate the type");
    } else if (is != null && !is.equals(Shape.IGNORED)) {
      return Optional.of(" changed from %s to %s: migrate the type".formatted(was, is));
    } else if (was.startsWith(Shape.REQUIRED)) {
      return Optional.of(
          " was removed or renamed, but the previous release needs it: keep it, or migrate the type");
    }
    return Optional.of(
            " was removed or renamed: to drop its data, name it in @JsonIgnoreProperties; otherwise migrate the type")
        .filter(problem -> is == null);
  }

  static String parent(String path) {
    return path.replaceFirst("[.|\\[][^.|\\[]*$", "");
  }

  private static SortedMap<String, SortedMap<String, String>> read(Path file) throws IOException {
    var types = new TreeMap<String, SortedMap<String, String>>();
    SortedMap<String, String> shape = null;
    for (String raw : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
      String line = raw.replace("\uFEFF", "").strip();
      var type = TYPE.matcher(line);
      var field = FIELD.matcher(line);
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      } else if (type.matches()) {
        boolean isSaga = type.group(1).startsWith(RecordedSteps.PREFIX);
        String section = type.group(1) + (isSaga ? type.group(2).replace("version", "") : "");
        shape = types.computeIfAbsent(section, it -> new TreeMap<>());
        shape.put("", type.group(2));
      } else if (field.matches() && shape != null) {
        shape.put(field.group(1), field.group(2));
      } else {
        throw new AssertionError(
            "%s has the invalid line '%s': restore the file from version control"
                .formatted(file, Texts.cut(line, 100)));
      }
    }
    return types;
  }
}
