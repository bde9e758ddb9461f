package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.impl.FailingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.RawSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.io.Serial;

/**
 * Writes a tree of Jackson 3 as the JSON that it holds. Jackson 2 would take it for a bean. It
 * cannot read such a tree, so a value that declares one is rejected.
 */
final class Jackson3Trees extends BeanSerializerModifier {
  @Serial private static final long serialVersionUID = 1;

  static final String REJECTION =
      "%s is a tree of Jackson 3, and Troupe stores values with Jackson 2. Store its toString(), or convert it to a record";

  private static final class Unreadable extends BeanDeserializerModifier {
    @Serial private static final long serialVersionUID = 1;

    @Override
    public JsonDeserializer<?> modifyDeserializer(
        DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> standard) {
      boolean isDefault =
          standard instanceof AbstractDeserializer || standard instanceof BeanDeserializer;
      return isDefault && isTree(bean.getBeanClass())
          ? new FailingDeserializer(REJECTION.formatted(bean.getBeanClass().getName()))
          : standard;
    }
  }

  static boolean isTree(Class<?> type) {
    return ClassUtil.findSuperClasses(type, Object.class, true).stream()
        .anyMatch(it -> it.getName().equals("tools.jackson.databind.JsonNode"));
  }

  static SimpleModule module() {
    return new SimpleModule("troupe-jackson-3")
        .setSerializerModifier(new Jackson3Trees())
        .setDeserializerModifier(new Unreadable());
  }

  @Override
  public JsonSerializer<?> modifySerializer(
      SerializationConfig config, BeanDescription bean, JsonSerializer<?> standard) {
    boolean isCustom =
        Fields.isOfApplication(standard.getClass()) || standard instanceof ToStringSerializer;
    return isTree(bean.getBeanClass()) && !isCustom ? new RawSerializer<>(Object.class) : standard;
  }
}
