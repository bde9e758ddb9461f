/** The node of a test, which the test kit and the Spring Boot starter share. Internal. */
@NullMarked
package dev.troupe.starter.testnode;

import org.jspecify.annotations.NullMarked;
