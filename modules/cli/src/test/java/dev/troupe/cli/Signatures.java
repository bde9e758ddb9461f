package dev.troupe.cli;

import dev.troupe.core.extension.Ownership;
import dev.troupe.mutants.Modules;
import dev.troupe.mutants.ProjectCopy;
import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The public classes of the library modules, a line for each thing that a program can use. */
final class Signatures {

  private static final Pattern IN_BOM = Pattern.compile("<artifactId>troupe-(?!bom<)(.+)<");
  private static final Pattern PUBLIC_TYPE = Pattern.compile("(?m)^public ");

  private static final List<String> OF_ANY_ENUM = List.of("values", "valueOf");

  private static final Map<String, Path> MODULES = Modules.of(ProjectCopy.HOME);

  private Signatures() {}

  /** Returns the names of the library modules, which the BOM lists. */
  static List<String> libraries() throws IOException {
    String bom = Files.readString(ProjectCopy.HOME.resolve("modules/bom/pom.xml"));
    return IN_BOM.matcher(bom).results().map(found -> found.group(1)).sorted().toList();
  }

  /** The classes that programs may use, with those within them. */
  static List<Class<?>> types() throws IOException {
    List<Class<?>> types = new ArrayList<>();
    for (String module : libraries()) {
      Path sources = MODULES.get(module).resolve("src/main/java");
      try (Stream<Path> files = Files.walk(sources)) {
        for (Path file : files.sorted().toList()) {
          String name =
              sources.relativize(file).toString().replace(file.getFileSystem().getSeparator(), ".");
          // A class that is not public may need an optional dependency to load.
          if (name.endsWith(".java") && PUBLIC_TYPE.matcher(Files.readString(file)).find()) {
            add(load(name.substring(0, name.length() - ".java".length())), types);
          }
        }
      }
    }
    return types;
  }

  private static void add(Class<?> type, List<Class<?>> types) {
    if (isOffered(type)) {
      types.add(type);
      for (Class<?> inner : type.getDeclaredClasses()) {
        add(inner, types);
      }
    }
  }

  static Class<?> load(String name) {
    try {
      return Class.forName(name, false, Signatures.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Whether it is public, and neither it nor what it is in is marked as internal. */
  static boolean isOffered(Class<?> type) {
    return Modifier.isPublic(type.getModifiers())
        && !isInternal(type.getAnnotation(API.class))
        && !isInternal(type.getPackage().getAnnotation(API.class))
        && (type.getEnclosingClass() == null || isOffered(type.getEnclosingClass()));
  }

  private static boolean isInternal(API mark) {
    return mark != null && mark.status() == API.Status.INTERNAL;
  }

  static SortedSet<String> of(Class<?> type) {
    var lines = new TreeSet<String>();
    String name = shortened(type.getName());
    lines.add(name + " " + kind(type));
    if (type.isRecord()) { // A record pattern relies on their number and order.
      var components = Stream.of(type.getRecordComponents()).map(RecordComponent::getName);
      lines.add(name + " has the components " + components.toList());
    }
    supertypes(type).forEach(parent -> lines.add(name + " is a " + shortened(visibleName(parent))));
    members(type).forEach(member -> lines.add(name + ": " + text(type, member)));
    return lines;
  }

  /** An internal base class passes its type arguments on, so it is listed as its own superclass. */
  private static String visibleName(Type parent) {
    if (parent instanceof Class<?> adapter
        && !adapter.isInterface()
        && adapter.getSuperclass() != Object.class
        && isInternal(adapter.getAnnotation(API.class))) {
      return visibleName(adapter.getGenericSuperclass());
    }
    return parent instanceof ParameterizedType generic
            && generic.getRawType() instanceof Class<?> base
            && !base.isInterface()
            && isInternal(base.getAnnotation(API.class))
        ? parent.getTypeName().replace(base.getName(), base.getSuperclass().getName())
        : parent.getTypeName();
  }

  private static String kind(Class<?> type) {
    if (type.isAnnotation()) {
      return "annotation";
    }
    return type.isInterface()
        ? "interface"
        : type.isRecord() ? "record" : type.isEnum() ? "enum" : "class";
  }

  private static List<Type> supertypes(Class<?> type) {
    return Stream.concat(
            Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
        .filter(parent -> !parent.getTypeName().matches("java\\.lang\\.(Object|Record|Enum<.*)"))
        .filter(parent -> !onlySharesCode(parent))
        .toList();
  }

  /** Returns whether this is an internal base class that has no superclass to pass on. */
  private static boolean onlySharesCode(Type parent) {
    return (parent instanceof ParameterizedType generic ? generic.getRawType() : parent)
            instanceof Class<?> base
        && base.getSuperclass() == Object.class
        && isInternal(base.getAnnotation(API.class));
  }

  static List<AccessibleObject> members(Class<?> type) {
    boolean open = mayBeExtended(type);
    List<AccessibleObject> members = new ArrayList<>();
    for (Constructor<?> maker : type.getDeclaredConstructors()) {
      if (isSeen(maker, open) && !type.isEnum()) {
        members.add(maker);
      }
    }
    for (Method method : type.getDeclaredMethods()) {
      if (isSeen(method, open) && !isInherited(method)) {
        members.add(method);
      }
    }
    Stream.of(type.getDeclaredFields())
        .filter(
            field ->
                Modifier.isPublic(field.getModifiers())
                    || open && Modifier.isProtected(field.getModifiers()))
        .forEach(members::add);
    return members;
  }

  /** Whether it is an override of what is public above: that is there in any case. */
  private static boolean isInherited(Method method) {
    Class<?> type = method.getDeclaringClass();
    return type.isEnum() && OF_ANY_ENUM.contains(method.getName())
        || ancestors(type)
            // Its implementations were released before it, so their methods stay listed.
            .filter(ancestor -> ancestor != Ownership.class)
            .filter(
                ancestor -> !ancestor.getName().startsWith("dev.troupe.") || isOffered(ancestor))
            .flatMap(ancestor -> Stream.of(ancestor.getDeclaredMethods()))
            .anyMatch(
                theirs ->
                    theirs.getName().equals(method.getName())
                        && theirs.getParameterCount() == method.getParameterCount());
  }

  private static Stream<Class<?>> ancestors(Class<?> type) {
    return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .flatMap(parent -> Stream.concat(Stream.of(parent), ancestors(parent)));
  }

  private static boolean isSeen(Executable member, boolean open) {
    int modifiers = member.getModifiers();
    return !member.isSynthetic()
        && !isInternal(member.getAnnotation(API.class))
        && (Modifier.isPublic(modifiers) || open && Modifier.isProtected(modifiers));
  }

  /** Whether others can write a subclass or an implementation. */
  static boolean mayBeExtended(Class<?> type) {
    return !type.isSealed()
        && !Modifier.isFinal(type.getModifiers())
        && (type.isInterface()
            || Stream.of(type.getDeclaredConstructors())
                .anyMatch(
                    maker -> (maker.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0));
  }

  private static String text(Class<?> type, AccessibleObject member) {
    String all = generic(member);
    if (member instanceof Method element && element.getDefaultValue() != null) {
      all = all.replace("abstract", "default"); // of an annotation
    }
    return shortened(
        all.replace(" " + type.getName() + ".", " ")
            .replaceAll("\\b(public|final|synchronized) ", ""));
  }

  /** As Java has it, with full names. */
  static String generic(AccessibleObject member) {
    return member instanceof Field field
        ? field.toGenericString()
        : ((Executable) member).toGenericString();
  }

  /** Without the packages that everybody knows. */
  private static String shortened(String names) {
    return names
        .replaceAll(
            "\\b(java|scala|org\\.apache\\.pekko|com\\.typesafe)(\\.[a-z]\\w*)*\\.(?=[A-Z])", "")
        .replace("dev.troupe.", "");
  }
}
