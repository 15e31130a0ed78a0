/** Reads the settings of topics, groups and brokers for the console. The value of a secret never leaves this package. */
package io.ottla.broker.console.setting;
