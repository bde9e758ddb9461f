package dev.troupe.management;

import static dev.troupe.core.access.AccessRole.ADMIN;
import static dev.troupe.core.access.AccessRole.READ;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.access.AccessRole;
import dev.troupe.management.http.RouteAccess;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of access. No socket is opened. */
class RouteAccessTest {

  private static RouteAccess access(String bind, boolean readOnly) {
    String http = "pekko.management.http { hostname = 127.0.0.1, bind-hostname = \"%s\" }";
    return TroupeRoutes.access(
        ConfigFactory.parseString(
                http.formatted(bind) + ", troupe.management.application-data = on")
            .withFallback(ConfigFactory.defaultReference()),
        readOnly);
  }

  private static HttpRequest from(String address) throws Exception {
    return address == null
        ? HttpRequest.create()
        : HttpRequest.create()
            .addAttribute(
                AttributeKeys.remoteAddress, RemoteAddress.create(InetAddress.getByName(address)));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "'',        false, 127.0.0.1, true",
    "'',        true,  127.0.0.1, false",
    "0.0.0.0,   false, 127.0.0.1, false",
    "127.0.0.1, false, 192.0.2.1, false",
    "127.0.0.1, false,          , false"
  })
  void operationsAreOpenOnlyOnLoopback(String bind, boolean readOnly, String caller, boolean open)
      throws Exception {
    var access = access(bind, readOnly);
    assertThat(access.check(from(caller), "/journal", ADMIN).isEmpty()).isEqualTo(open);
    assertThat(access.check(from(caller), "/journal", READ)).isEmpty();
  }

  @Test
  void dataIsOffByDefaultForEveryCaller(@TempDir Path folder) throws Exception {
    String token = "admin-0123456789abcdef";
    var request =
        from("127.0.0.1")
            .addHeader(RawHeader.create("Host", "localhost"))
            .addHeader(RawHeader.create("Authorization", "Bearer " + token));
    String settings =
        "pekko.management.http.hostname = 127.0.0.1, troupe.management.admin-token-file = \"%s\"";
    for (Object file : List.of(Files.writeString(folder.resolve("admin"), token), "")) {
      var access =
          TroupeRoutes.access(
              ConfigFactory.parseString(settings.formatted(file))
                  .withFallback(ConfigFactory.defaultReference()),
              false);
      for (var role : List.of(READ, AccessRole.WRITE, ADMIN)) {
        assertThat(access.check(request, "/keys", role)).isPresent();
        assertThat(access.check(request, "/journal/operations/a", role)).isEmpty();
      }
      assertThat(access.check(request, "/live", AccessRole.NONE)).isEmpty();
    }
  }

  @Test
  void webPageOnTheSameMachineIsDenied() throws Exception {
    var request = from("127.0.0.1").addHeader(RawHeader.create("Origin", "http://other.example"));
    assertThat(access("", false).check(request, "/journal", ADMIN)).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "'', 127.0.0.1, 127.0.0.1:7626, true",
    "'', 127.0.0.1, localhost, true",
    "'', 127.0.0.1, 127.0.0.1.example, false",
    "'', 192.0.2.1, localhost, false",
    "0.0.0.0, 127.0.0.1, localhost, false"
  })
  void dataAndThePagesActionsAreOpenOnlyOnLoopback(
      String bind, String caller, String host, boolean open) throws Exception {
    var access = access(bind, false);
    var request = from(caller).addHeader(RawHeader.create("Host", host));
    assertThat(access.check(request, "/sagas", READ).isEmpty()).isEqualTo(open);
    var ofPage = request.addHeader(RawHeader.create("Origin", "http://" + host));
    for (var role : List.of(AccessRole.WRITE, ADMIN)) {
      assertThat(access.check(ofPage, "/keys", role).isEmpty()).isEqualTo(open);
      assertThat(access(bind, true).check(ofPage, "/keys", role)).isPresent();
    }
  }
}
