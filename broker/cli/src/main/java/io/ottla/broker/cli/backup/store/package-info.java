/** Reads and writes the objects of a backup. Each read checks its bytes, and names an object that is damaged. */
package io.ottla.broker.cli.backup.store;
