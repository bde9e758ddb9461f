package dev.troupe.core.codec;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.impl.SetterlessProperty;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import java.io.Serial;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;

/**
 * Keeps Jackson from writing the results of methods such as {@code isFree()}, which it could not
 * read back. Another build would take them for data. An annotation still includes one.
 */
final class HelperMethods extends BeanSerializerModifier {
  @Serial private static final long serialVersionUID = 1;

  /**
   * As an attribute of a writer, it includes them: the reader of an enclosing class may need one.
   */
  static final String INCLUDED = "troupe-helper-methods";

  /** It keeps its place in a class that is written as an array. */
  private static final class Omitted extends BeanPropertyWriter {
    @Serial private static final long serialVersionUID = 1;

    Omitted(BeanPropertyWriter standard) {
      super(standard);
    }

    private Omitted(BeanPropertyWriter standard, PropertyName name) {
      super(standard, name);
    }

    @Override
    protected BeanPropertyWriter _new(PropertyName name) {
      return new Omitted(this, name);
    }

    @Override
    public void serializeAsField(Object bean, JsonGenerator to, SerializerProvider provider)
        throws Exception {
      if (provider.getAttribute(INCLUDED) != null) {
        super.serializeAsField(bean, to, provider);
      }
    }
  }

  private final ObjectMapper standard;

  HelperMethods(ObjectMapper standard) {
    this.standard = standard;
  }

  @Override
  public List<BeanPropertyWriter> changeProperties(
      SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
    var kept = new ArrayList<>(properties);
    for (BeanPropertyDefinition property : bean.findProperties()) {
      if (Fields.isOfApplication(bean.getBeanClass())
          && !property.couldDeserialize()
          && !property.isExplicitlyIncluded()
          && !isTypeId(bean, property.getName())
          && !hasField(bean, property.getInternalName())
          && !mayBeRead(bean.getType(), property.getName())) {
        kept.replaceAll(it -> it.getName().equals(property.getName()) ? new Omitted(it) : it);
      }
    }
    return kept;
  }

  /** The application may have hidden its fields from Jackson. */
  private static boolean hasField(BeanDescription bean, String name) {
    return StreamSupport.stream(bean.getClassInfo().fields().spliterator(), false)
        .anyMatch(it -> it.getName().equals(name) && !it.isTransient());
  }

  private static boolean isTypeId(BeanDescription bean, String name) {
    JsonTypeInfo ids = bean.getClassAnnotations().get(JsonTypeInfo.class);
    return ids != null && ids.property().equals(name);
  }

  /** A builder, a delegating creator or a custom deserializer may use any field. */
  private boolean mayBeRead(JavaType type, String name) {
    try {
      var context = Mappers.context(standard);
      return !(context.findNonContextualValueDeserializer(type) instanceof BeanDeserializerBase it)
          || it.getValueInstantiator().canCreateUsingDelegate()
          || (it.findProperty(name) != null
              && !(it.findProperty(name) instanceof SetterlessProperty));
    } catch (JsonMappingException readThroughASupertype) {
      return true;
    }
  }
}
