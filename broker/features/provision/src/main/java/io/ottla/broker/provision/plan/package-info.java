/** Compares what is {@link Declared} with what is {@link Found}, and lists the changes in a {@link Plan}. Pure. */
package io.ottla.broker.provision.plan;
