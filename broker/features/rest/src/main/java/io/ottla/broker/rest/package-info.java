/**
 * Takes records over HTTP, in the forms v2 and v3 of Confluent's REST proxy. Each request has a virtual thread.
 *
 * <pre>
 *   http   RestEndpoint ─► Route, Entrance ─► Production: login, ACL, quota and heap for each portion of a body
 *                                                │
 *   form   V2Batch, V3Batch, V3Stream ◄──────────┘    JSON ─► Encoding ─► records, and receipts ─► JSON
 *             │
 *   send   Producer ─► Delivery ─► a PartitionQueue each ─► Leaders ─► this broker's handler, or another broker
 * </pre>
 *
 * <p>This node checks the user's login and ACLs, since only it sees the client's address. It sends the records to other
 * brokers over its own connections, and names the user there for the quotas ({@link
 * io.ottla.broker.api.produce.RelayedProduce}). So a user costs no connection, and no password leaves the node.
 */
package io.ottla.broker.rest;
