/** Puts a node together from its roles, starts it and stops it. */
package io.ottla.broker.node;
