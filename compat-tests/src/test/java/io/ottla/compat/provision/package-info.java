/** Tests of declared topics and users, with Strimzi's classes, Kafka and kcat as the judges. */
package io.ottla.compat.provision;
