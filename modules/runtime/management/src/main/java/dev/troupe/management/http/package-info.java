/**
 * Serves an endpoint table over HTTP. A request is checked against the role of its endpoint before
 * its body is read and before it may wait.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.management.http;

import org.apiguardian.api.API;
