/** The APIs of idempotent producers and of transactions. */
package io.ottla.broker.api.transaction;
