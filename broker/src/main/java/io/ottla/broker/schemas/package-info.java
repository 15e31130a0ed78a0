/** The broker's side of the schema registry: each node reads the topic {@code _schemas}, and any node may append to it. */
package io.ottla.broker.schemas;
