package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.RawSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.io.Serial;

/** Writes a tree of Jackson 3 as the JSON that it holds. Jackson 2 would take it for a bean. */
final class Jackson3Trees extends BeanSerializerModifier {
  @Serial private static final long serialVersionUID = 1;

  static SimpleModule module() {
    return new SimpleModule("troupe-jackson-3").setSerializerModifier(new Jackson3Trees());
  }

  @Override
  public JsonSerializer<?> modifySerializer(
      SerializationConfig config, BeanDescription bean, JsonSerializer<?> standard) {
    boolean isTree =
        ClassUtil.findSuperClasses(bean.getBeanClass(), Object.class, true).stream()
            .anyMatch(it -> it.getName().equals("tools.jackson.databind.JsonNode"));
    boolean isCustom =
        Fields.isOfApplication(standard.getClass()) || standard instanceof ToStringSerializer;
    return isTree && !isCustom ? new RawSerializer<>(Object.class) : standard;
  }
}
