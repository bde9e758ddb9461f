/**
 * Behaviors on which programs of earlier releases rely. The tests use only public API, and no class
 * of another test package, so that they can run against any later release.
 */
@NullMarked
package com.example.compatibility;

import org.jspecify.annotations.NullMarked;
