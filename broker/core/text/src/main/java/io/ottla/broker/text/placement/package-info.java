/** How producers place keys in partitions, and which way a topic's records show. For the console and {@code ottla write}. */
package io.ottla.broker.text.placement;
