/** Describes the logs of partitions without a leader to the active controller, which elects the best one. */
package io.ottla.broker.control.report;
