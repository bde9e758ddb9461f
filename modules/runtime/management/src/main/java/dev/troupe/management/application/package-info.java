/**
 * The endpoints that show and repair an application's sagas, views and dead letters, and its live
 * page. They find their subjects in {@link dev.troupe.core.extension.Handles} at each request.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.management.application;

import org.apiguardian.api.API;
