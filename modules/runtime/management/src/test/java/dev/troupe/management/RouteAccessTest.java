package dev.troupe.management;

import static dev.troupe.core.access.AccessRole.ADMIN;
import static dev.troupe.core.access.AccessRole.READ;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.net.InetAddress;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules for a node without token files. No socket is opened. */
class RouteAccessTest {

  private static RouteAccess access(String bind, boolean readOnly) {
    String http = "pekko.management.http { hostname = 127.0.0.1, bind-hostname = \"%s\" }";
    return RouteAccess.from(
        ConfigFactory.parseString(http.formatted(bind))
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
    assertThat(access.check(from(caller), ADMIN).isEmpty()).isEqualTo(open);
    assertThat(access.check(from(caller), READ)).isEmpty();
  }

  @Test
  void webPageOnTheSameMachineIsDenied() throws Exception {
    var request = from("127.0.0.1").addHeader(RawHeader.create("Origin", "http://other.example"));
    assertThat(access("", false).check(request, ADMIN)).isPresent();
  }
}
