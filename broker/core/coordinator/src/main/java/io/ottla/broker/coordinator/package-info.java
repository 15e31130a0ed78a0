/** The state machines that keep their state in internal topics. This package creates those topics. */
package io.ottla.broker.coordinator;
