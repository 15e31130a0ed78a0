/**
 * The work on a backup that needs no cluster. Deleted records leave it in three steps: {@code Repacking} drops them from
 * a new point, {@code Pruning} deletes the older points, and later the objects that no point names.
 */
package io.ottla.broker.cli.backup.upkeep;
