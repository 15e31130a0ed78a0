/**
 * Carries out a test's calls about topics, groups, transactions and brokers, on the test's thread. Where Kafka's
 * protocol has a request for the job, that request is used, and reaches brokers in other processes too.
 */
package io.ottla.broker.testing.steer;
