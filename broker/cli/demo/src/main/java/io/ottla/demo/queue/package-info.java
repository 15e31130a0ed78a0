/**
 * The parts of {@code ottla demo --queue}: competing workers of share groups pay, pack and send orders.
 *
 * <pre>
 *  orders ──► payment ──► orders-paid ──► packing ──► orders-packed ──► shipping ──► orders-sent
 *               └──► dlq.orders
 *  order-steps ──► tracking, with each key in order
 * </pre>
 *
 * <p>Each topic has one partition. Workers only accept or release orders. Retries and dead letters are the broker's work.
 */
package io.ottla.demo.queue;
