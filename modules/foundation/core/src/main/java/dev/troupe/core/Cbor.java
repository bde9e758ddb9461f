package dev.troupe.core;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import java.io.Serial;
import org.apiguardian.api.API;

/**
 * Configures Jackson so that it can read all the CBOR that it writes.
 *
 * <p>Jackson writes every map key as a field name. By default its reader rejects long names and
 * strings, and it keeps names in a hash table that fails after many collisions, which ordinary keys
 * such as {@code app/settings/011/003/009} cause. Stored data that holds user strings would then be
 * written without an error and never open again.
 */
@API(status = API.Status.INTERNAL)
public final class Cbor {

  private Cbor() {}

  /** Returns a new factory whose parsers accept any field name and any string. */
  public static CBORFactory factory() {
    return CBORFactory.builder()
        .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxNameLength(Integer.MAX_VALUE)
                .maxStringLength(Integer.MAX_VALUE)
                .build())
        .build();
  }

  /**
   * Turns off the table of field names in Pekko's CBOR mappers, for which Pekko has no setting, and
   * lets them read {@link MapEntries}. {@code reference.conf} registers this module and lifts the
   * length limits.
   */
  public static final class PekkoModule extends SimpleModule {

    @Serial private static final long serialVersionUID = 1;

    @Override
    @SuppressWarnings("deprecation") // Pekko creates the factory, so the builder is out of reach
    public void setupModule(SetupContext context) {
      ObjectMapper mapper = context.getOwner();
      if (mapper.getFactory() instanceof CBORFactory factory) {
        factory.disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES);
        context.addBeanDeserializerModifier(new MapEntries.Reading());
      }
    }
  }
}
