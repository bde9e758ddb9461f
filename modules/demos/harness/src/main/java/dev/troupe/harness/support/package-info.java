/** The JSON mapper and HTTP client settings that all tools share. */
@API(status = API.Status.INTERNAL)
package dev.troupe.harness.support;

import org.apiguardian.api.API;
