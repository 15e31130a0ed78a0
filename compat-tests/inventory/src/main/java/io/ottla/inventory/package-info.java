/**
 * The inventory of Kafka's rules. Kafka often adds a rule without a new version of an API, but hardly ever without a
 * new error text. So the tests of this module read Kafka's bytecode, and demand a verdict for each rule that they find.
 * {@code compat-tests/README.md} describes the table of verdicts.
 */
package io.ottla.inventory;
