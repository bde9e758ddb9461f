package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.troupe.demos.blackfriday.Shop;
import dev.troupe.scenarios.blackfriday.ShopWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeSet;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Test;

/** Black Friday shows what a user can write, so it may use nothing that a user cannot. */
class BlackFridayApiTest {
  private static final String TROUPE = "dev.troupe.";

  @Test
  void workloadAndShopUseOnlyThePublicApi() throws IOException {
    List<String> api = Files.readAllLines(Path.of("src/test/resources/public-api.txt"));
    var classes = new ClassFileImporter().importPackagesOf(ShopWorkload.class, Shop.class);
    var own = new TreeSet<String>();
    var internal = new TreeSet<String>();
    var open = new ArrayDeque<>(List.of(classes.get(ShopWorkload.class)));
    while (!open.isEmpty()) {
      JavaClass type = open.pop();
      String name = type.getName();
      if (name.contains(".blackfriday.") && own.add(name)) {
        type.getDirectDependenciesFromSelf()
            .forEach(it -> open.add(it.getTargetClass().getBaseComponentType()));
        type.getAccessesFromSelf().stream()
            .filter(BlackFridayApiTest::isInternal)
            .forEach(it -> internal.add(it.getTarget().getFullName()));
      } else if (name.startsWith(TROUPE) && !own.contains(name)) {
        String entry = name.substring(TROUPE.length()) + " ";
        if (api.stream().noneMatch(it -> it.startsWith(entry))) {
          internal.add(name);
        }
      }
    }

    assertThat(own).contains(Shop.class.getName());
    assertThat(internal).isEmpty();
  }

  private static boolean isInternal(JavaAccess<?> access) {
    return access
        .getTarget()
        .resolveMember()
        .flatMap(it -> it.tryGetAnnotationOfType(API.class))
        .filter(it -> it.status() == API.Status.INTERNAL)
        .isPresent();
  }
}
