/**
 * Checks that this build continues the work in the data of a release.
 *
 * <p>{@code scripts/write-released-data} compiles {@code DataWriter} and the classes that it uses
 * against that release, without test libraries. The archives contain the names of this package's
 * records, steps and queues, so do not rename those.
 */
package com.example.released;
