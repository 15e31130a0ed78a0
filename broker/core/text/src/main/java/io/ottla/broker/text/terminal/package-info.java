/**
 * Output for a person at a terminal: colours, a progress bar, and foreign text made safe. A pipe or a file gets no
 * colours and no bars. The package lies in this module, since the commands beside Kafka's tools have no jars of the
 * broker.
 */
package io.ottla.broker.text.terminal;
