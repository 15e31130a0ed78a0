/** Lists and describes topics and groups as JSON. An answer that would lack a topic or a group is a failure. */
package io.ottla.broker.cli.listing;
