/**
 * Requests that cannot be answered yet. For example, a fetch waits for new records in its partitions, until its
 * deadline. The package has no thread and no clock. The owner of a {@link io.ottla.broker.data.wait.WaitingRoom} reports
 * progress, and gets the requests that can go on.
 */
package io.ottla.broker.data.wait;
