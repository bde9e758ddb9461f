/** The symbols and the placement of labels that all charts share. */
package dev.troupe.reports.shapes;
