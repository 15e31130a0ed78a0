/**
 * Accepts connections, splits their bytes into frames, and sends the answers in the order of the requests. This package
 * knows only one thing of Kafka's protocol: a frame begins with its length in four bytes.
 *
 * <p>Each connection belongs to one I/O loop, and only that loop touches its state. Other threads answer requests by
 * passing the answer to the loop, or write a small one to the socket themselves ({@link
 * io.ottla.broker.net.DirectSender}).
 *
 * <p>The broker handles further requests of a connection while earlier ones of the same
 * {@link io.ottla.broker.net.Pipeline} are in flight, within {@link io.ottla.broker.net.InFlightLimits}. At a limit, it
 * stops reading until there is room again. The client notices this as a socket that takes no more bytes.
 */
package io.ottla.broker.net;
