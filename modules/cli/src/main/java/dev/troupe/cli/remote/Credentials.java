package dev.troupe.cli.remote;

import dev.troupe.core.access.Tokens;
import dev.troupe.core.settings.SettingsException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;

/**
 * The options for a node that requires a token or TLS. No option takes the token itself, because
 * other users can read a process's arguments.
 */
public final class Credentials {

  private static final String TOKEN = "TROUPE_API_TOKEN";
  private static final String TOKEN_FILE = "TROUPE_API_TOKEN_FILE";

  /** The environment variables that must not reach a child process. */
  public static final List<String> SECRET_VARIABLES = List.of(TOKEN, TOKEN_FILE);

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      defaultValue = "${env:" + TOKEN_FILE + "}",
      scope = ScopeType.INHERIT,
      description =
          "a file whose first token is sent to the node. Default: the variable "
              + TOKEN_FILE
              + ", or else the token in "
              + TOKEN)
  String tokenFile = "";

  @Option(
      names = "--ca-file",
      paramLabel = "FILE",
      defaultValue = "${env:TROUPE_CA_FILE}",
      scope = ScopeType.INHERIT,
      description =
          "a PEM file with the certificate authorities to trust for https. Default: the variable TROUPE_CA_FILE, or else those of the JDK")
  String caFile = "";

  /**
   * Returns a client for the URL that was given to this option.
   *
   * @throws ParameterException if the URL is missing or is not an HTTP URL
   * @throws SettingsException if the token or the certificates are unusable
   */
  public NodeClient client(CommandSpec spec, String option, URI node) {
    if (node == null || node.getHost() == null || !node.toString().matches("(?i)https?:.*")) {
      String fault =
          node == null
              ? "no URL was given"
              : "'"
                  + node
                  + (node.getHost() == null ? "' has no host" : "' is neither http nor https");
      throw new ParameterException(
          spec.commandLine(),
          "%s: %s; pass a node's URL, such as http://127.0.0.1:8080, in this option or in TROUPE_NODE (the command 'up' prints the URLs)"
              .formatted(option, fault));
    }
    var http = NodeClient.httpBuilder();
    file(caFile).map(Credentials::trusting).ifPresent(http::sslContext);
    return new NodeClient(node, http.build(), token(), NodeClient.TIMEOUT);
  }

  private static Optional<Path> file(String name) {
    return Optional.ofNullable(name).filter(it -> !it.isEmpty()).map(Path::of);
  }

  private Optional<String> token() {
    return file(tokenFile)
        .map(file -> Tokens.read("--token-file", file).getFirst())
        .or(Credentials::tokenOfEnvironment);
  }

  private static Optional<String> tokenOfEnvironment() {
    String token = System.getenv().getOrDefault(TOKEN, "").strip();
    if (!token.isEmpty() && !Tokens.isWellFormed(token)) {
      throw new SettingsException("%s is not a token: %s".formatted(TOKEN, Tokens.SYNTAX));
    }
    return Optional.of(token).filter(it -> !it.isEmpty());
  }

  private static SSLContext trusting(Path file) {
    try (var pem = Files.newInputStream(file)) {
      var store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        store.setCertificateEntry("authority-" + store.size(), certificate);
      }
      if (store.size() == 0) {
        throw new CertificateException("it has no certificate");
      }
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      var context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (IOException | GeneralSecurityException e) {
      throw new SettingsException(
          "--ca-file: %s cannot be used (%s): name a PEM file with the certificate of the authority that signed the node's"
              .formatted(file, e));
    }
  }
}
