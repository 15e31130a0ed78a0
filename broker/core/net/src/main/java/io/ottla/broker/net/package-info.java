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
 *
 * <p>A producer that sends one request after the other spends most of its time waiting for threads to wake up. So its
 * I/O loop polls instead of sleeping, as long as such requests with {@code acks=all} follow each other within 0.4 ms.
 * That keeps up to one core busy. A loop never polls for a connection with TLS.
 *
 * <p>Replicas that catch up use another loop than the first, even with one network thread. A large encrypted response
 * lets other connections in after each 256 KiB.
 */
package io.ottla.broker.net;
