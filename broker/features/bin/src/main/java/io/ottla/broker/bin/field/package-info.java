/** What tools and brokers tell each other about the bin, as JSON in a tagged field of DescribeCluster. */
package io.ottla.broker.bin.field;
