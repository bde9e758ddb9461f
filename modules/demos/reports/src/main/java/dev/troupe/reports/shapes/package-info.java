/** The symbols and the placement of labels that all charts share. */
@API(status = API.Status.INTERNAL)
package dev.troupe.reports.shapes;

import org.apiguardian.api.API;
