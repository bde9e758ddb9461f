/**
 * Runs Troupe in a Spring Boot application. An application uses its beans, and a test also {@link
 * dev.troupe.spring.TroupeTestNode}.
 */
@NullMarked
package dev.troupe.spring;

import org.jspecify.annotations.NullMarked;
