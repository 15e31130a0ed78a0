/**
 * The name under which scripts for Kafka look for a broker. This package has a jar of its own in the distribution, since
 * a program that embeds the broker may have Kafka's class of that name.
 */
package kafka;
