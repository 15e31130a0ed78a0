/** How replicas and leaders are spread over the brokers, and how far their moves have come. */
package io.ottla.broker.console.spread;
