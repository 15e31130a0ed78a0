/**
 * The zones of a broker's clients, and the traffic between zones. Kafka calls a zone a rack. A client's rack is its
 * {@code client.rack}, or else the rack that the operator has given to its address. Only a broker with a rack or a
 * replica selector uses this package.
 */
package io.ottla.broker.data.zone;
