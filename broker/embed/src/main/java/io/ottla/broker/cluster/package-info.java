/** Several brokers in this JVM that form one cluster, for tests of applications. */
package io.ottla.broker.cluster;
