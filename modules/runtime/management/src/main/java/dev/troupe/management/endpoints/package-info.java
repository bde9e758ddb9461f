/** The endpoints for coordination and the store, which a node and an application both serve. */
@API(status = API.Status.INTERNAL)
package dev.troupe.management.endpoints;

import org.apiguardian.api.API;
