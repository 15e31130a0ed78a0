/** Conditions on the fields of keys and values in JSON, for the console's search and for {@code ottla read}. */
package io.ottla.broker.text.condition;
