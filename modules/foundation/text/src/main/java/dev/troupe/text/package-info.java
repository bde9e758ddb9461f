/**
 * Strict text handling. {@link dev.troupe.text.Utf8} reads files, request bodies and streams as
 * UTF-8, with or without a byte-order mark. Other encodings are rejected by name, because a wrong
 * guess would store the wrong characters. {@link dev.troupe.text.Texts} checks that a Java string
 * can be stored and sent.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.text;

import org.apiguardian.api.API;
