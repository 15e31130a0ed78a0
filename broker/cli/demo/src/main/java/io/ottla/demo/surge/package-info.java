/**
 * The demo of stream processing: a Kafka Streams application computes the price of a ride for each area and minute.
 *
 * <pre>
 *  Fleet ──► positions ──► SurgeApplication ─────────────────────────────► prices ──► PriceList
 *            (key: driver)   new key: area ──► count in windows of 1 min   (key: area)
 * </pre>
 *
 * <p>Each position updates one price. So a position that is lost or counted twice shows in the prices.
 */
package io.ottla.demo.surge;
