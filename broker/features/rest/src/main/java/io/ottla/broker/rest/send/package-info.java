/** An idempotent producer inside the broker, which stores records with {@code acks=all}. */
package io.ottla.broker.rest.send;
