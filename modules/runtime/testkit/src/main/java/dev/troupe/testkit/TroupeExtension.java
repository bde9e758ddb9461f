package dev.troupe.testkit;

import com.typesafe.config.Config;
import java.util.Objects;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives each JUnit test a {@link TroupeTestKit} of its own as a parameter, and closes it. The
 * {@code BeforeEach} and {@code AfterEach} methods get the same one.
 */
@API(status = API.Status.STABLE)
public final class TroupeExtension implements ParameterResolver, AfterEachCallback {
  private static final ExtensionContext.Namespace OWN =
      ExtensionContext.Namespace.create(TroupeExtension.class);

  private final Supplier<TroupeTestKit> factory;

  /** For {@code ExtendWith}. */
  public TroupeExtension() {
    this.factory = TroupeTestKit::create;
  }

  /** For {@code RegisterExtension}, with the settings of {@link TroupeTestKit#create(Config)}. */
  public TroupeExtension(Config settings) {
    this.factory = () -> TroupeTestKit.create(settings);
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
    return parameter.getParameter().getType() == TroupeTestKit.class;
  }

  @Override
  @SuppressWarnings("deprecation") // JUnit 5 lacks computeIfAbsent.
  public TroupeTestKit resolveParameter(ParameterContext parameter, ExtensionContext test) {
    if (test.getTestMethod().isEmpty()) {
      throw new ParameterResolutionException(
          "Each test has its own TroupeTestKit: take it in the test, or in a @BeforeEach method");
    }
    return Objects.requireNonNull(
        test.getStore(OWN).getOrComputeIfAbsent(OWN, _ -> factory.get(), TroupeTestKit.class));
  }

  @Override
  public void afterEach(ExtensionContext test) {
    TroupeTestKit kit = test.getStore(OWN).remove(OWN, TroupeTestKit.class);
    if (kit != null) {
      kit.close();
    }
  }
}
