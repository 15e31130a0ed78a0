/** The APIs of consumer groups in both protocols, and of their offsets. */
package io.ottla.broker.api.group;
