/** The faults that only a broker itself knows, and their way to a client in the answer to DescribeCluster. */
package io.ottla.broker.api.sign;
