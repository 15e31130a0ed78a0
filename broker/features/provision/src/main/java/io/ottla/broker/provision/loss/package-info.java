/** Counts the records that a change would delete, and finds the groups that have not read them. */
package io.ottla.broker.provision.loss;
