package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.NullSerializer;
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

  /** Replaces Jackson's failure to read a tree with one that names the remedy. */
  static Exception explained(Exception failure) {
    Class<?> type =
        switch (failure) {
          case InvalidDefinitionException it when it.getType() != null ->
              it.getType().getRawClass();
          case MismatchedInputException it when it.getTargetType() != null -> it.getTargetType();
          default -> Object.class;
        };
    return isTree(type)
        ? new IllegalArgumentException(REJECTION.formatted(type.getName()))
        : failure;
  }

  static boolean isTree(Class<?> type) {
    return ClassUtil.findSuperClasses(type, Object.class, true).stream()
        .anyMatch(it -> it.getName().equals("tools.jackson.databind.JsonNode"));
  }

  static SimpleModule module() {
    return new SimpleModule("troupe-jackson-3").setSerializerModifier(new Jackson3Trees());
  }

  @Override
  public JsonSerializer<?> modifySerializer(
      SerializationConfig config, BeanDescription bean, JsonSerializer<?> standard) {
    boolean isCustom =
        Fields.isOfApplication(standard.getClass()) || standard instanceof ToStringSerializer;
    if (!isTree(bean.getBeanClass()) || isCustom) {
      return standard;
    }
    // Jackson 3 writes a missing node as null, but its toString() is empty.
    boolean isMissing = bean.getBeanClass().getSimpleName().equals("MissingNode");
    return isMissing ? NullSerializer.instance : new RawSerializer<>(Object.class);
  }
}
