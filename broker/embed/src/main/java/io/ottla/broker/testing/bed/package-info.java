/** Puts the control for tests together, for the brokers of one process. */
package io.ottla.broker.testing.bed;
